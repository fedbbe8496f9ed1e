/** Finds who wrote the "theirs" side of a conflict. Other devices may have edited the note in the same revisions, and elsewhere [H32]. */

import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { MergedFrom } from '../../../../src-shared/notes/replicated/command.ts'
import type {
  ConflictRecord,
  TextConflictRecord,
} from '../../../../src-shared/notes/replicated/note.ts'
import {
  type Changes,
  insertedLength,
  invert,
} from '../../../../src-shared/notes/replicated/splice.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { changedRanges } from '../../../logic/edits/mapping.ts'
import { type NoteHistory, textAt } from '../../../storage/history-files/note-history.ts'
import type { Remerged } from '../remerge.ts'
import type { Dispute, Excerpt } from './disputes.ts'
import type { Merge } from './groups.ts'
import { withNumberOf } from './passage-edits.ts'

/** Shorter words are in a removed text by chance, such as in the numbers of a list. In UTF-16 units. */
const movedLengthMin = 3

type Revisions = MergedFrom['over']

/** The devices that wrote these revisions. */
export function authorsOf({ known }: NoteHistory, [first, last]: Revisions): readonly DeviceId[] {
  const authors = new Set<DeviceId>()
  for (let rev = first; rev <= last; rev++) {
    const author = known.get(rev)?.version.deviceId
    if (author !== undefined) authors.add(author)
  }
  return [...authors].sort()
}

/** The device whose edit the record holds. */
export function authorOf(history: NoteHistory, record: ConflictRecord): DeviceId {
  return history.authorOf?.(record) ?? record.client
}

export function authorsOfSides(
  history: NoteHistory,
  record: TextConflictRecord,
  { theirs: text, conflicts }: Remerged,
): Merge['authors'] {
  const mine = [authorOf(history, record)]
  const all = authorsOf(history, record.over)
  if (all.length < 2) return conflicts.map(() => ({ mine, theirs: all }))
  // Before the merge, renames of links were made in its inputs.
  const toCommitted = diff(text, textAt(history, record.over[1]) ?? text)
  return conflicts.map((conflict) => {
    const inTheirs = mapRange(conflict.inTheirs, toCommitted)
    return { mine, theirs: authorsOfTheirs(history, record.over, { ...conflict, inTheirs }) }
  })
}

/** `dispute.inTheirs` is a range of the last revision. If no word of it is new, its authors are those who removed words there. */
function authorsOfTheirs(
  history: NoteHistory,
  over: Revisions,
  { original = '', theirs, inTheirs }: Dispute,
): readonly DeviceId[] {
  const writers = new Set<DeviceId>()
  const editors = new Set<DeviceId>()
  let passage = inTheirs
  let words = changedRanges(diff(theirs, withNumberOf(theirs, original)))
    .map(({ from, to }) => excerptAt(inTheirs.from + from, theirs.slice(from, to)))
    .filter(({ text }) => text.trim() !== '')
  for (let rev = over[1]; rev >= over[0]; rev--) {
    const { version, changes, removed = '' } = history.known.get(rev) ?? {}
    if (version === undefined || !changes) break
    const older = words.flatMap((span) => olderParts(span, changes, removed))
    if (lengthOf(older) < lengthOf(words)) writers.add(version.deviceId)
    const before = mapRange(passage, invert(changes, removed))
    if (lengthOf([before]) !== lengthOf([passage])) editors.add(version.deviceId)
    words = older
    passage = before
  }
  const found = writers.size > 0 ? writers : editors
  return found.size > 0 ? [...found].sort() : authorsOf(history, over)
}

function lengthOf(spans: readonly Span[]): number {
  return spans.reduce((sum, { from, to }) => sum + to - from, 0)
}

function excerptAt(from: number, text: string): Excerpt {
  return { from, to: from + text.length, text }
}

/** The parts of the words that the change did not write, in the text before it. A diff can remove words and insert them again. */
function olderParts(words: Excerpt, changes: Changes, removed: string): readonly Excerpt[] {
  const kept: Excerpt[] = []
  let moved: Excerpt | undefined
  let before = 0
  let after = 0
  let rest = removed
  for (const section of changes) {
    if (typeof section === 'number') {
      const from = Math.max(words.from, after)
      const to = Math.min(words.to, after + section)
      const text = words.text.slice(from - words.from, to - words.from)
      if (from < to) kept.push(excerptAt(from + before - after, text))
      before += section
      after += section
    } else {
      const at = rest.slice(0, section[0]).indexOf(words.text)
      if (at >= 0 && words.text.length >= movedLengthMin)
        moved ??= excerptAt(before + at, words.text)
      rest = rest.slice(section[0])
      before += section[0]
      after += insertedLength(section)
    }
  }
  return moved === undefined || lengthOf(kept) === words.text.length ? kept : [moved]
}
