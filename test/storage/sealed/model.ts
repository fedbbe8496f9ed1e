/** One file on a sealed disk beside the bytes that a plain one would have, under every fault of `LyingDisk`. */
import { expect } from 'vitest'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { rewrite, syncOrFail, writeAll } from '../../../src-main/storage/disk/durable.ts'
import {
  frameContentBytesMax,
  headerBytes,
  lostRun,
  marker,
  readHeader,
} from '../../../src-main/storage/sealed/frame.ts'
import { SealedDisk } from '../../../src-main/storage/sealed/sealed-disk.ts'
import { flipBit, LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const name = 'log'
const steps = 60
const everything = 2 ** 24

/** What happened, against a vacuous pass. */
export type Counts = Record<
  'cuts' | 'kills' | 'failures' | 'zeros' | 'flips' | 'sizeRecords',
  number
>

export class Story {
  readonly random
  readonly key
  readonly counts: Counts = { cuts: 0, kills: 0, failures: 0, zeros: 0, flips: 0, sizeRecords: 0 }
  raw: LyingDisk
  disk: SealedDisk
  /** What a read must give. */
  content = Buffer.alloc(0)
  /** So many bytes of it survive a power cut. */
  durable = 0
  /** What a power cut may leave behind those, if a write or a truncation has failed. */
  others: Buffer[] = []
  /** The stored bytes that hold the durable ones [LK1]. */
  stored = Buffer.alloc(0)
  /** Each frame that was ever handed to the disk, by its file's id and nonce [LK2]. */
  readonly frames = new Map<string, Buffer>()
  hasFaults = false

  constructor(seed: number) {
    this.random = seededRandom(seed)
    this.key = this.random.bytes(32)
    this.start(new LyingDisk([64, 512, 4096][seed % 3]))
  }

  /** A new process. */
  start(raw: LyingDisk): void {
    const { random } = this
    this.raw = raw
    raw.fault = ({ verb }) => {
      if (!this.hasFaults || random.below(100) >= 12) return null
      const dice = random.below(10)
      if (dice < 2) return { kind: 'cut' }
      if (verb === 'write' && dice < 7) return { kind: 'short', bytes: random.below(400) }
      return { kind: 'fail', failure: verb === 'sync' || dice < 3 ? 'broken' : 'full' }
    }
    const write = LyingDisk.prototype.write.bind(raw)
    raw.write = (file, at, bytes) => {
      this.watchWrite(at, Buffer.from(bytes))
      return write(file, at, bytes)
    }
    this.disk = new SealedDisk(raw, this.key, random)
  }

  watchWrite(at: number, bytes: Buffer): void {
    const before = this.stored.subarray(at, at + bytes.length)
    expect(before.equals(bytes.subarray(0, before.length)), '[LK1]').toBe(true)
    expect(bytes.includes('milk'), 'a word is stored').toBe(false)
    for (let found = bytes.indexOf(marker); found >= 0; found = bytes.indexOf(marker, found + 1)) {
      const header = readHeader(bytes.subarray(found), at + found)
      if (header === null) continue
      const frame = bytes.subarray(found, header.end - at)
      const id =
        header.fileId.toString('hex') + frame.toString('hex', headerBytes - 16, headerBytes - 4)
      const earlier = this.frames.get(id) ?? frame
      // A frame that is written again may have lost a sector meanwhile.
      const isSame = frame.every((byte, index) => byte === 0 || byte === earlier[index])
      expect(isSame, '[LK2] a nonce seals two contents').toBe(true)
      this.frames.set(id, earlier)
      if (header.from === header.to) this.counts.sizeRecords++
    }
  }

  /** Repeated lines, so that a write is often the same as what was there. It has neither filler. */
  text(): Buffer {
    const { random } = this
    const isLong = random.below(15) === 0
    const length = 1 + random.below(isLong ? 2.5 * frameContentBytesMax : [8, 300][random.below(2)])
    return Buffer.alloc(length, ['milk\n', 'milk and honey\n'][random.below(2)])
  }

  async play(): Promise<Counts> {
    await this.disk.write(name, 0, new Uint8Array(0))
    await this.raw.syncDir('')
    for (let step = 0; step < steps; step++) {
      this.hasFaults = true
      const failure = await this.act().then(
        () => null,
        (cause) => {
          if (!(cause instanceof DiskFailed)) throw cause
          return cause
        },
      )
      this.hasFaults = false
      this.raw.capacity = Number.POSITIVE_INFINITY
      const dice = this.random.below(100)
      if (failure !== null) this.counts.failures++
      if (failure?.message.includes('power is cut') || dice < 8) await this.cutPower()
      else if (failure?.failure === 'broken' || dice < 12) await this.kill()
      else if (failure !== null) await this.takeWhatIsThere()
      await this.checkReads()
      if (dice > 92) await this.checkFlip()
    }
    return this.counts
  }

  async act(): Promise<void> {
    const { random, disk, content } = this
    const dice = random.below(100)
    if (random.below(10) === 0) this.raw.capacity = this.storedNow().length + random.below(300)
    if (dice < 25) {
      await syncOrFail(disk, name)
      return this.synced()
    }
    if (dice < 32) return rewrite(disk, name, random.below(content.length + 1), content.length)
    const isBefore = dice < 55
    const back = random.below(2) === 0 ? random.below(50) : random.below(content.length + 1)
    const at = isBefore ? Math.max(0, content.length - back) : content.length
    const bytes = dice < 45 ? null : this.text()
    const isKept = bytes?.equals(content.subarray(at, at + bytes.length))
    const next = isKept
      ? content
      : Buffer.concat([content.subarray(0, at), bytes ?? Buffer.alloc(0)])
    this.others.push(content, next)
    if (at < content.length && !isKept) {
      this.durable = Math.min(this.durable, at)
      this.stored = Buffer.alloc(0)
    }
    await (bytes === null ? disk.truncate(name, at) : writeAll(disk, name, at, bytes))
    this.content = next
    // A truncation is durable by itself.
    if (bytes === null && at < content.length) this.others = []
  }

  storedNow(): Buffer {
    return this.raw.files().get(name)
  }

  synced(): void {
    this.durable = this.content.length
    this.others = []
    // The frames of the content, without the remains of a failed write.
    const now = this.storedNow()
    let end = 0
    for (let header = readHeader(now, 0); header !== null && header.end <= now.length;) {
      end = header.end
      header = readHeader(now.subarray(end), end)
    }
    this.stored = now.subarray(0, end)
  }

  async read(disk = this.disk): Promise<Buffer> {
    return Buffer.from(await disk.read(name, 0, everything))
  }

  /** Returns where the first zero is, or else the length. */
  requireWritten(found: Buffer, mayBeTorn: boolean): number {
    const { content, durable, others } = this
    expect(found.subarray(0, durable).equals(content.subarray(0, durable)), 'synced bytes').toBe(
      true,
    )
    expect(found.includes(0xff), '[LK3] a crash looks like damage').toBe(false)
    const versions = [content, ...others]
    const stray = found.findIndex(
      (byte, at) => !(mayBeTorn && byte === 0) && versions.every((each) => each[at] !== byte),
    )
    expect(stray, '[LK3] a byte that was never written').toBe(-1)
    return found.includes(0) ? found.indexOf(0) : found.length
  }

  async takeWhatIsThere(): Promise<void> {
    const found = await this.read()
    this.requireWritten(found, false)
    this.others.push(this.content)
    this.content = found
  }

  async cutPower(): Promise<void> {
    this.counts.cuts++
    this.start(this.raw.crash(luck(this.random)))
    const listed = await this.disk.list('')
    const found = await this.read(new SealedDisk(this.raw, this.key, this.random))
    expect(listed).toEqual([{ name, size: found.length }])
    const end = this.requireWritten(found, true)
    if (end < found.length) this.counts.zeros++
    // As the journal cuts a torn tail.
    await this.disk.truncate(name, end)
    this.content = found.subarray(0, end)
    this.synced()
  }

  /** The page cache stays, with what a failed sync will never write. The next process writes that again [J7]. */
  async kill(): Promise<void> {
    this.counts.kills++
    this.start(this.raw)
    await this.takeWhatIsThere()
    await rewrite(this.disk, name, this.durable, this.content.length)
    await this.disk.truncate(name, this.content.length)
    this.synced()
  }

  async checkReads(): Promise<void> {
    const { random, content } = this
    const from = random.below(content.length + 9)
    const to = from + random.below(random.below(2) === 0 ? 100 : 200_000)
    const into = random.below(2) === 0 ? Buffer.alloc(to - from, 1) : undefined
    const fresh = new SealedDisk(this.raw, this.key, random)
    for (const disk of [this.disk, fresh]) {
      expect(await disk.list('')).toEqual([{ name, size: content.length }])
      const read = await disk.read(name, from, to, into)
      expect(content.subarray(from, to).equals(read), `bytes ${from} to ${to}`).toBe(true)
    }
  }

  /** A flipped bit costs one frame at most, which looks damaged, and gives no other text. */
  async checkFlip(): Promise<void> {
    const { random, content } = this
    const copy = this.raw.copy()
    // Without the remains of a failed write, which a flipped bit may make look like damage.
    await new SealedDisk(copy, this.key, random).truncate(name, content.length)
    const size = copy.files().get(name).length
    if (size === 0) return
    this.counts.flips++
    const byte =
      random.below(2) === 0 ? random.below(size) : Math.max(0, size - 1 - random.below(130))
    // No read has shown it if a later frame replaced its content.
    const lacksSector = this.counts.zeros > 0 || copy.files().get(name).includes(lostRun)
    flipBit(copy, name, 8 * byte + random.below(8))
    const found = await this.read(new SealedDisk(copy, this.key, random))
    expect(found.length).toBeGreaterThanOrEqual(content.length)
    // Beside a sector that an earlier crash took, it may look torn instead.
    const fillers = lacksSector ? [0xff, 0] : [0xff]
    const wrong = found.findIndex((each, at) => each !== content[at] && !fillers.includes(each))
    expect(wrong, '[LK3] a flipped bit gives other text').toBe(-1)
    const lost = found.subarray(0, content.length).filter((each) => fillers.includes(each)).length
    expect(lost).toBeLessThanOrEqual(frameContentBytesMax)
  }
}
