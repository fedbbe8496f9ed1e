/** The files in a backup, as its links see them: attachments with their unsynced saves, and data notes. */

import { buffer } from 'node:stream/consumers'
import {
  type DataKind,
  dataKindIn,
  dataKindOf,
  dataKindOfPath,
} from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { type FileRecord, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { originalPathOf } from '../../../src-shared/files/replacing.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { placeholderMetadata } from '../../core/attachments/bring-files.ts'
import { ChangedFiles } from '../../core/attachments/changes/change.ts'
import { DataFiles, isDataFile } from '../../core/attachments/data-notes/data-files.ts'
import {
  creationOf,
  dataBytesMax,
  decodeData,
  isReadableFile,
  noteIdsOf,
} from '../../core/attachments/data-notes/file-identity.ts'
import {
  attachmentVersions,
  type FileVersion,
  isFormerData,
  noteVersions,
  type VersionPorts,
  versionOfText,
} from '../../core/attachments/data-notes/file-versions.ts'
import { FormerPaths, shownFiles } from '../../core/attachments/former-paths.ts'
import type { BasedFile } from '../../core/attachments/merged-contents.ts'
import { filesLinkedFrom } from '../../core/note-files/export-files.ts'
import { type ShownNote, withPendingCommands } from '../../logic/edits/shown-note.ts'
import { historyOf, type NoteHistory } from '../../storage/history-files/note-history.ts'
import { DamagedAttachment } from './errors.ts'
import type { OpenedBackup } from './read.ts'
import { type SavedFile, splitPendingFiles } from './saved-copies.ts'

/** A canvas or a view spec as a note. An attachment has the id that its conversion would give it. */
export interface BackedUpData extends ShownNote {
  readonly id: NoteId
  readonly file: FileRecord
}

export class BackupFiles {
  readonly #backup: OpenedBackup
  readonly #saved: ReadonlyMap<string, SavedFile>
  readonly #data = new Map<NoteId, BackedUpData>()
  /** By `fileKey`. */
  readonly #records = new Map<string, FileRecord>()
  /** Files under the names that pending renames gave them. Links may use those, and the names before. */
  readonly #renamed: FileRecord[] = []
  /** The hashes of the contents that the backup has. */
  readonly #held: ReadonlySet<string>

  private constructor(backup: OpenedBackup) {
    const { additions, saved, replacements } = splitPendingFiles(backup)
    this.#backup = backup
    this.#saved = saved
    this.#held = new Set(backup.manifest.files.map(({ hash }) => hash))
    for (const file of [
      ...additions.map((each) => ({ ...each, ...placeholderMetadata })),
      ...shownFiles(backup.state.files),
    ]) {
      this.#records.set(fileKey(file), file)
    }
    this.#applyReplacements(replacements)
    this.#applyChanges()
  }

  static async read(backup: OpenedBackup): Promise<BackupFiles> {
    const files = new BackupFiles(backup)
    await files.#readNotes()
    await files.#readAttachments()
    return files
  }

  get data(): ReadonlyMap<NoteId, BackedUpData> {
    return this.#data
  }

  has(key: string): boolean {
    return this.#records.has(key)
  }

  /** Those outside Trash, without canvases and view specs. */
  attachments(): readonly FileRecord[] {
    const data = new Set([...this.#data.values()].map(({ file }) => fileKey(file)))
    const isListed = (file: FileRecord): boolean =>
      file.state === 'active' && !data.has(fileKey(file)) && !isFormerData(file)
    return [...this.#records.values()].filter(isListed)
  }

  /** What the note shows. The backup's device lacked the bytes of those that are `absent`. */
  linkedFrom({ text, origin, fields }: ShownNote): {
    readonly attachments: readonly FileRecord[]
    readonly absent: readonly FileRecord[]
    readonly data: readonly BackedUpData[]
  } {
    const note = { body: text, origin, ...dataKindIn(fields) }
    const records = [...this.#records.values(), ...this.#renamed]
    const linked = new Map(filesLinkedFrom([note], records).map((file) => [fileKey(file), file]))
    const data = [...this.#data.values()].filter(({ file }) => linked.delete(fileKey(file)))
    const { attachments = [], absent = [] } = Object.groupBy(linked.values(), ({ hash }) =>
      this.#held.has(hash) ? 'attachments' : 'absent',
    )
    return { attachments, absent, data }
  }

  /** The unsynced saves of a canvas or a view spec. */
  savesOf({ file }: BackedUpData): readonly NamedFile[] {
    return this.#saved.get(fileKey(file))?.saves ?? []
  }

  /** Oldest first. `isShared`: the group has all that was committed when the backup was made. */
  async versionsOf(
    { id, file, text, origin }: BackedUpData,
    slice: Slice,
    isShared: boolean,
  ): Promise<readonly FileVersion[]> {
    const versionPorts: VersionPorts = {
      records: () => this.#backup.state.files.values(),
      readText: (content) => this.#readText(content),
      slice,
    }
    if (!isDataFile(file)) {
      const stored = this.#records.get(fileKey(file)) ?? file
      const saved = this.#saved.get(fileKey(file))
      const saves = saved?.base.hash === stored.hash ? saved.saves : []
      return [...attachmentVersions(versionPorts, [stored, ...saves]), versionOfText(text)]
    }
    const history = await this.#historyOf(id)
    const committed = history && textHash(history.note.body)
    const versions = await noteVersions(versionPorts, { id, origin, text, history })
    return versions.map((each) => ({ ...each, isShared: isShared && each.hash === committed }))
  }

  /** The group may have renamed a file since its new content was saved. */
  #applyReplacements(replacements: readonly BasedFile[]): void {
    const paths = new FormerPaths(this.#backup.state.files)
    for (const { file } of replacements) {
      const { hash, size, type } = file
      const key = paths.targetOf(fileKey(file)) ?? fileKey(file)
      const before = this.#records.get(key) ?? { ...file, ...placeholderMetadata }
      this.#records.set(key, { ...before, hash, size, type, state: 'active' })
    }
  }

  #applyChanges(): void {
    const at = (key: string): FileRecord | null => this.#records.get(key) ?? null
    for (const [key, changed] of new ChangedFiles(at, this.#backup.fileChanges).shown) {
      const { formerPaths = [], ...file } = changed.beforeChanges ?? changed
      const { state } = changed
      this.#records.set(key, { ...file, formerPaths, state })
      for (const path of [changed.path, ...(changed.formerPaths ?? [])]) {
        if (!formerPaths.includes(path) && !this.has(fileKey({ ...file, path })))
          this.#renamed.push({ ...file, path, state })
      }
    }
  }

  async #readNotes(): Promise<void> {
    const { state, pending, note } = this.#backup
    const edits = new Map(pending.map((each) => [each.noteId, each]))
    const shownNotes: (ShownNote & { readonly id: NoteId })[] = []
    for (const id of new Set([...state.notes.keys(), ...edits.keys()])) {
      const held = state.notes.get(id)
      if (held !== undefined && dataKindOf(held.fields) === null) continue
      const shown = withPendingCommands(await note(id), edits.get(id) ?? null)
      if (shown !== null && !shown.purged) shownNotes.push({ ...shown, id })
    }
    const files = DataFiles.from(shownNotes)
    for (const shown of shownNotes) {
      const file = files.of(shown.id)
      if (file === null) continue
      if (!shown.trashed || !this.has(fileKey(file))) this.#records.set(fileKey(file), file)
      await this.#add({ ...shown, file })
    }
  }

  async #readAttachments(): Promise<void> {
    const { state, manifest } = this.#backup
    for (const file of this.#records.values()) {
      const kind = dataKindOfPath(file.path)
      if (kind === null || isDataFile(file) || originalPathOf(file.path) !== null) continue
      const text = await this.#readText(file)
      if (!isReadableFile(file.path, text)) continue
      const { title, tags, fields, origin } = creationOf(kind, file, text)
      const id = noteIdsOf(file, (each) => this.#data.has(each) || state.purged.has(each)).next
      const at = file.at || manifest.createdAt
      const trashed = file.state === 'trashed'
      await this.#add({
        id,
        file,
        title,
        text,
        tags,
        fields,
        origin,
        trashed,
        purged: false,
        createdAt: at,
        updatedAt: at,
      })
    }
  }

  /** With its last readable save. */
  async #add(data: BackedUpData): Promise<void> {
    const { id, file, fields } = data
    const saved = this.#saved.get(fileKey(file))
    this.#data.set(id, data)
    if (saved === undefined) return
    for (const save of saved.saves.toReversed()) {
      const ours = await this.#readText(save)
      if (!isReadableFile(file.path, ours)) continue
      const base = saved.base.hash === file.hash ? data.text : await this.#readText(saved.base)
      const text =
        base === data.text ? ours : merge(base ?? '', data.text, ours, dataKindOf(fields)).text
      this.#data.set(id, { ...data, text, file: { ...file, hash: textHash(text) } })
      return
    }
  }

  async #readText({ path, hash, size }: NamedFile): Promise<string | null> {
    const { content } = this.#backup
    const kind = dataKindOfPath(path) as DataKind
    if (size > dataBytesMax(kind) || !this.#held.has(hash)) return null
    try {
      return decodeData(kind, await buffer(content(hash)))
    } catch (error) {
      if (error instanceof DamagedAttachment) return null
      throw error
    }
  }

  async #historyOf(id: NoteId): Promise<NoteHistory | null> {
    const note = await this.#backup.note(id)
    return note && historyOf(note, await this.#backup.history(id))
  }
}
