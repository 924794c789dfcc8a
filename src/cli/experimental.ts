// Node warns at the first use of a part of it that it calls experimental. That is of no use to people who only type a command.

export function withoutWarning<T>(use: () => T): T {
  const { emitWarning } = Object.getOwnPropertyDescriptors(process) // itself, and no copy: it may be a test's spy
  process.emitWarning = () => {}
  try {
    return use()
  } finally {
    Object.defineProperties(process, { emitWarning })
  }
}
