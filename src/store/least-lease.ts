// The shortest lease that etcd grants. The simulation grants by it, and judges allow for it.

/** One and a half election time-outs, in whole seconds. */
export const leastTtlSeconds = (electionMs: number): number => Math.ceil((1.5 * electionMs) / 1_000)
