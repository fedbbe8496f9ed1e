/**
 * Decides where a note's one title is drawn: in the title field, or by the first line of the text. It never changes the text, and
 * hides a line only if the field shows all of its words.
 */
import { foldedRanges } from '@codemirror/language'
import { type EditorState, type Line, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { derivedTitle, onOneLine, startBehindTitle } from '../../../src-shared/notes/title.ts'
import type { Properties } from '../../../src-shared/properties/property-model.ts'
import { lineMarks } from '../line-marks.ts'
import { isRevealed } from '../preview/revealing.ts'
import { panelOf, propertiesField } from '../properties/properties-state.ts'

/** A longer first line is prose, unless it is a heading or repeats the title. */
export const titleLineLengthMax = 100
/** How many empty lines may stand before the title's line. */
export const blankLinesMax = 8
/** Only so much of the line below the title is tested for an underline or a table's dashes. */
const testedLengthMax = 1_000

export type TitleDisplay =
  /** The field shows the title, or offers to add one if the text does not begin with one. */
  | { readonly kind: 'field'; readonly title: string }
  /** The line is drawn as the title, and the field is not. */
  | { readonly kind: 'line'; readonly line: Span }
  /**
   * The field stands in for the line (`instead`), or the line stays as ordinary text below the properties (`above`). `words` is set if
   * the note takes its title from them.
   */
  | {
      readonly kind: 'instead' | 'above'
      readonly title: string
      readonly line: Span
      readonly words: Span | null
    }

/** The title that the note has apart from its text: an explicit one, or its file's name. Null if it has none. */
export const setOwnTitle = StateEffect.define<string | null>()

/** Undefined until the window has said. */
const ownTitle = StateField.define<string | null | undefined>({
  create: () => undefined,
  update: (title, { effects }) => {
    const effect = effects.findLast((each) => each.is(setOwnTitle))
    return effect === undefined ? title : effect.value
  },
})

export function ownTitleOf(state: EditorState): string | null | undefined {
  return state.field(ownTitle, false)
}

const otherBlock =
  /^(?: {4}|\t)|^ *(?:[-*+] |\d{1,9}[.)] |[>|<]|```|~~~|\$\$|%%|(?:[-*_] *){3,}\r?$|\[[^\]]*\]:)|!\[/
const tableRule = /^(?=.*\|)[ |:]*-[ |:-]*\r?$/
const underline = /^ {0,3}(?:=+|-+)\s*$/
const linkOrValue = /`=|\$.+\$|\[\[|\]\(|:\/\//
const tagOrComment = /(?:^|\s)#\d*[^\s\d]|%%|<!--/
const emphasized = /^(\*{1,3}|_{1,3})(.+)\1$/
const headingMark = /^ {0,3}#{1,6}[ \t]+/
const propertyTitles = new WeakMap<Properties, string>()

function propertyTitle(properties: Properties | null): string | null {
  if (properties === null) return null
  const title = propertyTitles.get(properties) ?? derivedTitle(properties.source)
  propertyTitles.set(properties, title)
  return title === '' ? null : title
}

/** The first line with text from `start` on; the first of all if there is none. */
function firstLine({ doc }: EditorState, start: number): Line | null {
  const first = doc.lineAt(start)
  if (first.from < start) return null
  for (let number = first.number; number <= doc.lines; number++) {
    if (number > first.number + blankLinesMax) return null
    if (/\S/.test(doc.line(number).text)) return doc.line(number)
  }
  return first
}

/** The line of `===` or `---` that makes `first` a heading, or else `first` itself. */
function lastLineOfTitle({ doc }: EditorState, first: Line): Line {
  if (first.number === doc.lines || headingMark.test(first.text)) return first
  const next = doc.line(first.number + 1)
  return underline.test(next.text.slice(0, testedLengthMax)) ? next : first
}

function isFolded(state: EditorState, { to }: Span): boolean {
  let isFound = false
  foldedRanges(state).between(to - 1, to, () => {
    isFound = true
  })
  return isFound
}

export function titleDisplayOf(state: EditorState): TitleDisplay {
  const own = ownTitleOf(state)
  if (own === undefined) return { kind: 'field', title: '' }
  const { doc } = state
  const { properties } = state.field(propertiesField)
  const named = own ?? propertyTitle(properties)
  const field: TitleDisplay = { kind: 'field', title: named ?? '' }
  const first = firstLine(state, properties?.source.length ?? 0)
  if (first === null || first.length > 2_000) return field
  const next = first.number < doc.lines ? doc.line(first.number + 1) : null
  const below = next?.text.slice(0, testedLengthMax) ?? ''
  const mark = headingMark.exec(first.text)?.[0] ?? ''
  const text = first.text.slice(mark.length).trimEnd()
  if (otherBlock.test(first.text) || tableRule.test(below)) return field
  if (named === null && mark === '' && text.length > titleLineLengthMax) return field
  if (named !== null && !repeats(text, named)) return field

  const line = { from: first.from, to: first.to }
  // Only the field can stand above the properties.
  if (named === null && properties === null) return { kind: 'line', line }
  const whole = { from: first.from, to: lastLineOfTitle(state, first).to }
  // A folded heading holds the way to its text.
  const isNeeded = isRevealed(state, whole.from, whole.to) || isFolded(state, whole)
  if (named !== null) {
    if (isNeeded && properties === null) return { kind: 'line', line }
    return { kind: isNeeded ? 'above' : 'instead', title: named, line: whole, words: null }
  }
  const title = derivedTitle(first.text)
  const from = first.from + mark.length
  const words = title === text ? { from, to: from + text.length } : null
  const isShown = isNeeded || words === null || text === '' || panelOf(state) === null
  return { kind: isShown ? 'above' : 'instead', title, line: whole, words }
}

/** The words of the first line, if that line is drawn as the title and the note has no other. */
export function titleLineWords(state: EditorState): Span | null {
  const display = titleDisplayOf(state)
  const named = ownTitleOf(state) ?? propertyTitle(state.field(propertiesField).properties)
  if (display.kind !== 'line' || named !== null) return null
  const text = state.sliceDoc(display.line.from, display.line.to).trimEnd()
  const mark = headingMark.exec(text)?.[0] ?? ''
  const { length } = mark === '' ? text : text.replace(/[ \t]#+$/, '').trimEnd()
  const { from } = display.line
  return length > mark.length ? { from: from + mark.length, to: from + length } : null
}

/** The words of the first line, if they repeat the title. */
export function repeatedWords(state: EditorState, title: string): Span | null {
  const display = titleDisplayOf(state.update({ effects: setOwnTitle.of(title) }).state)
  if (display.kind === 'field') return null
  const { from, text } = state.doc.lineAt(display.line.from)
  const start = headingMark.exec(text)?.[0].length ?? 0
  const all = text.slice(start).trimEnd()
  const isMarked = onOneLine(all).toLowerCase() !== onOneLine(title).toLowerCase()
  const marks = isMarked ? (emphasized.exec(all)?.[1]?.length ?? 0) : 0
  return { from: from + start + marks, to: from + start + all.length - marks }
}

/** Lets a first line that repeats `former` repeat `title`. Null if there is none, or if Markdown would make more of the new words. */
export function repeatingEdit(state: EditorState, former: string, title: string): Edit | null {
  const words = former === '' ? null : repeatedWords(state, former)
  if (words === null || title === '' || derivedTitle(title) !== title) return null
  const isPlain = !otherBlock.test(title) && !linkOrValue.test(title) && !tagOrComment.test(title)
  return isPlain ? { ...words, insert: title } : null
}

/** Whether the line has the title's words, in any case, and at most bold or italic marks around them. */
function repeats(text: string, title: string): boolean {
  const bare = emphasized.exec(text)?.[2] ?? text
  const wanted = onOneLine(title).toLowerCase()
  return [text, bare].some((each) => onOneLine(each).toLowerCase() === wanted)
}

/**
 * For an embed or a preview, which has the title above it. `body` has no front matter. A first line that is no heading stays if it is
 * more than a title: a task, a table's head, prose, or a line with a link, a formula or an inline query.
 */
export function withoutTitleLine(body: string, title: string): string {
  if (/^\s*#{1,6}\s/.test(body)) return body.slice(startBehindTitle(body, title))
  const start = body.lastIndexOf('\n', body.search(/\S/)) + 1
  const [first = '', below = ''] = body.slice(start).split('\n', 2)
  const words = first.trim()
  if (otherBlock.test(first) || tableRule.test(below) || linkOrValue.test(words)) return body
  if (words.length > titleLineLengthMax) return body
  if (!repeats(words, title) && derivedTitle(words) !== title) return body
  return body.slice(start + first.length + (underline.test(below) ? below.length + 1 : 0))
}

/** Where the text that is on the screen begins: behind the properties, and behind a line that the field stands in for. */
export function textStart(state: EditorState): number {
  const display = titleDisplayOf(state)
  if (display.kind !== 'instead') return panelOf(state)?.source.length ?? 0
  return Math.min(display.line.to + 1, state.doc.length)
}

/** Where the cursor enters the text: behind the marks of its first line, which typing would otherwise break. */
export function typingStart(state: EditorState): number {
  const start = textStart(state)
  return Math.max(start, lineMarks(state, state.doc.lineAt(start)).textFrom)
}

/** The end of the title's line, or of its underline. Null if that has no words yet, or if the cursor cannot stand there. */
export function titleEnd(state: EditorState): number | null {
  const display = titleDisplayOf(state)
  if (display.kind === 'field') return null
  if (display.kind === 'instead' && display.line.to < state.doc.length) return null
  const first = state.doc.lineAt(display.line.from)
  if (first.text.replace(headingMark, '').trim() === '') return null
  const { text, to } = lastLineOfTitle(state, first)
  return text.endsWith('\r') ? to - 1 : to
}

const plainStart = /^(?:\r?$|(?![\w+.-]*:\/\/|www\.)[\p{L}\p{N}])/u

/**
 * Where the cursor stands when a note opens for the first time: below the title. If no line is there, or one whose marks the cursor
 * would reveal and typing would break, it is `titleEnd`, where fresh-line.ts adds a line with the first input.
 */
export function openingPosition(state: EditorState): number {
  const { doc } = state
  const end = titleEnd(state)
  if (end === null) return typingStart(state)
  const title = doc.lineAt(end)
  const below = doc.lines - title.number
  if (below === 0 || isFolded(state, { from: title.from, to: title.to + 1 })) return end
  if (below <= blankLinesMax && state.sliceDoc(end).trim() === '') return doc.length
  const next = doc.line(title.number + 1)
  const { kind, textFrom } = lineMarks(state, next)
  const words = state.sliceDoc(textFrom, Math.min(next.to, textFrom + testedLengthMax))
  const isPlain = plainStart.test(words) && !/^(?:#|\[!)/.test(kind) && !words.includes(' | ')
  return isPlain ? textFrom : end
}

const asTitle = Decoration.line({ class: 'title-line' })
const hidden = Decoration.replace({ block: true })
const emptied = Decoration.replace({})
const asEmpty = Decoration.line({ class: 'emptied-line' })

function decorate(state: EditorState): DecorationSet {
  const display = titleDisplayOf(state)
  if (display.kind === 'field' || display.kind === 'above') return Decoration.none
  const { from, to } = display.line
  if (display.kind === 'line') return Decoration.set(asTitle.range(from))
  if (to < state.doc.length) return Decoration.set(hidden.range(from, to))
  // The cursor needs a line to stand on.
  return Decoration.set([asEmpty.range(from), emptied.range(from, to)])
}

const decorations = StateField.define<DecorationSet>({
  create: decorate,
  update: (_before, { state }) => decorate(state),
  provide: (field) => EditorView.decorations.from(field),
})

export const titleDisplay = [ownTitle, decorations]
