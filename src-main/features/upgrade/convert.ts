import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { type FounderPorts, foundFrom } from '../../core/data-dir/founding.ts'
import { forgetJoining, joiningDir, takeOver } from '../../core/data-dir/layout.ts'
import { pendingUnder, writeOutbox } from '../../core/data-dir/pending-edits.ts'
import { unsentMissing } from '../../core/data-dir/unsent-mark.ts'
import { currentMembers, isTombstoned } from '../../logic/replicated/members/table.ts'
import { noOffload } from '../../logic/scheduling/offload.ts'
import { createIdentity, soloIdentity } from '../../network/identity/identity.ts'
import { cleanName } from '../../network/identity/name.ts'
import type { Disk, HostDisk } from '../../storage/disk/disk.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { makeDurableDir } from '../../storage/disk/durable.ts'
import { HistoryFiles } from '../../storage/history-files/history-files.ts'
import { readOldDirectory, type Unreadable } from './old-directory.ts'
import { writeUpgradeNotice } from './upgrade-notice.ts'

/** Converts a directory of release 7101224 into a group of one (../upgrade/README.md). Rejects when the disk fails. */
export async function convertDirectory(
  disk: HostDisk,
  ports: FounderPorts,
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

async function writeBeside(disk: Disk, ports: FounderPorts): Promise<Outcome<null, Unreadable>> {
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
