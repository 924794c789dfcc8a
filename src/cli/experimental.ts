// Node warns at the first use of a part of it that it calls experimental. That is of no use to people who only type a command.

export function withoutWarning<T>(use: () => T): T {
  const emitWarning = process.emitWarning.bind(process)
  process.emitWarning = () => {}
  try {
    return use()
  } finally {
    process.emitWarning = emitWarning
  }
}
