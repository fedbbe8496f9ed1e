import { judge, type Operation } from '../support/linearizable.ts'

/** The response to a write. nothing: it may have been applied, or may still be. refused: it was not applied. */
export type Acknowledgement = 'nothing' | 'refused' | 'saved' | 'applied'

type Field = 'text' | 'title'

/** One call on one note, with its acknowledgement so far. */
export interface Entry {
  readonly operation: { -readonly [K in keyof Operation]: Operation[K] }
  acknowledgement: Acknowledgement
}

interface NoteStory {
  readonly id: string
  readonly text: Entry[]
  readonly title: Entry[]
}

export interface Note {
  readonly id: string
  readonly rev: number
  readonly title: string
  readonly body: string
}

/** A note gets no more calls than this, so that its history stays short enough to check. */
const callsPerNoteMax = 250

/** The marks of a text, one on each line. A blank line, or two marks on one line, means corruption. */
export function marksIn(text: string): readonly string[] {
  return text.split('\n').slice(0, -1)
}

/** The history of all calls and responses, by note. Marks and titles are unique. */
export class Chronicle {
  readonly #notes = new Map<string, NoteStory>()
  /** Creations whose note nobody was told of, by title. */
  readonly #unnamed: Entry[] = []
  #marks = 0
  #titles = 0

  /** All are equally long: none goes on where another ends. */
  mark(): string {
    return `mark ${String(++this.#marks).padStart(6, '0')}`
  }

  title(): string {
    return `title ${++this.#titles}`
  }

  /** The notes that are written in now. */
  get open(): readonly string[] {
    const stories = [...this.#notes.values()].slice(-8)
    return stories.filter(({ text }) => text.length < callsPerNoteMax).map(({ id }) => id)
  }

  get ids(): readonly string[] {
    return [...this.#notes.keys()]
  }

  /** Somebody begins to call. */
  begin(id: string | null, field: Field, entry: Omit<Operation, 'called' | 'returned'>): Entry {
    const operation = { ...entry, called: performance.now(), returned: Number.POSITIVE_INFINITY }
    const begun: Entry = { operation, acknowledgement: 'nothing' }
    if (id !== null) this.#story(id)[field].push(begun)
    else if (field === 'title') this.#unnamed.push(begun)
    return begun
  }

  /** The call was answered. */
  end(entry: Entry, acknowledgement: Acknowledgement, found?: readonly string[]): void {
    entry.acknowledgement = acknowledgement
    if (acknowledgement === 'applied') entry.operation.returned = performance.now()
    if (found !== undefined) entry.operation.found = found
  }

  /** Somebody was told the name of the note that was made. */
  named(id: string, text: Entry, title: Entry): void {
    const story = this.#story(id)
    story.text.push(text)
    story.title.push(title)
    this.#unnamed.splice(this.#unnamed.indexOf(title), 1)
  }

  counts(): Record<'committed' | 'saved' | 'unknown' | 'reads', number> {
    const counts = { committed: 0, saved: 0, unknown: 0, reads: 0 }
    for (const { text, title } of this.#notes.values()) {
      for (const { operation, acknowledgement } of [...text, ...title]) {
        if (operation.action.kind === 'read') counts.reads += acknowledgement === 'applied' ? 1 : 0
        else if (acknowledgement === 'applied') counts.committed++
        else if (acknowledgement === 'saved') counts.saved++
        else if (acknowledgement === 'nothing') counts.unknown++
      }
    }
    return counts
  }

  /** What is wrong with these notes, which are all there are once everything has come to rest. */
  lost(notes: readonly Note[]): string[] {
    const problems: string[] = []
    const there = new Map(notes.map((note) => [note.id, note]))
    for (const { id, text } of this.#notes.values()) {
      const times = new Map<string, number>()
      for (const mark of marksIn(there.get(id)?.body ?? ''))
        times.set(mark, (times.get(mark) ?? 0) + 1)
      for (const { operation, acknowledgement } of text) {
        if (operation.action.kind !== 'append') continue
        const { token } = operation.action
        const count = times.get(token) ?? 0
        const isWrong =
          acknowledgement === 'nothing'
            ? count > 1
            : count !== (acknowledgement === 'refused' ? 0 : 1)
        if (isWrong)
          problems.push(`${id}: ${operation.name}, ${acknowledgement}: is there ${count} times`)
        times.delete(token)
      }
      for (const token of times.keys()) problems.push(`${id}: nobody wrote ${token}`)
    }
    const titles = new Set(this.#unnamed.map(({ operation }) => titleOf(operation)))
    for (const { id, title } of notes) {
      if (!this.#notes.has(id) && !titles.delete(title)) problems.push(`${id}: nobody made it`)
    }
    return problems
  }

  /** Every note's text and title by itself; what cannot be put in order, in words. */
  violations(): string[] {
    const violations: string[] = []
    for (const { id, text, title } of this.#notes.values()) {
      for (const [field, entries] of Object.entries({ text, title })) {
        const verdict = judge(historyOf(entries))
        if (verdict.kind === 'linearizable') continue
        const reason =
          verdict.kind === 'violated' ? verdict.reason : `undecided after ${verdict.steps}`
        violations.push(`${field} of ${id}: ${reason}`)
      }
    }
    return violations
  }

  /** All of it, for whoever looks for what went wrong. */
  dump(): string {
    const lines: string[] = []
    for (const { id, text, title } of this.#notes.values()) {
      for (const { operation, acknowledgement } of [...text, ...title]) {
        const { action, called, returned, found, name } = operation
        lines.push(JSON.stringify({ id, name, action, called, returned, acknowledgement, found }))
      }
    }
    return lines.join('\n')
  }

  #story(id: string): NoteStory {
    const known = this.#notes.get(id)
    if (known !== undefined) return known
    const story: NoteStory = { id, text: [], title: [] }
    this.#notes.set(id, story)
    return story
  }
}

function historyOf(entries: readonly Entry[]): readonly Operation[] {
  const isRead = ({ operation }: Entry): boolean => operation.action.kind === 'read'
  return entries
    .filter(
      (entry) =>
        entry.acknowledgement !== 'refused' &&
        (!isRead(entry) || entry.acknowledgement === 'applied'),
    )
    .map(({ operation }) => operation)
}

function titleOf({ action }: Operation): string {
  return action.kind === 'write' ? (action.tokens[0] ?? '') : ''
}
