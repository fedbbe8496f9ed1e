import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { noteEndings } from '../../../src-shared/markdown/paths.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { normalizePath } from '../../../src-shared/notes/file-path.ts'

/*
 * Converts between a Markdown file and a note's text without any normalization, so that an export returns the same bytes. Line
 * endings, front matter and trailing whitespace are ordinary text. Only a leading byte order mark is stored separately, because
 * an editor would show it as a character.
 */

export interface MarkdownText {
  readonly text: string
  readonly bom: boolean
}

/** Like `normalizePath`, and also requires the extension of a note. */
export function checkNotePath(path: string): Outcome<string, Message> {
  const checked = normalizePath(path)
  return checked.ok && !isNoteFile(checked.value) ? fail(noText) : checked
}

/** Classifies a file that arrives outside an export, by its extension. Other note formats need their importer. */
export function kindOfFile(path: string): 'note' | 'attachment' | { readonly reason: Message } {
  if (isNoteFile(path)) return 'note'
  if (/\.json$/i.test(path))
    return {
      reason: message('import.unknown-json', 'This JSON file isn’t an export that Quire can read.'),
    }
  const isExport = /\.(jex|enex|bear2bk|html)$/i.test(path)
  return isExport
    ? { reason: message('import.separately', 'It is not Markdown. Import it separately.') }
    : 'attachment'
}

const noText = message('import.not-markdown', 'It is not Markdown or plain text ({endings}).', {
  endings: noteEndings.join(', '),
})

/** The inverse of `decodeText`, for a file in UTF-8. */
export function encodeMarkdown(text: string, bom: boolean): Uint8Array {
  return toUtf8(bom ? `\ufeff${text}` : text)
}
