/** A drawing's text as data, and back. Reading, editing and merging all go through this form. */

import lzString from 'lz-string'
import { pushTo } from '../basics/collections.ts'
import { isFields, isWithinDepth, jsonIn } from '../basics/json.ts'
import { lineBreakOrCrOf, withLineFeeds } from '../basics/line-break.ts'
import { fail, type Outcome, ok } from '../basics/outcome.ts'
import {
  byPrecedence,
  copyBelow,
  type DrawingElement,
  isLive,
  stringIn,
  typedTextOf,
  withTypedText,
} from './element.ts'
import { layoutOf } from './layout.ts'
import {
  canListLink,
  canListText,
  type Entry,
  isUsualId,
  printSections,
  readSections,
  type Section,
  type Sections,
} from './sections.ts'

export type Fields = Readonly<Record<string, unknown>>

export interface Scene {
  /** From back to front, each id once, with the sections applied. */
  readonly elements: readonly DrawingElement[]
  /** The keys beside `elements`. */
  readonly fields: Fields
}

export interface StoredDrawing extends Scene {
  /** The front matter and the Markdown above the sections. */
  readonly head: string
  /** `texts` and `links` hold only the entries that belong to no element; the others follow from `elements`. */
  readonly sections: Sections
  /** The ids in the order in which the sections named them, which an edit keeps. */
  readonly listed: readonly string[]
  /** The scene's heading, with the `%%` above it. */
  readonly opening: string
  /** What follows the closing fence. */
  readonly tail: string
  readonly lineEnd: string
}

export interface Unreadable {
  readonly kind: 'unreadable'
}

const unreadable = fail<Unreadable>({ kind: 'unreadable' })

/** Deeper JSON is no scene, and would overflow the stack when it is compared or written. */
export const sceneDepthMax = 64

/** Stands first, so that every real element's line begins with a comma, and lines can be added and removed by a merge of text. */
const anchor: DrawingElement = {
  id: 'quire000',
  type: 'rectangle',
  x: 0,
  y: 0,
  width: 0,
  height: 0,
  isDeleted: true,
}

const emptyScene: Scene = {
  elements: [],
  fields: {
    type: 'excalidraw',
    version: 2,
    // The plug-in reads its version from here. Up to 1.8.16, or without one, it wraps labels in ellipses and diamonds the old way.
    source: 'https://github.com/zsviczian/obsidian-excalidraw-plugin/releases/tag/2.0.0',
    appState: { gridSize: null, viewBackgroundColor: '#ffffff' },
    files: {},
  },
}

export function parseDrawing(text: string): Outcome<StoredDrawing, Unreadable> {
  const { sections, scene: span, data, isCompressed } = layoutOf(text)
  const source = text.slice(data.from, data.to)
  // The property alone makes an empty drawing. With the plug-in's headings but no scene, the file is damaged.
  const isBlank = sections.from === text.length && !/^##? (?:Drawing|Excalidraw Data)\s/m.test(text)
  const scene = isBlank ? emptyScene : parseScene(isCompressed ? decompress(source) : source)
  if (scene === null || (span.from === text.length && !isBlank)) return unreadable
  return ok(withScene(text, scene))
}

/** The Markdown and the sections of `text` around a scene. */
function withScene(text: string, scene: Scene): StoredDrawing {
  const layout = layoutOf(text)
  const lineEnd = lineBreakOrCrOf(text)
  const typed = new Map(scene.elements.map((each) => [each.id, withLineFeeds(typedTextOf(each))]))
  const sections = readSections(
    withLineFeeds(text.slice(layout.sections.from, layout.sections.to)),
    typed,
  )
  const dropClaimed = (section: Section): Section => ({
    ...section,
    entries: section.entries.filter(([id]) => !typed.has(id)),
  })
  const hasScene = layout.scene.from < text.length
  const hasSections = layout.sections.from < text.length
  return {
    head: hasSections ? text.slice(0, layout.sections.from) : text + firstHeading(text, lineEnd),
    elements: resolveElements(scene.elements, sections),
    fields: scene.fields,
    sections: {
      ...sections,
      texts: dropClaimed(sections.texts),
      links: dropClaimed(sections.links),
    },
    listed: [...sections.texts.entries, ...sections.links.entries].map(([id]) => id),
    opening: hasScene
      ? withLineFeeds(text.slice(layout.scene.from, layout.fenceAt))
      : '%%\n## Drawing\n',
    tail: hasScene ? text.slice(layout.scene.to) : `${lineEnd}%%${lineEnd}`,
    lineEnd,
  }
}

function firstHeading(text: string, lineEnd: string): string {
  return `${/[\r\n]$/.test(text) ? '' : lineEnd}${lineEnd}# Excalidraw Data${lineEnd}${lineEnd}`
}

function decompress(source: string): string {
  try {
    return lzString.decompressFromBase64(source.replace(/\s+/g, '')) ?? ''
  } catch {
    return '' // Damaged data can refer to a word that does not exist, or grow beyond any string.
  }
}

/** Null unless it is a scene in which every element has an id and a type. Ids may repeat. */
export function parseScene(json: string): Scene | null {
  const value = jsonIn(json)
  if (!isFields(value) || !isWithinDepth(value, sceneDepthMax)) return null
  const { elements, ...fields } = value
  if (!Array.isArray(elements) || !elements.every(isElement)) return null
  return { elements: elements.filter((each) => each.id !== anchor.id), fields }
}

function isElement(value: unknown): value is DrawingElement {
  return isFields(value) && typeof value.id === 'string' && typeof value.type === 'string'
}

/** Applies the sections, and leaves one element for each id. */
export function resolveElements(
  elements: readonly DrawingElement[],
  sections?: Sections,
): readonly DrawingElement[] {
  const texts = new Map<string, string[]>()
  for (const [id, text] of sections?.texts.entries ?? []) pushTo(texts, id, text)
  const links = new Map(sections?.links.entries)
  const byId = Map.groupBy(elements, (element) => element.id)
  return [...byId].flatMap(([id, versions]) => {
    const listed = texts.get(id) ?? []
    const [winner, ...losers] = versions.sort(byPrecedence) as [DrawingElement, ...DrawingElement[]]
    const isText = winner.type === 'text'
    // Older files list the link of a shape among the texts.
    const link = links.get(id) ?? (isText ? undefined : listed.at(-1))
    const linked = link === undefined || link === winner.link ? winner : { ...winner, link }
    if (!isText || !isLive(winner)) return [linked]
    const [first, ...others] = versionsOfText(linked, losers.filter(isLive), listed)
    const copies = others.map((other) => copyBelow(first, other))
    return [first, ...copies.filter((copy) => !byId.has(copy.id))]
  })
}

/** One element for each different text; the winner comes first. */
function versionsOfText(
  winner: DrawingElement,
  losers: readonly DrawingElement[],
  listed: readonly string[],
): readonly [DrawingElement, ...DrawingElement[]] {
  const textOf = (element: DrawingElement) => withLineFeeds(typedTextOf(element))
  const texts = new Set(listed.length > 0 ? listed : [winner, ...losers].map(textOf))
  const [first = ''] = texts.has(textOf(winner)) ? [textOf(winner)] : texts
  texts.delete(first)
  const withText = (text: string) =>
    [winner, ...losers].find((each) => textOf(each) === text) ?? withTypedText(winner, text)
  return [
    first === textOf(winner) ? winner : withTypedText(winner, first),
    ...[...texts].map(withText),
  ]
}

/** Always in the layout with one element on each line. */
export function printDrawing(drawing: StoredDrawing): string {
  const { head, tail, lineEnd } = drawing
  return head + printData(drawing) + (/^[^\r\n]/.test(tail) ? lineEnd : '') + tail
}

/** The sections and the scene. */
export function printData(drawing: StoredDrawing): string {
  const fence = ['```json', printScene(drawing), '```'].join('\n')
  const data = printSections(sectionsOf(drawing)) + drawing.opening + fence
  return drawing.lineEnd === '\n' ? data : data.replaceAll('\n', drawing.lineEnd)
}

function sectionsOf({ elements, sections, listed }: StoredDrawing): Sections {
  const live = elements.filter(isLive)
  const ids = new Set(elements.map(({ id }) => id))
  const places = new Map(listed.toReversed().map((id, at) => [id, listed.length - 1 - at]))
  const placeOf = ([id]: Entry) => places.get(id) ?? listed.length
  const fillSection = (section: Section, own: readonly Entry[]): Section => {
    const entries = [...section.entries.filter(([id]) => !ids.has(id)), ...own]
    return { ...section, entries: entries.sort((one, other) => placeOf(one) - placeOf(other)) }
  }
  const texts = live
    .map((element): Entry => [element.id, withLineFeeds(typedTextOf(element))])
    .filter(([id, text]) => (isUsualId(id) || places.has(id)) && canListText(text, ids))
  const links = live
    .map((element): Entry => [element.id, stringIn(element, 'link')])
    .filter(([id, link]) => isUsualId(id) && canListLink(link))
  return {
    ...sections,
    texts: fillSection(sections.texts, texts),
    links: fillSection(sections.links, links),
  }
}

function printScene({ elements, fields }: Scene): string {
  const { type, version, source, ...after } = fields
  const lines = [
    `{${[...members({ type, version, source }), '"elements":['].join(',')}`,
    JSON.stringify(anchor),
    ...elements.map((element) => `,${JSON.stringify(element)}`),
    ']',
    ...members(after).map((member) => `,${member}`),
    '}',
  ]
  // These would end the fence, the comment around it, or a line.
  return lines
    .join('\n')
    .replace(
      /[`%\u2028\u2029]/g,
      (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
    )
}

function members(fields: Fields): readonly string[] {
  return Object.entries(fields).flatMap(([key, value]) =>
    value === undefined ? [] : `${JSON.stringify(key)}:${JSON.stringify(value)}`,
  )
}
