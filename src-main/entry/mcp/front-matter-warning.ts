/** Tells an assistant which line keeps a note's front matter from being read. */

import { foreignFrontMatterOf, frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { readProperties } from '../../../src-shared/properties/property-model.ts'
import { shorten } from '../../../src-shared/views/faults.ts'

/** How far above the line in which YAML fails its cause is looked for. */
export const earlierLinesMax = 50

const lineBreak = /\r\n?|\n/
const fence = /^(?:---|\.\.\.)[ \t]*$/gm

/** Null if the text has no front matter, or valid YAML in it. */
export function brokenLineOf(body: string): string | null {
  const text = withoutBom(body)
  if (!frontMatterOf(text)?.problem) return null
  const { problem, problemLine } = readProperties(text) ?? {}
  return `${problem} ${quoteLine(text, firstBrokenLine(text, problemLine ?? 1))}`
}

/** YAML notices an open bracket or quote only further down. It is in the line before which all is still valid. */
function firstBrokenLine(text: string, noticed: number): number {
  const lines = text.split(lineBreak, noticed)
  for (let line = noticed; line > Math.max(1, noticed - earlierLinesMax - 1); line--) {
    const before = `${lines.slice(0, line - 1).join('\n')}\n---\n`
    if (!frontMatterOf(before)?.problem) return line
  }
  return noticed
}

/** For a write that turns one text into the other. Undefined if it leaves the front matter as it was, or readable. */
export function frontMatterWarning(before: string, after: string): string | undefined {
  const old = withoutBom(before)
  const text = withoutBom(after)
  const oldMatter = frontMatterOf(old)
  const matter = frontMatterOf(text)
  if (matter !== null && matter.source === oldMatter?.source) return undefined
  const cause = matter === null ? whyNone(old, text, oldMatter !== null) : brokenLineOf(text)
  return cause === null ? undefined : `${cause} Repair the front matter with edit_note.`
}

/** Null: the text is not meant to have front matter. */
function whyNone(old: string, text: string, hadMatter: boolean): string | null {
  const rule =
    'The properties count as text now: they need a line "---" above and below them, at the very start of the note, and "name: value" lines between.'
  if (!hadMatter) return seemsMeant(text) && !seemsMeant(old) ? rule : null
  const fencesIn = (each: string): number => each.match(fence)?.length ?? 0
  const isRemoved = fencesIn(old) - fencesIn(text) >= 2 && !seemsMeant(text)
  if (isRemoved) return null
  const oldLines = old.split(lineBreak)
  const lines = text.split(lineBreak)
  const changed = lines.findIndex((line, at) => line !== oldLines[at])
  return `${rule} ${quoteLine(text, changed < 0 ? lines.length : changed + 1)}`
}

function seemsMeant(text: string): boolean {
  const foreign = foreignFrontMatterOf(text)
  return foreign === null ? /^---[ \t]*\r?\n[^\s:]+:\s/.test(text) : foreign !== 'other-format'
}

function quoteLine(text: string, line: number): string {
  return `See line ${line}: ${JSON.stringify(shorten(text.split(lineBreak, line).at(-1) ?? ''))}.`
}

function withoutBom(text: string): string {
  return text.replace(/^\ufeff/, '')
}
