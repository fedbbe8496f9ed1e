/** Writes bold, struck and other styled text so that Markdown reads it as such. */
import type { HtmlElement } from './dom.ts'
import { textBeside } from './lines.ts'

const punctuation = /[\p{P}\p{S}]/u

/** The character outside one edge of the element. A neighbor with emphasis has a sign there. */
function characterBeside(element: HtmlElement, side: 'previousSibling' | 'nextSibling'): string {
  const isStart = side === 'previousSibling'
  const own = element.textContent?.at(isStart ? 0 : -1) ?? ''
  if (own.trim() === '') return ' '
  if (/^(?:B|STRONG|I|EM|S|DEL|STRIKE|MARK)$/.test(element[side]?.nodeName ?? '')) return '|'
  return textBeside(element, side).at(isStart ? -1 : 0) ?? ' '
}

/** Markdown does not read the signs in `a~~, b~~` or `x===5==`, and tracked changes begin and end anywhere. */
function needsTags(sign: string, content: string, element: HtmlElement): boolean {
  if (sign.startsWith('*') && !element.querySelector('s,del,strike,mark')) return false
  const edges = [
    [content.charAt(0), characterBeside(element, 'previousSibling')],
    [content.slice(-1), characterBeside(element, 'nextSibling')],
  ] as const
  return edges.some(([inner, outer]) => {
    if (!sign.startsWith('*') && (sign.startsWith(inner) || sign.startsWith(outer))) return true
    return sign !== '==' && punctuation.test(inner) && /[^\s\p{P}\p{S}]/u.test(outer)
  })
}

/** Emphasis cannot span lines, and goes inside the marker of a heading, quote or list item. Without a sign it stays HTML. */
export function emphasis(
  tag: string,
  sign?: string,
): (content: string, element: HtmlElement) => string {
  const line = /^((?:\s|#{1,6} |> |- (?:\[[ x]\] \ufdd7?)?|\d+[.)] \ufdd4)*)(.*[^\s\ufdd0\ufdd7])/
  return (content, element) => {
    if (/^(```|\| )/m.test(content)) return content
    const isHtml = sign === undefined || needsTags(sign, content, element)
    const wrap = (_: string, marker: string, text: string): string =>
      marker + (isHtml ? `<${tag}>${text}</${tag}>` : sign + text + sign)
    return content.replace(/.+/g, (text) => text.replace(line, wrap))
  }
}
