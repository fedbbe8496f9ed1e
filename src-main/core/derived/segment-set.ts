import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { HeldNote } from '../../../src-shared/notes/evicted-text.ts'
import { type KeptSlots, type Segment, segmentNotesMax } from './segment.ts'

/** Segments are not merged beyond this size. */
export const segmentBytesMax = 4 * 1024 * 1024
/** A segment with so few notes is merged with any new ones. */
const smallNotesMax = 32

export interface Slot {
  readonly segment: Segment
  readonly slot: number
}

/**
 * The segments in use. Each occupies a lane, and a note's doc number is its lane times `segmentNotesMax` plus its slot. A slot is
 * valid only while its chain hash matches the note's, so nothing has to be invalidated.
 */
export class SegmentSet {
  readonly #notes: () => ReadonlyMap<NoteId, HeldNote>
  readonly #docNumbers = new Map<NoteId, number>()
  /** Replaced at each change, so that a search can go on with the array that it began with. */
  lanes: readonly (Segment | null)[] = []

  constructor(notes: () => ReadonlyMap<NoteId, HeldNote>) {
    this.#notes = notes
  }

  all(): Segment[] {
    return this.lanes.filter((segment) => segment !== null)
  }

  /** -1: no segment has this version of the note. */
  docNumberOf(id: NoteId, key: string | null | undefined): number {
    const docNumber = this.#docNumbers.get(id) ?? -1
    const found = slotAt(this.lanes, docNumber)
    return found !== null && found.segment.parts.chains[found.slot] === key ? docNumber : -1
  }

  /** Puts a segment, if any, in the place of others. Returns the notes whose place has changed. */
  replace(old: readonly Segment[], segment: Segment | null): readonly NoteId[] {
    const moved = new Set<NoteId>()
    for (const each of old) {
      for (const id of each.parts.ids) {
        if (slotAt(this.lanes, this.#docNumbers.get(id) ?? -1)?.segment !== each) continue
        this.#docNumbers.delete(id)
        moved.add(id)
      }
    }
    const lanes = this.lanes.map((each) => (each === null || old.includes(each) ? null : each))
    this.lanes = lanes
    if (segment === null) return [...moved]
    const lane = lanes.includes(null) ? lanes.indexOf(null) : lanes.length
    lanes[lane] = segment
    const { ids, chains } = segment.parts
    for (const [slot, id] of ids.entries()) {
      const note = this.#notes().get(id)
      if (note === undefined || note.chain !== chains[slot]) continue
      // The note's own strings take no more memory.
      ids[slot] = note.id
      chains[slot] = note.chain
      this.#docNumbers.set(note.id, lane * segmentNotesMax + slot)
      moved.add(note.id)
    }
    return [...moved]
  }

  /** The slots that still count. */
  liveSlotsOf(segment: Segment): KeptSlots {
    const first = this.lanes.indexOf(segment) * segmentNotesMax
    const slots: number[] = []
    segment.parts.ids.forEach((id, slot) => {
      if (this.docNumberOf(id, this.#notes().get(id)?.chain) === first + slot) slots.push(slot)
    })
    return { segment, slots }
  }

  /** Whether it is mostly outdated, or holds something of a purged note or of versions that were forgotten. */
  isStale(segment: Segment): boolean {
    const { ids, chains } = segment.parts
    const mustGo = (id: NoteId, slot: number): boolean => {
      const note = this.#notes().get(id)
      return note === undefined || (note.historyStart !== undefined && note.chain !== chains[slot])
    }
    return ids.some(mustGo) || 2 * this.liveSlotsOf(segment).slots.length < ids.length
  }

  /** The segments to merge with so many new notes: none much larger than what it joins, so that a note is rewritten seldom. */
  mergeable(notes: number, bytes: number): readonly Segment[] {
    const chosen: Segment[] = []
    let count = notes
    let size = bytes
    for (const segment of this.all().sort((a, b) => a.parts.ids.length - b.parts.ids.length)) {
      const { length } = segment.parts.ids
      if (length > Math.max(smallNotesMax, 2 * count) || count + length > segmentNotesMax) break
      if (size + segment.size > segmentBytesMax) continue
      chosen.push(segment)
      count += length
      size += segment.size
    }
    return chosen
  }
}

/** The segment and slot of a doc number; null for -1. */
export function slotAt(lanes: readonly (Segment | null)[], docNumber: number): Slot | null {
  const segment = docNumber < 0 ? null : (lanes[Math.floor(docNumber / segmentNotesMax)] ?? null)
  return segment === null ? null : { segment, slot: docNumber % segmentNotesMax }
}
