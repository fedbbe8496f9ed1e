import { z } from 'zod'
import { assert } from '../../../src-shared/basics/assert.ts'
import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { HistoryStart } from '../../../src-shared/notes/replicated/note.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import type { Disk } from '../disk/disk.ts'
import {
  ifThere,
  makeDurableDir,
  readIfThere,
  readWhole,
  removeIfThere,
  replaceFile,
  syncDirOrFail,
  syncOrFail,
  temporarySuffix,
  writeAll,
  writeAtomically,
} from '../disk/durable.ts'
import { encodeJsonFile, type JsonFile, memberOf, readJsonFileOrNull } from '../disk/json-file.ts'
import { beginsAt, firstFrameBytes } from './forgotten.ts'
import { encodeHeader, type HistoryFrame, headerBytes } from './frames.ts'
import {
  completeName,
  damagedDirIn,
  encodeFile,
  type FileState,
  noFile,
  noteIdIn,
  partName,
  readHistory,
} from './history-file.ts'
import { type Salvaged, salvageFrames } from './salvage.ts'
import type { Walk } from './walk.ts'

/** `mark.json`: only a hint, written without fsync. It is trusted until a note's next command does not continue its file's chain. */
const markFiles: JsonFile<{ readonly index: number }> = {
  path: '*/mark.json',
  version: 1,
  isCache: true,
  schema: z.object({ index: z.int().min(0) }),
}

/** Of a hash in a file's name. An encrypted folder hides exactly this many. */
const hashDigits = 32

/** Reads and writes the history directory, and caches the state of its files. One caller at a time. */
export class HistoryFiles {
  readonly #disk: Disk
  readonly #dir: string
  readonly #offload: Offload
  readonly #files = new Map<NoteId, FileState>()
  /** Written, and not durable yet. */
  readonly #dirty = new Set<string>()
  /** Notes that may have a file; null: the directory was not listed yet. */
  #listed: Set<NoteId> | null = null
  #hasDir = false
  /** A name, or the removal of one, is not durable yet. */
  #isDirDirty = false

  constructor(disk: Disk, dir: string, offload: Offload) {
    this.#offload = offload
    this.#disk = disk
    this.#dir = dir
  }

  get hasDirty(): boolean {
    return this.#dirty.size > 0 || this.#isDirDirty
  }

  get dirtyCount(): number {
    return this.#dirty.size
  }

  async state(id: NoteId): Promise<FileState> {
    const known = this.#files.get(id)
    if (known !== undefined) return known
    // One directory listing saves two failed opens for each new note of an import.
    this.#listed ??= new Set(await this.noteIds())
    return this.#listed.has(id) ? this.#scan(id, () => undefined) : noFile
  }

  /** The intact frames of the note's file, also behind a damaged place, and the state after them. */
  async readAll(id: NoteId): Promise<{ frames: readonly HistoryFrame[]; walk: Walk }> {
    const frames: HistoryFrame[] = []
    const state = await this.#scan(id, (frame) => frames.push(frame))
    if (!state.isTorn) return { frames, walk: state.walk }
    const { sound, later, walk } = await this.#salvage(id, state)
    return { frames: [...sound, ...later], walk }
  }

  /** The same frames, without the hashing that the state needs. Null: the file is torn. */
  async readFrames(id: NoteId): Promise<readonly HistoryFrame[] | null> {
    const frames: HistoryFrame[] = []
    const state = await readHistory(
      this.#disk,
      this.#namesOf(id),
      (frame) => frames.push(frame),
      this.#offload,
      false,
    )
    return state.isTorn ? null : frames
  }

  /** For a file that is torn. */
  async salvage(id: NoteId): Promise<Salvaged> {
    return this.#salvage(id, await this.state(id))
  }

  async #salvage(id: NoteId, { name }: FileState): Promise<Salvaged> {
    assert(name !== null, 'a torn file has a name')
    const bytes = await readWhole(this.#disk, name)
    return offloadFor(this.#offload, bytes.length).run(salvageFrames, id, bytes)
  }

  async #scan(id: NoteId, onFrame: (frame: HistoryFrame) => void): Promise<FileState> {
    const state = await readHistory(this.#disk, this.#namesOf(id), onFrame, this.#offload)
    this.#files.set(id, state)
    return state
  }

  /** Whether the note's files hold no version before `historyStart`. Reads only their first frames. */
  async isWithoutOlder(id: NoteId, historyStart: HistoryStart): Promise<boolean> {
    for (const name of this.#namesOf(id)) {
      const bytes = await readIfThere(this.#disk, name, 0, firstFrameBytes)
      if (bytes !== null && !beginsAt(bytes, historyStart)) return false
    }
    return true
  }

  /** Bytes of a file; fewer at its end. */
  read(name: string, from: number, to: number): Promise<Uint8Array> {
    return this.#disk.read(name, from, to)
  }

  /** Notes that have any file. */
  async noteIds(): Promise<readonly NoteId[]> {
    return (await this.#disk.names(this.#dir)).map(noteIdIn)
  }

  /** Notes that have a file without a gap. */
  async complete(): Promise<ReadonlySet<NoteId>> {
    const names = await this.#disk.names(this.#dir)
    return new Set(names.filter((name) => name.endsWith('.hist')).map(noteIdIn))
  }

  /** A torn file must be repaired first. */
  async append(
    id: NoteId,
    state: FileState,
    more: { readonly bytes: Uint8Array; readonly walk: Walk },
  ): Promise<void> {
    const { bytes } = more
    if (bytes.length === 0) {
      // [H4] The file has these commands already, but perhaps from a run that was killed before its sync.
      if (state.name !== null) this.#dirty.add(state.name)
      return
    }
    await this.#makeDir()
    this.#listed?.add(id)
    const name = (more.walk.isComplete ? completeName : partName)(this.#dir, id)
    const isNew = state.size === 0
    assert(!state.isTorn, 'a torn file is repaired before it grows')
    if (state.name !== null && state.name !== name) await this.#disk.rename(state.name, name)
    const head = isNew ? encodeHeader() : new Uint8Array(0)
    this.#files.delete(id) // if the write fails, the file must be scanned again
    await writeAll(this.#disk, name, state.size, isNew ? concatBytes([head, bytes]) : bytes)
    const size = state.size + head.length + bytes.length
    this.#files.set(id, { name, size, isTorn: false, walk: more.walk })
    this.#dirty.add(name)
    if (state.name !== null && state.name !== name) this.#dirty.delete(state.name)
  }

  /** Replaces the whole file atomically. */
  async replace(id: NoteId, frames: readonly HistoryFrame[]): Promise<void> {
    await this.keepIfDamaged(id)
    await this.#makeDir()
    this.#listed?.add(id)
    const [complete, part] = this.#namesOf(id)
    const [name, other] = frames.some(({ kind }) => kind === 'gap')
      ? [part, complete]
      : [complete, part]
    this.#files.delete(id)
    await writeAtomically(this.#disk, name, encodeFile(frames))
    await removeIfThere(this.#disk, other)
    this.#dirty.delete(other)
    await syncDirOrFail(this.#disk, this.#dir)
  }

  async remove(id: NoteId): Promise<void> {
    this.#files.delete(id)
    this.#isDirDirty = true
    for (const name of this.#namesOf(id)) {
      this.#dirty.delete(name)
      await removeIfThere(this.#disk, name)
    }
  }

  /** Removes what a crash has left of a `replace`. */
  async removeUnfinished(): Promise<void> {
    for (const name of await this.#disk.names(this.#dir)) {
      if (!name.endsWith(temporarySuffix)) continue
      this.#isDirDirty = true
      await removeIfThere(this.#disk, `${this.#dir}/${name}`)
    }
  }

  /** Makes all that was written durable, unless `isHurried` ends it early. */
  async sync(isHurried = (): boolean => false): Promise<void> {
    this.#isDirDirty = true
    for (const name of [...this.#dirty]) {
      if (isHurried()) return
      await ifThere(syncOrFail(this.#disk, name))
      this.#dirty.delete(name)
    }
    await this.#makeDir()
    await syncDirOrFail(this.#disk, this.#dir)
    this.#isDirDirty = false
  }

  /** The last recorded log index up to which all commands were written; 0: not known. */
  async mark(): Promise<number> {
    return (await readJsonFileOrNull(this.#disk, memberOf(markFiles, this.#dir)))?.index ?? 0
  }

  async setMark(index: number): Promise<void> {
    const file = memberOf(markFiles, this.#dir)
    await this.#makeDir()
    await removeIfThere(this.#disk, file.path)
    await writeAll(this.#disk, file.path, 0, encodeJsonFile(file, { index }))
  }

  /** Truncates a torn file to its valid prefix, without a copy. */
  async dropUnfinished(id: NoteId): Promise<void> {
    const state = await this.state(id)
    const { name, size } = state
    if (name === null) return
    await this.#disk.truncate(name, size)
    this.#files.set(id, { ...state, isTorn: false })
  }

  /** [H21] Durable when it resolves. The copy is named by its bytes, so another attempt makes no second one. */
  async keepIfDamaged(id: NoteId): Promise<void> {
    const { name, isTorn } = await this.state(id)
    if (name === null || !isTorn) return
    const bytes = await readWhole(this.#disk, name)
    if (bytes.length <= headerBytes) return
    const hash = sha256Hex(bytes.toString('base64')).slice(0, hashDigits)
    const dir = damagedDirIn(this.#dir)
    const copy = `${dir}/${id}-${hash}`
    await makeDurableDir(this.#disk, dir)
    if ((await readIfThere(this.#disk, copy, 0, 0)) !== null) return syncDirOrFail(this.#disk, dir)
    try {
      await replaceFile(this.#disk, copy, bytes)
    } catch (error) {
      // Half a copy must not take the last room of a full disk.
      await removeIfThere(this.#disk, copy + temporarySuffix).catch(() => undefined)
      throw error
    }
  }

  async #makeDir(): Promise<void> {
    if (this.#hasDir) return
    await makeDurableDir(this.#disk, this.#dir)
    this.#hasDir = true
  }

  #namesOf(id: NoteId): readonly [string, string] {
    return [completeName(this.#dir, id), partName(this.#dir, id)]
  }
}
