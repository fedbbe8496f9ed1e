/** Reading a history from its beginning: every command is checked against the chain as it goes by. */
import { chainAfter, chainStart } from '../../src-shared/notes/replicated/chain.ts'
import type { NoteCommand } from '../../src-shared/notes/replicated/command.ts'
import type { HistoryFrame, HistoryMark, StepFrame } from './frames.ts'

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

/** The state after `frame`; null if the frame is out of order. */
export function after(walk: Walk, frame: HistoryFrame): Walk | null {
  switch (frame.kind) {
    case 'gap': {
      const { rev, index, chain } = frame
      if (index < walk.index || rev < walk.rev) return null
      return { rev, index, chain, isComplete: false, changesSinceText: 0 }
    }
    case 'kept': {
      const { rev, index, chain } = frame
      if (walk.index > 0) return null
      return { rev, index, chain, isComplete: true, changesSinceText: 0 }
    }
    case 'text':
      return frame.rev === walk.rev ? { ...walk, changesSinceText: 0 } : null
    case 'step':
      return afterStep(walk, frame)
  }
}

function afterStep(walk: Walk, { index, term, command }: StepFrame): Walk | null {
  if (index <= walk.index) return null
  const isChange = raisesRev(command)
  // A creation holds its whole text.
  const changesSinceText = command.kind === 'note.create' ? 0 : walk.changesSinceText
  return {
    rev: isChange ? walk.rev + 1 : walk.rev,
    index,
    chain: chainAfter(walk.chain, command, { index, term }),
    isComplete: walk.isComplete,
    changesSinceText: changesSinceText + (isChange ? 1 : 0),
  }
}

export function raisesRev(command: NoteCommand): boolean {
  return command.kind === 'note.create' || command.kind === 'note.change'
}
