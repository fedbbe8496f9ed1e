/** Finds a date of publication that a page gives only to its readers, beside the title. */
import {
  ancestorsOf,
  closest,
  descendantsOf,
  type HtmlElement,
  type HtmlNode,
  selectAll,
} from '../../../../src-shared/html/dom.ts'
import { firstText, textBeside, textIn } from '../../../../src-shared/html/lines.ts'
import { onOneLine } from '../../../../src-shared/notes/title.ts'
import { namesSite } from './page-title.ts'

/** How many texts on each side of the title, and before the article, are looked at. */
export const datelineDistanceMax = 12

const date =
  /\d{4}[-/.年] ?\d\d?[-/.月] ?\d\d?日?|\d\d?[./] ?\d\d?[./] ?\d{4}|\d\d?(?:\.|st|nd|rd|th)? (?:de )?\p{L}{3,10}\.?,? (?:de )?\d{4}|\p{L}{3,10}\.? \d\d?(?:st|nd|rd|th)?,? \d{4}/u
/** What stands before and after a date that is no part of a sentence. */
const lead =
  /(?:^|[|·•–—/]|\b(?:published|posted|written|date|veröffentlicht|publié)\b.*|^by .*|发布\S*)[ :,]*(?:(?:on|am|le) )?(?:\p{L}{3,10}, )?$/iu
const tail = /^(?:$|,? ?(?:[|·•–—/-]|\d|(?:at|by|in|um|von) ))/
const otherEvent = /updat|modif|edited|revised|aktualisiert|更新/i

function dateIn(node: HtmlNode): string | undefined {
  const text = onOneLine(textIn(node))
  const stated = ancestorsOf(node)
    .slice(0, 2)
    .map(
      (each) =>
        each.getAttribute('datetime') ??
        /^\d{4}-\d\d-\d\dT/.exec(each.getAttribute('title') ?? '')?.[0],
    )
    .find(Boolean)
  const found = date.exec(text)
  if (!stated && found === null) return undefined
  const before = text.slice(0, found?.index)
  if (otherEvent.test(textBeside(node, 'previousSibling') + before)) return undefined
  const paragraph = closest(node, /^(P|LI)$/)
  if (
    /(?<![ap]\.m)[.!?。]$/.test(textIn(paragraph ?? node)) &&
    !/^(published|posted)/i.test(textIn(paragraph ?? node))
  )
    return undefined
  if (stated || found === null) return stated
  return lead.test(before) && tail.test(text.slice(found.index + found[0].length))
    ? found[0]
    : undefined
}

/** As they are written, the nearest first. `start` is the article's first text. */
export function datelinesIn(root: HtmlElement, start: HtmlNode | undefined): string[] {
  const heading = selectAll(root, 'h1').find((each) => !namesSite(each))
  const anchors = [heading && firstText(heading), start].flatMap((each) => each ?? [])
  const isData = (each: HtmlElement) => each.nodeName === 'TABLE' && each.querySelector('th')
  const own = new Set(anchors.flatMap(ancestorsOf).filter((each) => !isData(each)))
  // The site's banner may show today's date, and lists and tables have the dates of other things.
  const others = /^(HEAD|SCRIPT|STYLE|NOSCRIPT|NAV|ASIDE|HEADER|FOOTER|FIGURE|PRE|TABLE)$/
  const texts = descendantsOf(root).filter((node) => {
    if (node.nodeType !== 3 || textIn(node) === '') return false
    const other = closest(node, others)
    return other === null || own.has(other)
  })
  return anchors
    .map((anchor) => texts.indexOf(anchor))
    .flatMap((at) =>
      at < 0
        ? []
        : Array.from({ length: datelineDistanceMax + 1 }, (_, far) => [
            texts[at + far],
            texts[at - far],
          ]),
    )
    .flat()
    .flatMap((text) => (text && !closest(text, /^H1$/) && dateIn(text)) || [])
}
