import { jsonIn } from '../../../../src-shared/basics/json.ts'
import { withLineFeeds } from '../../../../src-shared/basics/line-break.ts'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { linkDestination, linkLabel } from '../../../../src-shared/html/escape.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { joinPath, stemOf } from '../../../../src-shared/notes/file-path.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { timeFromMs } from '../../../core/note-files/reading/dates.ts'
import { formatNames, warning } from '../../../core/note-files/reading/report-lines.ts'
import { isDocumentName } from '../archive-names.ts'
import {
  attachmentFrom,
  type Importer,
  type ImportItem,
  type InputEntry,
  knownParts,
} from '../importer.ts'
import { convertHtml } from '../text/html-note.ts'
import { attachmentLink, entryPath, NotePaths } from '../text/note-paths.ts'
import {
  asObject,
  asObjects,
  asText,
  convertIsolated,
  headOf,
  type JsonObject,
  readJson,
  sniff,
} from '../text/reading.ts'
import { Missing } from '../text/rewriting.ts'

const withoutExtension = (path: string): string => joinPath(folderOf(path), stemOf(path))
const isLabels = ({ path }: InputEntry): boolean => fileNameOf(path) === 'Labels.txt'
/** Takeout numbers the files of notes with one title. */
const counter = /\(\d+\)$/
/** The keys may follow a long text. */
const sniffedBytes = 1024 * 1024

export const keep: Importer = {
  format: 'keep',
  label: 'Google Keep',
  hasKeys: true,
  async detect(input) {
    const isNote = (head: string) =>
      /^\s*\{/.test(head) &&
      /"isTrashed"\s*:/.test(head) &&
      /"userEditedTimestampUsec"\s*:/.test(head)
    const notes = await sniff(input, /\.json$/i, isNote, sniffedBytes)
    if (notes.length === 0) return []
    const stems = new Set(notes.map(({ path }) => withoutExtension(path)))
    const folders = new Set(notes.map(({ path }) => folderOf(path)))
    const above = new Set([...folders].filter((folder) => folder !== '').map(folderOf))
    const pagesAbove = input.entries.filter(
      ({ path }) => above.has(folderOf(path)) && path.endsWith('.html'),
    )
    // The name of Takeout's overview page is translated.
    const isOverview = (entry: InputEntry) =>
      fileNameOf(entry.path) === 'archive_browser.html' ||
      (fileNameOf(folderOf(entry.path)) === 'Takeout' && pagesAbove.length === 1)
    const attached = await findAttachmentPaths(notes)
    const claimed = new Set([...notes, ...pagesAbove.filter(isOverview)])
    return input.entries.filter((entry) => {
      const { path } = entry
      if (claimed.has(entry) || attached.has(path)) return true
      if (/\.html$/i.test(path)) return stems.has(withoutExtension(path))
      if (isLabels(entry)) return folders.has(folderOf(path))
      return !isDocumentName(path) && attached.has(withoutExtension(path))
    })
  },

  async *read(input) {
    const isNote = ({ path }: InputEntry) => input.isSingleFile || /\.json$/i.test(path)
    const files = new Map<string, InputEntry>()
    const isPart = (entry: InputEntry) => /\.html$/i.test(entry.path) || isLabels(entry)
    const others = input.entries.filter((entry) => !isNote(entry))
    yield knownParts(others.filter(isPart))
    const unused = new Set(others.filter((entry) => !isPart(entry)))
    // The JSON says `.jpeg` where the file is `.jpg`.
    for (const entry of unused) files.set(withoutExtension(entry.path), entry)
    for (const entry of unused) files.set(entry.path, entry)
    const paths = new NotePaths()
    const decorated: string[] = []
    for (const entry of input.entries.filter(isNote)) {
      const json = yield* readJson(entry, input)
      if (json === undefined) continue
      const note = asObject(json)
      const find = (name: string): InputEntry | undefined => {
        const path = joinPath(folderOf(entry.path), name)
        const found = files.get(path) ?? files.get(withoutExtension(path))
        if (found !== undefined) unused.delete(found)
        return found
      }
      if ((note.color ?? 'DEFAULT') !== 'DEFAULT' || asObjects(note.sharees).length > 0)
        decorated.push(stemOf(entry.path))
      if (note.isTrashed === undefined) yield attachment(entry)
      else
        yield* convertIsolated(entry.path, [entry], () =>
          convert(note, stemOf(entry.path), paths, find),
        )
    }
    for (const entry of unused) yield attachment(entry)
    if (decorated.length > 0)
      yield warning(
        'Google Keep',
        message(
          'import.keep-colours',
          'Colors and collaborators aren’t imported. They were set on {notes}.',
          { notes: formatNames(decorated) },
        ),
      )
  },
}

/** The paths of the notes' attachments, with and without their extensions. */
async function findAttachmentPaths(notes: readonly InputEntry[]): Promise<ReadonlySet<string>> {
  const paths = new Set<string>()
  for (const note of notes) {
    const head = await headOf(note, sniffedBytes)
    for (const [, name = ''] of head.matchAll(/"filePath"\s*:\s*("(?:[^"\\]|\\.){1,999}")/g)) {
      const path = joinPath(folderOf(note.path), asText(jsonIn(name)))
      paths.add(path).add(withoutExtension(path))
    }
  }
  return paths
}

function attachment(entry: InputEntry): ImportItem {
  return attachmentFrom(entry, entryPath(entry, ''))
}

function* convert(
  note: JsonObject,
  name: string,
  paths: NotePaths,
  find: (name: string) => InputEntry | undefined,
): Generator<ImportItem> {
  const plain = withLineFeeds(asText(note.textContent))
  const list = asObjects(note.listContent)
    .map(
      ({ text, isChecked }) =>
        `- [${isChecked ? 'x' : ' '}] ${asText(text).replace(/\r?\n/g, '\n  ')}`,
    )
    .join('\n')
  const title = asText(note.title).trim() || derivedTitle(plain || list) || name
  const path = paths.add(note.isArchived ? 'Archive' : '', title)
  const html = asText(note.textContentHtml)
  const isFormatted = /font-weight: ?700|font-style: ?italic|underline|<h[1-6]/.test(html)
  // Each line is a paragraph there.
  const parts = [
    isFormatted ? yield* convertHtml(html.replace(/<(\/?)p\b/g, '<$1div'), path) : plain,
    list,
  ]
  const missing = new Missing()
  for (const { filePath } of asObjects(note.attachments)) {
    const entry = find(asText(filePath))
    if (entry === undefined) missing.files.add(fileNameOf(asText(filePath)))
    else {
      yield attachment(entry)
      parts.push(attachmentLink(path, entryPath(entry, '')))
    }
  }
  for (const { url, title } of asObjects(note.annotations)) {
    const address = asText(url)
    if (address !== '' && !plain.includes(address))
      parts.push(`[${linkLabel(asText(title) || address)}](${linkDestination(address)})`)
  }
  const time = (microseconds: unknown) => timeFromMs(Math.floor(Number(microseconds) / 1000))
  const createdAt = time(note.createdTimestampUsec)
  const updatedAt = time(note.userEditedTimestampUsec)
  yield* missing.itemsOf({
    path,
    // Keep exports no ids.
    key:
      createdAt === undefined
        ? `${name.replace(counter, '')}\n${updatedAt}`
        : asText(note.createdTimestampUsec),
    isKeyGuessed: true,
    title,
    text: parts.filter((part) => part !== '').join('\n\n'),
    tags: asObjects(note.labels).map((label) => asText(label.name)),
    createdAt,
    updatedAt,
    pinned: note.isPinned === true,
    archived: note.isArchived === true,
    trashed: note.isTrashed === true,
  })
}
