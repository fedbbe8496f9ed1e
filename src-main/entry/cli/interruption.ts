import { constants } from 'node:os'

export const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Makes a signal end the process through its `exit` listeners, which remove temporary files. Returns the function that undoes this. */
export function exitOnSignal(): () => void {
  const exit = (signal: NodeJS.Signals): never => process.exit(128 + constants.signals[signal])
  for (const signal of endingSignals) process.on(signal, exit)
  return () => {
    for (const signal of endingSignals) process.off(signal, exit)
  }
}
