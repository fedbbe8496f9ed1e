/**
 * Sends the versions that waited for the group as one bundle, which takes effect whole [A9]. Like single commands (sending.ts), they
 * are first marked, and taken once the outbox holds that mark [D1].
 *
 * [D13] When two devices meet, a note's text and conflicts are those of one merge of their last texts.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type EncodedBundle, encodeBundle } from '../replicated/bundle-codec.ts'
import { type Document, noneOffline } from './document.ts'
import { commandsOfParcels, type HeldParcels } from './parcels/bundling.ts'
import { seal } from './parcels/carrying.ts'
import { keyOf } from './parcels/parcel.ts'
import type { PendingNote } from './pending.ts'
import { raisesRev, unsealedOf } from './queue.ts'
import { takeProposals, upToReviewChoice } from './sending.ts'

/** How many of the commands form a bundle: those up to the last version. 0 if nothing comes before that. */
function bundleLengthOf(commands: readonly NoteCommand[]): number {
  const last = commands.findLastIndex(raisesRev)
  return last > 0 ? last + 1 : 0
}

/**
 * Marks all waiting versions, so that `takeBundle` returns them together. Call it whenever they may have been written out of the
 * group's reach: for a new leader, and when a proposal got no answer. Versions on top of parcels become parcels too.
 */
export function markBundle(document: Document): Document {
  const { pending } = document
  if (pending.carried !== undefined)
    return unsealedOf(pending).some(raisesRev) ? seal(document) : document
  const sentCount = bundleLengthOf(upToReviewChoice(pending.commands))
  if (sentCount === 0) return document
  const marked = sentCount > pending.sentCount ? { ...pending, sentCount } : pending
  return { ...document, pending: marked, mayPipeline: false }
}

/** Whether nothing is sent, and the queue has several versions that waited: in the outbox, behind parcels, or offline. */
export function beginsBacklog({ pending, mayPipeline, offlineUpTo }: Document): boolean {
  const { sentCount, commands } = pending
  if (sentCount > 0 || (mayPipeline && offlineUpTo === noneOffline)) return false
  return commands.findLastIndex(raisesRev) > commands.findIndex(raisesRev)
}

/** The contents of a bundle. */
export type Bundle =
  | { readonly kind: 'commands'; readonly commands: readonly NoteCommand[] }
  | ({ readonly kind: 'parcels' } & HeldParcels)

/**
 * What to propose as one bundle, with a document that counts it as proposed. `waiting`: the outbox does not hold all of it yet.
 * Null: there is none, and `takeProposals` decides.
 */
export function takeBundle(
  document: Document,
  durable: PendingNote,
  isRemoved: (client: DeviceId) => boolean,
): { readonly document: Document; readonly bundle: Bundle } | 'waiting' | null {
  const { pending, proposedSeq, mayPipeline, note, replay } = document
  const { carried } = pending
  if (proposedSeq > 0) return null
  if (carried === undefined) {
    const length = mayPipeline ? 0 : bundleLengthOf(pending.commands.slice(0, pending.sentCount))
    if (length === 0) return null
    const commands = takeProposals(document, durable).commands.slice(0, length)
    if (commands.length < length) return 'waiting'
    const { seq } = commands.at(-1) as NoteCommand
    return { document: { ...document, proposedSeq: seq }, bundle: { kind: 'commands', commands } }
  }
  const commands = carried.parcels.map(({ command }) => command)
  if (!replay?.next || bundleLengthOf(commands) === 0) return null
  const stored = new Set(durable.carried?.parcels.map(({ command }) => keyOf(command)))
  if (!commands.every((command) => stored.has(keyOf(command)))) return 'waiting'
  const removed = [...new Set(commands.map(({ client }) => client))].filter(isRemoved)
  const list = { start: carried.start, parcels: carried.parcels }
  return {
    document: { ...document, proposedSeq: replay.next.command.seq },
    bundle: { kind: 'parcels', note, list, run: replay.run, removed },
  }
}

/** Merges and encodes, so it may be slow. Null: the group would reject one of the first parcels. */
export function encodeContents(bundle: Bundle, proposer: DeviceId): EncodedBundle | null {
  const commands = bundle.kind === 'commands' ? bundle.commands : commandsOfParcels(bundle)
  return bundleLengthOf(commands) === 0 ? null : encodeBundle(commands, proposer)
}
