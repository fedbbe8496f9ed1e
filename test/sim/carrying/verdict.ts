import { loadedNote } from '../../../src-main/logic/replicated/state.ts'
import type { GroupLog } from './group-log.ts'
import { type Fact, timesIn } from './promises.ts'
import { diaryId, entryLines } from './writer.ts'

/** The violations in the group's final notes. `mayConflict`: devices changed the same lines. */
export function faultsOf(log: GroupLog, facts: readonly Fact[], mayConflict: boolean): string[] {
  const notes = [...log.state.notes.keys()].flatMap((id) => loadedNote(log.state, id) ?? [])
  const faults = log.repeated.map(({ at, client }) => `repeated: the edit of ${client} at ${at}`)
  for (const fact of facts) {
    const { kind, name, noteId, keepers, isDeleted } = fact
    // The tags of a purged note are not worth a rescue.
    if (kind === 'tag' && !log.state.notes.has(noteId)) continue
    const counts = notes.map(({ body, tags }) => timesIn(kind === 'tag' ? tags.join() : body, fact))
    if (keepers.size > 0 && !isDeleted && counts.every((count) => count === 0)) {
      faults.push(`lost: ${name}, kept by ${[...keepers]}`)
    }
    for (const [at, { id }] of notes.entries()) {
      // Rescued texts have no common base, and keep both versions of a pending merge without its review.
      const isRescued = id !== noteId && !log.state.notes.has(noteId)
      const hasReview = log.conflicted.has(id)
      const isExcused = isRescued ? mayConflict || hasReview : mayConflict && hasReview
      if (counts[at] > 1 && !isExcused) faults.push(`doubled: ${name}`)
    }
  }
  const diary = loadedNote(log.state, diaryId)?.body ?? ''
  const entry = new RegExp(
    `\\n## Day \\d+\\n${entryLines.join('\n').replace(/[[\].]/g, '\\$&')}\\n`,
    'g',
  )
  if (diary.replace(entry, '') !== 'Log\n') faults.push(`fused: ${JSON.stringify(diary)}`)
  return faults
}
