/** One note's text and links. */
import { z } from 'zod'
import { findSection } from '../../../../src-shared/links/anchors.ts'
import { headingsOf } from '../../../../src-shared/markdown/structure.ts'
import { choicesMax, pageLengthMax } from '../limits.ts'
import { describeNote, describeUnread, fetchNote, findNote } from '../notes.ts'
import { boundaryAt, pageOf, paging, withShortValues } from '../pages.ts'
import { nameArgument, noteArgument, tool } from '../tool.ts'
import { completeness } from './finding.ts'

export const readNote = tool({
  name: 'read_note',
  title: 'Read a note',
  description:
    'Returns one line of JSON about the note, an empty line, and its exact text: Markdown with the properties in its front matter, JSON for a canvas, or YAML for a base. Embeds and queries are not expanded. A long note comes in parts, with `nextOffset` and its headings.',
  effect: 'reads',
  input: {
    note: noteArgument,
    heading: nameArgument.optional().describe('Only this section. "A#B" is the heading B below A'),
    offset: z
      .int()
      .min(0)
      .default(0)
      .describe('Characters to skip: the `nextOffset` of the part before'),
    length: z
      .int()
      .min(1)
      .max(pageLengthMax)
      .default(pageLengthMax)
      .describe('The most characters to return'),
  },
  async run({ note: name, heading, offset, length }, device) {
    const note = await fetchNote(device, (await findNote(device, name)).id)
    const text = heading === undefined ? note.body : sectionOf(note.body, heading)
    if (offset > text.length)
      throw new Error(`\`offset\` is beyond the end: the text has ${text.length} characters.`)
    const from = boundaryAt(text, offset)
    const to = boundaryAt(text, from + length)
    const rest = to < text.length && {
      totalLength: text.length,
      nextOffset: to,
      headings: offset === 0 && !note.dataKind ? outlineOf(text) : undefined,
    }
    const about = withShortValues({ ...describeNote(note), createdAt: note.createdAt, ...rest })
    return `${JSON.stringify(about)}\n\n${text.slice(from, to)}`
  },
})

export const listBacklinks = tool({
  name: 'list_backlinks',
  title: 'List backlinks',
  description: 'Lists the notes that link to a note, each with its first linking sentence.',
  effect: 'reads',
  input: { note: noteArgument, ...completeness, ...paging },
  async run({ note, complete, ...page }, device) {
    const { id } = await findNote(device, note)
    const request = { id, dataNotes: true, ...device.completeness(complete) }
    const { backlinks, unreadNotes } = await device.read('GET /v1/notes/{id}/links', request)
    const rows = backlinks.map(({ dataKind, ...row }) => ({ ...row, kind: dataKind }))
    return pageOf(rows, page, { total: rows.length, ...describeUnread(unreadNotes) })
  },
})

export const listLinks = tool({
  name: 'list_links',
  title: 'List the links of a note',
  description:
    'Lists a note’s links and embeds, except web links, with the `id` of the note that each leads to. One without `target` leads to nothing that these tools can see.',
  effect: 'reads',
  input: { note: noteArgument, ...paging },
  async run({ note, ...page }, device) {
    const { id } = await findNote(device, note)
    const { links, isCut } = await device.read('GET /v1/notes/{id}/links', {
      id,
      backlinks: false,
      dataNotes: true,
    })
    const rows = links.map(({ text, target, noteId }) => ({ link: text, target, id: noteId }))
    return pageOf(rows, page, { total: rows.length, noteHasMoreLinks: isCut })
  },
})

function sectionOf(text: string, heading: string): string {
  const section = findSection(text, heading.replace(/^#+\s+/, ''))
  if (section !== null) return text.slice(section.from, section.end)
  const outline = JSON.stringify(withShortValues({ headings: outlineOf(text) }))
  throw new Error(
    `The note has no such heading. Leave \`heading\` out, or pass one that it has: ${outline}`,
  )
}

/** Of many headings, the upper levels. */
function outlineOf(text: string): readonly string[] {
  const headings = headingsOf(text)
  const shown = headings
    .toSorted((a, b) => a.level - b.level)
    .slice(0, choicesMax)
    .sort((a, b) => a.from - b.from)
  const lines = shown.map(({ level, text }) => `${'#'.repeat(level)} ${text}`)
  return shown.length < headings.length
    ? [...lines, `…and ${headings.length - shown.length} more`]
    : lines
}
