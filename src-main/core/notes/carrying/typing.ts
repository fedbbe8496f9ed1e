/**
 * Decides whether a peer's parcels must wait because the user is typing. A merge by words would split a half-typed sentence, and
 * misplace the cursor.
 */

import { type Changes, lengthAfter } from '../../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { changedRanges } from '../../../logic/edits/mapping.ts'
import { mapPosition } from '../../../logic/edits/text.ts'
import { stepsSince } from '../../../logic/edits/window-steps.ts'
import type { OpenNote } from '../documents/open-note.ts'
import { sealPauseMs } from './seal-times.ts'

/** An edit of the line that is being typed in waits for a pause this long. Any other waits for `sealPauseMs`. */
export const linePauseMs = 5_000

export function isTyping({ lastKeystroke }: Pick<OpenNote, 'lastKeystroke'>, now: number): boolean {
  return lastKeystroke !== null && now - lastKeystroke.at < sealPauseMs
}

/** Whether `next` changes the line of the user's last keystroke, too soon after it. */
export function interruptsLine(
  { lastKeystroke, document }: OpenNote,
  next: Document,
  now: number,
): boolean {
  if (lastKeystroke === null || now - lastKeystroke.at >= linePauseMs) return false
  const [keystroke, ...since] = stepsSince(document, lastKeystroke.version - 1) ?? []
  if (keystroke === undefined) return false
  const cursor = since.reduce(
    (at, { changes }) => mapPosition(changes, at, -1),
    endOfLastChange(keystroke.changes),
  )
  const { text } = document
  const from = cursor === 0 ? 0 : text.lastIndexOf('\n', cursor - 1) + 1
  const lineEnd = text.indexOf('\n', cursor)
  const to = lineEnd < 0 ? text.length : lineEnd + 1
  const steps = stepsSince(next, document.version) ?? []
  const changed = steps.flatMap(({ changes }) => changedRanges(changes))
  return changed.some((range) => range.from <= to && range.to >= from)
}

function endOfLastChange(changes: Changes): number {
  const last = changes.at(-1)
  return lengthAfter(changes) - (typeof last === 'number' ? last : 0)
}
