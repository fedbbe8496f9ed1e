import { withLineFeeds } from '../../../../src-shared/basics/line-break.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { parseHtml } from '../../../../src-shared/html/dom.ts'
import { escapeMarkdown, linkLabel, markdownTable } from '../../../../src-shared/html/escape.ts'
import { decodePercents } from '../../../../src-shared/markdown/destination.ts'
import { stemOf } from '../../../../src-shared/notes/file-path.ts'
import { timeFrom } from '../../../core/note-files/reading/dates.ts'
import { notebookPath } from '../../../core/note-files/reading/notebook-path.ts'
import { isDocumentName } from '../archive-names.ts'
import {
  attachmentFrom,
  type Importer,
  type ImportInput,
  type ImportItem,
  type InputEntry,
  knownParts,
} from '../importer.ts'
import { documentBytesMax } from '../limits.ts'
import { readCsv } from '../text/csv.ts'
import { convertHtml, declaredEncoding } from '../text/html-note.ts'
import { entryPath, NotePaths, relativeLink } from '../text/note-paths.ts'
import { convertIsolated, headOf, quietly, type Reporting, readText } from '../text/reading.ts'
import {
  Addresses,
  isWebAddress,
  Missing,
  outsideCode,
  relink,
  withProperties,
} from '../text/rewriting.ts'
import { type PageProperties, prepareNotionPage } from './notion-html.ts'

const pageName = /(?:^|[ /])([0-9a-f]{32})(_all)?\.(md|html|csv)$/
const isIndex = ({ path }: InputEntry): boolean => /^(Export-[^/]*\/)?index\.html$/.test(path)

interface Page {
  readonly entry: InputEntry
  readonly id: string
  readonly title: string
  readonly path: string
}

interface Workspace {
  readonly pages: ReadonlyMap<string, Page>
  /** The paths of attachments. */
  readonly files: Addresses<string>
  /** Pages, by the folder that they are in, without its id. */
  readonly children: ReadonlyMap<string, readonly Page[]>
  /** The folders that hold rows, without ids. */
  readonly databases: ReadonlySet<string>
}

export const notion: Importer = {
  format: 'notion',
  label: 'Notion',
  hasKeys: true,
  async detect({ entries, isVault }) {
    const pages = entries.filter(({ path }) =>
      / [0-9a-f]{32}(_all)?\.(md|html|csv)$/.test(path),
    ).length
    // A vault may hold a few pages that once came from Notion.
    const others = entries.filter(({ path }) => path.endsWith('.md') && !pageName.test(path)).length
    return pages > others && !isVault ? withoutForeignFiles(entries) : []
  },

  async *read(input) {
    const chosen = new Map<string, InputEntry>()
    const files = new Addresses<string>()
    // A database comes up to three times. Its page is best, then the CSV with all columns.
    const rank = ({ path }: InputEntry) =>
      path.endsWith('_all.csv') ? 1 : path.endsWith('.csv') ? 0 : 2
    const copies = new Map<string, InputEntry[]>()
    const tables = new Map<string, InputEntry>()
    for (const entry of input.entries.toSorted(
      (a, b) => rank(a) - rank(b) || (a.path < b.path ? -1 : 1),
    )) {
      const id = pageName.exec(entry.path)?.[1]
      if (id !== undefined) {
        chosen.set(id, entry)
        if (rank(entry) < 2) {
          tables.set(id, entry)
          copies.set(id, [...(copies.get(id) ?? []), entry])
        }
      } else if (isIndex(entry)) yield knownParts([entry])
      else {
        const owner = `${fileNameOf(folderOf(entry.path))}\n${entry.checksum}`
        const path = entryPath(entry, owner, decodePercents(fileNameOf(entry.path)))
        files.set(entry.path, path)
        yield attachmentFrom(entry, path)
      }
    }
    const titles = new Map<string, string>()
    for (const entry of chosen.values()) titles.set(entry.path, await titleOf(entry, input))
    // A folder has the name of its page, shortened, and in newer exports without the id.
    const folders = new Map<string, string>()
    for (const [path, title] of titles)
      folders.set(bareName(path), title).set(withoutIds(bareName(path)), title)
    const paths = new NotePaths()
    const pages = new Map<string, Page>()
    for (const [id, entry] of chosen) {
      const title = titles.get(entry.path) ?? ''
      pages.set(id, { entry, id, title, path: paths.add(notebookOf(entry.path, folders), title) })
    }
    const children = Map.groupBy(pages.values(), ({ entry }) => withoutIds(folderOf(entry.path)))
    const databases = new Set([...tables.values()].map(({ path }) => withoutIds(bareName(path))))
    for (const page of pages.values()) {
      const table = tables.get(page.id)
      const text = page.entry === table ? '' : yield* readPage(page.entry, input)
      const csv =
        table === undefined || page.entry.path.endsWith('.html')
          ? null
          : yield* readText(table, input)
      if (text !== null)
        yield* convertIsolated(page.entry.path, [page.entry, ...(copies.get(page.id) ?? [])], () =>
          convert(page, text, csv, { pages, files, children, databases }),
        )
    }
  },
}

/** Where other notes lie among the export, only the files that are in a page's folder, or that a page names, are Notion's. */
async function withoutForeignFiles(entries: readonly InputEntry[]): Promise<readonly InputEntry[]> {
  const pages = entries.filter(({ path }) => pageName.test(path))
  const folders = new Set(pages.map(({ path }) => withoutIds(bareName(path))))
  const isOwn = (entry: InputEntry) =>
    pageName.test(entry.path) || isIndex(entry) || folders.has(withoutIds(folderOf(entry.path)))
  if (entries.every((entry) => isOwn(entry) || !isDocumentName(entry.path))) return entries
  const strays = new Set(
    entries.filter((entry) => !isOwn(entry)).map(({ path }) => fileNameOf(path).normalize()),
  )
  for (const page of pages) {
    for (const piece of (await headOf(page, documentBytesMax)).split(/[\s/"<>]|\]\(/)) {
      if (!piece.includes('.')) continue
      const name = piece.slice(0, 1024).replace(/[),.]+$/, '')
      strays.delete(decodePercents(name).normalize())
    }
  }
  return entries.filter((entry) => isOwn(entry) || !strays.has(fileNameOf(entry.path).normalize()))
}

const bareName = (path: string): string => path.replace(/(_all)?\.\w+$/, '')
const withoutIds = (path: string): string =>
  path.replace(/ ([0-9a-f]{32}|[0-9a-f]{4}-[0-9a-f]{4})(?=\/|$)/g, '')

function readPage(entry: InputEntry, input: ImportInput): Reporting<string | null> {
  return readText(entry, input, entry.path.endsWith('.html') ? declaredEncoding : undefined)
}

const titleSearchLengthMax = 4096

async function titleOf(entry: InputEntry, input: ImportInput): Promise<string> {
  // Only the whole page tells which encoding its title has.
  const text = entry.path.endsWith('.csv') ? null : await quietly(readPage(entry, input))
  const head = text?.slice(0, titleSearchLengthMax) ?? ''
  const inHead = /<title>([^<]*)<\/title>/.exec(head)?.[1]
  const title = entry.path.endsWith('.md')
    ? /^# (.*)/.exec(head)?.[1]
    : inHead && parseHtml(inHead).textContent
  return Buffer.from(
    title?.trim() || withoutIds(fileNameOf(bareName(entry.path))) || 'Untitled',
  ).toString()
}

function notebookOf(path: string, titles: ReadonlyMap<string, string>): string {
  const names = folderOf(path).split('/')
  const levels = names.flatMap((name, at) => {
    const title = titles.get(names.slice(0, at + 1).join('/'))
    const isWrapper =
      title === undefined && /(^|_)Export(Block)?-[0-9a-f]{8}-|^Private & Shared$/.test(name)
    return isWrapper ? [] : (title ?? withoutIds(name)).replaceAll('/', '-')
  })
  return notebookPath(levels)
}

function* convert(
  page: Page,
  written: string,
  csv: string | null,
  { pages, files, children, databases }: Workspace,
): Generator<ImportItem> {
  const { entry, path, title } = page
  const missing = new Missing()
  const resolve = (address: string): string | null => {
    const isWeb = isWebAddress(address)
    const isNotion = /^https:\/\/([\w-]+\.)?notion\.(so|site|com)\//.test(address)
    if (address.startsWith('#') || (isWeb && !isNotion)) return null
    const id = /([0-9a-f]{32})(_all)?(\.(md|html|csv))?([?#].*)?$/.exec(address)?.[1]
    const target =
      (isWeb ? undefined : files.find(entry.path, address)) ?? pages.get(id ?? '')?.path
    if (target !== undefined) return relativeLink(path, target)
    const name = decodePercents(fileNameOf(address))
    if (!isWeb && id === undefined) missing.files.add(name)
    else if (!isWeb) missing.notes.add(withoutIds(stemOf(name)))
    return null
  }
  const properties: PageProperties = new Map()
  const isRow = databases.has(withoutIds(folderOf(entry.path)))
  const body = entry.path.endsWith('.html')
    ? yield* convertHtml(written, path, {
        prepare: (root) => prepareNotionPage(root, properties),
        resolve,
      })
    : relink(fromMarkdown(written, isRow ? properties : null), ({ kind, destination }) =>
        kind === 'wiki' ? null : resolve(destination),
      )
  const table =
    csv === null ? '' : tableOf(csv, page, children.get(withoutIds(bareName(entry.path))) ?? [])
  const findProperty = (pattern: RegExp) => [...properties].find(([key]) => pattern.test(key))?.[1]
  const tags = [findProperty(/^tags?$/i) ?? []].flatMap((value) =>
    typeof value === 'string' ? value.split(',') : value,
  )
  const parts = [body.trimEnd(), table].filter((part) => part !== '').map((part) => `${part}\n`)
  const text = withProperties(parts.join('\n'), Object.fromEntries(properties))
  const createdAt = timeFrom(findProperty(/^(date )?created( time| at| on)?$/i))
  const updatedAt = timeFrom(findProperty(/^(last edited|updated)( time| at| on)?$/i))
  yield* missing.itemsOf({ path, key: page.id, title, text, tags, createdAt, updatedAt })
}

/** Removes the title, and for a database row the lines of properties under it. Lines with links stay, where they work. */
function fromMarkdown(written: string, properties: PageProperties | null): string {
  let text = withLineFeeds(written).replace(/^# .*\n*/, '')
  const [head] = /^(?:[^\n:#>|`*-][^\n:]{0,99}: .*(?:\n|$))+(?:\n|$)/.exec(text) ?? []
  if (head !== undefined && properties !== null) {
    const remaining = head.split('\n').flatMap((line) => {
      if (/%20\S*\.\w+\)?(,|$)/.test(line))
        return line.replace(/(?<=[:,] )([^,:]+?) \((\S+\.(?:md|csv))\)/g, '[$1]($2)')
      if (line !== '')
        properties.set(line.slice(0, line.indexOf(': ')), line.slice(line.indexOf(': ') + 2))
      return []
    })
    text = [...remaining, ...(remaining.length > 0 ? [''] : []), text.slice(head.length)].join('\n')
  }
  return outsideCode(text.replace(/^( *)<aside>\n([\s\S]*?)\n\s*<\/aside>/gm, asCallout), (part) =>
    part.replace(/^(\s*- \[[ x]\]) {2}/gm, '$1 '),
  )
}

function asCallout(_: string, indent: string, inner: string): string {
  const lines = inner
    .replace(/<img src="https:[^>]*>\s*/, '')
    .trimEnd()
    .split('\n')
  return [
    '[!note]',
    ...lines.map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line)),
  ]
    .map((line) => `${indent}> ${line}`.trimEnd())
    .join('\n')
}

/** A database as a table whose first column links to the pages of its rows. */
function tableOf(csv: string, { path }: Page, rowPages: readonly Page[]): string {
  const rows = readCsv(csv)
  const byTitle = new Map<string, string | null>()
  for (const page of rowPages) byTitle.set(page.title, byTitle.has(page.title) ? null : page.path)
  const cells = rows.map((row, at) =>
    row.map((cell, column) => {
      const target = at > 0 && column === 0 ? byTitle.get(cell.trim()) : null
      // A relation names its pages with their files.
      const text = escapeMarkdown(cell.replace(/ \(\S+[0-9a-f]{32}\.(md|csv)\)/g, ''))
      return target ? `[${linkLabel(text)}](${relativeLink(path, target)})` : text
    }),
  )
  return cells.length === 0 ? '' : markdownTable(cells)
}
