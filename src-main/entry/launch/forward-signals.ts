import type { ChildProcess } from 'node:child_process'

/**
 * Passes the first signal on to the child as `signal`, so that it shuts down cleanly. Returns a function that tells whether
 * there was one. On Windows `kill` ends a process at once, and the child gets Ctrl-C from the console by itself; there only a
 * second Ctrl-C kills it.
 */
export function forwardSignals(
  child: Pick<ChildProcess, 'kill'>,
  signal: NodeJS.Signals,
  parent: Pick<NodeJS.Process, 'on' | 'platform'> = process,
): () => boolean {
  const forwarded = parent.platform === 'win32' ? 2 : 1
  let count = 0
  for (const received of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    parent.on(received, () => {
      if (++count === forwarded) child.kill(signal)
    })
  }
  return () => count > 0
}
