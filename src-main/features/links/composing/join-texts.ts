/** Appends one note's text to another's, so that each footnote, block and heading can still be told from the others. Pure. */

import { lineBreakOf } from '../../../../src-shared/basics/line-break.ts'
import type { FileNames, LinkHome } from '../../../../src-shared/files/links.ts'
import { headingSpelling } from '../../../../src-shared/links/anchors.ts'
import { namedHeadingsOf } from '../../../../src-shared/links/heading-names.ts'
import { fileLinkSource } from '../../../../src-shared/links/link-spelling.ts'
import { applyEdits, type Edit, withBlocks } from '../../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import { frontMatterLinksOf } from '../../../../src-shared/markdown/front-matter-links.ts'
import { firstFree, relabelingEdits } from '../../../../src-shared/markdown/labels.ts'
import { blockIdsOf, headingsOf } from '../../../../src-shared/markdown/structure.ts'
import { foldName } from '../../../../src-shared/notes/scope.ts'
import { plainLine } from '../../../../src-shared/notes/title.ts'
import { joinProperties } from './join-properties.ts'

export interface Section {
  /** With its front matter. */
  readonly text: string
  /** The block ids that have changed, by their folded old ones. */
  readonly blocks: ReadonlyMap<string, string>
}

/** The original as a section of `target`: below its title, and with names that the target does not use. */
export function asSection(original: string, title: string, target: string): Section {
  const text = withTitleHeading(original, title)
  const ids = blockIdsOf(text)
  const inTarget = new Set(blockIdsOf(target).map(({ id }) => foldName(id)))
  const taken = new Set([...inTarget, ...ids.map(({ id }) => foldName(id))])
  const blocks = new Map<string, string>()
  const edits = [...relabelingEdits(text, target), ...numberingEdits(text, target)]
  for (const { id, from, to } of ids.filter((each) => inTarget.has(foldName(each.id)))) {
    const free = firstFree(
      (number) => `${id}-${number}`,
      (each) => taken.has(foldName(each)),
    )
    blocks.set(foldName(id), free)
    edits.push({ from, to, insert: `^${free}` })
  }
  return { text: applyEdits(text, edits), blocks }
}

/** Of the first level, so that the target's last section does not grow. */
function withTitleHeading(text: string, title: string): string {
  const lineBreak = lineBreakOf(text)
  const matter = frontMatterOf(text)?.source ?? ''
  const body = text.slice(matter.length).replace(/^\s*\n/, '')
  const start = matter === '' || matter.endsWith('\n') ? matter : matter + lineBreak
  const [first] = headingsOf(start + body)
  const isHeading = first?.from === start.length
  if (title === '' || (isHeading && first.level === 1 && first.text === title)) return start + body
  const [line] = body.split(/\r?\n/, 1)
  if (line === title && !isHeading) return `${start}# ${body}`
  const isPlain = plainLine(`# ${title}`) === title && !title.includes('#')
  const words = isPlain ? title : title.replace(/[\\`*_~=$%#&<[\]^]/g, '\\$&')
  return `${start}# ${words}${lineBreak}${lineBreak}${body}`
}

/** A link tells equal headings apart by their parents, and those of the first level have none. */
function numberingEdits(text: string, target: string): readonly Edit[] {
  const keyOf = (words: string): string => foldName(headingSpelling(words))
  const headings = namedHeadingsOf(text)
  const earlier = new Set(headingsOf(target).map((heading) => keyOf(heading.text)))
  const taken = new Set([...earlier, ...headings.map((heading) => keyOf(heading.text))])
  return headings.flatMap(({ level, text: words, wordsSpan: { to } }) => {
    const isRepeated = earlier.has(keyOf(words))
    earlier.add(keyOf(words))
    if (level > 1 || words === '' || !isRepeated) return []
    const insert = firstFree(
      (number) => ` (${number})`,
      (each) => taken.has(keyOf(words + each)),
    )
    taken.add(keyOf(words + insert))
    return { from: to, to, insert }
  })
}

/** The properties that cannot be joined stand below the section's title, as a block of YAML. */
export function joinTexts(target: string, section: string, title: string): string {
  const { text, leftover } = joinProperties(target, section, title)
  const start = frontMatterOf(section)?.end ?? 0
  const titleEnd = title === '' ? start : (headingsOf(section)[0]?.to ?? start)
  let fence = '```'
  while (leftover.includes(fence)) fence += '`'
  const block = leftover === '' ? '' : `\n\n${fence}yaml\n${leftover}\n${fence}`
  const below = section.slice(titleEnd)
  const gap = block === '' || /^(?:[\r\n]|$)/.test(below) ? '' : '\n'
  const lineBreak = lineBreakOf(text)
  const added = (section.slice(start, titleEnd) + block + gap + below).replace(/\r?\n/g, lineBreak)
  return withBlocks(text, added === '' ? [] : [added], lineBreak)
}

/** A block of YAML uses no file, so each file that only such a block names now gets a link at the end. */
export function withLeftoverFiles(
  joined: string,
  section: string,
  files: FileNames,
  home: LinkHome,
): string {
  const used = new Set(files.filesUsedBy(joined, home))
  const links = frontMatterLinksOf(section).flatMap((link) => {
    const file = files.resolve(link, home)
    if (file === null || used.has(file)) return []
    used.add(file)
    const path = fileLinkSource({ ...link, quote: null, isAngled: false }, link.path)
    return link.kind === 'wiki' ? `[[${path}]]` : `[${link.label}](${path})`
  })
  return withBlocks(joined, links, lineBreakOf(joined))
}
