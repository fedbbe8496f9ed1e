import { type Disk, DiskFailed, nullIfDiskFailed } from '../../storage/disk/disk.ts'
import { removeIfThere, writeAll } from '../../storage/disk/durable.ts'
import type { Segment } from './segment.ts'
import { decodeSegment, encodeSegment } from './segment-codec.ts'

/** A larger file is none of ours, or not worth its memory. */
const segmentFileBytesMax = 256 * 1024 * 1024

const fileName = /^([1-9]\d{0,14})\.seg$/

/**
 * The segments on disk, one file each. A file is written once and never synced: whatever a crash leaves of it either has the
 * right checksum or is dropped, and a removal that a crash undoes is repeated.
 */
export class SegmentFiles {
  readonly #disk: Disk
  readonly #dir: string
  /** Every file there may be. Null: it holds nothing of use. */
  readonly #files = new Map<string, Segment | null>()
  #isListed = false
  #lastNumber = 0

  constructor(disk: Disk, dir: string) {
    this.#disk = disk
    this.#dir = dir
  }

  /** The intact segments, oldest first. What cannot be read is derived again. Changes nothing on disk. */
  async *read(): AsyncIterable<Segment> {
    let buffer = new Uint8Array(0)
    for (const { name, size } of (await this.#list().catch(nullIfDiskFailed)) ?? []) {
      if (!fileName.test(name) || size > segmentFileBytesMax) continue
      if (buffer.length < size) buffer = new Uint8Array(size + (size >> 2))
      const bytes = await this.#disk
        .read(`${this.#dir}/${name}`, 0, size, buffer)
        .catch(nullIfDiskFailed)
      const segment = bytes === null ? null : decodeSegment(bytes)
      this.#files.set(name, segment)
      if (segment !== null) yield segment
    }
  }

  /** Makes the directory hold these segments and nothing else. Old files are removed even if new ones cannot be written. */
  async keepOnly(segments: readonly Segment[]): Promise<void> {
    if (!this.#isListed) await this.#list()
    const failures: DiskFailed[] = []
    const recordFailure = (cause: unknown): void => void failures.push(asDiskFailure(cause))
    const stored = new Set(this.#files.values())
    await this.#write(segments.filter((segment) => !stored.has(segment))).catch(recordFailure)
    for (const [name, segment] of this.#files) {
      if (segment !== null && segments.includes(segment)) continue
      this.#files.set(name, null)
      await removeIfThere(this.#disk, `${this.#dir}/${name}`).then(
        () => this.#files.delete(name),
        recordFailure,
      )
    }
    if (failures.length > 0) throw failures[0]
  }

  async #write(segments: readonly Segment[]): Promise<void> {
    if (segments.length > 0) await this.#disk.makeDir(this.#dir)
    for (const segment of segments) {
      const name = `${++this.#lastNumber}.seg`
      this.#files.set(name, null)
      await writeAll(this.#disk, `${this.#dir}/${name}`, 0, encodeSegment(segment))
      this.#files.set(name, segment)
    }
  }

  async #list() {
    const entries = (await this.#disk.list(this.#dir)).filter(({ name }) => !name.endsWith('/'))
    const numberOf = (name: string): number => Number(fileName.exec(name)?.[1] ?? 0)
    for (const { name } of entries) {
      this.#files.set(name, null)
      this.#lastNumber = Math.max(this.#lastNumber, numberOf(name))
    }
    this.#isListed = true
    return entries.sort((a, b) => numberOf(a.name) - numberOf(b.name))
  }
}

function asDiskFailure(cause: unknown): DiskFailed {
  if (cause instanceof DiskFailed) return cause
  throw cause
}
