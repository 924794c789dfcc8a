/** A service did not come up. The message says which and why, and ends with some of its log, if it has one. */
export class ServiceFailed extends Error {
  override readonly name = 'ServiceFailed'
  readonly code = 'SERVICE_FAILED'
  readonly service: string
  /** What each service had printed, where this has ended a start: their containers are gone by the time that it is caught. */
  logs: Readonly<Record<string, string>> | undefined

  constructor(service: string, why: string, cause?: unknown) {
    super(`${service}: ${why}`, { cause })
    this.service = service
  }

  with(logs: Readonly<Record<string, string>>): this {
    this.logs = logs
    return this
  }

  /** Without the log. */
  get firstLine(): string {
    return this.message.split('\n', 1).join('')
  }
}
