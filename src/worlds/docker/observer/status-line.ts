// Asks one member for its status, over a connection that is kept for as long as the member answers.

import { MemberChannel } from '../etcd/member-channel.ts'
import type { Status } from './leader.ts'

export interface StatusLine {
  /** Rejects when the member does not answer in time. */
  ask(signal: AbortSignal): Promise<Status>
  /** The next question dials anew. */
  hangUp(): void
}

const STATUS_MS = 400

export function statusLine(url: string): StatusLine {
  let channel: MemberChannel | undefined
  return {
    async ask(signal) {
      channel ??= new MemberChannel(url)
      const member = channel.calls(AbortSignal.any([signal, AbortSignal.timeout(STATUS_MS)]))
      const { header, leader, raftTerm } = await member.ask('Maintenance/Status', {}, Date.now() + STATUS_MS)
      return { id: header.member_id, leader, term: raftTerm }
    },
    hangUp() {
      channel?.close()
      channel = undefined
    },
  }
}
