import { fenceCode, markdownTable } from '../../../../src-shared/html/escape.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { timeFromMs } from '../../../core/note-files/reading/dates.ts'
import { formatNames, warning } from '../../../core/note-files/reading/report-lines.ts'
import type { Importer, ImportItem } from '../importer.ts'
import { NotePaths } from '../text/note-paths.ts'
import {
  asObjects,
  asText,
  convertIsolated,
  type JsonObject,
  readJson,
  sniff,
} from '../text/reading.ts'
import { Missing, outsideCode } from '../text/rewriting.ts'
import { bracketedTags, convertOutline, dayOf, type Graph, withBlockId } from './outline.ts'

const idPattern = String.raw`[\w-]{9,10}`

export const roam: Importer = {
  format: 'roam',
  label: 'Roam Research',
  hasKeys: false,
  detect: (input) =>
    sniff(
      input,
      /\.json$/i,
      (head) =>
        /^\s*\[\s*\{/.test(head) &&
        /"title"\s*:/.test(head) &&
        /"(create-time|edit-time|string)"\s*:/.test(head),
      256 * 1024,
    ),

  async *read(input) {
    const paths = new NotePaths()
    for (const entry of input.entries) {
      const all = asObjects(yield* readJson(entry, input, 1))
      const isEmpty = (page: JsonObject) =>
        blocksIn(page).every((block) => asText(block.string).trim() === '')
      const pages = all
        .filter((page) => !isEmpty(page))
        .map((page) => {
          const day = dayOf(asText(page.title))
          const title = day ?? asText(page.title)
          return { page, title, path: paths.add(day === null ? '' : 'Daily notes', title) }
        })
      const blocks = pages.flatMap(({ page, path }) =>
        blocksIn(page).map(
          (block) => [asText(block.uid), { path, text: asText(block.string) }] as const,
        ),
      )
      const used = new Set(
        blocks.flatMap(([, { text }]) => text.match(/(?<=\(\()[\w-]+(?=\)\))/g) ?? []),
      )
      const graph: Graph = {
        pages: new Map(pages.map(({ title, path }) => [title.toLowerCase(), path])),
        blocks: new Map(blocks.filter(([id]) => used.has(id))),
      }
      for (const { page, title, path } of pages)
        yield* convertIsolated(path, [entry], () => convert(page, title, path, graph))
      const empty = all.filter(isEmpty).map((page) => asText(page.title))
      if (empty.length > 0)
        yield warning(
          entry.path || 'Roam Research',
          message(
            'import.roam-empty',
            'Empty pages were skipped, but links to them were kept: {pages}.',
            { pages: formatNames(empty) },
          ),
        )
    }
  },
}

/** At any depth. */
function blocksIn(page: JsonObject): JsonObject[] {
  const blocks = asObjects(page.children)
  for (const block of blocks) for (const child of asObjects(block.children)) blocks.push(child)
  return blocks
}

function* convert(
  page: JsonObject,
  title: string,
  path: string,
  graph: Graph,
): Generator<ImportItem> {
  const missing = new Missing()
  const inline = (block: JsonObject): string => {
    const text = asText(block.string)
      // Roam closes a fence on the code's last line.
      .replace(
        /```([\w+# -]*)\n([\s\S]*?)\n?```/g,
        (_, language: string, code: string) => `\n${fenceCode(code, language)}\n`,
      )
      .trim()
    const converted = convertOutline(
      text.replace(/^\{\{(?:\[\[)?(TOD[O]|DONE)(?:\]\])?\}\}\s*/, (_, state) =>
        state === 'DONE' ? '[x] ' : '[ ] ',
      ),
      graph,
      idPattern,
      missing,
    )
    return outsideCode(converted, (part) =>
      part.replace(/(?<![\w/])__(?=\S)([^\n]{1,999}?)__(?!\w)/g, '*$1*'),
    )
  }
  const rowsOf = (block: JsonObject): string[][] => {
    const below = asObjects(block.children).flatMap(rowsOf)
    const cell = graph.blocks.has(asText(block.uid))
      ? withBlockId(inline(block), asText(block.uid))
      : inline(block)
    return below.length === 0 ? [[cell]] : below.map((row, at) => [at === 0 ? cell : '', ...row])
  }
  const linesOf = (parent: JsonObject): string[] =>
    asObjects(parent.children).flatMap((block, at) => {
      const marker = /numbered/.test(asText(parent['view-type'] ?? parent[':children/view-type']))
        ? `${at + 1}. `
        : '- '
      const isTable =
        /^\{\{(\[\[)?table(\]\])?\}\}\s*$/.test(asText(block.string)) &&
        asObjects(block.children).length > 0
      let text = isTable ? markdownTable(asObjects(block.children).flatMap(rowsOf)) : inline(block)
      const level = Math.min(6, Number(block.heading) || 0)
      if (level > 0 && !/^(\[[ x]\] |```)/.test(text)) text = `${'#'.repeat(level)} ${text}`
      if (graph.blocks.has(asText(block.uid))) text = withBlockId(text, asText(block.uid))
      const lines = [...text.split('\n'), ...(isTable ? [] : linesOf(block))]
      return lines.map((line, index) =>
        index === 0 ? marker + line : line && ' '.repeat(marker.length) + line,
      )
    })
  const text = `${linesOf(page).join('\n')}\n`
  const blocks = [page, ...blocksIn(page)]
  const times = (key: string) => blocks.flatMap((block) => timeFromMs(block[key]) ?? []).sort()
  const createdAt =
    timeFromMs(page['create-time']) ?? times('create-time')[0] ?? times('edit-time')[0]
  const tags = blocks.flatMap((block) => bracketedTags(asText(block.string)))
  yield* missing.itemsOf({
    path,
    title,
    text,
    tags,
    createdAt,
    updatedAt: times('edit-time').at(-1),
  })
  if (text.includes('https://firebasestorage.googleapis.com/'))
    yield warning(
      path,
      message(
        'import.roam-files',
        'Its images or files are still on Roam’s servers: the export contains only links to them.',
      ),
    )
}
