import type { Entry, HardState } from '../../src-main/consensus/raft/entry.ts'
import type { Disk } from '../../src-main/storage/disk/disk.ts'
import { examineJournal } from '../../src-main/storage/wal/examine.ts'
import { FrozenClock } from '../storage/wal/support/frozen-clock.ts'
import {
  contentOf,
  entry,
  hardState,
  metadata,
  open,
  opened,
} from '../storage/wal/support/opening.ts'
import { LyingDisk } from '../support/lying-disk.ts'

/** A closed directory, and the data that it must contain. */
export interface Specimen {
  readonly disk: LyingDisk
  readonly segmentBytesMax: number
  readonly entries: readonly Entry[]
  readonly hardState: HardState
  /** The state at each index that a snapshot was taken at. */
  readonly states: ReadonlyMap<number, Readonly<Record<string, string>>>
}

/** The state machine of the specimens: each entry writes one of seven keys. */
function stateAt(index: number): Record<string, string> {
  const state: Record<string, string> = {}
  for (let n = Math.max(1, index - 6); n <= index; n++) state[`key-${n % 7}`] = `written by ${n}`
  return state
}

export async function makeSpecimen(layout: {
  entries: number
  snapshots: readonly number[]
  segmentBytesMax: number
  /** idle: the power went a while after the last entry. killed: in the middle of its work. */
  leftAs?: 'closed' | 'idle' | 'killed'
}): Promise<Specimen> {
  const disk = new LyingDisk()
  const { segmentBytesMax, leftAs = 'closed' } = layout
  const clock = new FrozenClock()
  const { journal } = await opened(disk, { segmentBytesMax, clock })
  const entries: Entry[] = []
  const states = new Map<number, Record<string, string>>()
  for (let n = 1; n <= layout.entries; n++) {
    const next = entry(n, 1 + Math.floor(n / 40), 'x'.repeat((n * 37) % 120))
    entries.push(next)
    await journal.save(hardState(next.term, n - 1, 3n), [next])
    if (!layout.snapshots.includes(n)) continue
    states.set(n, stateAt(n))
    const records = (since: number) =>
      Object.entries(stateAt(n))
        .filter(([, text]) => Number(text.slice('written by '.length)) > since)
        .map(([key, text]) => ({ key, bytes: Buffer.from(text) }))
    await journal.saveSnapshot(metadata(n, next.term), { records }, n)
  }
  if (leftAs === 'closed') await journal.close()
  if (leftAs === 'idle') {
    clock.ring()
    clock.ring()
    await new Promise((resolve) => setImmediate(resolve))
  }
  const last = entries.at(-1)
  return {
    disk: leftAs === 'closed' ? disk : disk.crash(() => false),
    segmentBytesMax,
    entries,
    hardState: hardState(last?.term ?? 0, layout.entries - 1, 3n),
    states,
  }
}

export type OpenResult =
  | { readonly kind: 'refused' }
  | { readonly kind: 'recovered' }
  /** All of it came back, but not a word was said. */
  | { readonly kind: 'unnoticed' }
  | { readonly kind: 'silent'; readonly reason: string }

/**
 * Opens a damaged directory. Two results are correct: an error with a location and advice, or all the data with a notice about the
 * damage.
 */
export async function responseOf(specimen: Specimen, disk: Disk): Promise<OpenResult> {
  const outcome = await open(disk, { segmentBytesMax: specimen.segmentBytesMax })
  if (!outcome.ok) {
    const { file, offset, advice, message } = outcome.error
    const isUseful = file !== '' && advice !== '' && message !== ''
    if (!isUseful || (offset === null && file.includes('/') && file.includes('-'))) {
      return {
        kind: 'silent',
        reason: `a refusal without a place: ${JSON.stringify(outcome.error)}`,
      }
    }
    return { kind: 'refused' }
  }
  const { recovered, journal, notices } = outcome.value
  const start = recovered.snapshot?.index ?? 0
  if (!isSameLog(recovered.entries, specimen.entries.slice(start))) {
    return { kind: 'silent', reason: `other entries after ${start}` }
  }
  const { term, vote, commit } = recovered.hardState
  const expectedState = specimen.hardState
  if (
    term !== expectedState.term ||
    vote !== expectedState.vote ||
    commit !== expectedState.commit
  ) {
    return { kind: 'silent', reason: 'another hard state' }
  }
  const reader = await journal.openSnapshot()
  const content = reader === null ? {} : await contentOf(reader.records())
  const expected = specimen.states.get(start) ?? {}
  const isSame = JSON.stringify(sorted(content)) === JSON.stringify(sorted(expected))
  if (!isSame) return { kind: 'silent', reason: `another state at ${start}` }
  return notices.length > 0 ? { kind: 'recovered' } : { kind: 'unnoticed' }
}

/** Whether doctor reports the directory as sound, which it must not for a damaged one. */
export async function isCalledSound(disk: Disk): Promise<boolean> {
  return (await examineJournal(disk)).verdict === 'sound'
}

function isSameLog(found: readonly Entry[], expected: readonly Entry[]): boolean {
  if (found.length !== expected.length) return false
  return expected.every((entry, n) => {
    const other = found[n]
    if (other === undefined || other.index !== entry.index || other.term !== entry.term)
      return false
    return Buffer.compare(other.data ?? Buffer.alloc(0), entry.data ?? Buffer.alloc(0)) === 0
  })
}

function sorted(record: Readonly<Record<string, string>>): [string, string][] {
  return Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1))
}
