import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type HeldNote, isLoaded } from '../../../src-shared/notes/evicted-text.ts'

/** Delay before a changed note is written, in ms. It is added again per 64 Ki units of text, up to the maximum. */
export const settleMs = 1_000
export const settleMsMax = 30_000
const settleLength = 64 * 1024
/** Above this total of UTF-16 units, all waiting notes are due at once. */
export const waitingLengthMax = 32 * 1024 * 1024

/** `note` null: the file is to be removed. */
export interface WaitingNote {
  readonly note: HeldNote | null
  /** Index of the first command that is not in the file yet. */
  readonly since: number
  /** By the clock, in ms. */
  readonly due: number
}

/** The latest unwritten state of each note. These objects are shared with the state machine, so they cost little memory. */
export class WaitingNotes {
  readonly #notes = new Map<NoteId, WaitingNote>()
  readonly #putOffMs: number
  readonly #postponements = new Set<symbol>()
  #length = 0
  #changedAt = 0

  constructor(putOffMs: number) {
    this.#putOffMs = putOffMs
  }

  get size(): number {
    return this.#notes.size
  }

  has(id: NoteId): boolean {
    return this.#notes.has(id)
  }

  /** Until the result is called, notes wait for a pause, however many and however long. Erasing ends that. */
  postpone(): () => void {
    const token = Symbol()
    const isErasing = [...this.#notes.values()].some(({ note }) => mayErase(note))
    if (!isErasing) this.#postponements.add(token)
    return () => void this.#postponements.delete(token)
  }

  /** Replaces a waiting state of the note without extending its deadline. Returns the due time. */
  put(id: NoteId, note: HeldNote | null, { since, now }: { since: number; now: number }): number {
    this.#changedAt = now
    if (mayErase(note)) this.#postponements.clear()
    const due = this.#merge(id, { note, since, due: now + delayOf(note) }, this.#notes.get(id))
    return this.#isOverfull ? now : this.#atNextPause(due)
  }

  /** Requeues a note after a failed write. A newer waiting state wins. */
  restore(id: NoteId, failed: WaitingNote): void {
    this.#merge(id, this.#notes.get(id) ?? failed, failed)
  }

  take(id: NoteId): WaitingNote | undefined {
    const waiting = this.#notes.get(id)
    if (waiting === undefined) return undefined
    this.#notes.delete(id)
    this.#length -= lengthOf(waiting.note)
    return waiting
  }

  /** The longest-waiting note comes first. */
  due(now: number): NoteId[] {
    if (this.#isOverfull) return this.ids()
    return [...this.#notes].filter(([, { due }]) => due <= now).map(([id]) => id)
  }

  ids(): NoteId[] {
    return [...this.#notes.keys()]
  }

  /** When to write next: in a pause, or when it was put off for long enough. Infinity when nothing waits. */
  nextDue(): number {
    if (this.#isOverfull) return 0
    let next = Number.POSITIVE_INFINITY
    for (const { due } of this.#notes.values()) next = Math.min(next, due)
    return this.#atNextPause(next)
  }

  get #isOverfull(): boolean {
    return this.#length > waitingLengthMax && this.#postponements.size === 0
  }

  #atNextPause(due: number): number {
    const putOffMs = this.#postponements.size > 0 ? Number.POSITIVE_INFINITY : this.#putOffMs
    return Math.max(due, Math.min(this.#changedAt + settleMs, due + putOffMs))
  }

  /** Null when nothing waits. */
  lowestSince(): number | null {
    let lowest: number | null = null
    for (const { since } of this.#notes.values()) lowest = Math.min(lowest ?? since, since)
    return lowest
  }

  clear(): void {
    this.#notes.clear()
    this.#length = 0
  }

  #merge(id: NoteId, next: WaitingNote, before: WaitingNote | undefined): number {
    const since = Math.min(next.since, before?.since ?? next.since)
    const due = Math.min(next.due, before?.due ?? next.due)
    this.#length += lengthOf(next.note) - lengthOf(this.#notes.get(id)?.note ?? null)
    this.#notes.set(id, { note: next.note, since, due })
    return due
  }
}

/** The file may hold a purged note, or forgotten versions. */
function mayErase(note: HeldNote | null): boolean {
  return note === null || note.historyStart !== undefined
}

function delayOf(note: HeldNote | null): number {
  return Math.min(settleMsMax, settleMs * (1 + Math.floor(lengthOf(note) / settleLength)))
}

function lengthOf(note: HeldNote | null): number {
  return note === null || !isLoaded(note) ? 0 : note.body.length
}
