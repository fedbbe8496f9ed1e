/** Compares the words that went into a conversion with those that came out [I42]. */
import { decodeHTML } from 'entities'
import type { HtmlElement, HtmlNode } from '../../../../src-shared/html/dom.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { formatNames, warning } from '../../../core/note-files/reading/report-lines.ts'
import type { ImportItem } from '../importer.ts'

/** Shorter runs of ASCII are mostly the numbers of lists, which a conversion writes anew. */
const word = /[\p{L}\p{N}]{3,}|(?![\0-\x7f])\p{L}+/gu
/** How many words are searched for in the whole text, which takes time in proportion to its length. */
const searchesMax = 200

/** The distinct words of `before` that are nowhere in `after`. Markup may have joined or split a word. */
export function lostWords(before: string, after: string): string[] {
  const kept = new Set(after.match(word))
  const suspects = [...new Set(before.match(word))].filter((each) => !kept.has(each))
  if (suspects.length === 0) return []
  const letters = after.replace(/<\/?(?:u|su[bp])>|[^\p{L}\p{N}]/gu, '')
  const lost = suspects.slice(0, searchesMax).filter((each) => !letters.includes(each))
  // If most of the sample is lost, so is most of the rest.
  return lost.length > searchesMax / 2 ? [...lost, ...suspects.slice(searchesMax)] : lost
}

export function lossReport(path: string, lost: readonly string[]): ImportItem[] {
  if (lost.length === 0) return []
  const reason = message(
    'import.words-lost',
    '{count, plural, one {# word was} other {# words were}} lost in the conversion: {words}.',
    { count: lost.length, words: formatNames(lost) },
  )
  return [warning(path, reason)]
}

const notText = 'script|style|title|template|xml'
const notTextName = new RegExp(`^(${notText})$`, 'i')

/** The text of HTML, found without a parser. What follows an unclosed script or comment counts as text. */
export function textOfMarkup(html: string): string {
  const tag = new RegExp(
    `<!--|<(${notText})(?=[\\s>])[^<>]*>|<[a-z/!?][^<>"]*(?:"[^"]*"[^<>"]*){0,64}>`,
    'gi',
  )
  const unclosed = new Set<string>()
  const parts: string[] = []
  let at = 0
  for (let found = tag.exec(html); found !== null; found = tag.exec(html)) {
    parts.push(html.slice(at, found.index))
    at = tag.lastIndex
    const closer = found[0] === '<!--' ? '-->' : found[1] && `</${found[1].toLowerCase()}\\s*>`
    if (!closer || found[0].endsWith('/>') || unclosed.has(closer)) continue
    const end = new RegExp(closer, 'gi')
    end.lastIndex = at
    if (end.test(html)) at = tag.lastIndex = end.lastIndex
    else unclosed.add(closer)
  }
  return decodeHTML([...parts, html.slice(at)].join(' '))
}

/** The text of a parsed page, to compare with `textOfMarkup`. */
export function parsedText(root: HtmlElement): string {
  return textBelow(root, ({ nodeName }) => notTextName.test(nodeName))
}

/** The text that a note should have. Formulas become TeX, and players become links. */
export function expectedText(root: HtmlElement): string {
  return textBelow(
    root,
    (element) =>
      notTextName.test(element.nodeName) ||
      /^(math|iframe|video|audio|desc|metadata)$/i.test(element.nodeName) ||
      /\b(katex|mwe-math|MathJax)/.test(element.getAttribute('class') ?? ''),
  )
}

function textBelow(root: HtmlElement, isSkipped: (element: HtmlElement) => boolean): string {
  const texts: string[] = []
  const visit = (parent: HtmlNode): void => {
    for (let node = parent.firstChild; node; node = node.nextSibling) {
      if (node.nodeType === 3) texts.push(node.textContent ?? '')
      else if (node.nodeType === 1 && !isSkipped(node as HtmlElement)) visit(node)
    }
  }
  visit(root)
  return texts.join(' ')
}
