import type { Clock } from '../../../src-shared/base/clock.ts'
import { noOffload } from '../../../src-shared/base/offload.ts'
import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { Random } from '../../../src-shared/base/random.ts'
import { currentMembers, isTombstoned } from '../../../src-shared/members/table.ts'
import type { PendingNote } from '../../../src-shared/notes/editing/pending.ts'
import { createIdentity, soloIdentity } from '../../network/identity/identity.ts'
import { cleanName } from '../../network/identity/name.ts'
import type { Vault } from '../../network/identity/vault.ts'
import type { Disk, HostDisk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { makeDurableDir } from '../../storage/disk/durable.ts'
import { openOutbox } from '../../storage/outbox/outbox.ts'
import { HistoryFiles } from '../history/storage/history-files.ts'
import { readOldDirectory, type Unreadable } from '../upgrade/old-directory.ts'
import { pendingUnder } from '../upgrade/pending-edits.ts'
import { writeUpgradeNotice } from '../upgrade/upgrade-notice.ts'
import { foundFrom } from './founding.ts'
import { forgetJoining, joiningDir, takeOver } from './layout.ts'
import { unsentMissing } from './unsent-mark.ts'

export interface ConvertPorts {
  readonly clock: Clock
  readonly random: Random
  readonly vault: Vault
  /** This device's name. */
  readonly name: string
}

/** Converts a directory of release 7101224 into a group of one (../upgrade/README.md). Rejects when the disk fails. */
export async function convertDirectory(
  disk: HostDisk,
  ports: ConvertPorts,
): Promise<Outcome<null, Unreadable>> {
  let isWritten = false
  try {
    const written = await writeBeside(disk, ports)
    isWritten = written.ok
    if (!written.ok) return written
  } finally {
    // Gives the space back at once; otherwise the next start cleans up.
    if (!isWritten) await forgetJoining(disk).catch(() => undefined)
  }
  await takeOver(disk, 'before-upgrade')
  return ok(null)
}

async function writeBeside(disk: Disk, ports: ConvertPorts): Promise<Outcome<null, Unreadable>> {
  const { clock, random, vault, name } = ports
  await makeDurableDir(disk, joiningDir)
  const beside = diskUnder(disk, joiningDir)
  await makeDurableDir(beside, 'history')
  const histories = new HistoryFiles(beside, 'history', noOffload)
  const read = await readOldDirectory(disk, histories)
  if (!read.ok) return read
  const old = read.value
  await histories.sync()
  const { members } = old.state
  const former = isTombstoned(members, old.selfId) ? [] : currentMembers(members)
  const others = former.filter(({ id }) => id !== old.selfId).map((each) => cleanName(each.name))
  const identity = await createIdentity(beside, vault, soloIdentity(random, name))
  await writeOutbox(beside, pendingUnder(identity.nodeId, old))
  await foundFrom(beside, ports, { from: old, identity, name, addresses: [], at: clock.wall() })
  const isDamaged =
    old.isLogCut || old.isOutboxDamaged || (await unsentMissing(disk, old.pending)) > 0
  let lacksVersions = false
  for (const { id, chain } of old.state.notes.values()) {
    const { walk } = await histories.state(id)
    lacksVersions ||= !walk.isComplete || walk.chain !== chain
  }
  await writeUpgradeNotice(beside, { others, isDamaged, lacksVersions })
  return ok(null)
}

export async function writeOutbox(disk: Disk, pending: readonly PendingNote[]): Promise<void> {
  const opened = await openOutbox(disk, { dir: 'outbox' })
  if (!opened.ok) throw new Error(`${opened.error.file} cannot be opened`)
  const { outbox } = opened.value
  try {
    await Promise.all(pending.map((each) => outbox.put(each)))
  } finally {
    await outbox.close()
  }
}
