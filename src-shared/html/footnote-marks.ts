/** Finds the marks that may refer to footnotes, and where the note of each begins. */
import { percentDecodedOrNull } from '../basics/utf8.ts'
import {
  ancestorsOf,
  classOf,
  closest,
  descendantsOf,
  type HtmlElement,
  type HtmlNode,
  isElement,
  selectAll,
  styleOf,
} from './dom.ts'
import { firstText, isBlock, textBeside, textIn, withWrappers } from './lines.ts'

export interface Mark {
  readonly element: HtmlElement
  /** The element, and those in it. */
  readonly parts: readonly HtmlElement[]
  /** Without brackets. */
  readonly label: string
  readonly isRaised: boolean
  /** A class, role or address calls it a footnote. */
  readonly isNamed: boolean
}

const noteName =
  /(?:foot|end|side)[-_]?(?:note|ref|def)|noteref|\b(?:fn(?:ref)?|bib)(?![a-z])|_(?:ftn|edn)|(?:cite|ltx)_note/i

export function isNamedNote(element: HtmlElement): boolean {
  const names = ['id', 'role', 'data-type', 'epub:type'].map((name) => element.getAttribute(name))
  return noteName.test(`${classOf(element)} ${names.join(' ')}`)
}

export function labelIn(node: HtmlNode): string | undefined {
  const label =
    /^[[(]?\s*((?:\p{L}{1,4}\s)?\d{1,4}|[*†‡§]{1,3}|[a-z]|[ivx]{2,5}|[⁰¹²³⁴-⁹]+)\s*[\])]?\.?$/u
  return label.exec(textIn(node))?.[1]
}

export function marksIn(root: HtmlElement): Mark[] {
  const marks = new Map<HtmlElement, Mark>()
  for (const candidate of selectAll(root, 'a,sup,label,.footnote-ref')) {
    const label = labelIn(candidate)
    if (label === undefined || closest(candidate, /^(?:PRE|CODE|A)$/)) continue
    if (candidate.querySelector('img,code')) continue
    const element = withWrappers(candidate)
    // At the start of a line it is the number of a note.
    const isFirst = textBeside(element, 'previousSibling') === ''
    if (isFirst && element.parentNode?.nodeName !== 'TD') continue
    const parts = [element, ...descendantsOf(element).filter(isElement)]
    marks.set(element, {
      element,
      parts,
      label,
      isRaised:
        closest(element, /^SUP$/) !== null ||
        parts.some(
          (each) => each.nodeName === 'SUP' || styleOf(each, 'vertical-align') === 'super',
        ),
      isNamed: parts.some((each) => isNamedNote(each) || noteName.test(addressOf(each).fragment)),
    })
  }
  return [...marks.values()]
}

export function addressOf(link: HtmlElement): { page: string; fragment: string } {
  const [page = '', fragment = ''] = (link.getAttribute('href') ?? '').split('#')
  return { page, fragment: percentDecodedOrNull(fragment) ?? fragment }
}

/** A link within the page that touches the word or number before it. */
export function isAttached({ element, parts, label }: Mark): boolean {
  return (
    /^\d/.test(label) &&
    parts.some((part) => part.getAttribute('href')?.startsWith('#')) &&
    /(?:\d|\p{L}{4}[.,]?)$/u.test(textBeside(element, 'previousSibling').slice(-5))
  )
}

/** The block or line that `target` begins; null if it stands within a sentence, or is no note. */
function noteAt(target: HtmlElement): HtmlElement | null {
  let start = target
  if (textBeside(target, 'previousSibling') !== '') return null
  while (!isBlock(start) && start.parentNode !== null) {
    // One of several lines.
    for (let before = start.previousSibling; before; before = before.previousSibling)
      if (textIn(before) !== '') return start
    start = start.parentNode
  }
  const item = start.parentNode
  if (item?.nodeName === 'LI' && firstText(item) === firstText(start)) return item
  if (start.nodeName === 'TD') return null
  if (labelIn(start) !== undefined) return start
  const isOther = /^(?:H\d|FIG\w+|PRE|TABLE|T[RH]|[OU]L|BODY|HTML)$/.test(start.nodeName)
  if (isOther && !(start.nodeName === 'TABLE' && isNamedNote(start))) return null
  return start.querySelector('h1,h2,h3,h4') ? null : start
}

/** A browser's copy has whole addresses. One is of this page if it has links to several places, and all are here. */
function ownPagesOf(elements: readonly HtmlElement[], marks: readonly Mark[]): Set<string> {
  const ids = new Set(elements.map((each) => each.getAttribute('id')))
  const places = new Map<string, Set<string>>()
  for (const { page, fragment } of marks.flatMap(({ parts }) => parts.map(addressOf)))
    places.set(page, (places.get(page) ?? new Set<string>()).add(fragment))
  const own = [...places].filter(([, all]) => all.size > 1 && [...all].every((id) => ids.has(id)))
  return new Set(['', ...own.map(([page]) => page)])
}

function linkedNote(
  mark: Mark,
  targets: ReadonlyMap<string, HtmlElement>,
  ownPages: ReadonlySet<string>,
): HtmlElement | null {
  const isMark =
    mark.isRaised || mark.isNamed || textIn(mark.element).startsWith('[') || isAttached(mark)
  for (const part of mark.parts) {
    const { page, fragment } = addressOf(part)
    const target = targets.get(fragment || (part.getAttribute('for') ?? ''))
    const start = target && (isMark || isNamedNote(target)) ? noteAt(target) : null
    if (start === null) continue
    // A link back also shows that the address is of this page.
    if (ownPages.has(page) || selectAll(start, 'a').some((link) => addressOf(link).page === page))
      return start
  }
  return null
}

/** Paragraphs that begin with a number that is set off, and the items of a list of notes. */
function numberedNotes(root: HtmlElement): Map<string, HtmlElement[]> {
  const notes = new Map<string, HtmlElement[]>()
  const add = (label: string, note: HtmlElement): void => {
    const others = notes.get(label) ?? []
    if (others.at(-1) !== note) others.push(note)
    notes.set(label, others)
  }
  for (const number of selectAll(root, 'sup,b,strong,a')) {
    const label = labelIn(number)
    if (label === undefined || textIn(number).endsWith('.')) continue
    const start = noteAt(number)
    if (start !== null && labelIn(start) === undefined) add(label, start)
  }
  for (const list of selectAll(root, 'ol')) {
    const around = [list, ...ancestorsOf(list).slice(0, 1)]
    if (!around.some((each) => each.nodeName === 'ASIDE' || isNamedNote(each))) continue
    let number = Number(list.getAttribute('start') ?? 1)
    for (const item of Array.from(list.children)) add(String(number++), item)
  }
  return notes
}

/** As in 10², m², (a + b)² and ¹⁴C. */
function mayBeExponent({ element }: Mark): boolean {
  const base = /(?:[\d)]|(?<!\p{L})(?:\p{L}{1,2}|sin|cos|tan|log|sec|inch))$/u
  return (
    base.test(textBeside(element, 'previousSibling').slice(-8)) ||
    /^[a-z]/i.test(textBeside(element, 'nextSibling'))
  )
}

/** Without links only the numbers pair them, so these must count from 1, each on one mark and one note. */
function* pairsByNumber(root: HtmlElement, marks: readonly Mark[]): Generator<[Mark, HtmlElement]> {
  const unlinked = marks.filter(
    (mark) =>
      (mark.isNamed || (mark.isRaised && !mayBeExponent(mark))) &&
      mark.parts.every((part) => /^(?:$|javascript:)/.test(addressOf(part).page)),
  )
  if (unlinked.length === 0) return
  const notes = numberedNotes(root)
  for (let number = 1; ; number++) {
    const [mark, ...otherMarks] = unlinked.filter(({ label }) => label === String(number))
    const [note, ...otherNotes] = notes.get(String(number)) ?? []
    if (mark === undefined || note === undefined) return
    if (otherMarks.length + otherNotes.length === 0) yield [mark, note]
  }
}

/** The start of the note for each mark that has one. A note comes after its first mark; a link upward leads back. */
export function notesOf(root: HtmlElement, marks: readonly Mark[]): Map<Mark, HtmlElement> {
  const notes = new Map<Mark, HtmlElement>()
  if (marks.length === 0) return notes
  const elements = descendantsOf(root).filter(isElement)
  const places = new Map(elements.map((element, at) => [element, at]))
  const isBefore = (one: HtmlElement, other: HtmlElement): boolean =>
    (places.get(one) ?? 0) < (places.get(other) ?? 0)
  const ownPages = ownPagesOf(elements, marks)
  const markAt = new Map(marks.map((mark) => [mark.element, mark]))
  // From the end, so that of the ids which several posts on a page repeat, the next one counts.
  const targets = new Map<string, HtmlElement>()
  for (const element of elements.reverse()) {
    const mark = markAt.get(element)
    const note = mark && linkedNote(mark, targets, ownPages)
    if (mark && note && isBefore(element, note)) notes.set(mark, note)
    for (const name of [element.getAttribute('id'), element.getAttribute('name')])
      if (name && element.nodeName !== 'INPUT') targets.set(name, element)
  }
  const linked = new Set(notes.values())
  const rest = marks.filter((mark) => !notes.has(mark))
  for (const mark of rest) {
    const note = linkedNote(mark, targets, ownPages)
    if (note && linked.has(note) && !ancestorsOf(mark.element).includes(note)) notes.set(mark, note)
  }
  for (const [mark, note] of pairsByNumber(root, rest))
    if (!notes.has(mark) && !linked.has(note) && isBefore(mark.element, note)) notes.set(mark, note)
  return notes
}
