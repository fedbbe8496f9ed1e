import { markName } from '../../src-main/storage/wal/mark-file.ts'
import { markSlotBytes } from '../../src-main/storage/wal/mark-format.ts'
import { readHead, readPayload, recordTrailerBytes } from '../../src-main/storage/wal/record.ts'
import { reserveName } from '../../src-main/storage/wal/reserve.ts'
import { parseSegmentName, segmentHeaderBytes } from '../../src-main/storage/wal/segment.ts'
import type { Random } from '../../src-shared/basics/random.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { stride } from '../support/volume.ts'
import { isCalledSound, makeSpecimen, responseOf, type Specimen } from './specimen.ts'
import { Failures, type TortureOptions, type TortureResult } from './torture.ts'

interface Tally {
  readonly counts: Record<string, number>
  readonly failures: Failures
}

/**
 * Damages a cleanly closed directory in every possible way, one at a time: every bit flipped, 0x00 and 0xFF at every offset, every
 * truncation, every record duplicated, dropped or swapped, every file missing or replaced by another. Each time, either all data
 * comes back with a notice, or an error names the location. Silent loss is a failure.
 */
export async function tortureWal(options: TortureOptions): Promise<TortureResult> {
  const random = seededRandom(options.seed)
  const isShort = options.effort === 'short'
  const counts = {
    flips: 0,
    patterns: 0,
    truncations: 0,
    swaps: 0,
    idle: 0,
    killed: 0,
    recovered: 0,
    refused: 0,
  }
  const tally = { counts, failures: new Failures() }
  const layouts = isShort
    ? [{ entries: 14, snapshots: [5, 11], segmentBytesMax: 500 }]
    : [
        { entries: 100, snapshots: [], segmentBytesMax: 4096 },
        { entries: 50, snapshots: [20, 30, 45], segmentBytesMax: 2048 },
      ]
  for (const layout of layouts) {
    const specimen = await makeSpecimen(layout)
    await tortureFiles(specimen, tally, { random, isShort })
    await tortureRecords(specimen, tally)
    await tortureWholeFiles(specimen, tally)
    options.print(`${layout.entries} entries, ${layout.snapshots.length} snapshots: done`)
  }
  for (const leftAs of ['idle', 'killed'] as const) {
    await tortureEnd(leftAs, isShort ? 6 : 40, tally, random)
    options.print(`a log that was ${leftAs}: done`)
  }
  if (options.effort === 'long') await patternsOnMany(tally, random, options)
  return {
    counts: { ...counts, silent: tally.failures.count },
    failures: tally.failures.shown,
  }
}

/**
 * The end of a log that was never closed. After a while without work it is as safe as a closed one. After a cut in the
 * middle of its work, with a mark that knows of nothing, a changed byte is told from a write that never finished; a length
 * is not, nor are zeros where a sector might be missing: so those are not tried.
 */
async function tortureEnd(
  leftAs: 'idle' | 'killed',
  entries: number,
  tally: Tally,
  random: Random,
): Promise<void> {
  const specimen = await makeSpecimen({ entries, snapshots: [], segmentBytesMax: 2048, leftAs })
  const [name, content] =
    [...specimen.disk.files()].findLast(([file]) => /^wal\/0/.test(file)) ?? []
  if (name === undefined || content === undefined) throw new Error('there is a log')
  for (let at = 0; at < content.length; at += stride) {
    const original = content[at] ?? 0
    const values = [
      original ^ (1 << random.below(8)),
      original ^ 0xff,
      ...(leftAs === 'idle' ? [0] : []),
    ]
    for (const value of values) {
      if (value === original) continue
      const changed = Buffer.from(content)
      changed[at] = value
      await attempt(specimen, tally, { kind: leftAs, name, at, content: changed })
    }
    if (leftAs === 'killed') continue
    await attempt(specimen, tally, { kind: leftAs, name, at, content: content.subarray(0, at) })
    const hole: Buffer = Buffer.from(content).fill(0, at)
    if (!hole.equals(content))
      await attempt(specimen, tally, { kind: leftAs, name, at, content: hole })
  }
}

/** Five hundred entries: eight patterns at each offset. */
async function patternsOnMany(
  tally: Tally,
  random: Random,
  options: TortureOptions,
): Promise<void> {
  const specimen = await makeSpecimen({ entries: 500, snapshots: [200], segmentBytesMax: 16_384 })
  for (const [name, content] of specimen.disk.files()) {
    if (name === reserveName) continue
    for (let at = 0; at < content.length; at++) {
      for (let n = 0; n < 8; n++) {
        const changed = Buffer.from(content)
        changed[at] = (changed[at] ?? 0) ^ (1 + random.below(255))
        await attempt(specimen, tally, { kind: 'patterns', name, at, content: changed })
      }
    }
    options.print(`500 entries, ${name}: done`)
  }
}

async function tortureFiles(
  specimen: Specimen,
  tally: Tally,
  { random, isShort }: { random: Random; isShort: boolean },
): Promise<void> {
  for (const [name, content] of specimen.disk.files()) {
    const step = name === reserveName ? (isShort ? 1009 : 16) : 1
    for (let at = 0; at < content.length; at += step * stride) {
      // The noise of the reserve and the zeros behind a mark are all alike: one bit of a byte is enough.
      const isDull = name === reserveName || (name === markName && at % markSlotBytes > 80)
      if (isDull && isShort && random.below(40) > 0) continue
      const bits = isShort || isDull ? [random.below(8)] : [0, 1, 2, 3, 4, 5, 6, 7]
      for (const bit of bits) {
        const changed = Buffer.from(content)
        changed[at] = (changed[at] ?? 0) ^ (1 << bit)
        await attempt(specimen, tally, { kind: 'flips', name, at, content: changed })
      }
      for (const value of [0x00, 0xff]) {
        if (content[at] === value || (isShort && random.below(4) > 0)) continue
        const changed = Buffer.from(content)
        changed[at] = value
        await attempt(specimen, tally, { kind: 'patterns', name, at, content: changed })
      }
      if (isShort && random.below(2) > 0) continue
      const cut = content.subarray(0, at)
      await attempt(specimen, tally, { kind: 'truncations', name, at, content: cut })
    }
  }
}

/** Every record of the log doubled, dropped, exchanged with the next one. */
async function tortureRecords(specimen: Specimen, tally: Tally): Promise<void> {
  for (const [name, content] of specimen.disk.files()) {
    if (parseSegmentName(name.slice('wal/'.length)) === null) continue
    const records = recordsIn(content)
    const header = content.subarray(0, segmentHeaderBytes)
    for (let n = 0; n < records.length; n++) {
      const before = records.slice(0, n)
      const record = records[n]
      const after = records.slice(n + 1)
      if (record === undefined) continue
      const [next, ...rest] = after
      const variants = [
        [...before, record, record, ...after],
        [...before, ...after],
        ...(next === undefined ? [] : [[...before, next, record, ...rest]]),
      ]
      for (const variant of variants) {
        const changed = Buffer.concat([header, ...variant])
        await attempt(specimen, tally, { kind: 'swaps', name, at: n, content: changed })
      }
    }
  }
}

/** Every file missing, and every file in the place of every other. */
async function tortureWholeFiles(specimen: Specimen, tally: Tally): Promise<void> {
  const files = [...specimen.disk.files()]
  for (const [name, original] of files) {
    for (const [other, content] of files) {
      const changed = other === name ? null : content
      if (changed !== null && original.equals(changed)) continue
      await attempt(specimen, tally, { kind: 'swaps', name, at: 0, content: changed })
    }
  }
}

function recordsIn(content: Buffer): Buffer[] {
  const records: Buffer[] = []
  for (let at = segmentHeaderBytes; at < content.length;) {
    const head = readHead(content, at)
    if (head === null || readPayload(content, head) === null) throw new Error('it is whole')
    const end = head.start + head.length + recordTrailerBytes
    records.push(content.subarray(at, end))
    at = end
  }
  return records
}

interface Damage {
  readonly kind: string
  readonly name: string
  readonly at: number
  /** Null: the file is gone. */
  readonly content: Uint8Array | null
}

async function attempt(specimen: Specimen, tally: Tally, damage: Damage): Promise<void> {
  const { kind, name, at, content } = damage
  const changed = specimen.disk.copy()
  changed.tamper(name, content)
  const response = await responseOf(specimen, changed)
  tally.counts[kind] = (tally.counts[kind] ?? 0) + 1
  const examined = specimen.disk.copy()
  examined.tamper(name, content)
  const isSound = response.kind !== 'refused' && (await isCalledSound(examined))
  // A whole file that neither of the two snapshots needs may be missing: nothing is lost with it.
  if (response.kind === 'unnoticed' && content === null && isSound) {
    tally.counts.recovered = (tally.counts.recovered ?? 0) + 1
  } else if (response.kind === 'silent')
    tally.failures.add(`${kind} of ${name} at ${at}: ${response.reason}`)
  else if (response.kind === 'unnoticed')
    tally.failures.add(`${kind} of ${name} at ${at}: not a word`)
  else if (isSound) tally.failures.add(`${kind} of ${name} at ${at}: doctor calls it sound`)
  else tally.counts[response.kind] = (tally.counts[response.kind] ?? 0) + 1
}
