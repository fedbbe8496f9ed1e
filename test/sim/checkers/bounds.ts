import type { Profile } from '../profile.ts'

/** What one member stores once the group is idle. */
export interface Held {
  readonly id: number
  /** Entries in memory. */
  readonly entries: number
  /** Names and sizes. */
  readonly files: ReadonlyMap<string, number>
  readonly outboxBytes: number
  /** UTF-16 units of all notes. */
  readonly textLength: number
}

/** Entries allowed above the limits, for what was applied while a slow disk wrote the last snapshot. */
const logSlack = 2_000
/** Two snapshots, each of a chain, of which the older parts are shared. */
const snapshotFilesMax = 2 * 16 + 2
const quarantinedFilesMax = 8
/** An outbox with nothing pending: garbage, and what is remembered of each text, some times over, also of purged ones. */
const outboxBytesMin = 2_000_000
const outboxBytesPerUnit = 16

/** Checks that the log, the snapshots and the outbox stay bounded. Returns the violations. */
export function boundsBroken(held: Held, profile: Profile): string[] {
  const { id, entries, files, outboxBytes, textLength } = held
  const broken: string[] = []
  const names = [...files.keys()]
  const entriesMax = profile.snapshotEntries + profile.trailingEntries + logSlack
  if (entries > entriesMax) broken.push(`${id} keeps ${entries} entries`)
  const count = (directory: string): number =>
    names.filter((name) => name.startsWith(`${directory}/`)).length
  if (count('snap') > snapshotFilesMax) broken.push(`${id} keeps ${count('snap')} snapshot files`)
  if (count('set-aside') > quarantinedFilesMax)
    broken.push(`${id} keeps ${count('set-aside')} copies`)
  const outboxBytesMax = outboxBytesMin + outboxBytesPerUnit * textLength
  if (outboxBytes > outboxBytesMax) broken.push(`the outbox of ${id} has ${outboxBytes} bytes`)
  return broken
}
