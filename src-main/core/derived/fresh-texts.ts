import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import {
  type HeldNote,
  headOfHeld,
  isLoaded,
  rememberFileLinks,
} from '../../../src-shared/notes/evicted-text.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import type { DerivedText, ParsedText } from './derive-text.ts'
import type { KeyedText, NoteTextsPorts } from './note-texts.ts'
import { type DerivedNote, segmentNotesMax } from './segment.ts'
import { segmentBytesMax } from './segment-set.ts'

interface Fresh extends DerivedText {
  readonly key: string
  /** The text if it is pending, and so in memory anyway. It need not be parsed again when it is committed. */
  readonly pendingText: string | null
}

export interface Committed {
  readonly notes: readonly DerivedNote[]
  readonly bytes: number
  /** There may be more than these. */
  readonly isFull: boolean
}

type Ports = Pick<NoteTextsPorts, 'notes' | 'pending'>

/** Derived data that is not in a segment yet. The data of a text with pending edits never enters one. */
export class FreshTexts {
  readonly #ports: Ports
  readonly #byId = new Map<NoteId, Fresh>()
  #added = { notes: 0, bytes: 0 }

  constructor(ports: Ports) {
    this.#ports = ports
  }

  at(id: NoteId, key: string | null): DerivedText | null {
    const fresh = this.#byId.get(id)
    return fresh?.key === key ? fresh : null
  }

  /** What was derived from this very text while it was pending. */
  ofPending(id: NoteId, text: string): DerivedText | null {
    const fresh = this.#byId.get(id)
    return fresh?.pendingText === text ? fresh : null
  }

  /** True each time that enough for a segment has been added. */
  add({ id, key, text }: Omit<KeyedText, 'dataKind'>, derived: DerivedText | ParsedText): boolean {
    const { facts, signed } = derived
    const note = this.#ports.notes().get(id)
    if ('fileLinks' in derived && note?.chain === key && isLoaded(note))
      rememberFileLinks(note, derived.fileLinks)
    const fresh = {
      key,
      facts,
      signed,
      pendingText: this.#ports.pending(id) === null ? null : text,
    }
    this.#byId.set(id, fresh)
    this.#added.bytes += bytesOf(fresh)
    if (!fillsSegment(++this.#added.notes, this.#added.bytes)) return false
    this.#added = { notes: 0, bytes: 0 }
    return true
  }

  delete(id: NoteId): void {
    this.#byId.delete(id)
  }

  /** As many as one segment takes. Drops those that are outdated. `isDerived`: the note's present version is. */
  collectCommitted(isDerived: (id: NoteId) => boolean): Committed {
    const notes: DerivedNote[] = []
    let bytes = 0
    for (const [id, fresh] of this.#byId) {
      if (fillsSegment(notes.length, bytes)) break
      const note = this.#ports.notes().get(id)
      if (note?.chain === fresh.key) {
        notes.push(derivedNote(note, fresh))
        bytes += bytesOf(fresh)
      } else if (this.#ports.pending(id) === null) {
        if (note === undefined || fresh.pendingText === null || isDerived(id)) this.#byId.delete(id)
      }
    }
    return { notes, bytes, isFull: fillsSegment(notes.length, bytes) }
  }
}

function fillsSegment(notes: number, bytes: number): boolean {
  return notes >= segmentNotesMax || bytes >= segmentBytesMax
}

function bytesOf({ facts, signed }: DerivedText): number {
  return (
    facts.frontMatter.length + (signed === null ? 0 : signed.words.length + signed.markup.length)
  )
}

function derivedNote(note: HeldNote, { facts, signed }: DerivedText): DerivedNote {
  const { id, chain, tags } = note
  const { notebook } = fieldsWithDefaults(note.fields)
  const kind = dataKindOf(note.fields)
  const title = () => headOfHeld(note).title + (kind === null ? '' : `.${kind}`)
  return { id, chain, tags, facts, signed, notebook, title }
}
