/**
 * Decides which pending commands are proposed to the group, and when they are retried. Sending has two steps: `markSent` marks the
 * commands, and `takeProposals` returns them once the outbox holds that mark durably [D1].
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type Document, inFlightMax } from './document.ts'
import { isWithdrawable, keyOf } from './parcels/parcel.ts'
import { assignSlot } from './parcels/proposal.ts'
import type { PendingNote } from './pending.ts'

/** A queue longer than this may have more commands in flight. Such queues arise when a note is brought to another group with all its versions. */
export const longQueueMin = 256
export const longQueueInFlightMax = 64

function inFlightLimitOf({ pending }: Document): number {
  return pending.commands.length > longQueueMin ? longQueueInFlightMax : inFlightMax
}

/** Marks the commands that may be sent now. The caller writes `pending` to the outbox and proposes once it is durable [D1]. */
export function markSent(
  document: Document,
  inFlight: number = inFlightLimitOf(document),
  hasLeader = true,
): Document {
  const { pending, mayPipeline } = document
  // While the note has parcels, they are proposed first [G6].
  if (pending.carried !== undefined) return document
  // After opening, the first command is sent alone: our seqs are certain only once the group has applied one of them.
  // (Power may fail before a confirmation reaches our disk.)
  const limit = mayPipeline ? inFlight : 1
  const first = pending.commands.slice(0, limit)
  const ready = upToReviewChoice(first).length
  // Without a leader, stop before a command that cannot become a parcel. Once sent, it would block the note's exchange of parcels.
  const withdrawable = hasLeader ? -1 : first.findIndex(isWithdrawable)
  const sendable = Math.min(withdrawable < 0 ? ready : withdrawable, ready)
  if (sendable <= pending.sentCount) return document
  return { ...document, pending: { ...pending, sentCount: sendable } }
}

/**
 * Nothing is sent after a review choice. If it is rejected, a no-op takes its seq and makes no revision. A late duplicate of the next
 * change could then apply to a revision that it was not made for.
 */
export function upToReviewChoice(commands: readonly NoteCommand[]): readonly NoteCommand[] {
  const choice = commands.findIndex((each) => each.kind === 'note.change' && each.resolves)
  return choice < 0 ? commands : commands.slice(0, choice + 1)
}

export interface Proposals {
  readonly document: Document
  readonly commands: readonly NoteCommand[]
}

/**
 * Returns the commands to propose now, in order, and a document that counts them as proposed. They are marked as sent in `durable` (the
 * newest record known to be durable in the outbox), and not yet proposed in their current form. After `resend`, they are all sent
 * commands.
 */
export function takeProposals(
  document: Document,
  durable: PendingNote,
  isRemoved: (client: DeviceId) => boolean = () => false,
): Proposals {
  const { pending, proposedSeq } = document
  if (pending.carried !== undefined) return takeFirstParcel(document, durable, isRemoved)
  // The outbox may still show parcels that were applied since.
  if (durable.carried !== undefined) return { document, commands: [] }
  const stored = new Map(durable.commands.slice(0, durable.sentCount).map((c) => [c.seq, c]))
  const sent = pending.commands.slice(0, pending.sentCount)
  const end = sent.findIndex((command) => !isStored(command, stored.get(command.seq)))
  const ready = end < 0 ? sent : sent.slice(0, end)
  const commands = ready.filter((command) => command.seq > proposedSeq)
  const last = commands.at(-1)
  if (last === undefined) return { document, commands }
  return { document: { ...document, proposedSeq: last.seq }, commands }
}

/** Only one parcel of a note is in flight at a time [G6], and only after the outbox holds it. */
function takeFirstParcel(
  document: Document,
  durable: PendingNote,
  isRemoved: (client: DeviceId) => boolean,
): Proposals {
  const next = document.proposedSeq === 0 ? document.replay?.next : null
  const key = next && keyOf(next.parcel.command)
  if (!next || !durable.carried?.parcels.some(({ command }) => keyOf(command) === key)) {
    return { document, commands: [] }
  }
  const command = assignSlot(next, document.note, isRemoved(next.parcel.command.client))
  return { document: { ...document, proposedSeq: command.seq }, commands: [command] }
}

/**
 * Whether the outbox holds this command, possibly mapped. An equal seq is not enough: if the command replaced another one, a
 * power cut would restore the other one after the group has consumed its seq.
 */
function isStored({ kind, at }: NoteCommand, stored: NoteCommand | undefined): boolean {
  return stored !== undefined && stored.kind === kind && stored.at === at
}

/** Makes `takeProposals` return all sent commands again. For use after a timeout or a leader change. */
export function resend(document: Document): Document {
  return document.proposedSeq === 0 ? document : { ...document, proposedSeq: 0 }
}
