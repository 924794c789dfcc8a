/** A service did not come up. The message says which and why, and ends with the end of its log, if it has one. */
export class ServiceFailed extends Error {
  override readonly name = 'ServiceFailed'
  readonly code = 'SERVICE_FAILED'
  readonly service: string

  constructor(service: string, why: string, cause?: unknown) {
    super(`${service}: ${why}`, { cause })
    this.service = service
  }

  /** Without the log. */
  get firstLine(): string {
    return this.message.split('\n', 1).join('')
  }
}
