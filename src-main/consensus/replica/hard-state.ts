import type { HardState } from '../raft/entry.ts'
import type { Message } from '../raft/message.ts'

export type Append = Extract<Message, { type: 'MsgStorageAppend' }>

/** Null if the append carries no hard state. */
export function hardStateOf({ term, vote, commit }: Append): HardState | null {
  return term === 0 && vote === 0n && commit === 0 ? null : { term, vote, commit }
}

/** Whether the append needs an fsync. Term, vote and entries do; a commit index can be learned again from any leader. */
export function needsSync(append: Append, saved: HardState): boolean {
  const hardState = hardStateOf(append)
  if (append.entries.length > 0) return true
  if (hardState === null) return false
  return hardState.term !== saved.term || hardState.vote !== saved.vote
}
