/** An immutable index segment: the derived data of up to `segmentNotesMax` notes, one slot each. It is as compact in memory as on disk. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { signatureOf } from '../../logic/text/signature.ts'
import type { DerivedText, TextFacts } from './derive-text.ts'
import { VarintReader, VarintWriter } from './varints.ts'
import { type WordTable, WordTableBuilder } from './word-table.ts'

/** A multiple of 32. A purge rewrites one segment, and a search goes through the words of each. */
export const segmentNotesMax = 2_048

/**
 * `letters`: the single letters of `text`, because a search for one would go through most of its words. `prominent`: those of its words
 * that rank a note higher. `names`: the words of title and aliases. `labels`: those of tags and notebook. `marks`: whole entries, see
 * `marks` below.
 */
export const tableNames = ['text', 'letters', 'prominent', 'names', 'labels', 'marks'] as const
export type TableName = (typeof tableNames)[number]

/** What an entry of the `marks` table starts with. */
export const marks = { tag: '#', notebook: '/', property: '[', openTask: '!' } as const

export interface DerivedNote extends DerivedText {
  readonly id: NoteId
  readonly chain: string
  /** Called while the segment is built, in time slices. */
  title(): string
  readonly notebook: string | null
  /** Its own, without those of the text. */
  readonly tags: readonly string[]
}

export interface SegmentParts {
  readonly ids: NoteId[]
  /** The version of each note that its slot was derived from. */
  readonly chains: string[]
  readonly tables: Readonly<Record<TableName, WordTable>>
  /** For each slot: how many words the shortest of its title and aliases has, up to 255. */
  readonly nameWords: Uint8Array
  /** For each slot: the length of its record, then the record. */
  readonly records: Uint8Array
}

const nameWordsMax = 255
const none: readonly never[] = []
/** A record leaves out the facts that are like these. */
const noFacts: TextFacts = {
  links: none,
  tags: none,
  propertyTags: none,
  propertyNames: none,
  hasOpenTasks: false,
  aliases: none,
  shortNames: none,
  frontMatter: '',
  tasks: none,
  allTasks: none,
  fields: none,
  embeds: none,
  extraBytes: 0,
  hasBase: false,
  viewLinks: none,
  cut: none,
}

export class Segment {
  readonly parts: SegmentParts
  /** In bytes, roughly. */
  readonly size: number
  readonly #recordStarts: Uint32Array

  constructor(parts: SegmentParts) {
    this.parts = parts
    const reader = new VarintReader(parts.records)
    this.#recordStarts = Uint32Array.from(parts.ids, () => {
      const { at } = reader
      reader.bytes()
      return at
    })
    this.size = Object.values(parts.tables).reduce(
      (sum, { stored }) => sum + stored.ascii.length + stored.other.length + stored.lists.length,
      parts.records.length + parts.nameWords.length,
    )
  }

  facts(slot: number): TextFacts {
    const json = new VarintReader(this.record(slot)).bytes()
    return json.length === 0 ? noFacts : { ...noFacts, ...JSON.parse(decoder.decode(json)) }
  }

  /** False: the tables do not have the note's words. */
  isSigned(slot: number): boolean {
    return this.#afterFacts(slot).number() > 0
  }

  /** Null unless it is signed. */
  markup(slot: number): string | null {
    const reader = this.#afterFacts(slot)
    const length = reader.number() - 1
    let markup = ''
    while (markup.length < length) markup += String.fromCharCode(reader.number())
    return length < 0 ? null : markup
  }

  /** The facts as JSON; then 0, or one more than the markup's length and its UTF-16 units. */
  record(slot: number): Uint8Array {
    return new VarintReader(this.parts.records, this.#recordStarts[slot]).bytes()
  }

  #afterFacts(slot: number): VarintReader {
    const reader = new VarintReader(this.parts.records, this.#recordStarts[slot])
    reader.number()
    const length = reader.number()
    reader.at += length
    return reader
  }
}

const decoder = new TextDecoder()

/** Some slots of a segment, ascending. */
export interface KeptSlots {
  readonly segment: Segment
  readonly slots: readonly number[]
}

/** Merges old slots and new notes, and leaves no trace of other slots. Yields often, so that the caller can pause. */
export function* buildSegment(
  kept: readonly KeptSlots[],
  notes: readonly DerivedNote[],
): Generator<void, Segment> {
  const ids: NoteId[] = []
  const chains: string[] = []
  const nameWords: number[] = []
  const records = new VarintWriter()
  const builders = byTable(() => new WordTableBuilder())
  for (const { segment, slots } of kept) {
    const moved = new Int32Array(segment.parts.ids.length).fill(-1)
    for (const slot of slots) {
      moved[slot] = ids.push(segment.parts.ids[slot] as NoteId) - 1
      chains.push(segment.parts.chains[slot] as string)
      nameWords.push(segment.parts.nameWords[slot] as number)
      records.bytes(segment.record(slot))
    }
    for (const name of tableNames) {
      for (const [word, postings] of segment.parts.tables[name].entries()) {
        for (const slot of postings)
          if (moved[slot] !== -1) builders[name].add(word, moved[slot] as number)
        yield
      }
    }
  }
  for (const note of notes) {
    const slot = ids.push(note.id) - 1
    chains.push(note.chain)
    records.bytes(recordOf(note))
    const names = [note.title(), ...note.facts.aliases].map((name) => signatureOf([name]))
    nameWords.push(names.reduce((least, { length }) => Math.min(least, length), nameWordsMax))
    const words = wordsOf(note, names.flat())
    for (const name of tableNames) for (const word of words[name]) builders[name].add(word, slot)
    yield
  }
  const tables = {} as Record<TableName, WordTable>
  for (const name of tableNames) tables[name] = yield* builders[name].finish()
  return new Segment({
    ids,
    chains,
    tables,
    nameWords: Uint8Array.from(nameWords),
    records: records.finish(),
  })
}

export function byTable<T>(make: (name: TableName) => T): Record<TableName, T> {
  return Object.fromEntries(tableNames.map((name) => [name, make(name)])) as Record<TableName, T>
}

/** An entry of the `marks` table. Line breaks become spaces, because a search treats all white space alike. */
export function markOf(kind: keyof typeof marks, name = ''): string {
  return marks[kind] + name.replaceAll('\n', ' ')
}

function wordsOf(
  { facts, signed, notebook, tags }: DerivedNote,
  nameWords: readonly string[],
): Record<TableName, Iterable<string>> {
  if (signed === null) return byTable(() => none)
  const allTags = [...tags, ...facts.propertyTags, ...facts.tags]
  return {
    text: signed.words === '' ? none : signed.words.split('\n'),
    letters: lettersIn(signed.words),
    prominent: signed.prominentWords === '' ? none : signed.prominentWords.split('\n'),
    names: new Set(nameWords),
    labels: signatureOf([notebook ?? '', ...allTags]),
    marks: new Set([
      ...allTags.map((tag) => markOf('tag', tag)),
      markOf('notebook', notebook ?? ''),
      ...facts.propertyNames.map((name) => markOf('property', name.toLowerCase())),
      ...(signed.hasOpenTask ? [markOf('openTask')] : []),
    ]),
  }
}

/** No ASCII letter finds a character from here on. */
const lettersEnd = 0x2200
const isSeen = new Uint8Array(lettersEnd)

function lettersIn(words: string): readonly string[] {
  const letters: string[] = []
  for (let at = 0; at < words.length; at++) {
    const unit = words.charCodeAt(at)
    if (unit >= lettersEnd || isSeen[unit] === 1) continue
    isSeen[unit] = 1
    letters.push(words.charAt(at))
  }
  for (const letter of letters) isSeen[letter.charCodeAt(0)] = 0
  return signatureOf([letters.join(' ')])
}

function recordOf({ facts, signed }: DerivedText): Uint8Array {
  const present = Object.entries(facts).filter(
    ([, value]) =>
      value !== false && value !== 0 && (value as { length?: number } | null)?.length !== 0,
  )
  const record = new VarintWriter()
  record.bytes(Buffer.from(present.length === 0 ? '' : JSON.stringify(Object.fromEntries(present))))
  const markup = signed?.markup ?? ''
  record.number(signed === null ? 0 : markup.length + 1)
  for (let at = 0; at < markup.length; at++) record.number(markup.charCodeAt(at))
  return record.finish()
}
