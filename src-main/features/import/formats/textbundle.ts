import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { decodePercents } from '../../../../src-shared/markdown/destination.ts'
import { frontMatterLengthMax } from '../../../../src-shared/markdown/front-matter.ts'
import { headingsOf } from '../../../../src-shared/markdown/structure.ts'
import { joinPath, stemOf } from '../../../../src-shared/notes/file-path.ts'
import { timeFrom } from '../../../core/note-files/reading/dates.ts'
import {
  datesOf,
  frontMatterMetadataOf,
} from '../../../core/note-files/reading/front-matter-metadata.ts'
import { notebookPath } from '../../../core/note-files/reading/notebook-path.ts'
import {
  attachmentFrom,
  type Importer,
  type ImportInput,
  type ImportItem,
  type InputEntry,
  type KnownParts,
  knownParts,
  rejectedEntry,
} from '../importer.ts'
import { convertHtml } from '../text/html-note.ts'
import { entryPath, NotePaths, relativeLink } from '../text/note-paths.ts'
import {
  asObject,
  asText,
  convertIsolated,
  headOf,
  type JsonObject,
  quietly,
  readJson,
  readText,
} from '../text/reading.ts'
import { Addresses, isWebAddress, Missing, relink } from '../text/rewriting.ts'
import { fromBear } from './bear-markup.ts'

const bearKey = 'net.shinyfrog.bear'
/** Bear's own lists, such as the icons of tags. */
const bearLists = ['tags.json', 'backup.json']
const textName = /^text\.(md|markdown|txt|text|html|fountain)$/i

interface Bundle {
  readonly folder: string
  readonly text: InputEntry
  readonly info: InputEntry | undefined
  readonly assets: InputEntry[]
}

function bundlesIn(entries: readonly InputEntry[]): Bundle[] {
  const infos = new Map(
    entries
      .filter(({ path }) => fileNameOf(path) === 'info.json')
      .map((entry) => [folderOf(entry.path), entry]),
  )
  const bundles = new Map<string, Bundle>()
  for (const text of entries.filter(({ path }) => textName.test(fileNameOf(path)))) {
    const folder = folderOf(text.path)
    const info = infos.get(folder)
    if (info !== undefined || /\.textbundle$/i.test(folder))
      bundles.set(folder, { folder, text, info, assets: [] })
  }
  for (const entry of bundles.size === 0 ? [] : entries) {
    let folder = folderOf(entry.path)
    while (folder !== '' && !bundles.has(folder)) folder = folderOf(folder)
    const bundle = bundles.get(folder)
    const isInside = folder !== '' || entry.path.startsWith('assets/')
    if (isInside && entry !== bundle?.text && entry !== bundle?.info) bundle?.assets.push(entry)
  }
  return [...bundles.values()]
}

function entriesOf({ text, info, assets }: Bundle): InputEntry[] {
  return [text, ...(info === undefined ? [] : [info]), ...assets]
}

export const textBundle: Importer = {
  format: 'textbundle',
  label: 'TextBundle',
  hasKeys: false,
  detect: async ({ entries }) => bundlesIn(entries).flatMap(entriesOf),
  read: (input) => readBundles(input, false),
}

/** A backup of Bear is a zip of text bundles. */
export const bear: Importer = {
  format: 'bear',
  label: 'Bear',
  hasKeys: true,
  async detect({ entries }) {
    const bundles: Bundle[] = []
    for (const bundle of bundlesIn(entries))
      if (bundle.info !== undefined && (await headOf(bundle.info)).includes(`"${bearKey}"`))
        bundles.push(bundle)
    const lists = new Set(
      bundles.flatMap(({ folder }) => bearLists.map((name) => joinPath(folderOf(folder), name))),
    )
    return [...bundles.flatMap(entriesOf), ...entries.filter(({ path }) => lists.has(path))]
  },
  read: (input) => readBundles(input, true),
}

interface BundledNote {
  readonly bundle: Bundle
  readonly path: string
  readonly title: string
  /** Null unless Bear wrote it. */
  readonly bear: JsonObject | null
}

async function* readBundles(
  input: ImportInput,
  isBear: boolean,
): AsyncGenerator<ImportItem | KnownParts> {
  const paths = new NotePaths()
  const notes: BundledNote[] = []
  const bundles = bundlesIn(input.entries)
  const bundled = new Set(bundles.flatMap(entriesOf))
  yield knownParts(
    input.entries.filter(
      (entry) => !bundled.has(entry) && bearLists.includes(fileNameOf(entry.path)),
    ),
  )
  for (const bundle of bundles) {
    if (bundle.info !== undefined) yield knownParts([bundle.info])
    const info = asObject(bundle.info && (yield* readJson(bundle.info, input)))
    const bear = isBear ? asObject(info[bearKey]) : null
    const head = ((await quietly(readText(bundle.text, input))) ?? '').slice(
      0,
      frontMatterLengthMax + 8192,
    )
    const { title: named, end } = frontMatterMetadataOf(head)
    const heading = /^\s*#{1,6}\s/.test(head.slice(end))
      ? headingsOf(head.slice(end))[0]?.text
      : undefined
    const title = Buffer.from(named || heading || stemOf(bundle.folder) || 'Untitled').toString()
    // Bear has no notebooks: the folder is the backup's.
    const notebook =
      bear === null ? notebookPath([folderOf(bundle.folder)]) : bear.archived ? 'Archive' : ''
    notes.push({ bundle, bear, title, path: paths.add(notebook, title) })
  }
  const targets = new Map<string, string>()
  for (const { title, path, bear } of notes)
    targets.set(title, path).set(asText(bear?.uniqueIdentifier) || title, path)
  for (const note of notes) {
    const { text: entry, folder } = note.bundle
    if (note.bear?.encrypted || note.bear?.locked) {
      yield rejectedEntry(
        entry,
        message(
          'import.bear-encrypted',
          'It is encrypted. Remove its password in Bear, and export again.',
        ),
        folder || note.title,
      )
      if (entry.size === 0) continue
    }
    const text = yield* readText(entry, input)
    if (text !== null) yield* convertIsolated(folder, [entry], () => convert(note, text, targets))
  }
}

function* convert(
  { bundle, bear, path, title }: BundledNote,
  written: string,
  targets: ReadonlyMap<string, string>,
): Generator<ImportItem> {
  const key =
    bear === null ? undefined : asText(bear.uniqueIdentifier) || `${bear.creationDate}\n${title}`
  const isKeyGuessed = bear !== null && asText(bear.uniqueIdentifier) === ''
  const assets = new Addresses<string>()
  for (const entry of bundle.assets) {
    const file = entryPath(entry, `${key ?? path}${entry.path.slice(bundle.folder.length)}`)
    assets.set(entry.path, file)
    yield attachmentFrom(entry, file)
  }
  const missing = new Missing()
  const markdown = bundle.text.path.endsWith('.html') ? yield* convertHtml(written, path) : written
  const converted = bear === null ? { text: markdown, tags: [] } : fromBear(markdown, targets)
  const text = relink(converted.text, ({ kind, destination }) => {
    const [, name] =
      /^bear:\/\/x-callback-url\/open-note\?(?:id|title)=([^&]+)/.exec(destination) ?? []
    const isExternal =
      name === undefined && (isWebAddress(destination) || destination.startsWith('#'))
    if (kind === 'wiki' || isExternal) return null
    const find = (address: string) => assets.find(bundle.text.path, address)
    const target =
      name === undefined
        ? (find(destination) ?? find(`assets/${destination}`))
        : targets.get(decodePercents(name))
    if (target !== undefined) return relativeLink(path, target)
    missing[destination.startsWith('assets/') ? 'files' : 'notes'].add(decodePercents(destination))
    return null
  })
  const metadata = frontMatterMetadataOf(text)
  const times = {
    createdAt: timeFrom(bear?.creationDate) ?? metadata.createdAt,
    updatedAt: timeFrom(bear?.modificationDate) ?? metadata.updatedAt,
  }
  const dates = datesOf(times, bundle.text)
  const tags = [...metadata.tags, ...converted.tags]
  const pinned = Boolean(bear?.pinned)
  const trashed = Boolean(bear?.trashed)
  yield* missing.itemsOf(
    {
      path,
      key,
      isKeyGuessed,
      title,
      text,
      tags,
      ...dates,
      pinned,
      archived: Boolean(bear?.archived),
      trashed,
    },
    metadata.warnings,
  )
}
