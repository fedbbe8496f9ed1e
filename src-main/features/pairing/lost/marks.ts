/** Marks as lost merge in any order to the same list [E49]. Pure. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { LossAnswers } from '../../../../src-shared/ipc/devices.ts'
import type { LostMark } from '../../../core/cluster/lost-file.ts'

export type Marks = readonly LostMark[]

export function findSame(marks: Marks, { id, by }: Pick<LostMark, 'id' | 'by'>) {
  return marks.find((mark) => mark.id === id && mark.by === by)
}

/** Taking back ends only a mark that was seen, and never a later one or another member's. Returns `known` itself if nothing is new. */
export function mergeMarks(known: Marks, received: Marks): Marks {
  let merged = known
  for (const mark of received) {
    const old = findSame(merged, mark)
    if (old === undefined || supersedes(mark, old))
      merged = [...merged.filter((each) => each !== old), mark]
  }
  return merged
}

function supersedes(mark: LostMark, old: LostMark): boolean {
  return mark.at === old.at ? mark.isTakenBack && !old.isTakenBack : mark.at > old.at
}

/** What the user of the member `by` changes with these answers. Only `meets` takes marks back, and it takes back those of all members. */
export function marksOfAnswers(
  known: Marks,
  answers: LossAnswers,
  by: DeviceId,
  now: number,
): Marks {
  return Object.entries(answers).flatMap(([id, answer]): Marks => {
    if (answer === 'meets')
      return known.filter((mark) => mark.id === id).map((mark) => ({ ...mark, isTakenBack: true }))
    if (answer !== 'lost') return []
    const at = Math.max(now, (findSame(known, { id, by })?.at ?? 0) + 1)
    return [{ id, by, at, isTakenBack: false }]
  })
}
