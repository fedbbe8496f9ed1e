import { promises } from 'node:fs'

/** When a file, or the list of a folder's names, was last changed: ISO 8601 UTC. Null if that cannot be read. */
export function changedAt(path: string): Promise<string | null> {
  return promises.lstat(path).then(
    ({ mtime }) => mtime.toISOString(),
    () => null,
  )
}
