import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NamedFile } from '../../../../src-shared/files/file.ts'
import { causeOf, type Text, textField } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { ImportUndone, ReportLine } from '../../../../src-shared/ipc/imports.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import type { FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { DataUpdate } from '../../../core/attachments/reimport.ts'
import type { NoteMetadata } from '../../../core/notes/reading/notes-view.ts'
import type { ImportedFile } from '../../../core/notes/writes/imported-file.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import type { MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { turns } from '../turns.ts'
import type { DetailsUpdate } from './note-details.ts'
import { type ExportedText, markUndone } from './undone-exports.ts'

export type ImportedChange = Change & {
  /** They take back what a copy has changed besides the text. */
  readonly undo?: readonly MetadataEdit[]
}

type Change =
  /** `hash`: `textHash` of the imported text. */
  | { readonly kind: 'created'; readonly id: NoteId; readonly path: string; readonly hash: string }
  | {
      readonly kind: 'changed'
      readonly id: NoteId
      readonly path: string
      /** The note's text. */
      readonly before: string
      readonly after: string
      /** The file's text at the import before; null: unknown. */
      readonly base: string | null
      readonly file: Pick<ImportedFile, 'source' | 'path' | 'bom' | 'keepsOrigin'>
      /** They move the note back. */
      readonly settings: readonly FieldSetting[]
      /** Of another app's note. */
      readonly undoDetails?: DetailsUpdate['undo'] | undefined
      /** Of a file in a Quire export. */
      readonly exported?: ExportedText | undefined
    }

type Metadata = Pick<NoteMetadata, 'title' | 'tags' | 'fields'>

/** A canvas or a view spec is imported as an attachment. The leader creates its note later, with this `metadata`. */
export interface NewDataFile extends NamedFile {
  readonly metadata: Metadata
}

export interface UndoPorts {
  readonly writes: Pick<Writes, 'importFile' | 'editMetadata'>
  metadata(id: NoteId): NoteMetadata | null
  text(id: NoteId): Promise<string | null>
  /** Tells whether the mirror has taken a file of the user's for a note's, so that an undo would remove or revert that file. */
  mirroredFiles(): Promise<(id: NoteId) => boolean>
  /** Gives moved attachments their former names back. */
  restoreFileNames(): Promise<void>
  /** The same for canvases and view specs. Returns those that had followed their files. */
  restoreNoteNames(): Promise<readonly NoteId[]>
  /** The import's new canvases and view specs that have become notes. */
  findDataNotes(): Promise<readonly (NewDataFile & { readonly id: NoteId })[]>
  /** Its changes to existing ones. */
  readonly dataUpdates: readonly DataUpdate[]
  /** Returns why the note was kept, or null. */
  revertDataNote(update: DataUpdate): Promise<Text | null>
}

const mirrored = message('import.mirrored', 'Its original file is in the mirror folder.')
const undoneAtOnceMax = 256
/** An undo is durable on this device when it resolves, and does not wait for the group. */
const wait = { ms: 0 }

/** Takes an import back by ordinary edits. It purges nothing, and leaves the attachments, which the trashed notes still use. */
export class ImportUndo {
  readonly #changes: readonly ImportedChange[]
  readonly #ports: UndoPorts
  readonly #metadata = new Map<NoteId, string | null>()
  /** The notes that the mirror kept in the last run, which are all that the next one looks at. Null before the first. */
  #left: ReadonlySet<NoteId> | null = null

  /** Call it when the import has ended: later changes count as the user's. */
  static async of(changes: readonly ImportedChange[], ports: UndoPorts): Promise<ImportUndo> {
    const undo = new ImportUndo(changes, ports)
    const slice = turns()
    for (const { id } of changes) {
      undo.#metadata.set(id, undo.#readMetadata(id))
      await slice()
    }
    return undo
  }

  private constructor(changes: readonly ImportedChange[], ports: UndoPorts) {
    this.#changes = changes
    this.#ports = ports
  }

  /** Whether `run` may undo more once the mirror has stopped. */
  get isUnfinished(): boolean {
    return this.#left?.size !== 0
  }

  async run(): Promise<ImportUndone> {
    const changes = [...this.#changes]
    for (const { id, path, hash, metadata } of await this.#ports.findDataNotes()) {
      changes.push({ kind: 'created', id, path, hash })
      this.#metadata.set(id, serialize(metadata))
    }
    const isMirrored = await this.#ports.mirroredFiles()
    const left = new Set<NoteId>()
    const keepsForMirror = (id: NoteId): boolean => {
      if (isMirrored(id)) left.add(id)
      return left.has(id)
    }
    if (this.#left === null) await this.#ports.restoreFileNames()
    const metadata = new Map(changes.map(({ id }) => [id, this.#readMetadata(id)]))
    const undone = { trashed: 0, reverted: 0, kept: [] as ReportLine[] }
    const undo = async (change: ImportedChange): Promise<void> => {
      if (this.#left?.has(change.id) === false) return
      const isTrashedByImport = change.undo?.length && this.#metadata.get(change.id) === null
      if (metadata.get(change.id) === null && !isTrashedByImport) return
      const isSame = metadata.get(change.id) === this.#metadata.get(change.id)
      const reason = keepsForMirror(change.id)
        ? mirrored
        : await (change.kind === 'created'
            ? this.#trash(change, isSame)
            : this.#revert(change, isSame))
      if (reason !== null) undone.kept.push({ path: change.path, ...textField('reason', reason) })
      else undone[change.kind === 'created' ? 'trashed' : 'reverted']++
    }
    for (let at = 0; at < changes.length; at += undoneAtOnceMax)
      await Promise.all(changes.slice(at, at + undoneAtOnceMax).map(undo))
    undone.reverted += await this.#revertDataNotes(keepsForMirror, undone.kept)
    this.#left = left
    return undone
  }

  /** Returns how many were reverted, and adds a line to `kept` for each of the others. */
  async #revertDataNotes(
    keepsForMirror: (id: NoteId) => boolean,
    kept: ReportLine[],
  ): Promise<number> {
    const reverted = new Set(this.#left === null ? await this.#ports.restoreNoteNames() : [])
    for (const update of this.#ports.dataUpdates.toReversed()) {
      const { id, file } = update
      if (this.#readMetadata(id) === null || this.#left?.has(id) === false) continue
      const reason = keepsForMirror(id) ? mirrored : await this.#ports.revertDataNote(update)
      if (reason !== null) kept.push({ path: file.path, ...textField('reason', reason) })
      else reverted.add(id)
    }
    return reverted.size
  }

  /** Null: the note is in the trash, or gone. */
  #readMetadata(id: NoteId): string | null {
    const note = this.#ports.metadata(id)
    return note === null || note.trashed ? null : serialize(note)
  }

  /** Returns why the note was kept, or null. */
  async #trash(
    { id, hash, undo = [] }: ImportedChange & { kind: 'created' },
    hasSameMetadata: boolean,
  ): Promise<Text | null> {
    const text = await this.#ports.text(id)
    if (!hasSameMetadata || textHash(text ?? '') !== hash)
      return message('import.edited-since', 'It was edited after the import.')
    for (const edit of undo) await this.#ports.writes.editMetadata(id, edit, wait)
    const written = await this.#ports.writes.editMetadata(id, { kind: 'trash' }, wait)
    return written.ok ? null : causeOf(written.error)
  }

  async #revert(
    change: ImportedChange & { kind: 'changed' },
    hasSameMetadata: boolean,
  ): Promise<Text | null> {
    const { id, before, after, base, exported, undo = [] } = change
    const { fields = {}, title = null } = this.#ports.metadata(id) ?? {}
    const details = change.undoDetails?.(title) ?? []
    // The last edit takes back the copy's mark, so that importing it again brings its changes again.
    const edits = () => [...(hasSameMetadata ? undo : undo.slice(-1)), ...details]
    const marks = exported === undefined ? [] : [markUndone(fields, exported)]
    const settings = [...(hasSameMetadata ? change.settings : []), ...marks]
    const file = { ...change.file, edits, settings }
    const merge = (from: string, text: string) =>
      this.#ports.writes.importFile(id, { ...file, base: from, text, hash: textHash(text) }, wait)
    let written = await merge(after, before)
    // Records the earlier file as the origin, so that importing the newer one again brings its changes again.
    if (written.ok && base !== null && base !== before) written = await merge(base, base)
    return written.ok ? null : causeOf(written.error)
  }
}

function serialize({ title, tags, fields }: Metadata): string {
  return JSON.stringify([title, tags.toSorted(), fieldsWithDefaults(fields)])
}
