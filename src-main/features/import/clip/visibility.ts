/** Gives the `hidden` attribute to exactly those elements that a browser would not show, as far as the page itself tells. */
import {
  classOf,
  type HtmlElement,
  replace,
  selectAll,
  styleOf,
  unwrap,
} from '../../../../src-shared/html/dom.ts'
import { isBlock } from '../../../../src-shared/html/lines.ts'
import { inlineClassRules } from '../../../../src-shared/html/spacing.ts'

/** Texts for screen readers, the names of icons, and Wikipedia's links for editing. */
const unseenName =
  /(?:^|\s)(?:sr-only|visually-?hidden|screen-reader-text|material-(?:icons|symbols)\S*|mw-editsection)(?:\s|$)/
const shownWhenWide = /\b(?:sm|md|lg|xl)[:-](?:inline|block|flex|not-sr)/

/** React sends the late parts of a page hidden, with a script that moves each to its place. */
export function placeStreamedParts(root: HtmlElement): void {
  const places = new Map(
    selectAll(root, 'template[id]').map((each) => [each.getAttribute('id'), each]),
  )
  for (const part of selectAll(root, 'div[hidden][id^="S:"]')) {
    const number = part.getAttribute('id')?.slice(2)
    const place = places.get(`B:${number}`) ?? places.get(`P:${number}`)
    if (place === undefined || selectAll(part, 'template').includes(place)) continue
    replace(place, part)
    unwrap(part)
  }
}

function isStyledHidden(element: HtmlElement): boolean {
  return /^none/.test(styleOf(element, 'display')) || /^hidden/.test(styleOf(element, 'visibility'))
}

/** Like the inside of a closed `details`, it is one click away. */
function isFolded(element: HtmlElement): boolean {
  const parent = element.parentNode
  return (
    element.nodeName === 'DIV' &&
    parent !== null &&
    /callout|admonition|accordion|spoiler/.test(classOf(parent))
  )
}

/** The classes that some rule shows without a pointer on them, such as one for wide windows. */
function shownClassesOf(root: HtmlElement): Set<string> {
  const rules = selectAll(root, 'style').flatMap((sheet) => sheet.innerHTML.split('}'))
  const names = rules.flatMap((rule) => {
    const [selectors = '', declarations = ''] = rule.split('{').slice(-2)
    const shows = /display\s*:(?!\s*none)/.test(declarations) && !/:(hover|focus)/.test(selectors)
    return shows ? (selectors.match(/(?<=\.)[\w-]+/g) ?? []) : []
  })
  return new Set(names)
}

export function markHidden(root: HtmlElement): void {
  for (const folded of selectAll(root, '[hidden="until-found"]')) folded.removeAttribute('hidden')
  // The page was saved while a dialog lay over it.
  for (const covered of selectAll(root, '[aria-hidden]'))
    if (covered.querySelector('h1,main,article')) covered.removeAttribute('aria-hidden')
  for (const element of selectAll(root, '[style]').filter(isStyledHidden)) {
    if (!isFolded(element)) element.setAttribute('hidden', '')
  }
  inlineClassRules(root)
  const shown = shownClassesOf(root)
  for (const element of selectAll(root, '[class]')) {
    const names = classOf(element)
    // Scripts reveal the blocks and pictures that a style sheet hides.
    const isHiddenWord =
      isStyledHidden(element) &&
      !names.split(/\s+/).some((name) => shown.has(name)) &&
      !isBlock(element) &&
      element.nodeName !== 'IMG' &&
      !element.querySelector('p,div,img')
    if ((isHiddenWord || unseenName.test(names)) && !shownWhenWide.test(names))
      element.setAttribute('hidden', '')
  }
}
