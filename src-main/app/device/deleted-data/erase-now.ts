/** Erase now: runs the membership's eraser on request, and says what is left. */
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { textField } from '../../../../src-shared/i18n/fields.ts'
import type { ErasingStatus } from '../../../../src-shared/ipc/deleted-data.ts'
import type { Phone } from '../../../../src-shared/ipc/phones.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import { forgetRequestsIn, isForgetRequest } from '../../../logic/edits/forget-requests.ts'
import type { Membership } from '../../membership/membership.ts'
import { deletionsWait, notErased, outOfReach } from './texts.ts'

/** A deletion that was made just before the request gets this long to take effect. */
const deletionWaitMs = 3_000

export async function erasingStatus(
  member: Membership,
  phones: readonly Phone[],
): Promise<ErasingStatus> {
  const others = member.roster.members().filter(({ isSelf }) => !isSelf)
  const offline = [
    ...others.filter(({ online }) => online !== true),
    ...phones.filter(({ isConnected, needsUpdate }) => !isConnected || needsUpdate),
  ]
  return {
    isDue: await member.eraser.isDue(),
    waitingDeletions: countWaiting(member),
    offlineDevices: offline.map(({ name }) => name).sort(),
    outOfReach: outOfReach(offline).map((line) => textField('detail', line)),
  }
}

/** Succeeds only if nothing that the user has deleted here is left, apart from the copies. */
export async function eraseNow(member: Membership): Result<null> {
  const { conditions, eraser, self } = member
  if (self.leaderId !== null || member.isAlone())
    await conditions.until(() => countWaiting(member) === 0, deletionWaitMs)
  // Counted first: one that takes effect during the run may be too late for it.
  const waiting = countWaiting(member)
  const erased = await eraser.eraseNow()
  if (!erased.ok)
    return failWith(erased.error === 'busy' ? 'not-now' : 'stopped', notErased[erased.error])
  return waiting === 0 ? ok(null) : failWith('unavailable', deletionsWait(waiting))
}

function countWaiting({ proposer, machine }: Membership): number {
  const ids = new Set<string>()
  for (const { document } of proposer.pending) {
    const deletion = document.pending.commands.find(isDeletion)
    if (deletion !== undefined) ids.add(deletion.noteId)
  }
  for (const { id, fields } of machine.state.notes.values()) {
    if (forgetRequestsIn(fields).length > 0) ids.add(id)
  }
  return ids.size
}

function isDeletion(command: NoteCommand): boolean {
  return isForgetRequest(command) || command.kind === 'note.purge' || command.kind === 'note.forget'
}
