import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { withOriginalLinks } from '../../../core/note-files/export-links.ts'
import type { ManifestEntry } from '../../../core/note-files/manifest.ts'
import { decodeMarkdown, type MarkdownText } from '../../../core/note-files/markdown-file.ts'
import {
  decodeText,
  describeConversion,
  wideEncodingOf,
} from '../../../core/note-files/reading/encoding.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'

export interface DecodedFile extends MarkdownText {
  /** `textHash` of the text. */
  readonly hash: string
  readonly warnings: readonly Reason[]
}

/** The text that a Markdown file stands for. `language` is the user's, to guess an encoding. */
export function decodeFile(
  bytes: Uint8Array,
  entry: ManifestEntry | null,
  language: string,
): Outcome<DecodedFile, Reason> {
  const utf8 = decodeMarkdown(bytes)
  // UTF-16 without a byte order mark is valid UTF-8, but so is an exported note with zeros in it.
  const isOther = !utf8.ok || (entry === null && wideEncodingOf(bytes) !== null)
  const other = isOther ? decodeText(bytes, language) : null
  const decoded = other?.encoding ? ok({ text: other.text, bom: false }) : utf8
  if (!decoded.ok) return decoded
  const written = entry === null ? decoded.value : asExported(decoded.value, entry)
  return ok({
    ...written,
    hash: textHash(written.text),
    warnings: other?.encoding ? [describeConversion(other.encoding)] : [],
  })
}

/** A note's text may itself begin with U+FEFF. The manifest's hash tells that apart from a byte order mark. */
function asExported({ text: written, bom }: MarkdownText, entry: ManifestEntry): MarkdownText {
  const text = withOriginalLinks(written, entry.links ?? [])
  const whole = `\ufeff${text}`
  return bom && textHash(whole) === entry.text ? { text: whole, bom: false } : { text, bom }
}
