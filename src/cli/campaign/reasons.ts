// Why the server of a campaign cannot be used, in one line.

/** The server has answered, and said no: it is full, has become a replica, or does not know the password or allow the command. */
export const isRefusal = (error: unknown): error is Error => error instanceof Error && error.name === 'ReplyError'

/** Node puts several attempts, as to an IPv4 and an IPv6 address, into one error without a text. */
export function reasonOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return reasonOf(error.errors[0])
  const says = error instanceof Error ? error.message : String(error)
  if (says.startsWith('NOAUTH')) return 'it wants a password, in the address or in REDISCLI_AUTH'
  return says.replace(/ script: \w+, on @user_script.*/s, '').trim() // which line of BullMQ's it was helps nobody
}

/** Of a first attempt. Where one side speaks TLS and the other does not, neither says so: one waits, or hangs up. */
export function withSchemeHint(reason: string, isTls: boolean): string {
  const signs = isTls
    ? /ETIMEDOUT|ECONNRESET|wrong version number|packet length too long|before secure TLS/
    : /ECONNRESET|EPIPE|Connection is closed|Protocol error/
  if (!signs.test(reason)) return reason
  return `${reason} (${isTls ? 'if this port speaks no TLS, expected redis://' : 'if this port speaks TLS, expected rediss://'})`
}
