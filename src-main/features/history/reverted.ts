/**
 * Takes an old change out of today's text.
 *
 * [R1] What was written after the change is neither lost nor doubled.
 * [R2] If no later edit overlaps the change, the result is exactly the text before it, with the later edits.
 */
import { diff } from '../../../src-shared/notes/editing/diff.ts'
import { merge } from '../../../src-shared/notes/editing/merging/merge.ts'
import { composeAll } from '../../../src-shared/notes/editing/text.ts'
import {
  type Changes,
  insertedBy,
  invert,
  normalise,
  removedBy,
  type Section,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'

export interface Reverted {
  /** Applies to today's text. */
  readonly changes: Changes
  /** Later edits changed the same passages, so the texts were merged by words, like offline edits. */
  readonly isOverlapping: boolean
}

interface Replacement {
  readonly from: number
  readonly to: number
  readonly insert: string
}

/** `change` leads away from the text `before`, and `later` from there to today's text. */
export function reverted(
  before: string,
  change: readonly Changes[],
  later: readonly Changes[],
): Reverted {
  const made = composed(before, change)
  const after = splice(before, made)
  const since = composed(after, later)
  const undoing = replacementsOf(after, invert(made, removedBy(before, made)))
  const kept = replacementsOf(after, since)
  const now = splice(after, since)
  if (overlap(after, undoing, kept)) {
    // Today's text is `ours`, whose value of a property wins.
    return { changes: diff(now, merge(after, before, now).text), isOverlapping: true }
  }
  return { changes: shifted(undoing, kept, now.length), isOverlapping: false }
}

function composed(text: string, [first, ...rest]: readonly Changes[]): Changes {
  return first === undefined ? normalise([text.length]) : composeAll([first, ...rest])
}

/** What really differs, in order: a passage that was typed or pasted again is no change. */
function replacementsOf(text: string, changes: Changes): readonly Replacement[] {
  return joined(changes, 0).flatMap(({ from, to, insert }) =>
    joined(diff(text.slice(from, to), insert), from),
  )
}

/** Adjacent sections become one replacement. */
function joined(changes: Changes, start: number): readonly Replacement[] {
  const found: Replacement[] = []
  let to = start
  for (const section of changes) {
    const from = to
    to += typeof section === 'number' ? section : section[0]
    if (typeof section === 'number') continue
    const last = found.at(-1)?.to === from ? found.pop() : undefined
    found.push({ from: last?.from ?? from, to, insert: (last?.insert ?? '') + insertedBy(section) })
  }
  return found
}

function overlap(
  text: string,
  undoing: readonly Replacement[],
  later: readonly Replacement[],
): boolean {
  let next = 0
  return undoing.some((one) => {
    while ((later[next]?.to ?? Number.POSITIVE_INFINITY) <= one.from) next++
    return [later[next - 1], later[next]].some((other) => other && collide(text, one, other))
  })
}

function collide(text: string, undoing: Replacement, later: Replacement): boolean {
  if (undoing.from < later.to && later.from < undoing.to) return true
  if (undoing.from < undoing.to || later.insert === '') return false
  // Deleted text comes back. Something else may have taken its place, or it is back already.
  const [first, second] = undoing.to <= later.from ? [undoing, later] : [later, undoing]
  const between = text.slice(first.to, second.from)
  if (between === '' || first.insert + between === between + second.insert) return true
  const words = undoing.insert.trim()
  return between.trim() === '' && words !== '' && later.insert.includes(words)
}

/** The replacements at their positions after `later`, none of which overlaps them. */
function shifted(
  replacements: readonly Replacement[],
  later: readonly Replacement[],
  length: number,
): Changes {
  const sections: Section[] = []
  let [next, shift, done] = [0, 0, 0]
  for (const { from, to, insert } of replacements) {
    for (let each = later[next]; each !== undefined && each.to <= from; each = later[++next]) {
      shift += each.insert.length - (each.to - each.from)
    }
    sections.push(from + shift - done, [to - from, insert])
    done = to + shift
  }
  return normalise([...sections, length - done])
}
