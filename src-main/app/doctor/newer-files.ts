/** Finds the small files of a later release that a device cannot run without. A start calls this before it changes anything. */

import { pendingJsonFiles } from '../../core/attachments/pending/formats.ts'
import { chosenFile } from '../../core/cluster/chosen-voters.ts'
import { lastingAddressesFile } from '../../core/cluster/discovery/lasting-addresses.ts'
import { peerRecordsFile } from '../../core/cluster/peer-records.ts'
import { unconfirmedFile } from '../../core/cluster/unconfirmed-members.ts'
import { informedFile } from '../../core/cluster/unmet-members.ts'
import { settingsFile } from '../../core/data-dir/device-settings.ts'
import { intentFile, joiningDir } from '../../core/data-dir/layout.ts'
import { parentFile } from '../../core/data-dir/parent-file.ts'
import { unsentMarkFile } from '../../core/data-dir/unsent-mark.ts'
import { meaningsFile } from '../../core/link-keeping/meanings-file.ts'
import { keptNotesFile } from '../../core/notes/documents/kept-notes.ts'
import { overwrittenFile } from '../../core/notes/overwritten/overwritten-file.ts'
import {
  earlierEntriesFile,
  earlierRequestsFile,
  renameFiles,
} from '../../core/notes/renaming/rename-log.ts'
import { namesDir } from '../../core/notes/stored-list.ts'
import { storedInvitationFile } from '../../features/pairing/invitation-file.ts'
import { lostFile } from '../../features/pairing/lost/lost-devices.ts'
import { queueFile } from '../../features/pairing/queue/queue-file.ts'
import { upgradeNoticeFile } from '../../features/upgrade/upgrade-notice.ts'
import { decodeEntry } from '../../logic/replicated/command-codec.ts'
import { identityFile, newerIdentityVersion } from '../../network/identity/identity.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { readSmallFile } from '../../storage/disk/durable.ts'
import { isDeclaredBy, type JsonFile, newerVersionOf } from '../../storage/disk/json-file.ts'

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
  peerRecordsFile,
  chosenFile,
  lostFile,
  unconfirmedFile,
  informedFile,
  lastingAddressesFile,
  parentFile,
  unsentMarkFile,
  upgradeNoticeFile,
  earlierEntriesFile,
  earlierRequestsFile,
  keptNotesFile,
  meaningsFile,
  overwrittenFile,
  ...pendingJsonFiles,
  renameFiles,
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
