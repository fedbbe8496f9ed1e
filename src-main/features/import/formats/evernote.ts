import { folderOf } from '../../../../src-shared/basics/paths.ts'
import {
  closest,
  type HtmlElement,
  rename,
  replaceByMarkdown,
  selectAll,
  styleOf,
  textWithLines,
} from '../../../../src-shared/html/dom.ts'
import { escapeMarkdown, fenceCode } from '../../../../src-shared/html/escape.ts'
import { checkedAttribute } from '../../../../src-shared/html/lists.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { exportName } from '../../../../src-shared/notes/file-path.ts'
import { timeFrom } from '../../../core/note-files/reading/dates.ts'
import { badBytes, markedWithNul } from '../../../core/note-files/reading/encoding.ts'
import { notebookPath } from '../../../core/note-files/reading/notebook-path.ts'
import { rejectedFile, warning } from '../../../core/note-files/reading/report-lines.ts'
import {
  type Importer,
  type ImportItem,
  type InputEntry,
  rejectedEntry,
  Unreadable,
} from '../importer.ts'
import { convertHtml } from '../text/html-note.ts'
import {
  attachmentLink,
  attachmentPath,
  NotePaths,
  relativeLink,
  withExtension,
} from '../text/note-paths.ts'
import { convertIsolated, sniff, tooLongToParse } from '../text/reading.ts'
import { Missing, withProperties } from '../text/rewriting.ts'
import type { SourceDecoder } from '../text/source-decoder.ts'
import { type EnexFields, type EnexNote, readEnex } from './enex-reader.ts'
import { EnexText } from './enex-text.ts'

/** For each title, the path of its note; null if several have it. */
type Titles = ReadonlyMap<string, string | null>

const noteLink = /evernote:\/\/\/view\/|evernote\.com\/(?:shard\/\w+\/nl|note)\//

export const evernote: Importer = {
  format: 'enex',
  label: 'Evernote',
  hasKeys: true,
  detect: (input) =>
    sniff(input, /\.(enex|xml|notes)$/i, (head) =>
      /^\s*(<[?!][^>]*>\s*)*<en-export[\s>/]/.test(head),
    ),

  async *read({ entries, scratch, decoder }) {
    const paths = new NotePaths()
    let titles: Titles | null = null
    for (const entry of entries) {
      try {
        const text = new EnexText(entry, decoder)
        for await (const note of readEnex(text, scratch)) {
          const path = paths.add(notebookOf(entry), titleOf(note))
          // Reading all files twice is worth it only if there are links.
          if (noteLink.test(note.fields.get('content') ?? ''))
            titles ??= await titlesIn(entries, decoder)
          const known = titles ?? new Map()
          yield* convertIsolated(path, [entry], () => convert(note, path, known))
          if (text.hasBadBytes && note.hasReplacement) yield warning(path, badBytes)
        }
        for (const reason of text.conversions) yield warning(entry.path || 'Evernote', reason)
      } catch (cause) {
        if (!(cause instanceof Unreadable)) throw cause
        yield rejectedEntry(entry, causeOf(cause), entry.path || 'Evernote')
      }
    }
  },
}

function notebookOf({ path }: InputEntry): string {
  return notebookPath([folderOf(path), exportName(path)])
}

function titleOf(note: EnexNote): string {
  return note.fields.get('title') ?? ''
}

function titleKey(title: string): string {
  return title.normalize().replace(/\s+/g, ' ').trim()
}

async function titlesIn(entries: readonly InputEntry[], decoder: SourceDecoder): Promise<Titles> {
  const paths = new NotePaths()
  const titles = new Map<string, string | null>()
  for (const entry of entries) {
    try {
      for await (const note of readEnex(new EnexText(entry, decoder), null)) {
        const path = paths.add(notebookOf(entry), titleOf(note))
        const key = titleKey(titleOf(note))
        titles.set(key, titles.has(key) ? null : path)
      }
    } catch (cause) {
      if (!(cause instanceof Unreadable)) throw cause // the other pass reports it
    }
  }
  return titles
}

function* convert(note: EnexNote, path: string, titles: Titles): Generator<ImportItem> {
  if (note.hasNul) return yield rejectedFile(path, markedWithNul)
  if (note.error !== null) {
    const encrypted = message(
      'import.evernote-encrypted',
      'It is encrypted. Export it again as ENEX.',
    )
    return yield rejectedFile(path, note.error === 'encrypted' ? encrypted : tooLongToParse)
  }
  const missing = new Missing()
  const links = new Map<string, string>()
  for (const { fields, hash, bytes } of note.resources) {
    const type = fields.get('mime') ?? ''
    const name = withExtension(fields.get('file-name') || 'attachment', type)
    if (hash === '') missing.files.add(name)
    if (hash === '' || links.has(hash)) continue
    const file = { path: attachmentPath(hash, name), bytes }
    links.set(hash, attachmentLink(path, file.path, type.startsWith('image/') || undefined))
    yield { kind: 'attachment', file }
  }
  const unplaced = new Map(links)
  const tasks = new Set(
    note.tasks.toSorted((a, b) =>
      (a.get('sortWeight') ?? '') < (b.get('sortWeight') ?? '') ? -1 : 1,
    ),
  )
  let hasSecrets = false
  const body = yield* convertHtml(asHtml(note.fields.get('content') ?? ''), path, {
    prepare(root) {
      for (const media of selectAll(root, 'en-media')) {
        const hash = media.getAttribute('hash')?.toLowerCase() ?? ''
        if (!links.has(hash)) missing.files.add(`${media.getAttribute('type') ?? 'file'} ${hash}`)
        replaceByMarkdown(media, addWidth(links.get(hash) ?? '(missing attachment)', media))
        unplaced.delete(hash)
      }
      for (const secret of selectAll(root, 'en-crypt')) {
        hasSecrets = true
        replaceByMarkdown(
          secret,
          fenceCode(secret.textContent?.trim() ?? '', 'evernote-encrypted'),
          'block',
        )
      }
      convertStyles(root, tasks)
    },
    resolve(address, element) {
      if (!noteLink.test(address)) return null
      const words = titleKey(element.textContent ?? '')
      const target = titles.get(words)
      if (!target) missing.notes.add(words)
      return target ? relativeLink(path, target) : null
    },
  })
  const text = [body, [...tasks].map(taskLine).join('\n'), ...unplaced.values()]
    .filter((part) => part !== '')
    .join('\n\n')
  const { fields, tags } = note
  const properties = {
    source: fields.get('source-url'),
    author: fields.get('author'),
    location: fields.get('latitude') && `${fields.get('latitude')}, ${fields.get('longitude')}`,
    reminder: timeFrom(fields.get('reminder-time')),
  }
  yield {
    kind: 'note',
    note: {
      path,
      // Evernote exports no ids.
      key: [folderOf(path), fields.get('created'), titleOf(note)].join('\n'),
      isKeyGuessed: true,
      title: titleOf(note) || 'Untitled',
      text: withProperties(text && `${text}\n`, properties),
      tags,
      createdAt: timeFrom(fields.get('created')),
      updatedAt: timeFrom(fields.get('updated')),
    },
  }
  if (hasSecrets)
    yield rejectedFile(
      path,
      message(
        'import.evernote-passage',
        'Part of it is encrypted and can’t be read. Decrypt it in Evernote and export again.',
      ),
    )
  yield* missing.report(path)
}

/** ENML is XML, in which any element may close itself. */
function asHtml(enml: string): string {
  return enml
    .replace(/<\?xml[^>]*>|<!DOCTYPE(?:[^>[]|\[[^\]]*\])*>|<\/en-todo>|<\/br>/g, '')
    .replace(/<(\/?)en-note\b/g, '<$1div')
    .replace(
      /<en-todo\b([^>]*)>/g,
      (_, attributes: string) =>
        `<input type="checkbox"${/checked=["']true/.test(attributes) ? ' checked' : ''}>`,
    )
    .replace(/<(?!(?:br|hr|img|col|area)\b)([\w-]+)((?:\s[^<>]*)?)\/>/g, '<$1$2></$1>')
}

/** Adds the width that the user gave a picture. */
function addWidth(link: string, media: HtmlElement): string {
  const width = styleOf(media, 'width') || (media.getAttribute('width') ?? '')
  const pixels = /^[\d.]+(px)?$/.test(width) ? Math.round(Number.parseFloat(width)) : 0
  if (!link.startsWith('!') || !(pixels > 1) || closest(media, /^TABLE$/)) return link
  return link.replace(/\]\((?=[^\]]*$)/, `|${pixels}](`)
}

/** Removes the tasks that it has placed from `tasks`. */
function convertStyles(root: HtmlElement, tasks: Set<EnexFields>): void {
  for (const element of selectAll(root, 'div,li,span,pre')) {
    if (!element.getAttribute('style')?.includes('-e')) continue
    const style = (name: string) =>
      styleOf(element, `--en-${name}`) || styleOf(element, `-en-${name}`)
    if (style('codeblock') === 'true') {
      const code = textWithLines(element)
      const language = style('codeblocklanguage') || style('syntaxlanguage')
      const block = rename(element, 'pre')
      block.textContent = code
      block.setAttribute('data-language', language)
    } else if (style('task-group') === 'true') {
      const group = [...tasks].filter(
        (task) => task.get('taskGroupNoteLevelID')?.toLowerCase() === style('id'),
      )
      for (const task of group) tasks.delete(task)
      replaceByMarkdown(element, group.map(taskLine).join('\n'), 'block')
    } else if (style('checked') !== '') element.setAttribute(checkedAttribute, style('checked'))
    else if (
      element.nodeName === 'SPAN' &&
      (style('highlight') || styleOf(element, '-evernote-highlight'))
    )
      rename(element, 'mark')
  }
}

function taskLine(task: EnexFields): string {
  const due = dueDayOf(task)
  const title = escapeMarkdown(titleKey(task.get('title') ?? ''))
  return `- [${task.get('taskStatus') === 'completed' ? 'x' : ' '}] ${title}${due ? ` (due ${due})` : ''}`
}

/** In the task's own zone, or else in UTC. This device's zone would give another text on another device. */
function dueDayOf(task: EnexFields): string | undefined {
  const due = timeFrom(task.get('dueDate'))
  if (due === undefined) return undefined
  try {
    // Swedish dates are written YYYY-MM-DD.
    return new Date(due).toLocaleDateString('sv', { timeZone: task.get('timeZone') || 'UTC' })
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause
    return due.slice(0, 10)
  }
}
