// What the judges found. A verdict is about the platform; a broken assumption is about the trial itself, and then no verdict
// about the platform counts.

/** Where and how a promise broke. */
export interface Violation {
  /** One sentence in plain words: which promise, between whom, when. */
  readonly says: string
  /** Milliseconds since the run began. */
  readonly at: number
  /** The ids of the events that break it, in order. */
  readonly events: readonly string[]
}

export type Verdict =
  /** `judged`: on how many cases; 0: there was nothing to judge. Absent where an older version judged. */
  | { readonly kind: 'holds'; readonly judged?: number }
  | { readonly kind: 'violated'; readonly violation: Violation }
  /** The run gave no grounds to say: it did not settle, or ended too early. */
  | { readonly kind: 'undecided'; readonly why: string }

export interface InvariantVerdict {
  readonly id: string
  /** The promise, as one sentence. */
  readonly promise: string
  readonly nature: 'safety' | 'liveness'
  /** What it was judged on, in the singular, such as `reboot`. Absent where an older version judged. */
  readonly cases?: string
  readonly verdict: Verdict
}

export interface GoalVerdict {
  readonly id: string
  readonly says: string
  readonly met: boolean
  /** The event at which it was met first. */
  readonly event?: string
}

export interface AssumptionVerdict {
  readonly id: string
  readonly says: string
  readonly broken?: { readonly why: string; readonly events: readonly string[] }
}

/** Machines that still waited for something when the run ended. */
export interface Wait {
  readonly machines: readonly string[]
  /** Who waits for what, and until when, as half a sentence. */
  readonly says: string
  /** More time would not have ended it: what they wait for is gone. */
  readonly forGood: boolean
  /** What ends it, as one types it. */
  readonly remedy?: string
}

/** The whole judgement of one history. */
export interface Judgement {
  /** `harness-fault` when an assumption is broken, else the worst of the invariants' verdicts. */
  readonly verdict: 'holds' | 'violated' | 'undecided' | 'harness-fault'
  readonly assumptions: readonly AssumptionVerdict[]
  readonly invariants: readonly InvariantVerdict[]
  readonly goals: readonly GoalVerdict[]
  /** Absent: nobody waited, or an older version judged. */
  readonly waits?: readonly Wait[]
  /** Reboot windows that never opened, half a sentence each. Absent: all did, or an older version judged. */
  readonly shutWindows?: readonly string[]
  /** What could not be judged, since nobody could know it, half a sentence each. Absent: nothing, or an older version judged. */
  readonly notKnown?: readonly string[]
  /** The promises that somebody asked not to be judged. They are not among `invariants`. */
  readonly except?: readonly string[]
}
