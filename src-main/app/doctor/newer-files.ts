/** Finds the small files of a later release that a device cannot run without. A start calls this before it changes anything. */

import { settingsFile } from '../../core/data-dir/device-settings.ts'
import { intentFile, joiningDir } from '../../core/data-dir/layout.ts'
import { namesDir } from '../../core/notes/stored-list.ts'
import { storedInvitationFile } from '../../features/pairing/invitation-file.ts'
import { queueFile } from '../../features/pairing/queue/queue-file.ts'
import { decodeEntry } from '../../logic/replicated/command-codec.ts'
import { identityFile, newerIdentityVersion } from '../../network/identity/identity.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { readSmallFile } from '../../storage/disk/durable.ts'
import { isDeclaredBy, type JsonFile, newerVersionOf } from '../../storage/disk/json-file.ts'
import { stores } from '../membership/stores.ts'

export interface Newer {
  readonly file: string
  readonly version: number
}

/** They hold edits or choices that exist nowhere else, or what keeps the group safe. Backups and the mirror only stop themselves. */
const required: readonly JsonFile<unknown, never>[] = [
  settingsFile,
  intentFile,
  storedInvitationFile,
  queueFile,
  ...stores.flatMap((store) => store.required ?? []),
]

/** With a slash at the end, or empty for the top. */
const dirs = [...new Set(required.map(({ path }) => path.slice(0, path.lastIndexOf('/') + 1)))]
const pendingNames = new RegExp(`^${namesDir}/\\d+$`)

/** Of the current membership, and of one that is being joined. Only reads. */
export async function newerFiles(disk: Disk): Promise<readonly Newer[]> {
  const top = await disk.names('')
  const current = await newerIn(disk, top)
  if (!top.includes(`${joiningDir}/`)) return current
  const joining = await newerIn(diskUnder(disk, joiningDir), await disk.names(joiningDir))
  return [...current, ...joining.map((each) => ({ ...each, file: `${joiningDir}/${each.file}` }))]
}

async function newerIn(disk: Disk, top: readonly string[]): Promise<readonly Newer[]> {
  const paths = [...top]
  for (const dir of dirs.filter((each) => top.includes(each))) {
    for (const name of await disk.names(dir.slice(0, -1))) paths.push(dir + name)
  }
  const found: Newer[] = []
  for (const file of paths) {
    const version = await newerVersionAt(disk, file)
    if (version !== null) found.push({ file, version })
  }
  return found
}

async function newerVersionAt(disk: Disk, path: string): Promise<number | null> {
  if (path === identityFile) return newerIdentityVersion(disk)
  if (pendingNames.test(path)) {
    const entry = decodeEntry((await readSmallFile(disk, path)) ?? new Uint8Array())
    return !entry.ok && entry.error.kind === 'newer' ? entry.error.version : null
  }
  const declared = required.find((file) => isDeclaredBy(file, path))
  return declared === undefined ? null : newerVersionOf(disk, { ...declared, path })
}
