/** Tells what a person wrote in a drawing from its data, without decoding the scene. Other texts pass unchanged. */
import { isDrawing, layoutOf, type Part, sectionHeading } from './layout.ts'

/** The plug-in's warning, and its heading with the `%%` that may stand above it. */
const preamble =
  /^==⚠.*EXCALIDRAW.*|^(?:%%\s{1,20})?# Excalidraw Data[ \t]*$|^%%\s{1,20}$(?![\s\S])/gm
const sectionMarks = new RegExp(
  String.raw`${sectionHeading.source}|(?:^| )\^(?:\S{8}|[\w-]{4,})[ \t]*$`,
  sectionHeading.flags,
)
const entryMarks = new RegExp(String.raw`${sectionHeading.source}|^[\w-]+: `, sectionHeading.flags)

/** The ranges of the scene, the ids and the plug-in's own lines, in order. */
export function dataPartsOf(text: string): readonly Part[] {
  if (!isDrawing(text)) return []
  const { sections, scene } = layoutOf(text)
  const entriesAt = entriesStart(text, sections)
  const partsIn = (from: number, to: number, pattern: RegExp): readonly Part[] =>
    [...text.slice(from, to).matchAll(pattern)].map(({ index, 0: mark }) => ({
      from: from + index,
      to: from + index + mark.length,
    }))
  const closing = /^\s{0,20}%%/.exec(text.slice(scene.to))?.[0] ?? ''
  return [
    ...partsIn(0, sections.from, preamble),
    ...partsIn(sections.from, entriesAt, sectionMarks),
    ...partsIn(entriesAt, sections.to, entryMarks),
    { from: scene.from, to: scene.to + closing.length },
  ]
}

/** Where the texts end, and Element Links or Embedded Files begins. */
function entriesStart(text: string, { from, to }: Part): number {
  const headings = [...text.slice(from, to).matchAll(sectionHeading)]
  const first = headings.find(([, name]) => name !== 'Text Elements')
  return first === undefined ? to : from + first.index
}

/** Where a drawing has its texts and the Markdown around them, with its front matter. Links and formulas are left out. */
export function writtenPartsOf(text: string): readonly Part[] {
  const { sections } = layoutOf(text)
  const entriesAt = entriesStart(text, sections)
  const data = dataPartsOf(text)
  const between = [{ from: 0, to: 0 }, ...data].map(({ to }, at) => ({
    from: to,
    to: data[at]?.from ?? text.length,
  }))
  return between.filter(({ from }) => from < entriesAt || from >= sections.to)
}

/** The Markdown that is searched, previewed and counted: properties, notes, texts, links and formulas. */
export function withoutDrawingData(text: string): string {
  return replaceDataParts(text, () => '')
}

/** Like `withoutDrawingData`, but every offset stays. */
export function withBlankDrawingData(text: string): string {
  return replaceDataParts(text, ({ from, to }) => ' '.repeat(to - from))
}

function replaceDataParts(text: string, by: (part: Part) => string): string {
  let result = ''
  let at = 0
  for (const part of dataPartsOf(text)) {
    result += text.slice(at, part.from) + by(part)
    at = part.to
  }
  return result + text.slice(at)
}

/** A text's code ends with its fence or with the text. */
const code = /^[ \t]*(```|~~~)[\s\S]*?(?:^[ \t]*\1|(?= \^\S{8}[ \t]*$)|(?![\s\S]))/gm
/** What begins a block that could reach over the following texts and entries. */
const blockStart = /\$\$|%%|^[ \t]*<|^(?: {4}|\t)/gm
const formula =
  /\$\$(?<=^[\w-]+:[ \t]*..)(?:(?![\r\n][\w-]+: (?:\$\$|\[\[))[\s\S])*?\$\$(?=[ \t]*$)/gm

/**
 * For the Markdown parser, with every offset kept. The scene and the formulas become dots. Texts are not Markdown, so a mark in one
 * must not hide the links of the others, or the pictures.
 */
export function withInertDrawingData(text: string): string {
  if (!isDrawing(text)) return text
  const { sections, data } = layoutOf(text)
  const entriesAt = entriesStart(text, sections)
  const dots = (source: string) => '.'.repeat(source.length)
  const scene = text.slice(data.from, data.to).trimEnd()
  return (
    text.slice(0, sections.from) +
    text.slice(sections.from, entriesAt).replace(code, dots).replace(blockStart, dots) +
    text.slice(entriesAt, sections.to).replace(formula, dots) +
    text.slice(sections.to, data.from) +
    dots(scene) +
    text.slice(data.from + scene.length)
  )
}
