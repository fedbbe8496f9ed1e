import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { tooLong } from '../../../../src-shared/notes/file-path.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { withOriginalLinks } from '../../../core/note-files/export-links.ts'
import type { ManifestEntry } from '../../../core/note-files/manifest.ts'
import type { MarkdownText } from '../../../core/note-files/markdown-file.ts'
import { decodeText, describeDecoding } from '../../../core/note-files/reading/encoding.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'
import type { SourceDecoder } from '../text/source-decoder.ts'

export interface DecodedFile extends MarkdownText {
  /** `textHash` of the text. */
  readonly hash: string
  readonly warnings: readonly Reason[]
}

/** The text that a Markdown file stands for. */
export function decodeFile(
  bytes: Uint8Array,
  entry: ManifestEntry | null,
  decoder: SourceDecoder,
): Outcome<DecodedFile, Reason> {
  const exported = entry !== null && bytes.includes(0) ? ifUnchanged(bytes, entry) : null
  if (exported !== null) return ok(exported)
  const decoded = decoder.decode(bytes)
  if (!decoded.ok) return decoded
  const { text, bom } = entry === null ? decoded.value : asExported(decoded.value, entry)
  if (Buffer.byteLength(decoded.value.text) > mergedBodyBytesMax) return fail(tooLong)
  return ok({ text, bom, hash: textHash(text), warnings: describeDecoding(decoded.value) })
}

/** The text of a file that `decodeFile` has accepted. */
export function decodeAgain(bytes: Uint8Array, decoder: SourceDecoder): Outcome<string, Reason> {
  const decoded = decoder.decode(bytes)
  const again = decoded.ok ? decoded : decodeText(bytes, { allowsNul: true })
  return again.ok ? ok(again.value.text) : again
}

/** A note may have NULs, but those that another program has added to its exported file are no text. */
function ifUnchanged(bytes: Uint8Array, entry: ManifestEntry): DecodedFile | null {
  const decoded = decodeText(bytes, { allowsNul: true })
  if (!decoded.ok) return null
  const { text, bom } = asExported(decoded.value, entry)
  return textHash(text) === entry.text ? { text, bom, hash: entry.text, warnings: [] } : null
}

/** A note's text may itself begin with U+FEFF. The manifest's hash tells that apart from a byte order mark. */
function asExported({ text: written, bom }: MarkdownText, entry: ManifestEntry): MarkdownText {
  const text = withOriginalLinks(written, entry.links ?? [])
  const whole = `\ufeff${text}`
  return bom && textHash(whole) === entry.text ? { text: whole, bom: false } : { text, bom }
}
