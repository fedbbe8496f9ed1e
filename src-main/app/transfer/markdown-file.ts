import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { fromUtf8, isWellFormed, toUtf8, utf8Length } from '../../../src-shared/base/utf8.ts'
import { isNoteFile, noteEndings } from '../../../src-shared/notes/file-names.ts'
import {
  mergedBodyBytesMax,
  mergedBodyMaxInWords,
  pathLengthMax,
} from '../../../src-shared/notes/replicated/limits.ts'

/*
 * Converts between a Markdown file and a note's text without any normalisation, so that an export returns the same bytes. Line
 * endings, front matter and trailing whitespace are ordinary text. Only a leading byte order mark is stored separately, because
 * an editor would show it as a character.
 */

export interface SourceFile {
  /** Relative, with `/`, as in the folder or zip it came from. */
  readonly path: string
  readonly bytes: Uint8Array
  /** Modification time, ISO 8601 UTC; absent if unknown. */
  readonly modifiedAt?: string | undefined
}

export interface MarkdownText {
  readonly text: string
  readonly bom: boolean
}

/** File systems' limit for one path segment, in UTF-8 bytes. For the whole path see `pathLengthMax`. */
export const nameBytesMax = 255

/** One sentence for the user, without the path. */
export type Reason = string

/** Validates a path, and removes `./` and doubled slashes. */
export function checkedName(path: string): Outcome<string, Reason> {
  const fault = pathFault(path)
  if (fault !== null) return fail(fault)
  const names = path.split('/').filter((name) => name !== '' && name !== '.')
  const fullName = names.at(-1)
  if (fullName === undefined || path.endsWith('/')) return fail('It is a folder, not a file.')
  if (names.includes('..')) return fail('Its path leads out of the folder (“..”).')
  if (names.some((name) => utf8Length(name) > nameBytesMax)) {
    return fail(`A name in its path is longer than ${nameBytesMax} bytes.`)
  }
  return ok(names.join('/'))
}

/** Like `checkedName`, and also requires the extension of a note. */
export function checkedPath(path: string): Outcome<string, Reason> {
  const checked = checkedName(path)
  return checked.ok && !isNoteFile(checked.value) ? fail(noText(checked.value)) : checked
}

/** Classifies a file by its extension. Note formats of other programs are refused with a reason. */
export function kindOfFile(path: string): 'note' | 'attachment' | { readonly reason: Reason } {
  if (isNoteFile(path)) return 'note'
  const reason = otherForms[endingOf(path)]
  return reason === undefined ? 'attachment' : { reason }
}

const otherForms: Readonly<Record<string, Reason>> = {
  jex: 'It is an archive of Joplin: export “Markdown + Front Matter” there, and import that folder.',
  enex: 'It is an export of Evernote, which Quire cannot read yet.',
  bear2bk: 'It is a backup of Bear: export your notes as Markdown there, and import that folder.',
  html: 'It is a web page, which Quire cannot read yet.',
  json: 'It is JSON, which Quire cannot read as notes.',
}

function endingOf(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1).toLowerCase()
}

function noText(path: string): Reason {
  return (
    otherForms[endingOf(path)] ?? `It is not Markdown or plain text (${noteEndings.join(', ')}).`
  )
}

function pathFault(path: string): Reason | null {
  if (path.length > pathLengthMax) return `Its path is longer than ${pathLengthMax} characters.`
  if (path.startsWith('/')) return 'Its path is absolute.'
  if (/^[A-Za-z]:/.test(path)) return 'Its path begins with a drive letter.'
  if (path.includes('\\'))
    return 'Its path holds a backslash, which means another thing on every system.'
  if (/\p{Cc}/u.test(path)) return 'Its path holds a control character.'
  return isWellFormed(path) ? null : 'Its path is not valid Unicode.'
}

export function decodedMarkdown(bytes: Uint8Array): Outcome<MarkdownText, Reason> {
  const bom = isPrefix([0xef, 0xbb, 0xbf], bytes)
  const body = bom ? bytes.subarray(3) : bytes
  if (body.length > mergedBodyBytesMax) return fail(tooLong)
  if (isPrefix([0xff, 0xfe], bytes) || isPrefix([0xfe, 0xff], bytes)) {
    return fail('It is UTF-16 text: save it as UTF-8 and import it again.')
  }
  // Only the first byte order mark was removed; a second one is text.
  const text = fromUtf8(body)
  return text === null
    ? fail('It is not UTF-8 text: save it as UTF-8 and import it again.')
    : ok({ text, bom })
}

export const tooLong: Reason = `It is longer than ${mergedBodyMaxInWords}.`

/** The inverse of `decodedMarkdown`. */
export function encodedMarkdown(text: string, bom: boolean): Uint8Array {
  return toUtf8(bom ? `\ufeff${text}` : text)
}

function isPrefix(mark: readonly number[], bytes: Uint8Array): boolean {
  return mark.every((byte, at) => bytes[at] === byte)
}
