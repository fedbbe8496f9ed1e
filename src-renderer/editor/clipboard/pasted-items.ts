/**
 * A list that is pasted on an empty item takes that item's place. Its outer items get that item's marker and depth, and the rest
 * stays nested in them. Only indentation, markers and the boxes of tasks change; every line keeps its words and its order.
 * Numbers that do not count up by one may be days or years, and stay [W4].
 */
import { countColumn, type EditorState } from '@codemirror/state'
import { countsUp, isAllOnes, numberedListsIn } from '../../../src-shared/markdown/list-numbers.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { lineMarks } from '../line-marks.ts'
import { marginBelow, tabStop } from '../list-keys.ts'

const itemStart = /^[ \t]*(?:[-*+]|\d{1,9}[.)])[ \t]+/
const lastMarker = /(?:[-*+]|(\d{1,9})[.)])[ \t]+$/
const box = /^\[[^[\]]\](?:[ \t]|$)/
const rule = /^[ \t]*([-*])(?:[ \t]*\1){2,}[ \t]*(?:\n|$)/

/** What replaces the text from `from` to the end of the range. Null unless a list is pasted on an empty item. */
export function pastedItems(
  state: EditorState,
  range: Span,
  pasted: string,
): { readonly from: number; readonly text: string } | null {
  const list = pasted.replace(/^\n+/, '').trimEnd()
  if (!itemStart.test(list) || rule.test(list)) return null
  const line = state.doc.lineAt(range.from)
  const { lead, kind, textFrom } = lineMarks(state, line)
  const marker = lastMarker.exec(lead)
  const rest = state.sliceDoc(range.to, state.doc.lineAt(range.to).to)
  if (marker === null || kind.startsWith('#') || range.from !== textFrom || rest.trim() !== '')
    return null
  const margin = marginBelow(lead.slice(0, marker.index))
  const quote = margin.replace(/(?<=^|> )[ \t]+$/, '')
  const content = numberedListsIn(list).filter((each) => !countsUp(each) && !isAllOnes(each))
  const keepsNumbers = content.some(([{ column }]) => column <= list.search(/\S/))
  if (keepsNumbers && marker[1] === undefined && !list.includes('\n')) return null
  const markerAt = (index: number, own: string): string =>
    keepsNumbers
      ? own.trimStart()
      : marker[0].replace(/^\d+/, (number) => String(Number(number) + index))
  /** The current outer item: its columns in the pasted text, and its new marker. */
  let item = { indent: 0, text: Number.POSITIVE_INFINITY, marker: '' }
  let count = 0
  let isOver = false
  const lines = list.split('\n').map((text) => {
    if (text.trim() === '') return quote.trimEnd()
    const indent = countColumn(/^[ \t]*/.exec(text)?.[0] ?? '', tabStop)
    if (!isOver && indent >= item.text) {
      const tabbed = outdent(text, item.indent)
      const keepsTabs = /^\t*$/.test(margin) && tabbed[0] === '\t' && item.marker.length <= tabStop
      return margin + (keepsTabs ? tabbed : marginBelow(item.marker) + outdent(text, item.text))
    }
    const start = itemStart.exec(text)?.[0]
    isOver ||= start === undefined || rule.test(text)
    if (isOver || start === undefined) return quote + text
    item = { indent, text: countColumn(start, tabStop), marker: markerAt(count++, start) }
    const words = text.slice(start.length)
    const own = kind === '' || box.test(words) ? words : `[ ] ${words}`
    return count === 1 && !keepsNumbers ? own : (count === 1 ? '' : margin) + item.marker + own
  })
  if (!keepsNumbers) return { from: line.from + lead.length, text: lines.join('\n') }
  return { from: line.from + marker.index, text: lines.join('\n') }
}

/** Removes columns of indentation. What is left of a tab becomes spaces. */
function outdent(text: string, columns: number): string {
  let at = 0
  while (countColumn(text, tabStop, at) < columns) at++
  return ' '.repeat(countColumn(text, tabStop, at) - columns) + text.slice(at)
}
