/** Chooses a backup from a folder that holds several. */
import type { BackupInfo } from '../../../src-shared/ipc/backups.ts'

type Listed = Pick<BackupInfo, 'path' | 'clusterId'>

/**
 * The newest backup of this group; without one, the newest of each group that could be meant. `backups` are newest first.
 * A device that has changed its group counts for its latest one. A backup that names no group is unreadable.
 */
export function candidates<B extends Listed>(
  backups: readonly B[],
  clusterId: string | null,
): readonly B[] {
  const readable = backups.filter((backup) => backup.clusterId !== '')
  const own = readable.find((backup) => backup.clusterId === clusterId)
  const sets = firstOfEach(backups, ({ path }) => setOf(path))
  const groupOf = (set: B): string =>
    readable.find(({ path }) => setOf(path) === setOf(set.path))?.clusterId ?? set.path
  if (own === undefined) return firstOfEach(sets, groupOf)
  // An unreadable newer backup is reported, not passed over in silence.
  return [
    sets.find((set) => groupOf(set) === clusterId && isAtLeastAsNew(backups, set, own)) ?? own,
  ]
}

function isAtLeastAsNew<B>(newestFirst: readonly B[], one: B, other: B): boolean {
  return newestFirst.indexOf(one) <= newestFirst.indexOf(other)
}

function firstOfEach<B>(items: readonly B[], keyOf: (item: B) => string): readonly B[] {
  const keys = items.map(keyOf)
  return items.filter((item, at) => keys.indexOf(keyOf(item)) === at)
}

/** The folder of one device's backups. */
function setOf(path: string): string {
  return path.replace(/[^/\\]*$/, '')
}
