/**
 * Operations on lists of parcels. Each parcel needs the text that it was typed on. To save space, a list stores only the first text
 * whole, and each other as a diff (`from`) from the previous parcel's result. So adding or removing a parcel re-encodes those diffs.
 */

import { diff } from '../../../../src-shared/merging/diff.ts'
import { type Changes, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { raisesRev } from '../queue.ts'
import { spliceAll } from '../text.ts'
import { byOrder, type Parcel, type ParcelList } from './parcel.ts'

export interface Unpacked {
  readonly parcel: Parcel
  /** The previous parcel's result, which `parcel.from` applies to. */
  readonly reached: string
  /** The text that the parcel was typed on. */
  readonly before: string
  readonly after: string
}

/** Yields each parcel with its texts. It is lazy, because a list may stand for thousands of long texts. */
export function* unpackParcels({ start, parcels }: ParcelList): Generator<Unpacked> {
  let reached = start
  for (const parcel of parcels) {
    const { command, from } = parcel
    const before = from === undefined ? reached : splice(reached, from)
    const changed = command.kind === 'note.change' ? splice(before, command.changes) : before
    const after = command.kind === 'note.create' ? command.body : changed
    yield { parcel, reached, before, after }
    reached = after
  }
}

/** The text after the first `count` parcels. */
export function textAfterParcels({ start, parcels }: ParcelList, count = parcels.length): string {
  let text = start
  let changes: Changes[] = []
  for (const { command, from } of parcels.slice(0, count)) {
    if (command.kind === 'note.create') {
      text = command.body
      changes = []
    }
    if (command.kind !== 'note.change') continue
    if (from !== undefined) changes.push(from)
    changes.push(command.changes)
  }
  return spliceAll(text, changes)
}

/** Encodes `parcel` for the end of a list whose last text is `reached`. `before` is the parcel's base text. */
export function packParcel(parcel: Parcel, reached: string, before: string): Parcel {
  const { from, ...plain } = parcel
  if (parcel.command.kind === 'note.change' && reached !== before) {
    return { ...plain, from: diff(reached, before) }
  }
  return from === undefined ? parcel : plain
}

function repack(start: string, items: Iterable<Unpacked>): Parcel[] {
  const parcels: Parcel[] = []
  let reached = start
  for (const item of items) {
    parcels.push(
      item.reached === reached ? item.parcel : packParcel(item.parcel, reached, item.before),
    )
    if (raisesRev(item.parcel.command)) reached = item.after
  }
  return parcels
}

/** The list from its parcel `at` on. */
export function listFrom(list: ParcelList, at: number): ParcelList {
  return { start: textAfterParcels(list, at), parcels: list.parcels.slice(at) }
}

export function filterParcels(list: ParcelList, keeps: (parcel: Parcel) => boolean): ParcelList {
  const first = list.parcels.findIndex(keeps)
  const rest = first === 0 ? list : listFrom(list, first < 0 ? list.parcels.length : first)
  if (rest.parcels.every(keeps)) return rest
  function* unpackMatches(): Generator<Unpacked> {
    for (const item of unpackParcels(rest)) if (keeps(item.parcel)) yield item
  }
  return { start: rest.start, parcels: repack(rest.start, unpackMatches()) }
}

/** The parcels of `later` must be ordered behind those of `list`. */
export function appendParcels(list: ParcelList, later: ParcelList): ParcelList {
  if (list.parcels.length === 0) return later
  const parcels = [...list.parcels, ...repack(textAfterParcels(list), unpackParcels(later))]
  return { start: list.start, parcels }
}

/** Combines two sorted lists into one. They must have no parcel in common. */
export function combineParcels(list: ParcelList, arriving: ParcelList): ParcelList {
  const [first] = arriving.parcels
  if (first === undefined) return list
  if (list.parcels.length === 0) return arriving
  const at = list.parcels.findLastIndex((each) => byOrder(each, first) < 0) + 1
  const rest = listFrom(list, at)
  const items = interleave(unpackParcels(rest), unpackParcels(arriving))
  const parcels = [...list.parcels.slice(0, at), ...repack(rest.start, items)]
  return { start: list.start, parcels }
}

function* interleave(one: Iterator<Unpacked>, other: Iterator<Unpacked>): Generator<Unpacked> {
  let left = one.next()
  let right = other.next()
  while (!left.done || !right.done) {
    if (!left.done && (right.done || byOrder(left.value.parcel, right.value.parcel) < 0)) {
      yield left.value
      left = one.next()
    } else {
      yield right.value
      right = other.next()
    }
  }
}
