import { noOffload, type Offload } from '../../logic/scheduling/offload.ts'
import type { Disk } from '../disk/disk.ts'
import { readWhole, writeAtomicallyInCleanDir } from '../disk/durable.ts'
import { decodeRecord, encodeRecord, type RecordError, type RecordKind } from './record-file.ts'

export interface FileLocation {
  readonly disk: Disk
  readonly name: string
}

/**
 * A file with one record. It is synced before the rename, so a reader finds the complete old or new file. The rename is durable
 * after `syncDir`, which the caller runs once for many files. The caller also removes what a failed write leaves behind: to look
 * for that before each write is slow.
 */
export class DurableFile<T> {
  readonly #location: FileLocation
  readonly #kind: RecordKind
  readonly #offload: Offload

  constructor(kind: RecordKind, location: FileLocation, offload = noOffload) {
    this.#offload = offload
    this.#kind = kind
    this.#location = location
  }

  /** Rejects with `RecordUnreadable` if the content is damaged or newer, with `DiskFailed` if the read fails. */
  async read(): Promise<T> {
    const { disk, name } = this.#location
    const record = decodeRecord(this.#kind, await readWhole(disk, name))
    if (!record.ok) throw new RecordUnreadable(name, record.error)
    return record.value as T
  }

  async write(data: T): Promise<void> {
    const { disk, name } = this.#location
    const bytes = await this.#offload.run(encodeRecord, this.#kind, data)
    await writeAtomicallyInCleanDir(disk, name, bytes)
  }
}

export class RecordUnreadable extends Error {
  override readonly name = 'RecordUnreadable'
  readonly error: RecordError

  constructor(file: string, error: RecordError) {
    super(`${file}: ${error.kind}`)
    this.error = error
  }
}
