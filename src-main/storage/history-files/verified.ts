import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { HistoryStart } from '../../../src-shared/notes/replicated/note.ts'
import { misfit, removedTextOf, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { type Author, Authors } from './authors.ts'
import { beginningWith } from './forgotten.ts'
import {
  formatVersion,
  type HistoryFrame,
  type HistoryMark,
  headerBytes,
  readFrame,
  type StepFrame,
  versionIn,
} from './frames.ts'
import { after, beginning, type Walk } from './walk.ts'

/** Verification yields to the event loop after this many steps, or sooner if they have copied this many UTF-16 units. */
const stepsPerTurn = 64
export const charsPerTurn = 4 * 1024 * 1024

/** The state that a history must reach, and its first kept version. */
export interface HistoryGoal {
  readonly mark: HistoryMark
  readonly historyStart: HistoryStart | null
}

/** The reader's state after the opening frames of a file. */
interface Start {
  readonly walk: Walk
  readonly text: string
  readonly at: number
  readonly frames: readonly HistoryFrame[]
}

/**
 * Verifies another device's file: hashing its commands must give the chain in the note's record. The file may start in the
 * middle with a claimed chain value, because no other value or commands give the same final hash. Full texts and removed texts
 * are not in the chain, so they are recomputed; the first kept text must match the hash in the note's record. Only the author that the first
 * frame names is taken on trust. Null if the file is incomplete or is not this note's history.
 */
export async function verifyHistory(
  bytes: Uint8Array,
  { mark, historyStart }: HistoryGoal,
  pause: () => Promise<void>,
): Promise<readonly HistoryFrame[] | null> {
  const version = versionIn(bytes)
  const authors = new Authors()
  const start =
    version === null || version > formatVersion ? null : startOf(bytes, historyStart, authors)
  if (start === null) return null
  let { walk, text, at } = start
  let frames = [...start.frames]
  let steps = 0
  while (walk.index < mark.index) {
    if (++steps >= Math.min(stepsPerTurn, charsPerTurn / text.length)) {
      await pause()
      steps = 0
    }
    const read = readFrame(bytes, at)
    if (read.kind !== 'frame') return null
    at += read.length
    const { frame } = read
    if (frame.kind === 'gap' || frame.kind === 'start') return null
    if (frame.kind === 'text') {
      if (frame.body !== text || frame.rev !== walk.rev) return null
      if (frame.rev !== historyStart?.rev) frames.push(frame)
      continue
    }
    const next = after(walk, frame)
    const recomputed = recompute(frame, text)
    if (next === null || recomputed === null) return null
    const author = authors.of(frame.command)
    const begun = isFirstRetained(walk, next, historyStart)
      ? provenBeginning(walk, { ...recomputed, author }, historyStart)
      : undefined
    if (begun === null) return null
    if (begun === undefined) frames.push(recomputed.step)
    else frames = [...begun]
    walk = next
    text = recomputed.text
  }
  if (historyStart !== null && frames[0]?.kind !== 'start') return null
  return walk.chain === mark.chain && walk.rev === mark.rev ? frames : null
}

/** A file starts before the note's creation, or at the first version that its sender keeps. */
function startOf(
  bytes: Uint8Array,
  historyStart: HistoryStart | null,
  authors: Authors,
): Start | null {
  const first = readFrame(bytes, headerBytes)
  if (first.kind !== 'frame' || first.frame.kind !== 'start') {
    return { walk: beginning, text: '', at: headerBytes, frames: [] }
  }
  const before = after(beginning, first.frame)
  const second = readFrame(bytes, headerBytes + first.length)
  if (before === null || second.kind !== 'frame' || second.frame.kind !== 'step') return null
  const step = second.frame
  const walk = after(before, step)
  const third = readFrame(bytes, headerBytes + first.length + second.length)
  if (walk === null || third.kind !== 'frame' || third.frame.kind !== 'text') return null
  const { rev, body: text } = third.frame
  // The sender may keep more versions than we do, but not fewer.
  if (historyStart === null || walk.rev > historyStart.rev) return null
  if (rev !== walk.rev || rev !== before.rev + 1) return null
  authors.resume(first.frame.author)
  const author = authors.of(step.command)
  const frames = isFirstRetained(before, walk, historyStart)
    ? provenBeginning(before, { step, text, author }, historyStart)
    : []
  const at = headerBytes + first.length + second.length + third.length
  return frames === null ? null : { walk, text, at, frames }
}

function isFirstRetained(
  before: HistoryMark,
  next: HistoryMark,
  historyStart: HistoryStart | null,
): historyStart is HistoryStart {
  return next.rev === historyStart?.rev && before.rev < next.rev
}

function provenBeginning(
  before: HistoryMark,
  {
    step,
    text,
    author,
  }: { readonly step: StepFrame; readonly text: string; readonly author: Author },
  historyStart: HistoryStart,
): readonly HistoryFrame[] | null {
  return textHash(text) === historyStart.text ? beginningWith(before, step, text, author) : null
}

function recompute(
  step: StepFrame,
  text: string,
): { readonly step: StepFrame; readonly text: string } | null {
  const { command } = step
  if (command.kind === 'note.create') return { step: { ...step, removed: '' }, text: command.body }
  if (command.kind !== 'note.change') return { step: { ...step, removed: '' }, text }
  if (misfit(command.changes, text) !== null) return null
  const removed = removedTextOf(text, command.changes)
  return { step: { ...step, removed }, text: splice(text, command.changes) }
}
