/** Trims a note's history file when a command forgets its older versions. */

import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { HistoryStart, Note } from '../../../src-shared/notes/replicated/note.ts'
import { raisesRev } from '../../logic/edits/queue.ts'
import { type Author, Authors } from './authors.ts'
import {
  type HistoryFrame,
  type HistoryMark,
  headerBytes,
  readFrame,
  type StepFrame,
  versionIn,
} from './frames.ts'
import { historyOf, textAt } from './note-history.ts'
import type { WaitingStep } from './waiting-steps.ts'
import { after, beginning, type Walk } from './walk.ts'

/** Enough bytes to hold a file's first frame, if that is a `start` or `gap` frame. */
export const firstFrameBytes = 1_024
/** As long as a device's name may be. A longer one might not fit into those bytes. */
const authorLengthMax = 64

/** Whether a file that starts with `bytes` holds no version before `historyStart`. A damaged one may hold any. */
export function beginsAt(bytes: Uint8Array, historyStart: HistoryStart): boolean {
  if (versionIn(bytes) === null) return false
  const read = readFrame(bytes, headerBytes)
  if (read.kind !== 'frame') return false
  const { frame } = read
  return frame.kind === 'start'
    ? frame.rev >= historyStart.rev - 1
    : frame.kind === 'gap' && frame.rev >= historyStart.rev
}

/** The first frames of a trimmed file. `step` made the first kept version, and `text` is that version's verified text. */
export function beginningWith(
  before: HistoryMark,
  step: StepFrame,
  text: string,
  { deviceId, deviceName }: Author,
): readonly HistoryFrame[] {
  const { rev, index, chain } = before
  const name = deviceName?.slice(0, authorLengthMax)
  const named = name !== undefined && { author: { deviceId, deviceName: name } }
  return [
    { kind: 'start', rev, index, chain, ...named },
    // The removed text would reveal the forgotten version.
    { ...step, removed: '' },
    { kind: 'text', rev: rev + 1, body: text },
  ]
}

/**
 * Drops the versions before `historyStart`. If the kept version is missing or has the wrong hash, the result starts with a gap, to be
 * filled from another device. Empty if all frames are older.
 */
export function without(
  frames: readonly HistoryFrame[],
  note: Note,
  historyStart: HistoryStart,
): readonly HistoryFrame[] {
  let walk: Walk = beginning
  const authors = new Authors()
  for (const [at, frame] of frames.entries()) {
    const next = after(walk, frame)
    if (next === null) return []
    if (next.rev >= historyStart.rev) {
      const rest = frames.slice(at + 1)
      if (frame.kind !== 'step' || !raisesRev(frame.command)) return [frame, ...rest]
      const text = textAt(historyOf(everyVersionOf(note), frames), historyStart.rev)
      if (text === null || textHash(text) !== historyStart.text) return [gapAt(next), ...rest]
      const later = rest.filter((each) => each.kind !== 'text' || each.rev !== historyStart.rev)
      return [...beginningWith(walk, frame, text, authors.of(frame.command)), ...later]
    }
    if (frame.kind === 'start') authors.resume(frame.author)
    if (frame.kind === 'step') authors.of(frame.command)
    walk = next
  }
  return []
}

/** The log holds forgotten versions until they are erased, and a repair must not bring them back. */
export function keptSteps(
  steps: readonly WaitingStep[],
  historyStart: HistoryStart | undefined,
): readonly WaitingStep[] {
  const first = historyStart?.rev ?? 0
  return steps
    .filter((each) => each.after.rev >= first)
    .map((each) =>
      each.before.rev < first ? { ...each, step: { ...each.step, removed: '' } } : each,
    )
}

/** The first kept text may have to be built up from older ones, if a gap follows it. */
function everyVersionOf({ historyStart: _, ...note }: Note): Note {
  return note
}

function gapAt({ rev, index, chain }: HistoryMark): HistoryFrame {
  return { kind: 'gap', rev, index, chain }
}
