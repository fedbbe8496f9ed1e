import { createHash } from 'node:crypto'
import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { withinBytes } from '../../../../src-shared/basics/utf8.ts'
import { linkTo } from '../../../../src-shared/files/links.ts'
import { escapeMarkdown, linkLabel } from '../../../../src-shared/html/escape.ts'
import { pathFrom } from '../../../../src-shared/markdown/paths.ts'
import { joinPath } from '../../../../src-shared/notes/file-path.ts'
import { oneLine, stemBytesMax } from '../../../core/note-files/reading/notebook-path.ts'
import type { InputEntry } from '../importer.ts'

/** Gives each note of an export a path of its own, by which other notes can link to it. */
export class NotePaths {
  /** For each path in use, the number that was last tried after it. */
  readonly #numbers = new Map<string, number>()

  add(notebook: string, title: string): string {
    const stem = withinBytes(oneLine(title.replace(/[/#|[\]^]/g, ' ')), stemBytesMax).trim()
    const preferred = joinPath(notebook, stem || 'Untitled')
    const keyOf = (path: string) => path.normalize().toLowerCase()
    let path = preferred
    while (this.#numbers.has(keyOf(path))) {
      const number = (this.#numbers.get(keyOf(preferred)) ?? 1) + 1
      this.#numbers.set(keyOf(preferred), number)
      path = `${preferred} (${number})`
    }
    this.#numbers.set(keyOf(path), 1)
    return `${path}.md`
  }
}

/** `identity` tells files of one name apart, also across exports: the hash of the bytes, where it is known. */
export function attachmentPath(identity: string, name: string): string {
  return `attachments/${attachmentTail(identity, name)}`
}

/** The end of `attachmentPath`: a folder for the identity, and the file's name. */
export function attachmentTail(identity: string, name: string): string {
  const folder = createHash('sha256').update(identity).digest('hex').slice(0, 10)
  const clean = oneLine(name.replaceAll('/', '_')).replace(/^[. ]+/, '') || 'attachment'
  const extension = /\.\w{1,12}$/.exec(clean)?.[0] ?? ''
  const stem = withinBytes(clean.slice(0, clean.length - extension.length), stemBytesMax)
  return `${folder}/${stem}${extension}`
}

/** `owner`: the id of the note or resource that the file belongs to. */
export function entryPath(entry: InputEntry, owner: string, name = fileNameOf(entry.path)): string {
  return attachmentPath(`${owner}\n${entry.size}`, name)
}

/** The destination of a link from the note at `from` to the note or file at `to`. */
export function relativeLink(from: string, to: string): string {
  const path = pathFrom(folderOf(from), to)
  // `Re: plans.md` would be read as an address with a scheme.
  return linkTo(/^[^/]*:/.test(path) ? `./${path}` : path).replace(/&(?=#?\w+;)|'/g, (mark) =>
    mark === '&' ? '%26' : '%27',
  )
}

const embeddedImagePattern = /\.(png|jpe?g|gif|webp|avif|bmp|svg)$/i

/** A link to an attachment; a picture is embedded. */
export function attachmentLink(
  from: string,
  path: string,
  isPicture = embeddedImagePattern.test(path),
  destination = relativeLink(from, path),
): string {
  return `${isPicture ? '!' : ''}[${linkLabel(escapeMarkdown(fileNameOf(path)))}](${destination})`
}

const extensions: Readonly<Record<string, string>> = {
  jpeg: 'jpg',
  'svg+xml': 'svg',
  plain: 'txt',
  mpeg: 'mp3',
  'octet-stream': 'bin',
}

/** Adds the extension for a media type to a name that has none. */
export function withExtension(name: string, type: string): string {
  if (/\.\w{1,12}$/.test(name)) return name
  const subtype = type
    .toLowerCase()
    .replace(/^.*\/(x-)?|;.*/g, '')
    .trim()
  const extension = Object.hasOwn(extensions, subtype)
    ? extensions[subtype]
    : /^\w{1,5}$/.exec(subtype)?.[0]
  return extension === undefined ? name : `${name}.${extension}`
}
