/** Reading a history from its beginning: every command is checked against the chain as it goes by. */

import { raisesRev } from '../../logic/edits/queue.ts'
import { chainAfter, chainStart } from '../../logic/replicated/chain.ts'
import { type HistoryFrame, type HistoryMark, readFrame, type StepFrame } from './frames.ts'

/** A reader's state after some frames. */
export interface Walk extends HistoryMark {
  /** No kept version is missing up to this point. */
  readonly isComplete: boolean
  /** Number of changes since the last full text. */
  readonly changesSinceText: number
}

export const beginning: Walk = {
  rev: 0,
  index: 0,
  chain: chainStart,
  isComplete: true,
  changesSinceText: 0,
}

export interface Walked {
  /** The sound frames, and the state after them. */
  readonly frames: readonly HistoryFrame[]
  readonly walk: Walk
  /** Their bytes. */
  readonly length: number
  /** The bytes that the next frame needs, at least; null if what follows is no sound frame. */
  readonly next: number | null
}

/**
 * Reads the frames at the start of `bytes`. Slow for a long command, so any thread may run it. Without `isHashed` the frames are
 * the same, but the walk's chain means nothing.
 */
export function walkFrames(from: Walk, bytes: Uint8Array, isHashed = true): Walked {
  const frames: HistoryFrame[] = []
  let walk = from
  let length = 0
  for (;;) {
    const read = readFrame(bytes, length)
    if (read.kind === 'more') return { frames, walk, length, next: read.length }
    const next = read.kind === 'torn' ? null : after(walk, read.frame, isHashed)
    if (read.kind === 'torn' || next === null) return { frames, walk, length, next: null }
    frames.push(read.frame)
    walk = next
    length += read.length
  }
}

/** The state after `frame`; null if the frame is out of order. */
export function after(walk: Walk, frame: HistoryFrame, isHashed = true): Walk | null {
  switch (frame.kind) {
    case 'gap': {
      const { rev, index, chain } = frame
      if (index < walk.index || rev < walk.rev) return null
      return { rev, index, chain, isComplete: false, changesSinceText: 0 }
    }
    case 'start': {
      const { rev, index, chain } = frame
      if (walk.index > 0) return null
      return { rev, index, chain, isComplete: true, changesSinceText: 0 }
    }
    case 'text':
      return frame.rev === walk.rev ? { ...walk, changesSinceText: 0 } : null
    case 'step':
      return afterStep(walk, frame, isHashed)
  }
}

function afterStep(
  walk: Walk,
  { index, term, command }: StepFrame,
  isHashed: boolean,
): Walk | null {
  if (index <= walk.index) return null
  const isChange = raisesRev(command)
  // A creation holds its whole text.
  const changesSinceText = command.kind === 'note.create' ? 0 : walk.changesSinceText
  return {
    rev: isChange ? walk.rev + 1 : walk.rev,
    index,
    chain: isHashed ? chainAfter(walk.chain, command, { index, term }) : walk.chain,
    isComplete: walk.isComplete,
    changesSinceText: changesSinceText + (isChange ? 1 : 0),
  }
}
