/** [I10] What notes remember of their mirrors, in two fields, and the writes that make one note of two. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import {
  noTrashRecord,
  trashedAsField,
  trashRecordOf,
} from '../../../src-shared/notes/edited-in-trash.ts'
import { fieldsIn, settingsOf } from '../../../src-shared/notes/fields.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import { chosenNote, type ExportedNote } from '../../core/note-files/export-paths.ts'
import { capture, type NoteAccess } from '../../core/note-files/note-outlines.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import { settingEdit, withMetadataEdits } from '../../core/notes/writes/metadata-edit.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { MetadataEdit } from '../../logic/edits/metadata-edits.ts'
import { originalField } from '../../logic/matching/mirrored-files.ts'
import { unwrap } from './errors.ts'

/** A hash of the install whose mirror took the file in. */
const finderField = 'foundBy'

const saved = { ms: 0 }

export class Folding {
  readonly #noteAccess: NoteAccess
  readonly #view: Pick<NotesView, 'metadata'>
  readonly #writes: Writes
  readonly #finder: string

  constructor(
    noteAccess: NoteAccess,
    view: Pick<NotesView, 'metadata'>,
    writes: Writes,
    install: string,
  ) {
    this.#noteAccess = noteAccess
    this.#view = view
    this.#writes = writes
    this.#finder = textHash(install).slice(0, 8)
  }

  /** For a note that this mirror creates. */
  get finderFields(): FieldMap {
    return { [finderField]: this.#finder }
  }

  /** Null: no mirror has made the note, or that of an earlier release. */
  finderOf(id: NoteId): string | null {
    return this.#field(id, finderField)
  }

  isFoundHere(id: NoteId): boolean {
    return this.finderOf(id) === this.#finder
  }

  wasFolded(id: NoteId): boolean {
    return this.#field(id, originalField) !== null
  }

  isFolded(id: NoteId): boolean {
    return this.wasFolded(id) && this.#view.metadata(id)?.trashed === true
  }

  /** The note outside Trash that has taken a folded one's place, perhaps through others; null if there is none. */
  originalOf(id: NoteId): NoteId | null {
    const chain = new Set([id])
    for (const each of chain)
      if (this.isFolded(each)) chain.add(this.#field(each, originalField) ?? each)
    return [...chain].find((each) => this.#view.metadata(each)?.trashed === false) ?? null
  }

  /** Whether the device that moved the note to Trash saw this text, and no title. */
  wasTrashedWith(id: NoteId, text: string): boolean {
    return this.#trashRecord(id) === trashRecordOf({ title: null, text }).value
  }

  /** Whether a note in Trash has another text or title than the device that moved it there saw. */
  async isEditedSince(id: NoteId): Promise<boolean> {
    const seen = this.#trashRecord(id)
    const note = seen === null ? null : await capture(this.#noteAccess, id, chosenNote)()
    return note !== null && trashRecordOf({ title: note.title, text: note.body }).value !== seen
  }

  /**
   * The duplicate goes to Trash only when its edits are durable in the original. A crash in between repeats the merge, which changes nothing
   * more. False: the original cannot hold them, so both notes stay.
   */
  async fold(duplicate: ExportedNote, original: ExportedNote, base: string): Promise<boolean> {
    if (base !== duplicate.body) {
      const merged = await this.#writes.mergeText(
        original.id,
        { base, body: duplicate.body },
        saved,
      )
      if (!merged.ok && ['too-large', 'does-not-fit'].includes(merged.error.kind)) return false
      unwrap(merged)
    }
    const tags = duplicate.tags.filter((tag) => !original.tags.includes(tag))
    const chosen = settingsOf(fieldsIn(original)).flatMap(({ field, value }) =>
      value === null ? [] : field,
    )
    const settings = settingsOf(fieldsIn(duplicate)).filter(
      ({ field, value }) => value !== null && !chosen.includes(field),
    )
    await this.#edit(original.id, [
      { kind: 'tags', add: tags.slice(0, Math.max(0, tagsMax - original.tags.length)), remove: [] },
      ...settings.map(settingEdit),
    ])
    await this.#edit(duplicate.id, [
      settingEdit(trashRecordOf({ title: duplicate.title, text: duplicate.body })),
      settingEdit({ field: originalField, value: original.id }),
      { kind: 'trash' },
    ])
    return true
  }

  /** Takes a folded note out of Trash, so that it may be folded again. */
  async unfold(id: NoteId): Promise<void> {
    await this.#edit(id, [
      { kind: 'restore' },
      settingEdit(noTrashRecord),
      settingEdit({ field: originalField, value: null }),
    ])
  }

  #trashRecord(id: NoteId): string | null {
    return this.#view.metadata(id)?.trashed ? this.#field(id, trashedAsField) : null
  }

  async #edit(id: NoteId, edits: readonly MetadataEdit[]): Promise<void> {
    unwrap(
      await this.#writes.change(
        id,
        (document, at) => withMetadataEdits(document, edits, at),
        saved,
      ),
    )
  }

  #field(id: NoteId, field: string): string | null {
    const value = this.#view.metadata(id)?.fields[field]
    return typeof value === 'string' ? value : null
  }
}
