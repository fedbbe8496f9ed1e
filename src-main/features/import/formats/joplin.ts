import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { escapeMarkdown } from '../../../../src-shared/html/escape.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { timeFrom, timeFromMs } from '../../../core/note-files/reading/dates.ts'
import { notebookPath } from '../../../core/note-files/reading/notebook-path.ts'
import {
  attachmentFrom,
  type Importer,
  type ImportInput,
  type ImportItem,
  type InputEntry,
  knownParts,
  rejectedEntry,
} from '../importer.ts'
import { convertHtml } from '../text/html-note.ts'
import { entryPath, NotePaths, relativeLink, withExtension } from '../text/note-paths.ts'
import { convertIsolated, headOf, quietly, type Reporting, readText } from '../text/reading.ts'
import { Missing, outsideCode, withProperties } from '../text/rewriting.ts'

const itemName = /(^|\/)[0-9a-f]{32}\.md$/i
const resourceName = /(?:^|\/)\.?resources?\/([0-9a-f]{32})(?:\.[^/]*)?$/i
const types = { note: '1', notebook: '2', resource: '4', tag: '5', tagging: '6' }
/** How many files are tried before the export is taken for something else. */
const triesMax = 8

interface Item {
  readonly entry: InputEntry
  readonly title: string
  readonly body: string
  readonly properties: Readonly<Record<string, string | undefined>>
}

/** JEX and the raw export: a file for each note, notebook, tag and resource. */
export const joplin: Importer = {
  format: 'joplin',
  label: 'Joplin',
  hasKeys: true,
  async detect({ entries }) {
    const items = entries.filter(({ path }) => itemName.test(path))
    for (const entry of items.toSorted((a, b) => a.size - b.size).slice(0, triesMax)) {
      if (/^type_: \d+\s*$(?![\s\S])/m.test(await headOf(entry, 2 ** 20)))
        return entries.filter(({ path }) => itemName.test(path) || resourceName.test(path))
    }
    return []
  },

  async *read(input) {
    const items = new Map<string, Item>()
    const encrypted = new Set<string>()
    for (const entry of input.entries) {
      if (!itemName.test(entry.path) || resourceName.test(entry.path)) continue
      const item = yield* readItem(entry, input)
      const id = item?.properties.id ?? fileNameOf(entry.path).slice(0, 32)
      if (item?.properties.encryption_applied === '1') {
        encrypted.add(id)
        yield rejectedEntry(
          entry,
          message(
            'import.joplin-encrypted',
            'It is encrypted. Let Joplin decrypt all items, and export again.',
          ),
        )
      } else if (item !== null) {
        if (item.properties.type_ !== types.note) yield knownParts([entry])
        // The texts are read again later, so that they are not all in memory.
        const copy = JSON.parse(
          JSON.stringify([item.title || derivedTitle(item.body), item.properties]),
        )
        items.set(id, { entry, title: copy[0], body: '', properties: copy[1] })
      }
    }
    const ofType = (type: string) =>
      [...items].filter(([, { properties }]) => properties.type_ === type)
    const targets = new Map<string, string>()
    for (const entry of input.entries) {
      const id = resourceName.exec(entry.path)?.[1]
      // The report names the item of an encrypted file.
      if (id !== undefined && encrypted.has(id)) yield knownParts([entry])
      if (id === undefined || encrypted.has(id)) continue
      const { title = '', properties = {} } = items.get(id) ?? {}
      const name = properties.filename || title || fileNameOf(entry.path)
      const type = properties.file_extension || (properties.mime ?? '')
      const path = entryPath(entry, id, withExtension(name, type))
      targets.set(id, path)
      yield attachmentFrom(entry, path)
    }
    const tags = new Map<string, string[]>()
    for (const [, { properties }] of ofType(types.tagging)) {
      const { note_id = '', tag_id = '' } = properties
      tags.set(note_id, [...(tags.get(note_id) ?? []), items.get(tag_id)?.title ?? ''])
    }
    const paths = new NotePaths()
    // The oldest of like titles gets the plain name, in every export.
    const order = ([id, { properties }]: [string, Item]) => `${properties.created_time}${id}`
    const notes = ofType(types.note).sort((a, b) => (order(a) < order(b) ? -1 : 1))
    for (const [id, item] of notes) targets.set(id, paths.add(notebookOf(item, items), item.title))
    for (const [id, { entry, title }] of notes) {
      const item = await quietly(readItem(entry, input))
      const path = targets.get(id) ?? ''
      const context = { path, targets, items, tags: tags.get(id) }
      if (item !== null)
        yield* convertIsolated(path, [entry], () => convert({ ...item, title }, context))
    }
  },
}

/** The properties are the last paragraph only: a body can imitate them. */
async function* readItem(entry: InputEntry, input: ImportInput): Reporting<Item | null> {
  const read = yield* readText(entry, input)
  if (read === null) return null
  const text = (
    /\r\ntype_: \d+\s*$/.test(read.slice(-40)) ? read.replaceAll('\r\n', '\n') : read
  ).trimEnd()
  const gap = text.lastIndexOf('\n\n')
  const lines = text.slice(gap < 0 ? 0 : gap + 2).split('\n')
  const properties = Object.fromEntries(
    lines.map((line) => [line.split(':', 1)[0], line.replace(/^[^:]*: ?/, '')]),
  )
  if (properties.type_ === undefined) {
    yield rejectedEntry(
      entry,
      message('import.joplin-unknown', 'It is incomplete or isn’t a Joplin item.'),
    )
    return null
  }
  const head = text.slice(0, Math.max(0, gap))
  const split = head.includes('\n\n') ? head.indexOf('\n\n') : head.length
  return { entry, title: head.slice(0, split), body: head.slice(split + 2), properties }
}

function notebookOf(note: Item, items: ReadonlyMap<string, Item>): string {
  const parents = new Set<Item>()
  let parent = items.get(note.properties.parent_id ?? '')
  while (parent?.properties.type_ === types.notebook && !parents.has(parent)) {
    parents.add(parent)
    parent = items.get(parent.properties.parent_id ?? '')
  }
  return notebookPath([...parents].map(({ title }) => title || 'Untitled').reverse())
}

interface Context {
  readonly path: string
  /** The paths of notes and resources, by id. */
  readonly targets: ReadonlyMap<string, string>
  readonly items: ReadonlyMap<string, Item>
  readonly tags: readonly string[] | undefined
}

const reference =
  /(?<=\]\(\s{0,9}<?|\]:[ \t]{0,9}<?|=\s{0,9}["']?)(?::\/|joplin:\/\/(?:x-callback-url\/openNote\?id=)?)([0-9a-f]{32})/gi

function* convert(
  { title, body, properties }: Item,
  { path, targets, items, tags }: Context,
): Generator<ImportItem> {
  const missing = new Missing()
  const resolve = (written: string, id: string): string => {
    const target = targets.get(id)
    if (target !== undefined) return relativeLink(path, target)
    const item = items.get(id)
    if (item?.properties.type_ === types.resource) missing.files.add(item.title || id)
    else missing.notes.add(written)
    return written
  }
  const markdown =
    properties.markup_language === '2'
      ? yield* convertHtml(body.replace(reference, resolve), path)
      : /:\//.test(body)
        ? outsideCode(body, (part) => part.replace(reference, resolve))
        : body
  const box = `- [${Number(properties.todo_completed) > 0 ? 'x' : ' '}] ${escapeMarkdown(title.replace(/\s+/g, ' '))}\n`
  const { latitude, longitude } = properties
  const text = withProperties(
    properties.is_todo === '1' ? box + (markdown && `\n${markdown}`) : markdown,
    {
      source: properties.source_url,
      author: properties.author,
      location:
        Number(latitude) || Number(longitude) ? `${Number(latitude)}, ${Number(longitude)}` : '',
      due: timeFromMs(properties.todo_due),
    },
  )
  yield* missing.itemsOf({
    path,
    key: properties.id ?? `${folderOf(path)}\n${title}`,
    isKeyGuessed: properties.id === undefined,
    title: title || 'Untitled',
    text,
    tags,
    createdAt: timeFrom(properties.user_created_time) ?? timeFrom(properties.created_time),
    updatedAt: timeFrom(properties.user_updated_time) ?? timeFrom(properties.updated_time),
    trashed: Number(properties.deleted_time) > 0,
  })
}
