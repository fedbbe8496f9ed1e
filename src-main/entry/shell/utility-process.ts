import { utilityProcess } from 'electron'
import type { StartProcess } from '../../features/import/reader/start-process.ts'

/** Starts the reader of imports. The packaged app cannot run as Node, so `child_process.fork` would start a second Quire. */
export const startUtilityProcess: StartProcess = (file, args, events) => {
  const child = utilityProcess.fork(file, [...args], {
    serviceName: 'Quire Import',
    stdio: 'ignore',
  })
  child.on('message', events.message).on('exit', events.ended)
  return {
    send: (message) => child.postMessage(message),
    kill: () => void child.kill(),
  }
}
