/** The device's side of a child process. child.ts has the other side. */
import { fork } from 'node:child_process'

/** A child process that gets and sends structured clones. It does not keep this one alive. */
export interface ChildProgram {
  send(message: object): void
  kill(): void
}

interface ProgramEvents {
  message(message: unknown): void
  /** It has ended, or could not start. No message follows. */
  ended(): void
}

export type StartProcess = (
  file: string,
  args: readonly string[],
  events: ProgramEvents,
) => ChildProgram

/**
 * Above the limit on memory, so that the watchdog ends the process and not V8, whatever `NODE_OPTIONS` says. Not far above it,
 * because V8 leaves more garbage in a larger heap.
 */
const heapMiBMax = 1536
/** V8 takes three times this for new objects. Its default of 16 would be a third of the process. */
const semiSpaceMiBMax = 4

/** The desktop app cannot run as Node, and brings its own. */
export const startNodeProcess: StartProcess = (file, args, events) => {
  const child = fork(file, args, {
    execArgv: [`--max-old-space-size=${heapMiBMax}`, `--max-semi-space-size=${semiSpaceMiBMax}`],
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  })
  // Unlike `exit`, this comes after the last message.
  child.on('message', events.message).on('disconnect', events.ended).on('error', events.ended)
  child.unref()
  child.channel?.unref()
  return {
    // A failure to send means that it has ended, which `disconnect` reports in its turn.
    send: (message) => void (child.connected && child.send(message, () => undefined)),
    kill: () => void child.kill('SIGKILL'),
  }
}
