/**
 * Encodes and validates a shipment: the parcels (sealed pending commands) of one note, as they travel between devices. Released
 * versions read this form, so a change needs new request names (parcel-sender.ts).
 */
import { z } from 'zod'
import { isNoteId } from '../../../../src-shared/basics/ids.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { validateCommand } from '../../../../src-shared/notes/replicated/command-check.ts'
import {
  type Changes,
  misfit,
  readChanges,
  splice,
} from '../../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../../logic/edits/document.ts'
import {
  byOrder,
  type Carried,
  isWithdrawable,
  keyOf,
  type Parcel,
  type ParcelList,
} from '../../../logic/edits/parcels/parcel.ts'
import { filterParcels, textAfterParcels } from '../../../logic/edits/parcels/parcel-list.ts'
import { raisesRev } from '../../../logic/edits/queue.ts'
import {
  commandFromTuple,
  commandToTuple,
  isNoteCommand,
} from '../../../logic/replicated/command-tuple.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'

const count = z.int().min(0)

export const shipmentSchema = z.object({
  id: z.string().refine(isNoteId),
  index: count,
  /** The text that the parcels start from: the key of the parcel that produces it, or changes to the committed text. */
  start: z.union([z.string(), z.array(z.unknown())]),
  parcels: z.array(
    z.object({
      command: z.unknown(),
      seen: count.optional(),
      clock: count,
      rev: count.optional(),
      isDisplaced: z.literal(true).optional(),
      from: z.unknown().optional(),
    }),
  ),
})

export type Shipment = z.infer<typeof shipmentSchema>

/** Two devices with the same index have applied the same commands to the note. */
export function appliedIndexOf(note: Parameters<typeof touchedAt>[0] | null): number {
  return note === null ? 0 : touchedAt(note)
}

/** Encodes the wanted parcels for a peer. The peer must already hold every earlier parcel that it did not ask for [G5]. */
export function toShipment(
  { noteId: id, note, pending }: Document,
  carried: Carried,
  wanted: ReadonlySet<string>,
): Shipment {
  const isWanted = ({ command }: Parcel) => wanted.has(keyOf(command))
  const list = filterParcels(carried, isWanted)
  const earlier = carried.parcels.slice(0, carried.parcels.findIndex(isWanted))
  const last = earlier.findLast(({ command }) => raisesRev(command))
  const start = last ? keyOf(last.command) : [...diff(pending.baseText, list.start)]
  return { id, index: appliedIndexOf(note), start, parcels: encodeParcels(list) }
}

export function encodeParcels({ parcels }: ParcelList): Shipment['parcels'] {
  return parcels.map(({ command, ...rest }) => {
    return { ...rest, command: commandToTuple(command), seen: command.seen }
  })
}

/** The body of one put. */
interface Put {
  readonly json: string
  /** How many parcels it has of each of the first shipments. */
  readonly counts: readonly number[]
}

/** Encodes as many whole shipments as fit into `lengthMax` UTF-16 units. If not even the first does, it is cut, after one parcel at least. */
export function encodePut(shipments: readonly Shipment[], lengthMax: number): Put {
  const included: Shipment[] = []
  // Each item of a list adds a comma or the closing bracket.
  let length = '['.length
  for (const shipment of shipments) {
    length += JSON.stringify({ ...shipment, parcels: [] }).length
    const excess = shipment.parcels.findIndex((parcel) => {
      length += JSON.stringify(parcel).length + 1
      return length > lengthMax
    })
    if (excess < 0) {
      included.push(shipment)
      continue
    }
    if (included.length === 0)
      included.push({ ...shipment, parcels: shipment.parcels.slice(0, Math.max(1, excess)) })
    break
  }
  return { json: JSON.stringify(included), counts: included.map(({ parcels }) => parcels.length) }
}

/** Decodes a shipment. Null: it is malformed, or needs a parcel that the document lacks. */
export function fromShipment(shipment: Shipment, document: Document): ParcelList | null {
  const start = startOf(shipment, document)
  const list = start === null ? null : decodeParcels(shipment, start)
  return list !== null && hasNoGap(list.parcels, document) ? list : null
}

/** Null: they are malformed, or do not fit the text `start`. */
export function decodeParcels(
  shipment: Pick<Shipment, 'id' | 'parcels'>,
  start: string,
): ParcelList | null {
  const parcels: Parcel[] = []
  let text: string | null = start
  for (const { command: tuple, seen, clock, rev, isDisplaced, from: lead } of shipment.parcels) {
    const plain = commandFromTuple(tuple)
    if (plain === null || !isNoteCommand(plain) || plain.noteId !== shipment.id) return null
    // An infinite base skips the check of a conflict record against the base. The record is adjusted when the parcel is proposed.
    const checked = plain.kind === 'note.change' ? { ...plain, base: Infinity } : plain
    if (isWithdrawable(plain) || validateCommand(checked) !== null) return null
    const from = lead === undefined ? undefined : readChanges(lead)
    if (from === null || (from !== undefined && plain.kind !== 'note.change')) return null
    if (plain.kind === 'note.create') text = plain.body
    if (plain.kind === 'note.change') text = trySplice(trySplice(text, from), plain.changes)
    const command = seen === undefined ? plain : { ...plain, seen }
    const marks = {
      ...(rev && { rev }),
      ...(isDisplaced && { isDisplaced }),
      ...(from && { from }),
    }
    const parcel = { command, clock, ...marks }
    const last = parcels.at(-1)
    if (text === null || (last !== undefined && byOrder(last, parcel) >= 0)) return null
    parcels.push(parcel)
  }
  return { start, parcels }
}

function startOf({ start }: Shipment, { pending }: Document): string | null {
  const { carried, baseText } = pending
  if (typeof start !== 'string') {
    const changes = readChanges(start)
    return changes === null ? null : trySplice(baseText, changes)
  }
  const at = carried?.parcels.findIndex(({ command }) => keyOf(command) === start) ?? -1
  return carried === undefined || at < 0 ? null : textAfterParcels(carried, at + 1)
}

function trySplice(text: string | null, changes: Changes | undefined): string | null {
  if (text === null || changes === undefined) return text
  return misfit(changes, text) === null ? splice(text, changes) : null
}

/** If the note is not committed, its first parcel must create it. */
function hasNoGap(arriving: readonly Parcel[], { note, pending }: Document): boolean {
  const [first] = [...(pending.carried?.parcels.slice(0, 1) ?? []), ...arriving].sort(byOrder)
  return note !== null || first?.command.kind === 'note.create'
}
