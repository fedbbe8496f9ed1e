import { readClusterId } from '../../network/identity/identity.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { oldDir } from './layout.ts'
import { readParent } from './parent-file.ts'

/** The ids of the groups that this install was in, and of those that they were recovered or restored from. */
export async function formerGroups(disk: Disk): Promise<readonly string[]> {
  const names = (await disk.names(oldDir)).filter((name) => name.endsWith('/'))
  const archives = names.map((name) => diskUnder(disk, `${oldDir}/${name.slice(0, -1)}`))
  const ids = [(await readParent(disk))?.clusterId]
  for (const archive of archives)
    ids.push(await readClusterId(archive), (await readParent(archive))?.clusterId)
  return ids.filter((id) => id !== undefined)
}
