import type {
  Entry,
  HardState,
  SnapshotMetadata,
} from '../../../../src-main/consensus/raft/entry.ts'
import type { FrozenState, StateRecord } from '../../../../src-main/consensus/replica/ports.ts'
import type { Disk } from '../../../../src-main/storage/disk/disk.ts'
import type { JournalError, JournalNotice } from '../../../../src-main/storage/framing/errors.ts'
import type { Restore } from '../../../../src-main/storage/snapshot/read-snapshot-set.ts'
import { type OpenedJournal, openJournal } from '../../../../src-main/storage/wal/open.ts'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import { seededRandom } from '../../../support/seeded-random.ts'
import { FrozenClock } from './frozen-clock.ts'

export interface Opening {
  readonly segmentBytesMax?: number
  readonly clock?: Clock
  readonly seed?: number
  readonly onNotice?: (notice: JournalNotice) => void
  readonly restore?: Restore
}

export function open(
  disk: Disk,
  opening: Opening = {},
): Promise<Outcome<OpenedJournal, JournalError>> {
  const { clock = new FrozenClock(), seed = 1, ...rest } = opening
  return openJournal(disk, { clock, random: seededRandom(seed), ...rest })
}

export async function opened(disk: Disk, opening: Opening = {}): Promise<OpenedJournal> {
  const outcome = await open(disk, opening)
  if (!outcome.ok) throw new Error(`refused: ${JSON.stringify(outcome.error)}`)
  return outcome.value
}

export async function openError(disk: Disk, opening: Opening = {}): Promise<JournalError> {
  const outcome = await open(disk, opening)
  if (outcome.ok) throw new Error('it was opened')
  return outcome.error
}

export function entry(index: number, term = 1, text = `entry ${index} of term ${term}`): Entry {
  return { type: 'EntryNormal', term, index, data: Uint8Array.from(Buffer.from(text)) }
}

export function entries(from: number, to: number, term = 1): Entry[] {
  return Array.from({ length: to - from + 1 }, (_, n) => entry(from + n, term))
}

export function hardState(term: number, commit: number, vote = 0n): HardState {
  return { term, vote, commit }
}

export function metadata(index: number, term = 1): SnapshotMetadata {
  const confState = {
    voters: [1n, 2n, 2n ** 53n - 1n],
    learners: [4n],
    votersOutgoing: [],
    learnersNext: [],
    autoLeave: false,
  }
  return { index, term, confState }
}

/** A frozen state that yields `whole` for a full snapshot, and `changes` for an incremental one. */
export function state(
  whole: Readonly<Record<string, string>>,
  changes: Readonly<Record<string, string | null>> = whole,
): FrozenState {
  return {
    records: (since) =>
      Object.entries(since === 0 ? whole : changes).map(([key, text]) => ({
        key,
        bytes: text === null ? null : Buffer.from(text),
      })),
  }
}

export async function contentOf(
  records: AsyncIterable<StateRecord>,
): Promise<Record<string, string>> {
  const content: Record<string, string> = {}
  for await (const { key, bytes } of records) {
    if (key in content) throw new Error(`${key} comes twice`)
    content[key] = Buffer.from(bytes ?? []).toString()
  }
  return content
}
