/**
 * [I60] Turns a file's bytes into text. A text is what its byte order mark says, and else UTF-8. A declared or chosen encoding counts only
 * for a file that is refused as such, because older encodings accept nearly any bytes.
 */
import iconv from 'iconv-lite'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import type { MarkdownText } from '../markdown-file.ts'

export const utf8 = 'utf-8'

export interface DecodeOptions {
  /** What the file or its server says. Such a text is never refused for a bad byte. */
  readonly declared?: string | null
  readonly chosen?: string | null
  /** Quire wrote the file, so its NULs are a note's. */
  readonly allowsNul?: boolean
}

export interface DecodedText extends MarkdownText {
  readonly encoding: string
  /** Some bytes were not valid in the declared encoding, and have become U+FFFD. */
  readonly hasBadBytes: boolean
}

/** The mark of UTF-32LE begins with that of UTF-16LE, so it comes first. */
const marks = [
  [utf8, [0xef, 0xbb, 0xbf]],
  ['utf-32le', [0xff, 0xfe, 0, 0]],
  ['utf-32be', [0, 0, 0xfe, 0xff]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
] as const

const notUtf8 = message(
  'import.unknown-encoding',
  'It is not text in UTF-8. To read it, choose its encoding.',
)

const hasNul = message(
  'import.encoding-nul',
  'It has NUL characters, so it is not text, or all or part of it is UTF-16. Save it as UTF-8, or choose its encoding.',
)

export const badBytes = message(
  'import.encoding-bad-bytes',
  'Some of its bytes are not valid in the encoding that it declares. They have become “�”.',
)

/** The encoding that a byte order mark names; null without one. */
export function markedEncodingOf(bytes: Uint8Array): string | null {
  return marks.find(([, mark]) => mark.every((byte, at) => bytes[at] === byte))?.[0] ?? null
}

/** The standard name for a label such as `latin1` or `cp1250`; null if there is no such encoding. */
export function encodingNamed(label: string): string | null {
  try {
    return new TextDecoder(label).encoding
  } catch {
    // The web's standard lacks most code pages of DOS.
    return /^cp\d+$/i.test(label) && iconv.encodingExists(label) ? label.toLowerCase() : null
  }
}

export function decodeText(
  bytes: Uint8Array,
  { declared = null, chosen = null, allowsNul = false }: DecodeOptions = {},
): Outcome<DecodedText, Message> {
  const marked = markedEncodingOf(bytes)
  const isText = ({ text }: DecodedText): boolean => allowsNul || !text.includes('\0')
  const own = decodeAs(bytes, marked ?? utf8)
  // ISO-2022-JP has only bytes of ASCII, so UTF-8 would never refuse it.
  const isEscaped = marked === null && declared === 'iso-2022-jp' && bytes.includes(0x1b)
  if (isText(own) && !own.hasBadBytes && !isEscaped) return ok(own)
  if (marked !== null) {
    if (!isText(own)) return fail(markedWithNul)
    return declared === null ? fail(damaged(marked)) : ok(own)
  }
  const stated = declared === null ? null : decodeAs(bytes, declared)
  if (stated !== null && isText(stated)) return ok(stated)
  const refusal = isText(own) ? notUtf8 : hasNul
  if (chosen === null || chosen === utf8 || !mayBeIn(bytes, chosen)) return fail(refusal)
  const other = decodeAs(bytes, chosen)
  if (!isText(other)) return fail(refusal)
  return other.hasBadBytes ? fail(notChosen(chosen)) : ok(other)
}

/** UTF-16 would read any even number of bytes, so it is only for files with NULs, which its spaces and line breaks have. */
export function mayBeIn(bytes: Uint8Array, encoding: string): boolean {
  return encoding.startsWith('utf-16') === bytes.includes(0)
}

/** Never fails: bad bytes become U+FFFD. */
export function decodeAs(bytes: Uint8Array, encoding: string): DecodedText {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  const whole = iconv.decode(buffer, encoding, { stripBOM: false })
  if (!encoding.startsWith('utf-')) {
    // Like a browser, iconv-lite gives a control character for some bytes that an encoding lacks.
    const text = whole.replace(/[\x80-\x9f]/g, '\ufffd')
    return { text, bom: false, encoding, hasBadBytes: text.includes('\ufffd') }
  }
  // A Unicode text may have U+FFFD of its own.
  const hasBadBytes = whole.includes('\ufffd') && !buffer.equals(iconv.encode(whole, encoding))
  // Only the first mark is removed; a second one is text.
  const isMarked = whole.startsWith('\ufeff')
  const text = isMarked ? whole.slice(1) : whole
  return { text, bom: isMarked && encoding === utf8, encoding, hasBadBytes }
}

/** What the report says about a text that is not stored as it came. */
export function describeDecoding({ encoding, hasBadBytes }: DecodedText): readonly Message[] {
  const converted = message(
    'import.converted',
    'It was read as {encoding} and converted to UTF-8.',
    { encoding: displayName(encoding) },
  )
  return [...(encoding === utf8 ? [] : [converted]), ...(hasBadBytes ? [badBytes] : [])]
}

export const markedWithNul = message(
  'import.encoding-marked-nul',
  'It has NUL characters, so it is not text, or a part of it is in another encoding. Remove them, and save it as UTF-8.',
)

function damaged(encoding: string): Message {
  return message(
    'import.encoding-damaged',
    'It begins as {encoding} text, but is damaged or goes on in another encoding. Correct it, and save it as UTF-8.',
    { encoding: displayName(encoding) },
  )
}

function notChosen(encoding: string): Message {
  return message(
    'import.encoding-other',
    'It is not text in UTF-8 or {encoding}. To read it, choose another encoding.',
    { encoding: displayName(encoding) },
  )
}

function displayName(encoding: string): string {
  return encoding.toUpperCase().replace('WINDOWS', 'Windows')
}
