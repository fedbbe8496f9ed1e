import { utilityProcess } from 'electron'
import type { StartProcess } from '../../core/subprocess/parent.ts'

/** Starts a reader of imports or PDFs. The packaged app cannot run as Node, so `child_process.fork` would start a second Quire. */
export const startUtilityProcess: StartProcess = (file, args, events) => {
  const child = utilityProcess.fork(file, [...args], {
    serviceName: 'Quire Reader',
    stdio: 'ignore',
  })
  child.on('message', events.message).on('exit', events.ended)
  // `child.kill()` sends SIGTERM, which a reader ignores, and does nothing before the process has started.
  const kill = (): void => {
    try {
      if (child.pid === undefined) child.once('spawn', kill)
      else process.kill(child.pid, 'SIGKILL')
    } catch {
      // It has just ended.
    }
  }
  return {
    send: (message) => child.postMessage(message),
    kill,
  }
}
