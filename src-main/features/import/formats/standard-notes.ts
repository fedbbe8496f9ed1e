import { jsonIn } from '../../../../src-shared/basics/json.ts'
import { withLineFeeds } from '../../../../src-shared/basics/line-break.ts'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { escapeMarkdown, fenceCode, markdownTable } from '../../../../src-shared/html/escape.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { joinPath } from '../../../../src-shared/notes/file-path.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { timeFrom } from '../../../core/note-files/reading/dates.ts'
import { rejectedFile } from '../../../core/note-files/reading/report-lines.ts'
import {
  type Importer,
  type ImportItem,
  type InputEntry,
  knownParts,
  rejectedEntry,
} from '../importer.ts'
import { convertHtml } from '../text/html-note.ts'
import { escapeMarkup } from '../text/markup.ts'
import { NotePaths, relativeLink } from '../text/note-paths.ts'
import {
  asObject,
  asObjects,
  asText,
  convertIsolated,
  type JsonObject,
  readJson,
  sniff,
} from '../text/reading.ts'
import { Missing } from '../text/rewriting.ts'
import { lexicalToHtml, type References } from './lexical.ts'

/** A backup is a `.txt` file. Only this many, the largest near the top, are looked into. */
const candidatesMax = 32
const isCopy = ({ path }: InputEntry): boolean =>
  /(^|\/)Items\/[^/]+\/[^/]*-[0-9a-f]{8}\.txt$/.test(path)

export const standardNotes: Importer = {
  format: 'standardnotes',
  label: 'Standard Notes',
  hasKeys: true,
  async detect(input) {
    const candidates = input.entries
      .filter(
        (entry) =>
          input.isSingleFile ||
          (/^([^/]+\/){0,2}[^/]+\.(txt|json)$/i.test(entry.path) && !isCopy(entry)),
      )
      .sort((a, b) => b.size - a.size)
    const isBackup = (head: string) =>
      /^\s*\{/.test(head) && /"items"\s*:\s*\[/.test(head) && /"content_type"\s*:/.test(head)
    const backups = await sniff(
      { ...input, entries: candidates.slice(0, candidatesMax) },
      /./,
      isBackup,
      1024 * 1024,
    )
    const folders = backups.map(({ path }) => joinPath(folderOf(path), 'Items/'))
    return [
      ...backups,
      ...input.entries.filter(
        (entry) => isCopy(entry) && folders.some((folder) => entry.path.startsWith(folder)),
      ),
    ]
  },

  async *read(input) {
    const paths = new NotePaths()
    yield knownParts(input.entries.filter(isCopy))
    for (const entry of input.entries.filter((entry) => !isCopy(entry))) {
      const all = asObjects(asObject(yield* readJson(entry, input, 2)).items).filter(
        ({ deleted }) => deleted !== true,
      )
      if (all.some(({ content }) => typeof content === 'string'))
        yield rejectedEntry(
          entry,
          message(
            'import.standard-notes-encrypted',
            'It is encrypted. In Standard Notes, download a decrypted backup.',
          ),
          entry.path || 'Standard Notes',
        )
      const items = new Map(
        all
          .filter(({ content }) => typeof content === 'object')
          .map((item) => [asText(item.uuid), item]),
      )
      const ofType = (type: RegExp) =>
        [...items].filter(([, item]) => type.test(asText(item.content_type)))
      for (const [id, file] of ofType(/\|File$/))
        yield rejectedFile(
          asText(contentOf(file).name) || id,
          message(
            'import.standard-notes-files',
            'Standard Notes doesn’t include attachments in its backups.',
          ),
        )
      const tags = tagsByNote(items)
      const notes = new Map(
        ofType(/^Note$/).map(([id, note]) => [
          id,
          paths.add(flag(note, 'archived') ? 'Archive' : '', titleOf(note)),
        ]),
      )
      for (const [id, path] of notes)
        yield* convertIsolated(path, [entry], () => convert(id, path, { items, notes, tags }))
    }
  },
}

interface Backup {
  readonly items: ReadonlyMap<string, JsonObject>
  /** Paths, by id. */
  readonly notes: ReadonlyMap<string, string>
  readonly tags: ReadonlyMap<string, readonly string[]>
}

const contentOf = (item: JsonObject | undefined): JsonObject => asObject(item?.content)
const settingsOf = (item: JsonObject): JsonObject =>
  asObject(asObject(contentOf(item).appData)['org.standardnotes.sn'])
const flag = (item: JsonObject, name: string): boolean =>
  settingsOf(item)[name] === true || contentOf(item)[name] === true
const referencesOf = (item: JsonObject): JsonObject[] => asObjects(contentOf(item).references)

function titleOf(note: JsonObject): string {
  const { title, text, preview_plain } = contentOf(note)
  return (
    asText(title).trim() ||
    derivedTitle(asText(/^\s*[{<]/.test(asText(text)) ? preview_plain : text)) ||
    'Untitled'
  )
}

/** Tags list their notes; in old backups, notes also list their tags. */
function tagsByNote(items: Backup['items']): Backup['tags'] {
  const tags = new Map<string, string[]>()
  const add = (note: string, tag: JsonObject): void => {
    const chain = new Set<JsonObject>()
    for (let at: JsonObject | undefined = tag; at !== undefined && !chain.has(at);) {
      chain.add(at)
      const parent: JsonObject | undefined = referencesOf(at).find(
        (each) => each.reference_type === 'TagToParentTag',
      )
      at = items.get(asText(parent?.uuid))
    }
    const name = [...chain]
      .map((each) => asText(contentOf(each).title))
      .reverse()
      .join('/')
    tags.set(note, [...(tags.get(note) ?? []), name])
  }
  for (const [id, item] of items) {
    for (const { uuid } of referencesOf(item)) {
      const other = items.get(asText(uuid))
      if (item.content_type === 'Tag' && other?.content_type === 'Note') add(asText(uuid), item)
      if (item.content_type === 'Note' && other?.content_type === 'Tag') add(id, other)
    }
  }
  return tags
}

function* convert(id: string, path: string, { items, notes, tags }: Backup): Generator<ImportItem> {
  const note = items.get(id) ?? {}
  const missing = new Missing()
  const unmentioned = new Set(
    referencesOf(note)
      .map(({ uuid }) => asText(uuid))
      .filter((other) => notes.has(other)),
  )
  const references: References = (kind, other) => {
    const target = notes.get(other)
    const content = contentOf(items.get(other))
    const name = asText(content.title ?? content.name) || other
    unmentioned.delete(other)
    if (target !== undefined)
      return `<a href="${escapeMarkup(relativeLink(path, target))}">${escapeMarkup(name)}</a>`
    if (!items.has(other)) missing[kind === 'file' ? 'files' : 'notes'].add(name)
    return escapeMarkup(kind === 'file' ? `(missing attachment: ${name})` : name)
  }
  let text = yield* markdownOf(contentOf(note), path, references)
  const linked = [...unmentioned].map((other) => `<li>${references('note', other)}</li>`).join('')
  if (linked !== '')
    text += `\n\n${yield* convertHtml(`<p>Linked notes:</p><ul>${linked}</ul>`, path)}`
  yield* missing.itemsOf({
    path,
    key: id,
    title: titleOf(note),
    text,
    tags: tags.get(id),
    createdAt: timeFrom(note.created_at),
    updatedAt: timeFrom(settingsOf(note).client_updated_at) ?? timeFrom(note.updated_at),
    pinned: flag(note, 'pinned') || flag(note, 'starred'),
    archived: flag(note, 'archived'),
    trashed: flag(note, 'trashed'),
  })
}

/** Each editor stores its own format in `text`, and old backups do not name the editor. */
function* markdownOf(
  content: JsonObject,
  path: string,
  references: References,
): Generator<ImportItem, string> {
  const text = withLineFeeds(asText(content.text))
  const json = asObject(text.trimStart().startsWith('{') ? jsonIn(text) : null)
  if (json.root !== undefined)
    return yield* convertHtml(lexicalToHtml(asObject(json.root), references), path)
  if (Array.isArray(json.sheets)) return asObjects(json.sheets).map(sheetOf).join('\n\n')
  if (Array.isArray(json.groups) && json.schemaVersion !== undefined)
    return asObjects(json.groups).map(checklistOf).join('\n\n')
  if (content.noteType === 'code' || content.noteType === 'authentication') return fenceCode(text)
  const looksLikeHtml =
    /^\s*<(p|div|h[1-6]|ul|ol|table|blockquote|pre|span|b|strong)[\s>]/i.test(text) &&
    /<\/\w+>(<br>)?\s*$/.test(text.slice(-40))
  const isHtml =
    content.noteType === 'rich-text' ||
    (looksLikeHtml && !/^(markdown|plain-text)$/.test(asText(content.noteType)))
  return isHtml ? yield* convertHtml(text, path) : text
}

/** Rows and columns without a value are left out. */
function sheetOf(sheet: JsonObject): string {
  const cellText = ({ value, formula }: JsonObject) =>
    String(value ?? (formula === undefined ? '' : `=${formula}`))
  const rows = asObjects(sheet.rows)
    .map(
      (row) =>
        new Map(
          asObjects(row.cells)
            .map((cell, at) => [Number(cell.index ?? at), cellText(cell)] as const)
            .filter(([, value]) => value !== ''),
        ),
    )
    .filter((row) => row.size > 0)
  const columns = [...new Set(rows.flatMap((row) => [...row.keys()]))].sort((a, b) => a - b)
  const table = rows.map((row) => columns.map((column) => escapeMarkdown(row.get(column) ?? '')))
  return `## ${asText(sheet.name)}${rows.length > 0 ? `\n\n${markdownTable(table)}` : ''}`
}

function checklistOf(group: JsonObject): string {
  const tasks = asObjects(group.tasks).map(
    (task) => `- [${task.completed ? 'x' : ' '}] ${asText(task.description)}`,
  )
  return `## ${asText(group.name)}\n\n${tasks.join('\n')}`
}
