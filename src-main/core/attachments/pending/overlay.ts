/**
 * The files that this device shows: the file table with all pending changes on top. `unchanged` reads new names and contents from their
 * stores, by key. The renames, trashings and restorings lie above those, each applied once when it is saved [P22].
 */
import { foldCase } from '../../../../src-shared/basics/fold.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { FileNames } from '../../../../src-shared/files/links.ts'
import { isEditedInQuire } from '../../../../src-shared/files/media.ts'
import { ChangedFiles } from '../changes/change.ts'
import type { ChangeQueue } from './change-queue.ts'
import type { FileLookup } from './file-lookup.ts'
import type { Update } from './ports.ts'

export class Overlay {
  readonly unchanged: FileLookup
  readonly #queue: ChangeQueue
  /** Null: the next reader applies the changes anew. */
  #changed: ChangedFiles | null = null
  #names: FileNames | null = null
  #leftKeys: ReadonlySet<string> = new Set()

  constructor(unchanged: FileLookup, queue: ChangeQueue) {
    this.unchanged = unchanged
    this.#queue = queue
  }

  update(update: Update): void {
    this.#names = null
    if (update.kind === 'change') this.#changed?.apply(update.change)
    else if (update.kind === 'all' || update.files.some((file) => this.#mayAffectChanges(file)))
      this.#changed = null
  }

  /** Says whether the links to this former `fileKey` of a renamed file are still to be rewritten. */
  setJustLeft(key: string, isJustLeft: boolean): void {
    const keys = new Set([key])
    this.#leftKeys = isJustLeft ? this.#leftKeys.union(keys) : this.#leftKeys.difference(keys)
    this.#names = null
  }

  onTableChanged(): void {
    this.unchanged.onTableChanged()
    this.update({ kind: 'all' })
  }

  /** A renamed file is found by other keys too, and a canvas or a view spec can push a data note to another path. */
  #mayAffectChanges(file: Pick<FileRecord, 'source' | 'path'>): boolean {
    if (this.#changed === null || this.#queue.size === 0) return false
    const key = fileKey(file)
    if (this.#changed.keysRead.has(key) || isEditedInQuire(file)) return true
    return this.unchanged.paths.pathsOf(key).length > 0
  }

  get changed(): Omit<ChangedFiles, 'apply'> {
    this.#changed ??= new ChangedFiles((key) => this.unchanged.listedAt(key), this.#queue.pending)
    return this.#changed
  }

  /** The index that resolves links to files. It is a new object after each update. */
  get names(): FileNames {
    this.#names ??= new FileNames(this.records(), this.#leftKeys)
    return this.#names
  }

  *records(): Iterable<FileRecord> {
    const { shown } = this.changed
    for (const file of this.unchanged.records())
      yield (shown.size === 0 ? null : shown.get(fileKey(file))) ?? file
  }

  /** A former path finds a renamed file. */
  at(address: string): FileRecord | null {
    return this.changedAt(foldCase(address)) ?? this.unchanged.at(address)
  }

  /** The file with pending renames, trashings or restorings that has or had this `fileKey`. */
  changedAt(key: string): FileRecord | null {
    const file = this.#queue.size === 0 ? null : this.changed.at(key)
    return file?.beforeChanges === undefined ? null : file
  }

  /** The file that is shown under another path than this `fileKey`, which it had before a rename. */
  formerlyAt(key: string): FileRecord | null {
    const changed = this.changedAt(key)
    if (changed === null) return this.unchanged.formerlyAt(key)
    return fileKey(changed) === key ? null : changed
  }

  /** Whether the group has the file as this device shows it. */
  isCommitted(address: string): boolean {
    return this.changedAt(foldCase(address)) === null && this.unchanged.isCommitted(address)
  }
}
