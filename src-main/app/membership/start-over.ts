/** Recovering, erasing and restoring: each founds a group of one beside the current membership, and then replaces it [E10]. */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, type Text, TextError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { samplesFile } from '../../core/cluster/forks/log-samples.ts'
import { deleteCopy, findCopies, isArchive } from '../../core/data-dir/copies.ts'
import { foundFrom } from '../../core/data-dir/founding.ts'
import { copyFiles, forgetJoining, joiningDir } from '../../core/data-dir/layout.ts'
import { ancestorsOf } from '../../core/data-dir/parent-file.ts'
import { deletionTimesFile } from '../../features/history/deletion-times.ts'
import { bringPending } from '../../features/pairing/bringing/bring-notes.ts'
import { type LastState, lastStateOf } from '../../features/pairing/bringing/last-state.ts'
import { createIdentity, type Identity, soloIdentity } from '../../network/identity/identity.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { writeJsonFile } from '../../storage/disk/json-file.ts'
import { HistoryFiles } from '../../storage/history-files/history-files.ts'
import type { CurrentMembership } from './current-membership.ts'
import type { Membership } from './membership.ts'

/**
 * Founds a new group of one with all of this device's data, pending edits included. The old membership is archived
 * unchanged, as a backup. Returns the backup's path within the data directory. `joiners`: those whose addition waits here [E37].
 */
export function recoverGroup(
  memberships: CurrentMembership,
  joiners: readonly DeviceId[] = [],
): Promise<Outcome<{ readonly backup: string }, Text>> {
  const { clock, random, offload, listener, name } = memberships.ports
  return startOver(memberships, async (before) => {
    await before.overwritten.bringAll()
    await before.documents.flush()
    const at = clock.wall()
    const from = await lastStateOf(before, true)
    if (!from.isWhole) throw new TextError(updateFirst)
    const isAfterCopy = before.outdatedMembers.isDeadlocked && !before.self.isFenced
    const prepare = async (disk: Disk, identity: Identity): Promise<void> => {
      const addresses = listener.advertised
      const ancestors = ancestorsOf(memberships.parent)
      const group = { from, ancestors, identity, name: name(), addresses, at, isAfterCopy }
      await foundFrom(disk, { clock, random }, group)
      const samples = before.logSamples.upTo(from.committedIndex)
      await writeJsonFile(disk, samplesFile, { samples })
      const deletions = [...(await before.deletionTimes.read())]
      await writeJsonFile(disk, deletionTimesFile, { deletions })
      await before.history.flush()
      await copyFiles(memberships.ports.disk, 'history', `${joiningDir}/history`)
      const histories = new HistoryFiles(disk, 'history', offload)
      await from.tail.appendTo(histories)
      await histories.sync()
    }
    // The original of the copy trusts only this key, and is still to be told [E12]. So do the joiners.
    const awaited = before.self.isFenced ? [] : joiners
    const kept = isAfterCopy || awaited.length > 0 ? before.identity.credential : undefined
    const founding = await foundBeside(memberships, prepare, kept)
    const bring = async (): Promise<void> => {
      await founding.links.keeper.takeOver(before.links.keeper, from.pending.keys())
      await bringPending(from, founding)
      for (const id of awaited) {
        const { typed } = before.files.hints.lasting.entryOf(id)
        if (typed !== null) await founding.memberAddresses.keep(id, typed)
      }
      // An entry committed meanwhile would be missing from both the copy and the pending commands.
      if (!isStillLast(from, before)) throw new TextError(deviceReturned)
    }
    const archiveName = `before-recovery-${before.selfId}`
    return { backup: await memberships.takeOver(founding, { bring, archiveName }) }
  })
}

/** Deletes the data of this membership and of all earlier ones, and founds an empty group of one. */
export function eraseDevice(memberships: CurrentMembership): Promise<Outcome<null, Text>> {
  return startOver(memberships, async (before) => {
    const founding = await foundBeside(memberships)
    await memberships.takeOver(founding, { archiveName: before.selfId, isErasing: true })
    return null
  })
}

/** Switches to the backup that is staged in `joining/`. `check` runs when no more edits can arrive, and throws to keep the old membership. */
export function switchToRestored(
  memberships: CurrentMembership,
  check: (before: Membership) => void,
): Promise<Outcome<null, Text>> {
  const { disk, log } = memberships.ports
  return switchOver(memberships, async ({ selfId }) => {
    let isUnused = false
    const bring = async (before: Membership): Promise<void> => {
      await before.documents.flush()
      isUnused = await wasNeverUsed(before, disk)
      check(before)
    }
    const archiveName = `before-restore-${selfId}`
    const path = await memberships.takeOver(null, { bring, archiveName })
    // [DD1] If this fails, the archive is listed like any other.
    if (isUnused)
      await deleteArchive(disk, path).catch((error: unknown) => log.warn(`app: ${String(error)}`))
    return null
  })
}

/** It has deleted no note or attachment, and has put no damaged file aside, which might hold one. */
async function wasNeverUsed({ machine }: Membership, disk: Disk): Promise<boolean> {
  const { purged, files } = machine.state
  return purged.size === 0 && files.size === 0 && (await findCopies(disk)).every(isArchive)
}

async function deleteArchive(disk: Disk, path: string): Promise<void> {
  const archive = (await findCopies(disk)).find((copy) => copy.path === path)
  if (archive !== undefined) await deleteCopy(disk, archive, () => false)
}

async function startOver<T>(
  memberships: CurrentMembership,
  replace: (before: Membership) => Promise<T>,
): Promise<Outcome<T, Text>> {
  return memberships.isRestoring ? fail(restoreRunning) : switchOver(memberships, replace)
}

/** Blocks reads and writes while `replace` runs. */
async function switchOver<T>(
  memberships: CurrentMembership,
  replace: (before: Membership) => Promise<T>,
): Promise<Outcome<T, Text>> {
  const before = memberships.current
  before.self.isLeaving = true
  try {
    return ok(await memberships.switch(replace(before)))
  } catch (error) {
    return fail(await returnTo(memberships, before, error))
  }
}

/** Founds a group of one beside the current membership; `prepare` writes its initial files. */
async function foundBeside(
  memberships: CurrentMembership,
  prepare?: (disk: Disk, identity: Identity) => Promise<void>,
  credential?: Identity['credential'],
): Promise<Membership> {
  const { random, name, vault } = memberships.ports
  const solo = { ...soloIdentity(random, name()), ...(credential && { credential }) }
  const joiningDisk = await memberships.emptyJoiningDisk()
  const identity = await createIdentity(joiningDisk, vault, solo)
  await prepare?.(joiningDisk, identity)
  const opened = await memberships.openOn(joiningDisk, identity, { kind: 'found' })
  if (!opened.ok) throw new Error(opened.error.message)
  await opened.value.lifecycle.start()
  return opened.value
}

/**
 * After a failed switch: returns to the old membership. If that is closed already, the next start finishes or undoes the
 * switch.
 */
async function returnTo(
  memberships: CurrentMembership,
  before: Membership,
  error: unknown,
): Promise<Message> {
  const reason = error instanceof Error ? error.message : String(error)
  memberships.ports.log.error(`app: ${reason}`)
  if (before.self.isClosed) {
    return message(
      'recover.interrupted',
      'This was interrupted ({cause}). Restart Quire to finish it.',
      { cause: reason },
    )
  }
  before.self.isLeaving = false
  await forgetJoining(memberships.ports.disk).catch(() => undefined) // the next start cleans up
  return message('recover.failed', '{cause} Nothing was changed.', { cause: causeOf(error) })
}

export const restoreRunning = message(
  'restore.running',
  'A backup is being restored. Wait until that has finished.',
)
const deviceReturned = message(
  'recover.device-returned',
  'Another device just came online. Check your devices before you recover.',
)
const updateFirst = message(
  'recover.update-first',
  'Some data on this device was written by a newer version of Quire. Update Quire on this device, then recover.',
)

/** True if the group cannot have committed anything since the state was taken. */
function isStillLast({ committedIndex, logEnd }: LastState, member: Membership): boolean {
  const { machine, replica } = member
  const { leaderId } = member.self
  const { index, term } = replica.logEnd
  const isSame = machine.index === committedIndex && index === logEnd.index && term === logEnd.term
  return (
    isSame && (leaderId === null || member.isAlone() || member.self.failure?.kind === 'disputed')
  )
}
