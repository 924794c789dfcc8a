// Loaded into a program that a launcher has started under a newer Node. The launcher passes signals on, but cannot do so with the
// SIGKILL that ends it: the program then signals itself, and tidies up as it does for any other.

const launcher = Number(process.env.SEATRIAL_LAUNCHER)
// threads and processes that the program starts may load this too, and some are meant to outlive it
delete process.env.SEATRIAL_LAUNCHER

// a trial replaces process.kill, so that no platform ends it
const kill = process.kill.bind(process)

if (launcher > 0) {
  const parent = process.ppid
  const look = setInterval(() => {
    if (process.ppid === parent && isThere(launcher)) return
    clearInterval(look)
    // to a program that tidies up already a SIGTERM would mean: out at once
    kill(process.pid, process.listenerCount('SIGHUP') > 0 ? 'SIGHUP' : 'SIGTERM')
  }, 250).unref()
}

/** It may have been killed before this was loaded. */
function isThere(pid) {
  try {
    return kill(pid, 0)
  } catch (error) {
    return error.code !== 'ESRCH'
  }
}
