import { crc32 } from 'node:zlib'
import { z } from 'zod'
import type { MemoryStorage } from '../../../consensus/raft/log/memory-storage.ts'
import type { LogPosition } from '../../../logic/replicated/chain.ts'
import { countSchema } from '../../../network/identity/schemas.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import {
  type JsonFile,
  readJsonFileOrNull,
  writeJsonFile,
} from '../../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../../storage/disk/rewritten-file.ts'
import type { FilePorts } from '../file-ports.ts'

/** About a dozen for each term: some months of a laptop's daily trips. */
export const samplesMax = 4_096
/** Entries are applied in order, so the first that are not show where two logs part. */
export const tailSamplesMax = 64

/** An entry: its index, its term, and the CRC-32 of its data if that is known. */
export type LogSample = readonly [index: number, term: number, crc: number | null]

export const samplesSchema = z
  .array(z.tuple([countSchema, countSchema, countSchema.nullable()]).readonly())
  .max(samplesMax)
  .readonly()

/** Stored with the identity, so that it ends with the membership. Without it, fewer forks are found. */
export const samplesFile: JsonFile<{ readonly samples: readonly LogSample[] }> = {
  path: 'identity/log-samples.json',
  version: 1,
  isCache: true,
  schema: z
    .object({ samples: samplesSchema, crc32: z.number() })
    .refine((stored) => checksumOf(stored.samples) === stored.crc32),
  encode: ({ samples }) => ({ samples, crc32: checksumOf(samples) }),
}

/** A damaged number would make a sound log look forked. */
function checksumOf(samples: readonly LogSample[]): number {
  return crc32(JSON.stringify(samples))
}

export async function readLogSamples(disk: Disk): Promise<readonly LogSample[]> {
  return (await readJsonFileOrNull(disk, samplesFile))?.samples ?? []
}

/** Whether no one log can have both. Terms never fall, so samples of different indices can contradict too. */
export function contradictsSamples(
  ours: readonly LogSample[],
  theirs: readonly LogSample[],
): boolean {
  return theirs.some(([index, term, crc]) =>
    ours.some(([ownIndex, ownTerm, ownCrc]) => {
      if (ownIndex !== index) return (ownIndex - index) * (ownTerm - term) < 0
      return ownTerm !== term || (ownCrc !== null && crc !== null && ownCrc !== crc)
    }),
  )
}

export interface LogSamplesPorts extends FilePorts {
  readonly stored: readonly LogSample[]
  readonly storage: Pick<MemoryStorage, 'term' | 'entries'>
}

/**
 * Remembers a few entries of each term beyond the snapshots: its first, its last, and those 1, 2, 4, 8… after the first. A fork
 * begins with an election, so that is where two logs differ, and every device picks the same entries there.
 *
 * {"version": 1, "samples": [[INDEX, TERM, CRC or null]], "crc32": of the JSON of `samples`}
 */
export class LogSamples {
  readonly #ports: LogSamplesPorts
  readonly #file: RewrittenFile
  /** Ascending by index. */
  #samples: readonly LogSample[]
  /** Those of the peer whose snapshot is on its way. */
  #offered: readonly LogSample[] = []
  /** No entry of this term is sampled before this index, so nearly all entries cost one comparison. */
  #due: LogPosition | null = null

  constructor(ports: LogSamplesPorts) {
    this.#ports = ports
    this.#samples = ports.stored
    this.#file = new RewrittenFile(
      () => writeJsonFile(ports.disk, samplesFile, { samples: this.#samples }),
      (error) => ports.log.warn(`app: ${samplesFile.path}: ${String(error)}`),
    )
  }

  upTo(last: number): readonly LogSample[] {
    return this.#samples.filter(([index]) => index <= last)
  }

  /** The entries in the log from `first` on. They may be uncommitted, so they are only for `hasRivalOf`. */
  tailFrom(first: number): readonly LogSample[] {
    return Array.from({ length: tailSamplesMax }, (_, at) => this.#read(first + at)).flat()
  }

  /**
   * Whether this log has another entry with the index and term of one of theirs. A term has one leader, so that proves a fork even
   * if neither is committed. Raft would take the two for the same (paper §5.3), and each device would apply its own.
   */
  hasRivalOf(theirs: readonly LogSample[]): boolean {
    return theirs.some((sample) => {
      const [index, term] = sample
      const ours = [...this.#read(index), ...this.#samples.filter(([each]) => each === index)]
      return ours.some((own) => own[1] === term && contradictsSamples([own], [sample]))
    })
  }

  onApplied({ index, term }: LogPosition): void {
    const { storage } = this.#ports
    if (this.#due?.term === term && index < this.#due.index) return
    if (index <= this.#lastIndex) return
    const before = this.#samples.findLastIndex((sample) => sample[1] < term)
    const offset = index - (this.#samples[before + 1]?.[0] ?? index)
    const nextOffset = offset === 0 ? 1 : 2 ** (Math.floor(Math.log2(offset)) + 1)
    this.#due = { term, index: index - offset + nextOffset }
    if (offset > 0 && !Number.isInteger(Math.log2(offset))) return
    const previous = storage.term(index - 1)
    if (previous.ok && previous.value < term) this.#add([[index - 1, previous.value, null]])
    this.#add([this.#read(index)[0] ?? [index, term, null]])
  }

  /** They count once that peer's snapshot is installed. */
  offer(samples: readonly LogSample[]): void {
    this.#offered = samples
  }

  onRestored(last: number): void {
    this.#add(this.#offered.filter(([index]) => index <= last))
    this.#offered = []
    this.#due = null
  }

  close(): Promise<void> {
    return this.#file.settled()
  }

  get #lastIndex(): number {
    return this.#samples.at(-1)?.[0] ?? 0
  }

  /** Empty if the entry is not in the log. */
  #read(index: number): readonly LogSample[] {
    const { storage } = this.#ports
    if (!storage.term(index).ok) return []
    const entries = storage.entries(index, index + 1, Number.POSITIVE_INFINITY)
    return entries.ok ? entries.value.map(({ term, data }) => [index, term, crc32(data ?? '')]) : []
  }

  #add(samples: readonly LogSample[]): void {
    const news = samples.filter(([index]) => index > this.#lastIndex)
    if (news.length === 0) return
    this.#samples = [...this.#samples, ...news].slice(-samplesMax)
    this.#file.scheduleWrite()
  }
}
