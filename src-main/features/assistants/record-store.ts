/** The records on disk: one file for each connection and note, within limits. */

import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { assistantsDir, removeFiles } from '../../core/data-dir/layout.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  removeForGood,
  syncDirOrFail,
  temporarySuffix,
  writeAtomically,
} from '../../storage/disk/durable.ts'
import { filesAtOnce, inParallel } from '../../storage/disk/in-parallel.ts'
import {
  encodeJsonFile,
  type JsonFile,
  memberOf,
  readJsonFileOrNull,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'
import { type NoteRecord, recordFile } from './note-record.ts'

export const recordLimits = {
  /** Beyond these two, the connections that have been idle for longest are dropped. */
  connectionsMax: 50,
  bytesMax: 64 * 1024 * 1024,
  /** A connection's further changes are refused beyond these, and if it needs more than `bytesMax` alone. */
  notesMax: 2_000,
  stepsMax: 500,
}

export interface RecordKey {
  readonly connection: string
  readonly id: NoteId
}

export type Summary = RecordKey & Omit<NoteRecord, 'steps'>

interface Entry extends RecordKey {
  readonly size: number
  /** Absent: the file is not read yet. Null: it is damaged or newer, and counts for nothing. */
  summary?: Summary | null
}

interface Staged {
  readonly entry: Entry
  readonly record: NoteRecord
  readonly written: PromiseWithResolvers<void>
}

/** One call at a time. All but `flush` reject when the disk fails. */
export class RecordStore {
  readonly #disk: Disk
  readonly #limits: typeof recordLimits
  /** By path. */
  readonly #entries = new Map<string, Entry>()
  /** By path. Whatever reads or changes one of these flushes first, and so sees what the disk has. */
  readonly #staged = new Map<string, Staged>()

  private constructor(disk: Disk, limits: typeof recordLimits) {
    this.#disk = disk
    this.#limits = limits
  }

  /** Reads no file, because a stopped directory is opened anew for each call of a tool. */
  static async open(disk: Disk, limits = recordLimits): Promise<RecordStore> {
    const store = new RecordStore(disk, limits)
    for (const { name, size } of await disk.list(assistantsDir)) {
      const path = `${assistantsDir}/${name}`
      const [, connection, id] = /^([^.]+)\.([^.]+)\.json$/.exec(name) ?? []
      if (name.endsWith(temporarySuffix)) await removeForGood(disk, path)
      else if (connection && id) store.#entries.set(path, { connection, id, size })
    }
    return store
  }

  get keys(): readonly RecordKey[] {
    return [...this.#entries.values()]
  }

  async read(key: RecordKey): Promise<NoteRecord | null> {
    const file = fileOf(key)
    if (this.#staged.has(file.path)) await this.flush()
    return this.#entries.has(file.path) ? readJsonFileOrNull(this.#disk, file) : null
  }

  async summary(key: RecordKey): Promise<Summary | null> {
    const entry = this.#entries.get(fileOf(key).path)
    if (entry !== undefined && entry.summary === undefined) {
      const record = await this.read(key)
      entry.summary = record && summaryOf(key, record)
    }
    return entry?.summary ?? null
  }

  /** The latest change first. */
  async summaries(): Promise<readonly Summary[]> {
    const summaries: Summary[] = []
    for (const key of this.keys) {
      const summary = await this.summary(key)
      if (summary !== null) summaries.push(summary)
    }
    return summaries.sort((a, b) => compareCodeUnits(b.at, a.at))
  }

  /** Drops other connections until the record fits. False: its own connection is at a limit, and nothing was dropped. */
  async makeRoom(key: RecordKey, record: NoteRecord): Promise<boolean> {
    const { connectionsMax, bytesMax, notesMax, stepsMax } = this.#limits
    const room = bytesMax - sizeOf(record)
    const replaced = this.#entries.get(fileOf(key).path)
    const rest = () =>
      [...this.#entries.values()].filter((each) => each !== replaced && each.summary !== null)
    const own = rest().filter(({ connection }) => connection === key.connection)
    if (record.steps.length > stepsMax || own.length >= notesMax || bytesIn(own) > room)
      return false
    const fits = () =>
      bytesIn(rest()) <= room && connectionsIn([key, ...rest()]).length <= connectionsMax
    if (fits()) return true
    const others = (await this.summaries()).filter(
      ({ connection }) => connection !== key.connection,
    )
    for (const oldest of connectionsIn(others).reverse()) {
      if (fits()) break
      for (const each of others) if (each.connection === oldest) await this.remove(each)
    }
    return true
  }

  async write(key: RecordKey, record: NoteRecord): Promise<void> {
    const { written } = await this.stage(key, record)
    await Promise.all([written, this.flush()])
  }

  /** `written` settles in the next `flush`, and resolves only if the record is durable. */
  async stage(key: RecordKey, record: NoteRecord): Promise<{ readonly written: Promise<void> }> {
    const { path } = fileOf(key)
    if (this.#staged.has(path)) await this.flush()
    if (this.#entries.size === 0) await makeDurableDir(this.#disk, assistantsDir)
    // Listed first, because a write that fails may leave a file.
    const entry: Entry = { connection: key.connection, id: key.id, size: sizeOf(record) }
    const written = Promise.withResolvers<void>()
    this.#entries.set(path, entry)
    this.#staged.set(path, { entry, record, written })
    return { written: written.promise }
  }

  /** Writes the staged records several at a time, and then syncs their directory once. */
  async flush(): Promise<void> {
    const placed: Staged[] = []
    await inParallel(this.#staged.values(), filesAtOnce, (each) =>
      writeJsonFile(this.#disk, fileOf(each.entry), each.record, writeAtomically).then(
        () => void placed.push(each),
        each.written.reject,
      ),
    )
    this.#staged.clear()
    try {
      if (placed.length > 0) await syncDirOrFail(this.#disk, assistantsDir)
    } catch (cause) {
      for (const { written } of placed) written.reject(cause)
      return
    }
    for (const { entry, record, written } of placed) {
      entry.summary = summaryOf(entry, record)
      written.resolve()
    }
  }

  /** Whatever the file's version. */
  async remove(key: RecordKey): Promise<void> {
    const { path } = fileOf(key)
    await this.flush()
    await removeForGood(this.#disk, path + temporarySuffix)
    await removeForGood(this.#disk, path)
    this.#entries.delete(path)
  }

  async clear(): Promise<void> {
    await this.flush()
    this.#entries.clear()
    await removeFiles(this.#disk, assistantsDir)
  }
}

function fileOf({ connection, id }: RecordKey): JsonFile<NoteRecord> {
  return memberOf(recordFile, `${connection}.${id}`)
}

function summaryOf({ connection, id }: RecordKey, { steps: _steps, ...head }: NoteRecord): Summary {
  return { ...head, connection, id }
}

function sizeOf(record: NoteRecord): number {
  return encodeJsonFile(recordFile, record).length
}

function bytesIn(entries: readonly Entry[]): number {
  return entries.reduce((sum, { size }) => sum + size, 0)
}

function connectionsIn(keys: readonly RecordKey[]): string[] {
  return [...new Set(keys.map(({ connection }) => connection))]
}
