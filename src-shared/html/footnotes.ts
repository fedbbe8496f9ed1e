/** Rewrites a page's footnotes and side notes for Markdown. A note stays where it is, unless that is within a sentence or a table. */
import {
  ancestorsOf,
  classOf,
  closest,
  descendantsOf,
  type HtmlElement,
  type HtmlNode,
  isElement,
  remove,
  rename,
  replace,
  selectAll,
} from './dom.ts'
import {
  addressOf,
  isAttached,
  isNamedNote,
  labelIn,
  type Mark,
  marksIn,
  notesOf,
} from './footnote-marks.ts'
import { firstText, isBlock, textBeside, textIn, withWrappers } from './lines.ts'

/** Each holds the label. */
export const noteAttribute = 'data-quire-footnote'
export const referenceAttribute = 'data-quire-reference'

const sideNotes =
  '.sidenote,.marginnote,.footnote,.footnoteContent,.footnote-content,.ltx_note_outer'

/** Gives out the page's own number where it is free. */
function createLabels(taken: Iterable<string>): (shown: string) => string {
  const used = new Set(taken)
  let spare = 0
  return (shown) => {
    let label = shown.normalize('NFKC').toLowerCase().replace(/\s/g, '-')
    while (!/^[\w-]+$/.test(label) || used.has(label)) label = `note-${++spare}`
    used.add(label)
    return label
  }
}

function createMarked(beside: HtmlNode, attribute: string, label: string): HtmlElement {
  const element = beside.ownerDocument.createElement(attribute === noteAttribute ? 'aside' : 'span')
  element.setAttribute(attribute, label)
  if (attribute === referenceAttribute) element.textContent = label
  return element
}

interface Layout {
  /** The starts of notes, with the elements around them. */
  readonly starts: ReadonlySet<HtmlNode>
  /** The same for their marks. */
  readonly marks: ReadonlySet<HtmlNode>
}

/** The nodes of a note: its start, and what follows if that is surely part of it. */
function extentOf(
  start: HtmlElement,
  [mark]: readonly Mark[],
  { starts, marks }: Layout,
): HtmlNode[] {
  const holdsOthers = Array.from(start.children).some((child) => starts.has(child))
  const first = holdsOthers ? start.firstChild : start
  if (first === null || (holdsOthers && starts.has(first))) return []
  const nodes = [first]
  const isLine = holdsOthers || !isBlock(start)
  const isBare = start.nodeName !== 'LI' && labelIn(start) === mark?.label
  if (!isLine && !isBare && start.nodeName !== 'P') return nodes
  let sure = isLine || isBare ? 0 : 1
  let next = first.nextSibling
  for (; next && !starts.has(next); next = next.nextSibling) {
    if (/^H[1-6R]$/.test(next.nodeName) || (sure > 0 && marks.has(next))) break
    // Another note, to which nothing refers.
    if (sure > 0 && /^\[?\d+(?:[\].)]|$)/.test(textIn(firstText(next) ?? next))) break
    nodes.push(next)
    if (isBlock(next) || next.nodeName === 'BR') sure ||= nodes.length
  }
  const isWhole = next ? starts.has(next) : first.parentNode && isNamedNote(first.parentNode)
  return isWhole || sure === 0 ? nodes : nodes.slice(0, sure)
}

/** Removes the note's own number and its links back, which Markdown supplies. */
function removeApparatus(note: HtmlElement, marks: readonly Mark[], isItem: boolean): void {
  const label = marks[0]?.label ?? ''
  const first = firstText(note)
  const number = ancestorsOf(first ?? note)
    .slice(0, 3)
    .findLast((each) => each !== note && labelIn(each) === label)
  if (number !== undefined && (!isItem || !/^(?:B|STRONG|I|EM|CODE)$/.test(number.nodeName))) {
    if (textIn(number) !== textIn(note)) remove(withWrappers(number))
    const rest = firstText(note)
    if (rest) rest.textContent = rest.textContent?.replace(/^\s*[.:)]\s/, '') ?? ''
  } else if (first !== null && !isItem) {
    const [prefix = '', written] = /^\s*[[(]?(\w+)[\].):]\s/.exec(first.textContent ?? '') ?? []
    if (written === label) first.textContent = first.textContent?.slice(prefix.length) ?? ''
  }
  const ids = marks.flatMap(({ parts }) => parts.map((part) => part.getAttribute('id')))
  for (const part of selectAll(note, 'a,span')) {
    const leadsBack = ids.includes(addressOf(part).fragment) && labelIn(part) !== undefined
    const isArrow = part.hasAttribute('href') && /^[↩↑⤴^]\P{L}*$/u.test(textIn(part))
    if (leadsBack || isArrow || /back-?(?:link|ref)/i.test(classOf(part))) remove(part)
  }
}

/** The items that stay in a list keep their numbers. */
function pinNumbers(list: HtmlElement): void {
  let number = Number(list.getAttribute('start') ?? 1)
  for (const item of Array.from(list.children)) {
    number = Number(item.getAttribute('value') ?? number)
    item.setAttribute('value', String(number++))
  }
}

function enclose(nodes: readonly HtmlNode[], note: HtmlElement): void {
  nodes[0]?.parentNode?.insertBefore(note, nodes[0])
  for (const node of nodes) {
    note.appendChild(node)
    if (!isElement(node) || !isBlock(node)) continue
    // A new element is no item, and is not hidden until a click.
    if (/^(?:LI|ASIDE|DIV|D[DT])$/.test(node.nodeName)) rename(node, 'section')
    else if (node === nodes[0] && node.nodeName === 'TABLE')
      node.setAttribute('role', 'presentation')
  }
}

/** Returns the text of each note by its label. */
function convertMarked(
  root: HtmlElement,
  labelFor: (shown: string) => string,
): Map<string, string> {
  const marks = marksIn(root)
  const startOf = notesOf(root, marks)
  const marksOf = new Map<HtmlElement, Mark[]>()
  for (const mark of marks) {
    const start = startOf.get(mark)
    if (start) marksOf.set(start, [...(marksOf.get(start) ?? []), mark])
    else if (!mark.isRaised && (isAttached(mark) || mark.parts.some(isNamedNote)))
      raise(mark.element)
  }
  const around = (all: HtmlElement[]) =>
    new Set(all.flatMap((each) => [each, ...ancestorsOf(each)]))
  const layout = {
    starts: around([...marksOf.keys()]),
    marks: around([...startOf.keys()].map(({ element }) => element)),
  }
  for (const each of layout.starts) if (each.nodeName === 'OL') pinNumbers(each)
  const found = [...marksOf].map(([start, own]) => ({
    start,
    own,
    nodes: extentOf(start, own, layout),
  }))
  const texts = new Map<string, string>()
  for (const { start, own, nodes } of found) {
    if (!nodes.some((node) => textIn(node) !== '')) {
      for (const { element, isRaised } of own) if (!isRaised) raise(element)
      continue
    }
    const label = labelFor(own[0]?.label ?? '')
    const note = createMarked(start, noteAttribute, label)
    enclose(nodes, note)
    removeApparatus(note, own, start.nodeName === 'LI')
    if (closest(note, /^(?:TABLE|LI|A|B|STRONG|I|EM|SUP|SUB|SPAN)$/)) root.appendChild(note)
    for (const { element } of own)
      replace(element, createMarked(element, referenceAttribute, label))
    texts.set(label, textIn(note))
  }
  return texts
}

/** A mark whose note is missing must not join the number before it. */
function raise(mark: HtmlElement): void {
  if (textIn(mark).startsWith('[') || textBeside(mark, 'previousSibling') === '') return
  const raised = mark.ownerDocument.createElement('sup')
  replace(mark, raised)
  raised.appendChild(mark)
}

/** Removes the number and the switch before a side note. Returns the number. */
function takeMarkBefore(side: HtmlElement): string {
  let shown = ''
  for (let node = side.previousSibling, next = node; node && shown === ''; node = next) {
    next = node.previousSibling
    if (!isElement(node) && textIn(node) === '') continue
    const isSwitch = /^(?:INPUT|LABEL)$/.test(node.nodeName) && !/\p{L}/u.test(textIn(node))
    const holders = isElement(node)
      ? [node, ...descendantsOf(node).filter(isElement)]
      : ancestorsOf(node).slice(0, 1)
    if (!isSwitch && !(labelIn(node) !== undefined && holders.some(isNamedNote))) break
    shown = labelIn(node) ?? ''
    remove(node)
  }
  return shown
}

function isSideNote(element: HtmlElement): boolean {
  return (
    /^(?:SPAN|SMALL)$/.test(element.nodeName) &&
    /\p{L}{2}/u.test(textIn(element)) &&
    textBeside(element, 'previousSibling') !== '' &&
    !element.querySelector(sideNotes) &&
    !descendantsOf(element).some(
      (each) => isElement(each) && each.hasAttribute(referenceAttribute),
    ) &&
    !closest(element, /^(?:PRE|CODE|A|ASIDE)$/)
  )
}

/** `taken`: the labels that the note has already. */
export function convertFootnotes(root: HtmlElement, taken: Iterable<string> = []): void {
  // The clipper has done it, while the page was whole.
  if (selectAll(root, 'aside').some((each) => each.hasAttribute(noteAttribute))) return
  const labelFor = createLabels(taken)
  const texts = convertMarked(root, labelFor)
  const letters = (text = ''): string => text.replace(/^[\d\s.]+|\s/g, '')
  let count = texts.size
  for (const side of selectAll(root, sideNotes).filter(isSideNote)) {
    const shown = takeMarkBefore(side)
    // Wide windows show the note at the side, and narrow ones at the foot.
    const footnote = texts.get(side.previousElementSibling?.getAttribute(referenceAttribute) ?? '')
    if (letters(footnote) === letters(textIn(side))) {
      remove(side)
      continue
    }
    for (const number of selectAll(side, 'sup,span'))
      if (labelIn(number) === shown && firstText(number) === firstText(side)) remove(number)
    const label = labelFor(shown || String(++count))
    const note = createMarked(side, noteAttribute, label)
    replace(side, createMarked(side, referenceAttribute, label))
    note.appendChild(rename(side, 'p'))
    root.appendChild(note)
  }
}
