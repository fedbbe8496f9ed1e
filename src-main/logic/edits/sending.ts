/** Decides which commands may be sent, and when they are proposed again. */
import type { DeviceId } from '../../../src-shared/base/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type Document, inFlightMax } from './document.ts'
import { keyOf, staysHome } from './parcels/parcel.ts'
import { inSlot } from './parcels/proposal.ts'
import type { PendingNote } from './pending.ts'

/** The versions of a note that is migrated to a group make a queue longer than this. It is sent in larger batches. */
export const longQueueMin = 256
const longQueueInFlightMax = 64

function inFlightOf({ pending }: Document): number {
  return pending.commands.length > longQueueMin ? longQueueInFlightMax : inFlightMax
}

/** Marks the commands that may be sent now. The caller writes `pending` to the outbox and proposes once it is durable [D1]. */
export function markSent(
  document: Document,
  inFlight: number = inFlightOf(document),
  isLed = true,
): Document {
  const { pending, isSettled } = document
  if (pending.carried !== undefined) return document
  // After opening, the first command is sent alone: our seqs are certain only once the group has applied one of them.
  // (Power may fail before a confirmation reaches our disk.)
  const together = isSettled ? inFlight : 1
  // Send nothing after a review choice. If it is refused, a no-op takes its seq and makes no revision.
  // A late duplicate of the next change could then apply to a revision that it was not made for.
  const choice = pending.commands.findIndex((c) => c.kind === 'note.change' && c.resolves)
  const ready = choice < 0 ? pending.commands.length : choice + 1
  // Marked as sent, a command that stays home would keep the note from being carried.
  const home = isLed ? -1 : pending.commands.findIndex(staysHome)
  const may = Math.min(home < 0 ? ready : home, ready, together)
  if (may <= pending.sentCount) return document
  return { ...document, pending: { ...pending, sentCount: may } }
}

export interface Proposals {
  readonly document: Document
  readonly commands: readonly NoteCommand[]
}

/**
 * The commands to propose now, in order: marked as sent in `durable` (the newest record known to be durable in the outbox), and
 * not yet proposed in their current form. After `resend`, all sent commands.
 */
export function proposals(
  document: Document,
  durable: PendingNote,
  isRemoved: (client: DeviceId) => boolean = () => false,
): Proposals {
  const { pending, proposedSeq } = document
  if (pending.carried !== undefined) return firstParcel(document, durable, isRemoved)
  // The outbox may still show parcels that were applied since.
  if (durable.carried !== undefined) return { document, commands: [] }
  const held = new Map(durable.commands.slice(0, durable.sentCount).map((c) => [c.seq, c]))
  const sent = pending.commands.slice(0, pending.sentCount)
  const end = sent.findIndex((command) => !isHeld(command, held.get(command.seq)))
  const ready = end < 0 ? sent : sent.slice(0, end)
  const commands = ready.filter((command) => command.seq > proposedSeq)
  const last = commands.at(-1)
  if (last === undefined) return { document, commands }
  return { document: { ...document, proposedSeq: last.seq }, commands }
}

function firstParcel(
  document: Document,
  durable: PendingNote,
  isRemoved: (client: DeviceId) => boolean,
): Proposals {
  const next = document.proposedSeq === 0 ? document.replay?.next : null
  const key = next && keyOf(next.parcel.command)
  if (!next || !durable.carried?.parcels.some(({ command }) => keyOf(command) === key)) {
    return { document, commands: [] }
  }
  const command = inSlot(next, document.note, isRemoved(next.parcel.command.client))
  return { document: { ...document, proposedSeq: command.seq }, commands: [command] }
}

/**
 * Whether the outbox holds this command, possibly mapped. An equal seq is not enough: if the command replaced another one, a
 * power cut would restore the other one after the group has consumed its seq.
 */
function isHeld({ kind, at }: NoteCommand, held: NoteCommand | undefined): boolean {
  return held !== undefined && held.kind === kind && held.at === at
}

/** Makes `proposals` return all sent commands again. For use after a timeout or a leader change. */
export function resend(document: Document): Document {
  return document.proposedSeq === 0 ? document : { ...document, proposedSeq: 0 }
}
