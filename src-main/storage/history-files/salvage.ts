/** [H21] Finds the frames behind a damaged place, and plans the file that replaces the damaged one. Nothing is written here. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { type HistoryFrame, type HistoryMark, headerBytes, readFrame } from './frames.ts'
import { following, type WaitingStep } from './waiting-steps.ts'
import { after, beginning, type Walk, walkFrames } from './walk.ts'

/** The chain of a gap behind damage, which only the lost commands could give. No note has it. */
const unknownChain = '?'
/** Each payload starts with these bytes, behind its length and checksum. Within a JSON string, a quote is escaped. */
const payloadStart = '{"'
const payloadOffset = 8

export interface Salvaged {
  /** The frames up to the first damaged one. */
  readonly sound: readonly HistoryFrame[]
  /** The intact runs of frames behind it, each after a gap. */
  readonly later: readonly HistoryFrame[]
  /** The state after all of them. */
  readonly walk: Walk
}

/** `bytes` is the whole file, whose header may be damaged too. Slow for a long file, so any thread may run it. */
export function salvageFrames(id: NoteId, bytes: Uint8Array): Salvaged {
  const body = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).subarray(headerBytes)
  const start = walkFrames(beginning, body)
  const later: HistoryFrame[] = []
  let { walk } = start
  for (const run of runsIn(body, start.length + 1)) {
    for (const frame of withGapBefore(id, run)) {
      const next = after(walk, frame)
      if (next === null) break
      later.push(frame)
      walk = next
    }
  }
  return { sound: start.frames, later, walk }
}

/** The stretches of frames that match their checksums. */
function* runsIn(body: Buffer, from: number): Iterable<readonly HistoryFrame[]> {
  let found = body.indexOf(payloadStart, from + payloadOffset)
  while (found >= 0) {
    const run: HistoryFrame[] = []
    let at = found - payloadOffset
    for (let read = readFrame(body, at); read.kind === 'frame'; read = readFrame(body, at)) {
      run.push(read.frame)
      at += read.length
    }
    if (run.length > 0) yield run
    found = body.indexOf(payloadStart, at + payloadOffset + 1)
  }
}

/** Empty if nothing proves the run's place among the versions of this note. */
function withGapBefore(id: NoteId, run: readonly HistoryFrame[]): readonly HistoryFrame[] {
  const steps = run.filter((frame) => frame.kind === 'step')
  const [first] = steps
  if (first === undefined || steps.some(({ command }) => command.noteId !== id)) return []
  for (const [at, frame] of run.entries()) {
    if (frame.kind === 'gap') return run.slice(at)
    const rev = revisionBefore(frame)
    if (rev === null) continue
    return [{ kind: 'gap', rev, index: first.index - 1, chain: unknownChain }, ...run]
  }
  return []
}

/** A change is applied only to the revision that it names. */
function revisionBefore(frame: HistoryFrame): number | null {
  if (frame.kind !== 'step') return frame.rev
  return frame.command.kind === 'note.change' ? frame.command.base : null
}

/** Gives a note's commands as far as the log still has them, oldest first. The last ones may be uncommitted. */
export type LoggedSteps = (id: NoteId) => Promise<readonly WaitingStep[]>

export interface Repair {
  /** The note's state that the file should reach. */
  readonly goal: HistoryMark
  /** Commands that are known apart from the file, and end at the goal. */
  readonly steps: readonly WaitingStep[]
}

/** The logged commands that are proven to lead to the goal, if they reach back further than those at hand. */
export function withLoggedSteps(repair: Repair, logged: readonly WaitingStep[]): Repair {
  const { goal } = repair
  const steps = logged.slice(0, logged.findIndex((each) => each.after.chain === goal.chain) + 1)
  return steps.length > repair.steps.length ? { goal, steps } : repair
}

/** The frames of the repaired file. They have a gap wherever a command may be lost. */
export function repairedFrames(
  { sound, later }: Salvaged,
  { goal, steps }: Repair,
): readonly HistoryFrame[] {
  const { before = goal, step } = steps[0] ?? {}
  const end = later.findIndex(
    (frame) => frame.kind !== 'text' && step !== undefined && frame.index >= step.index,
  )
  const needed = end < 0 ? later : later.slice(0, end)
  // If only a full text was hit, the chain proves that no command is lost.
  const joined = [...sound, ...needed.filter(({ kind }) => kind !== 'gap')]
  const kept = walkOver(joined)?.chain === before.chain ? joined : [...sound, ...needed]
  const { frames, walk } = following(walkOver(kept) ?? beginning, steps, null)
  const { rev, index, chain } = goal
  const gap: HistoryFrame = { kind: 'gap', rev, index, chain }
  const isShort = walk.chain !== chain && after(walk, gap) !== null
  return [...kept, ...frames, ...(isShort ? [gap] : [])]
}

/** Null if a frame is out of order. */
function walkOver(frames: readonly HistoryFrame[]): Walk | null {
  return frames.reduce<Walk | null>((walk, frame) => walk && after(walk, frame), beginning)
}
