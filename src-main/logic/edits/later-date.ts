/**
 * Applying sets a note's date to the time of each edit, in the order of the log. So an edit that was made apart, and arrives last, sets
 * the date back. Its device follows the date until its queue is empty, and then sets the later one by a command.
 *
 * [D14] After edits that were made apart, a note has the date of the latest. A date that was set on purpose replaces those of earlier edits.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { type Document, nextHeader } from './document.ts'
import { addCommand } from './queue.ts'
import { rewritesIn } from './rewrites/records.ts'

/** Stands for the authors of commands that were not seen one by one. */
const others = ''

/** Follows one note's date while this device holds commands for it, its own or carried ones. */
export class DateWatch {
  #date: string
  /** The date that the note had at the start, until the first command tells whether its author can have seen it. */
  #initial: string | null
  /** The date as each author's commands leave it. */
  readonly #dates = new Map<DeviceId, string>()
  /** A command that only keeps a date names one that the note has had. */
  readonly #former = new Set<string>()
  /** The time of each author's last command. */
  readonly #lastAt = new Map<DeviceId, string>()
  /** A rewrite dates the note until its next command sets the date back. Another device may have taken that date for an edit's meanwhile. */
  readonly #setBack = new Map<string, string>()
  /** A command that this device holds has hidden a later date, or has brought one that was set back. Others are left to their holders. */
  #isResponsible = false

  constructor({ updatedAt }: Note) {
    this.#date = updatedAt
    this.#initial = updatedAt
    this.#former.add(updatedAt)
  }

  /** The date that the note should get from this device; null: none. */
  get correction(): string | null {
    return this.#isResponsible ? this.#rightDate() : null
  }

  #rightDate(): string | null {
    const dates = [this.#date, ...this.#dates.values()].map((date) => this.#lasting(date))
    const latest = dates.sort().at(-1) ?? this.#date
    return latest === this.#date ? null : latest
  }

  #lasting(date: string): string {
    const chain = new Set([date])
    for (const each of chain) chain.add(this.#setBack.get(each) ?? each)
    return [...chain].at(-1) ?? date
  }

  /** The note after a snapshot, or after a command whose date stands. */
  accept({ updatedAt }: Note, author = others): void {
    if (updatedAt === this.#date) return
    this.#initial = null
    this.#dates.clear()
    this.#record(author, updatedAt)
  }

  /** The note after any other command. `now` is the wall time. */
  follow(command: NoteCommand, { updatedAt }: Note, isHeld: boolean, now: string): void {
    const { kind, client, at } = command
    // Organizing sets the date back in the same moment as it edits.
    const isSameMoment = this.#lastAt.get(client) === at
    const keepsDate = isSameMoment && this.#former.has(updatedAt)
    this.#lastAt.set(client, at)
    // The record comes before its rewrite, and the command that sets the date back may be far behind.
    if (rewritesIn({}, [command]).length > 0 && at !== this.#date) this.#setBack.set(at, this.#date)
    if (kind === 'note.dates' && (updatedAt < at || (isSameMoment && updatedAt > at)))
      this.#setBack.set(at, updatedAt)
    if (updatedAt === this.#date) return
    // A date in the future came from an import or a wrong clock, and the next edit replaces it.
    const initial = this.#initial
    if (initial !== null && initial > at && initial <= now) this.#dates.set(others, initial)
    this.#initial = null
    if (kind === 'note.dates' && !keepsDate) {
      for (const [author, date] of this.#dates) if (date <= at) this.#dates.delete(author)
    }
    this.#record(client, updatedAt)
    this.#isResponsible ||= isHeld && this.#rightDate() !== null
  }

  #record(author: DeviceId, date: string): void {
    this.#date = date
    this.#dates.set(author, date)
    this.#former.add(date)
  }
}

/** Queues the correction. It has the time of the edit that it stands for or sets back, so it yields to any later edit that gets in before it. */
export function withLaterDate(document: Document, updatedAt: string): Document {
  const present = document.note?.updatedAt ?? updatedAt
  const at = present > updatedAt ? present : updatedAt
  const command = { kind: 'note.dates', ...nextHeader(document), at, updatedAt } as const
  return { ...document, pending: addCommand(document.pending, command) }
}
