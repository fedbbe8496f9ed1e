import { readClusterId } from '../../network/identity/identity.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { oldDir } from './layout.ts'
import { type Ancestor, ancestorsOf, type Parent, readParent, writeParent } from './parent-file.ts'

/** The ids of the groups that this install was in, and of those that they were recovered or restored from. */
export async function formerGroups(disk: Disk): Promise<readonly string[]> {
  const archived = await archivedGroups(disk)
  const ancestors = [ancestorsOf(await readParent(disk)), ...archived.values()].flat()
  return [...archived.keys(), ...ancestors.map(({ clusterId }) => clusterId)]
}

/** Releases up to 0.6.0 store and pass on only the parent. This adds the ancestors that the folders in `old/` know, and stores them. */
export async function readCompletedParent(disk: Disk): Promise<Parent | null> {
  let parent = await readParent(disk)
  if (parent === null) return null
  try {
    const stored = ancestorsOf(parent)
    const ancestors = completed(stored, await archivedGroups(disk))
    parent = { ...parent, earlier: ancestors.slice(1) }
    if (ancestors.length > stored.length) await writeParent(disk, ancestors, parent.at)
  } catch (cause) {
    if (!(cause instanceof DiskFailed)) throw cause // the next start tries again
  }
  return parent
}

function completed(
  stored: readonly Ancestor[],
  archived: ReadonlyMap<string, readonly Ancestor[]>,
): readonly Ancestor[] {
  const ancestors = new Map(stored.map((each) => [each.clusterId, each]))
  // The loop also visits what it adds.
  for (const clusterId of ancestors.keys()) {
    for (const each of archived.get(clusterId) ?? []) {
      if (!ancestors.has(each.clusterId)) ancestors.set(each.clusterId, each)
    }
  }
  return [...ancestors.values()]
}

/** The ancestors of each group in `old/`. */
async function archivedGroups(disk: Disk): Promise<ReadonlyMap<string, readonly Ancestor[]>> {
  const groups = new Map<string, readonly Ancestor[]>()
  for (const name of (await disk.names(oldDir)).filter((each) => each.endsWith('/'))) {
    const archive = diskUnder(disk, `${oldDir}/${name.slice(0, -1)}`)
    const clusterId = await readClusterId(archive)
    const ancestors = ancestorsOf(await readParent(archive))
    if (clusterId !== undefined && ancestors.length >= (groups.get(clusterId)?.length ?? 0))
      groups.set(clusterId, ancestors)
  }
  return groups
}
