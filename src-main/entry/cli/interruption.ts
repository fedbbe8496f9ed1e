import { constants } from 'node:os'

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Makes a signal end the process through its `exit` listeners, which remove temporary files. Returns the function that undoes this. */
export function exitOnSignal(): () => void {
  const exit = (signal: NodeJS.Signals): never => process.exit(128 + constants.signals[signal])
  for (const signal of signals) process.on(signal, exit)
  return () => {
    for (const signal of signals) process.off(signal, exit)
  }
}
