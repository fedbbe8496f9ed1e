/** Puts a deleted text of a drawing back as an element: a line in its section alone would not show. */
import { copyBelow, isLive, typedTextOf } from '../../../../src-shared/drawings/element.ts'
import { isDrawing, layoutOf } from '../../../../src-shared/drawings/layout.ts'
import { parseDrawing, printDrawing } from '../../../../src-shared/drawings/stored.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'

/** Null unless `match` lies in the sections of a drawing. If no text element had the words, today's text stays. */
export function returningText(
  old: string,
  match: Span,
  today: string,
): { readonly text: string; readonly insert: string } | null {
  if (!isDrawing(old) || !isDrawing(today)) return null
  const { sections } = layoutOf(old)
  if (match.to <= sections.from || match.from >= sections.to) return null
  const unchanged = { text: today, insert: '' }
  const before = parseDrawing(old)
  const now = parseDrawing(today)
  if (!before.ok || !now.ok) return unchanged
  const words = old.slice(match.from, match.to).replace(/\r\n?/g, '\n')
  const element = before.value.elements.find(
    (each) => isLive(each) && typedTextOf(each).includes(words),
  )
  if (element === undefined) return unchanged
  const live = new Map(now.value.elements.filter(isLive).map((each) => [each.id, each]))
  const successor = live.get(element.id)
  const back =
    successor === undefined ? { ...element, containerId: null } : copyBelow(successor, element)
  const elements = [...now.value.elements.filter((each) => each.id !== back.id), back]
  return { text: printDrawing({ ...now.value, elements }), insert: typedTextOf(element) }
}
