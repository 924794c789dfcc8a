// An update engine to begin with. It keeps no journal: the slots say how far it has come, and it tells its server where it stands.
//
//   npx seatrial hunt --platform ./update-engine.ts --updates always

import {
  disk,
  ENGINE_RULES,
  engineConfig,
  isNewer,
  now,
  omaha,
  random,
  receive,
  record,
  reference,
  sleep,
} from 'seatrial'
import type { EngineConfig, EngineHandle, Offer, OmahaEvent, Platform, Program } from 'seatrial'

const { downloadTransfer, downloadWrite, postinstall, rollback } = omaha.ERROR_CODE

/** What outlasts a reboot. */
interface Kept {
  /** The releases that the machine fell back from. */
  bad: string[]
  /** The channels that have heard of this disk. */
  channels: string[]
  /** The payload that was tried last, and how often in vain. */
  sha256?: string
  failures: number
}

interface Failure {
  readonly kind: 'update.failed' | 'update.refused'
  readonly code: number
  readonly why: string
}

const failure = (code: number, why: string): Failure => ({ kind: 'update.failed', code, why })

class Engine {
  readonly config: EngineConfig
  readonly handle: EngineHandle
  readonly slot: 'a' | 'b'
  kept: Kept = { bad: [], channels: [], failures: 0 }
  /** The release that is the next to boot. */
  waiting: string | undefined
  /** What the server is to hear beside where the machine stands. Undefined: it knows all. */
  news: readonly OmahaEvent[] | undefined = []
  failedAt = 0

  constructor(config: EngineConfig, handle: EngineHandle) {
    this.config = config
    this.handle = handle
    this.slot = config.os.slot === 'a' ? 'b' : 'a'
  }

  *run(): Program<void> {
    const { channel, initialMs, periodicMs, fuzzMs } = this.config
    yield* this.recover()
    if (channel === null) return yield* sleep(Infinity)
    for (let waitMs = initialMs; ; waitMs = periodicMs) {
      yield* receive(this.handle.checks, waitMs - fuzzMs / 2 + (yield* random(fuzzMs + 1)))
      yield* this.check(channel)
    }
  }

  /** Finds out what became of the last update. */
  *recover(): Program<void> {
    // A write of the engine before this one may be on its way. A read would overtake it, a write does not.
    yield* disk.writeFile('probe', '')
    const text = yield* disk.readFile('engine')
    if (text !== null) this.kept = JSON.parse(text) as Kept
    this.failedAt = yield* now()
    const { priority, tries, successful } = (yield* disk.readSlotTable())[this.slot]
    const version = (yield* disk.readSlot(this.slot))?.version
    if (version === undefined || priority === 0 || successful || this.kept.bad.includes(version)) return
    if (tries > 0) return yield* this.awaitReboot(version)
    yield* record({ kind: 'update.rolled-back', machine: this.config.machine, version })
    this.kept.bad.push(version)
    yield* this.save()
  }

  *check(track: string): Program<void> {
    const checked = { kind: 'update.checked', machine: this.config.machine, track }
    const asked = (yield* this.report(track)) ? yield* omaha.check(this.config) : undefined
    const answer = asked?.kind === 'ok' ? asked.value : undefined
    if (answer === undefined) yield* record({ ...checked, result: 'no-answer' })
    else if (answer.kind === 'noupdate') yield* record({ ...checked, result: 'no-update' })
    else if (answer.kind === 'refused') {
      yield* record({ ...checked, result: answer.denial ? 'denied' : 'invalid', why: answer.appStatus })
      if (answer.appStatus === omaha.APP_STATUS.updateInProgress && this.waiting === undefined) this.news = []
    } else {
      const { version } = answer
      const why = this.whyNot(answer, yield* now())
      yield* record({ ...checked, result: 'update', version, why })
      if (why === undefined) return yield* this.update(answer, track)
      this.news = this.kept.bad.includes(version) ? [omaha.failedWith(rollback, version)] : []
    }
  }

  *update(offer: Offer, channel: string): Program<void> {
    const failed = (yield* this.download(offer)) ?? (yield* this.install(offer))
    this.news = []
    if (failed) yield* this.giveUp(offer, failed)
    yield* this.report(channel)
  }

  whyNot({ version, sha256 }: Offer, at: number): string | undefined {
    const { kept, waiting } = this
    if (kept.bad.includes(version)) return 'it did not boot'
    if (waiting !== undefined && !isNewer(version, waiting)) return `${waiting} waits for the reboot`
    if (kept.sha256 !== sha256 || kept.failures === 0) return undefined
    const pauseMs = this.config.payloadBackoffMs * 2 ** Math.min(kept.failures - 1, 4)
    return at < this.failedAt + pauseMs ? 'it has just failed' : undefined
  }

  *download(offer: Offer): Program<Failure | undefined> {
    const { version, urls, sha256, size, signature } = offer
    if (this.kept.sha256 !== sha256) {
      this.kept = { ...this.kept, sha256, failures: 0 }
      yield* disk.discardPayloads()
    }
    // The slot may be all that tells of a bad release, and is about to be written over.
    if (!(yield* this.save())) return failure(downloadWrite, 'the disk takes nothing')
    yield* omaha.report(this.config, [omaha.downloadStarted(version)])
    for (let tries = 1; ; tries++) {
      const { code } = yield* disk.fetchPayload(urls[0]!, sha256, size, this.config.fetchStallMs)
      if (code === 0) break
      if (code === downloadWrite || tries === 10) return failure(code, 'the payload did not come')
      yield* sleep(this.config.quickMs)
    }
    const measured = yield* disk.measurePayload(sha256, signature)
    if (measured === undefined) return failure(downloadTransfer, 'the payload is gone')
    const verdict = ENGINE_RULES.verdict(offer, measured)
    if (verdict.kind === 'ok') return undefined
    yield* disk.discardPayloads()
    return { kind: 'update.refused', code: verdict.code, why: verdict.says }
  }

  *install(offer: Offer): Program<Failure | undefined> {
    const { machine, os, bootTries } = this.config
    const notOut = yield* disk.takeOutOther(os.slot)
    if (notOut !== undefined) return failure(postinstall, notOut)
    this.waiting = undefined
    const written = yield* disk.writeSlot(machine, this.slot, offer)
    yield* disk.discardPayloads()
    const problem = written.kind === 'ok' ? yield* disk.putOnTop(this.slot, bootTries) : written.reason
    if (problem !== undefined) return failure(postinstall, problem)
    yield* this.awaitReboot(offer.version)
    return undefined
  }

  *awaitReboot(version: string): Program<void> {
    this.waiting = version
    yield* record({ kind: 'update.installed', machine: this.config.machine, slot: this.slot, version })
    yield* this.handle.needReboot()
  }

  *giveUp({ version }: Offer, failed: Failure): Program<void> {
    yield* record({ ...failed, machine: this.config.machine, version })
    this.news = [omaha.failedWith(failed.code, version)]
    if (failed.code === downloadWrite) return
    this.failedAt = yield* now()
    this.kept.failures++
    yield* this.save()
  }

  /** Whether the server knows where the machine stands. */
  *report(channel: string): Program<boolean> {
    const { config, kept, news, waiting } = this
    if (news === undefined) return true
    const isNew = !kept.channels.includes(channel)
    const heard = yield* omaha.report(config, [
      ...(isNew && kept.bad.length === 0 ? [omaha.FIRST_REPORT] : []),
      ...kept.bad.slice(-1).map((version) => omaha.failedWith(rollback, version)),
      omaha.updated('', config.os.version),
      ...news,
      omaha.DEFERRED,
      ...(waiting === undefined ? [] : omaha.installedEvents(waiting)),
    ])
    if (heard.kind !== 'ok') return false
    this.news = undefined
    if (isNew) {
      kept.channels.push(channel)
      yield* this.save()
    }
    return true
  }

  *save(): Program<boolean> {
    return (yield* disk.writeFile('engine', JSON.stringify(this.kept))).kind === 'ok'
  }
}

const platform: Platform = {
  ...reference,
  name: 'my update engine',
  updateEngine: (context, handle) => new Engine(engineConfig(context), handle).run(),
}
export default platform
