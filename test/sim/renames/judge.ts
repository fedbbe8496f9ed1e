/** Knows each query's rows, each link's target and each note's date from before, and nothing of how a rename works. */
import type { Note, Screen } from './screen.ts'

export interface Fault {
  readonly kind: 'rows' | 'link' | 'date' | 'lost' | 'conflict' | 'devices differ' | 'stuck'
  readonly text: string
}

export class Judge {
  readonly faults: Fault[] = []
  readonly counts = { rows: 0, links: 0, dates: 0, queries: 0, exempt: 0 }
  /** By `QUERY has NOTE`, `link WORD` and `date of NOTE`. */
  readonly #facts = new Map<string, unknown>()
  readonly #accused = new Set<string>()
  readonly #labels = new Set<string>()
  /** The words that each query has had on any device. */
  readonly #words = new Map<string, Set<string>>()
  readonly #exempt = new Set<string>()
  readonly #renamed = new Set<string>()

  accuse(kind: Fault['kind'], subject: string, text: string): void {
    if (this.#accused.has(subject)) return
    this.#accused.add(subject)
    this.faults.push({ kind, text })
  }

  /** Two names have become one, so the queries for either get the other's rows. */
  exemptMerge(...names: readonly string[]): void {
    const parts = names.map((name) => wordsOf(name)[0])
    for (const [label, words] of this.#words)
      if (parts.some((part) => words.has(part))) this.#exemptQuery(label)
  }

  exemptNamedIn(message: string, { notes }: Screen): void {
    for (const { label, title } of notes)
      if (this.#words.has(label) && new RegExp(`\\b${title}\\b`).test(message))
        this.#exemptQuery(label)
  }

  #exemptQuery(label: string): void {
    this.#exempt.add(label)
    this.counts.exempt = this.#exempt.size
  }

  /** The note itself is renamed, so it may get another date until the devices have come to rest. */
  exemptDate(label: string): void {
    this.#facts.delete(`date of ${label}`)
    this.#renamed.add(label)
  }

  noteTexts({ notes }: Screen): void {
    for (const { label, text } of notes)
      this.#facts.getOrInsert(`lines of ${label}`, text.split('\n').length)
    // A query in Trash is not run, but its names follow too.
    for (const { label, query, text } of notes.filter(
      (it) => it.query || this.#words.has(it.label),
    )) {
      const words = wordsOf(query?.source ?? text)
      this.#words.set(label, new Set([...(this.#words.get(label) ?? []), ...words]))
    }
    this.counts.queries = this.#words.size
  }

  /** What is seen for the first time is taken as right, and everything else must be as it was. */
  check(where: string, { notes }: Screen): void {
    const compare = (kind: Fault['kind'], note: Note, fact: string, now: unknown) => {
      const before = this.#facts.getOrInsert(fact, now)
      const text = `${where}, "${fact}" was ${before} and is ${now}: ${JSON.stringify(note.text)}`
      if (before !== now) this.accuse(kind, `${kind} ${note.label}`, text)
    }
    const listed = notes.filter(({ trashed }) => !trashed)
    const isInTrash = (target: unknown) => notes.some((it) => it.trashed && it.label === target)
    for (const note of listed) {
      const { label, query } = note
      this.#labels.add(label)
      if (!this.#renamed.has(label)) {
        compare('date', note, `date of ${label}`, note.updatedAt)
        this.counts.dates++
      }
      for (const { word, opens } of note.links) {
        if (isInTrash(this.#facts.get(`link ${word}`))) continue
        compare('link', note, `link ${word}`, opens)
        this.counts.links++
      }
      if (query === undefined || this.#exempt.has(label)) continue
      // A query for the links to a note has no rows while that is in Trash.
      if (isInTrash(linkedPattern.exec(note.text)?.[1])) continue
      for (const row of listed)
        compare('rows', note, `${label} has ${row.label}`, query.rows.includes(row.label))
      this.counts.rows += query.rows.length
    }
  }

  checkAtRest(when: string, screens: ReadonlyMap<string, Screen>): void {
    this.#renamed.clear()
    for (const [device, screen] of screens) {
      this.check(`${when}, on ${device}`, screen)
      const labels = screen.notes.map(({ label }) => label)
      for (const label of this.#labels.difference(new Set(labels)))
        this.accuse('lost', `lost ${label}`, `${when}, ${device} has no ${label}`)
      // Otherwise a query or a link could be garbled, and be exempt or unseen.
      for (const { label, text } of screen.notes)
        if (text.split('\n').length !== this.#facts.get(`lines of ${label}`))
          this.accuse('conflict', `lines ${label}`, `${when}, ${label} is ${JSON.stringify(text)}`)
    }
    const shown = [...screens.values()].map(({ notes }) =>
      notes.map((note) => JSON.stringify([note.title, note.notebook, note.text])).sort(),
    )
    if (new Set(shown.map(String)).size > 1) this.accuse('devices differ', 'differ', when)
  }
}

const linkedPattern = /It lists the links to (n\d+)/

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/\w+/g) ?? []
}
