import { withLineFeeds } from '../../../../src-shared/basics/line-break.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { decodePercents } from '../../../../src-shared/markdown/destination.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import { joinPath, stemOf } from '../../../../src-shared/notes/file-path.ts'
import { timeFrom } from '../../../core/note-files/reading/dates.ts'
import {
  datesOf,
  frontMatterMetadataOf,
} from '../../../core/note-files/reading/front-matter-metadata.ts'
import { isDocumentName } from '../archive-names.ts'
import {
  attachmentFrom,
  type Importer,
  type ImportInput,
  type ImportItem,
  type InputEntry,
  knownParts,
  rejectedEntry,
} from '../importer.ts'
import { NotePaths, relativeLink } from '../text/note-paths.ts'
import { convertIsolated, headOf, quietly, type Reporting, readText } from '../text/reading.ts'
import {
  Addresses,
  isWebAddress,
  Missing,
  outsideCode,
  relink,
  withProperties,
} from '../text/rewriting.ts'
import { orgToOutline } from './org.ts'
import { bracketedTags, convertOutline, dayOf, type Graph, withBlockId } from './outline.ts'

const configName = 'logseq/config.edn'
const pageName = /\.(md|markdown|org)$/i
/** With Logseq's own copies of old versions. */
const isSettings = (inner: string): boolean =>
  /^logseq\/((bak|version-files|\.recycle)\/|.*\.(edn|css|js)$)/.test(inner)
const idPattern = '[0-9a-f-]{36}'

function configIn(entries: readonly InputEntry[]): InputEntry | undefined {
  return entries.find(({ path }) => path === configName || path.endsWith(`/${configName}`))
}

export const logseq: Importer = {
  format: 'logseq',
  label: 'Logseq',
  hasKeys: false,
  async detect({ entries }) {
    const root = configIn(entries)?.path.slice(0, -configName.length)
    if (root === undefined) return []
    const isOwn = (inner: string) =>
      /^(assets|whiteboards)\//.test(inner) ||
      isSettings(inner) ||
      pageName.test(inner) ||
      !isDocumentName(inner)
    return entries.filter(({ path }) => path.startsWith(root) && isOwn(path.slice(root.length)))
  },

  async *read(input) {
    const config = configIn(input.entries) as InputEntry
    const root = config.path.slice(0, -configName.length)
    const hasOldNames = !/^[^;\n]*:triple-lowbar/m.test(await headOf(config, 2 ** 20))
    const paths = new NotePaths()
    const notes: { entry: InputEntry; path: string; title: string }[] = []
    const graph = {
      pages: new Map<string, string>(),
      blocks: new Map<string, { path: string; text: string }>(),
    }
    const files = new Addresses<string>()
    for (const entry of input.entries) {
      const inner = entry.path.slice(root.length)
      if (isSettings(inner)) yield knownParts([entry])
      else if (inner.startsWith('whiteboards/'))
        yield rejectedEntry(
          entry,
          message('import.whiteboard', 'It is a whiteboard, which Quire can’t show.'),
        )
      else if (inner.startsWith('assets/') || !pageName.test(inner)) {
        files.set(entry.path, inner)
        yield attachmentFrom(entry, inner)
      } else {
        const page = await quietly(readPage(entry, input))
        const day = inner.startsWith('journals/') ? dayOf(stemOf(inner)) : null
        const named = page?.properties.get('title') ?? frontMatterMetadataOf(page?.body ?? '').title
        const title = Buffer.from(
          day ?? named ?? titleOfFile(stemOf(inner), hasOldNames),
        ).toString()
        const path = paths.add(day === null ? '' : 'Journals', title)
        notes.push({ entry, path, title })
        graph.pages.set(title.toLowerCase(), path)
        for (const alias of listOf(page?.properties.get('alias')))
          if (!graph.pages.has(alias.toLowerCase())) graph.pages.set(alias.toLowerCase(), path)
        for (const { id, text } of convertBlocks(page?.body ?? '').ids)
          graph.blocks.set(id, { path, text: Buffer.from(text).toString() })
      }
    }
    for (const note of notes) {
      const page = yield* readPage(note.entry, input)
      if (page === null) continue
      const findFile = (address: string) =>
        files.find(note.entry.path, address) ??
        files.find(joinPath(`${root}pages`, 'page'), address)
      yield* convertIsolated(note.entry.path, [note.entry], () =>
        convert({ ...note, ...page }, graph, findFile),
      )
    }
  },
}

/** Older graphs wrote `/` as a dot. */
function titleOfFile(stem: string, hasOldNames: boolean): string {
  return decodePercents(
    (hasOldNames ? stem.replace(/(?<=\p{L})\.(?=\p{L})/gu, '/') : stem).replaceAll('___', '/'),
  )
}

interface Page {
  readonly properties: ReadonlyMap<string, string>
  readonly body: string
}

async function* readPage(entry: InputEntry, input: ImportInput): Reporting<Page | null> {
  const read = yield* readText(entry, input)
  if (read === null) return null
  const text = /\.org$/i.test(entry.path) ? orgToOutline(withLineFeeds(read)) : withLineFeeds(read)
  // The page's properties come first, sometimes as a block.
  const [head = ''] = /^\n*(?:- )?(?: *[\w.-]+::(?: .*)?(?:\n|$))+/.exec(text) ?? []
  if (head.trimStart().startsWith('- ') && /^[ \t]/.test(text.slice(head.length)))
    return { properties: new Map(), body: text }
  const pairs = [...head.matchAll(/([\w.-]+)::(.*)/g)].map(
    ([, key = '', value = '']) => [key.toLowerCase(), value.trim()] as const,
  )
  return { properties: new Map(pairs), body: text.slice(head.length).replace(/^\n+/, '') }
}

/** `a, #b [[c, d]]`. */
function listOf(value = ''): string[] {
  const items = [...value.matchAll(/#?\[\[(.*?)\]\]|#([^\s,]+)|([^,#[\s][^,#[]*)/g)]
  return items.map(([, page, tag, plain]) => (page ?? tag ?? plain ?? '').trim())
}

const task = /^(\s*- )(#{1,6} )?(TOD[O]|LATER|NOW|DOING|WAIT|WAITING|IN-PROGRESS|DONE|CANCELL?ED) /

/** Converts tasks and the properties of blocks, and finds the blocks that have an id. */
function convertBlocks(body: string): { text: string; ids: { id: string; text: string }[] } {
  const lines: string[] = []
  const ids: { id: string; text: string }[] = []
  let first = 0
  let isCode = false
  for (const line of body.split('\n')) {
    const isFence = /^\s*(- )?```[^`]*$/.test(line)
    const id = isCode ? undefined : /^\s*id:: ([0-9a-f-]{36})\s*$/.exec(line)?.[1]
    if (!isCode && /^\s*-( |$)|^#{1,6} /.test(line)) first = lines.length
    if (isCode || isFence) lines.push(line)
    else if (id !== undefined && lines.length > 0) {
      ids.push({ id, text: (lines[first] ?? '').replace(/^\s*(- )?(\[.\] |#+ )?/, '') })
      const last = lines.pop() ?? ''
      lines.push(withBlockId(last, id).replace('\n', `\n${/^\s*/.exec(line)?.[0]}`))
    } else if (!/^\s*(collapsed|heading|logseq\.order-list-type):: /.test(line)) {
      lines.push(
        line.replace(
          task,
          (_, bullet, _heading, state: string) =>
            `${bullet}[${state === 'DONE' ? 'x' : state.startsWith('CANCEL') ? '-' : ' '}] `,
        ),
      )
    }
    if (isFence) isCode = !isCode
  }
  // The children of a heading without a bullet are indented, which Markdown would read as code.
  let isUnderHeading = false
  const outdented = lines.map((line) => {
    if (/^\S/.test(line)) isUnderHeading = /^#{1,6} /.test(line)
    return isUnderHeading ? line.replace(/^\t/, '') : line
  })
  return { text: outdented.join('\n'), ids }
}

interface PageNote extends Page {
  readonly entry: InputEntry
  readonly path: string
  readonly title: string
}

function* convert(
  { entry, path, title, properties, body }: PageNote,
  graph: Graph,
  findFile: (address: string) => string | undefined,
): Generator<ImportItem> {
  const missing = new Missing()
  const metadata = frontMatterMetadataOf(body)
  // Old pages have front matter, often with nothing but their title.
  const matter = frontMatterOf(body)
  const blocks = convertBlocks(
    matter?.fields.length === 1 && metadata.title !== null
      ? body.slice(matter.end).trimStart()
      : body,
  ).text
  const sized = outsideCode(blocks, (part) =>
    part
      .replace(
        /(?<=\]\([^\n]{1,999}\))\{:[^}\n]*\}/g,
        (size) => `\0${/:width (\d+)/.exec(size)?.[1] ?? ''}\0`,
      )
      .replace(
        /\](\((?:(?!\]\()[^\n\0])+\))\0(\d*)\0/g,
        (_, target, width) => `${width && `|${width}`}]${target}`,
      )
      .replace(/\0\d*\0/g, '')
      .replace(/\[#([ABC])\]/g, '[\\#$1]'),
  )
  const linked = relink(
    convertOutline(sized, graph, idPattern, missing),
    ({ kind, destination }) => {
      if (kind === 'wiki' || isWebAddress(destination)) return null
      const file = findFile(destination)
      if (file === undefined && destination.includes('assets/'))
        missing.files.add(decodePercents(destination))
      return file === undefined ? null : relativeLink(path, file)
    },
  )
  const others = [...properties].filter(([key]) => !/^(title|tags|alias)$/.test(key))
  const values = others.map(([key, value]) => [
    key,
    /^(\[\[[^\]]*\]\],? *){2,}$/.test(value) ? value.match(/\[\[.*?\]\]/g) : value,
  ])
  const text = withProperties(linked, {
    aliases: listOf(properties.get('alias')),
    ...Object.fromEntries(values),
  })
  const tags = [...listOf(properties.get('tags')), ...metadata.tags, ...bracketedTags(body)]
  const createdAt =
    timeFrom(properties.get('created-at')) ?? metadata.createdAt ?? timeFrom(dayOf(title)) ?? null
  const updatedAt = timeFrom(properties.get('updated-at')) ?? metadata.updatedAt
  const dates = datesOf({ createdAt, updatedAt }, entry)
  yield* missing.itemsOf({ path, title, text, tags, ...dates }, metadata.warnings)
}
