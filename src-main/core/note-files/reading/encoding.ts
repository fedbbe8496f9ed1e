import { analyse } from 'chardet'
import iconv from 'iconv-lite'
import { fromUtf8 } from '../../../../src-shared/basics/utf8.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'

export interface DecodedText {
  readonly text: string
  /** The name for users; null: it was UTF-8. */
  readonly encoding: string | null
}

/** Detected by a byte order mark, or by the zeros of ASCII characters. Needs the first few hundred bytes. */
export function wideEncodingOf(bytes: Uint8Array): string | null {
  const [a, b, c, d] = bytes
  if (a === 0xff && b === 0xfe) return c === 0 && d === 0 ? 'UTF-32LE' : 'UTF-16LE'
  if (a === 0xfe && b === 0xff) return 'UTF-16BE'
  if (a === 0 && b === 0 && c === 0xfe && d === 0xff) return 'UTF-32BE'
  const head = bytes.subarray(0, 512)
  if (head.length < 4 || !head.includes(0)) return null
  const zeros = (side: number) => head.filter((byte, at) => byte === 0 && at % 2 === side).length
  const even = zeros(0)
  const odd = zeros(1)
  if (Math.max(even, odd) < Math.max(2, head.length / 8) || Math.min(even, odd) > 0) return null
  return odd > even ? 'UTF-16LE' : 'UTF-16BE'
}

/** Decodes a file in whatever encoding it has, without a byte order mark. Null if it is not text. */
export function decodeText(bytes: Uint8Array, language: string, declared = ''): DecodedText | null {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  const as = (encoding: string) => ({ text: iconv.decode(buffer, encoding), encoding })
  const wide = wideEncodingOf(bytes)
  if (wide !== null) return bytes.length % 2 === 0 ? as(wide) : null
  const utf8 = fromUtf8(bytes)
  // Editors save as UTF-8 and leave the declaration as it was. Text in another encoding is hardly ever valid UTF-8.
  if (utf8 !== null && !/2022/.test(declared))
    return { text: utf8.replace(/^\ufeff/, ''), encoding: null }
  if (/^iso-2022-jp$/i.test(declared))
    return { text: new TextDecoder(declared).decode(bytes), encoding: declared }
  const latin1 = buffer.toString('latin1')
  if (/[^\t-\r\cZ -\xff]|\xff\xfe|\xfe\xff/.test(latin1)) return null
  if (!/^utf/i.test(declared) && iconv.encodingExists(declared)) return as(supersetOf(declared))
  return mostlyUtf8(latin1) ?? as(guessEncoding(buffer, latin1, language))
}

/** A byte that the encoding lacks becomes U+FFFD, which shows a wrong guess. iconv-lite, like a browser, gives a control character for some. */
export function decodeMarkingGaps(bytes: Uint8Array, encoding: string): string {
  return iconv.decode(Buffer.from(bytes), encoding).replace(/[\x80-\x9f]/g, '\ufffd')
}

/** Browsers and editors read these names as the larger Windows encodings. */
function supersetOf(name: string): string {
  if (/^(iso-?8859-1|latin1|(us-)?ascii)$/i.test(name)) return 'Windows-1252'
  return /^iso-?8859-9$/i.test(name) ? 'Windows-1254' : name
}

const utf8Sequence = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}/g

/** UTF-8 into which some Windows-1252 was pasted. Read as the latter, all its accents would be garbled. */
function mostlyUtf8(latin1: string): DecodedText | null {
  const sound = latin1.match(utf8Sequence)?.length ?? 0
  const stray = latin1.replace(utf8Sequence, '').replace(/[^\x80-\xff]/g, '').length
  if (sound === 0 || sound < stray) return null
  const text = latin1.replace(new RegExp(`${utf8Sequence.source}|[\x80-\xff]`, 'g'), (found) =>
    iconv.decode(Buffer.from(found, 'latin1'), found.length > 1 ? 'utf8' : 'windows-1252'),
  )
  return { text, encoding: 'UTF-8 mixed with Windows-1252' }
}

const windowsEncodings: readonly (readonly [RegExp, string])[] = [
  [/^(pl|cs|sk|hu|hr|sl|ro|sq)/, 'Windows-1250'],
  [/^(ru|uk|be|bg|sr|mk)/, 'Windows-1251'],
  [/^el/, 'Windows-1253'],
  [/^(tr|az)/, 'Windows-1254'],
  [/^he/, 'Windows-1255'],
  [/^(ar|fa|ur)/, 'Windows-1256'],
  [/^(lt|lv|et)/, 'Windows-1257'],
  [/^th/, 'Windows-874'],
  [/^ja/, 'Shift_JIS'],
  [/^ko/, 'CP949'],
  [/^zh-(hant|tw|hk|mo)/, 'Big5'],
  [/^zh/, 'GB18030'],
]
const latinEncodings = /^(windows-125[0247]|iso-8859-[129])$/i
const guessedBytesMax = 64 * 1024
/** Below this, chardet's answer is noise. */
const confidenceMin = 30

function guessEncoding(buffer: Buffer, latin1: string, language: string): string {
  const local = windowsEncodings.find(([users]) => users.test(language.toLowerCase()))?.[1]
  const sample = latin1.slice(0, guessedBytesMax)
  const high = sample.replace(/[^\x80-\xff]/g, '').length
  // In Latin scripts, accented letters stand among plain ones. In the others, whole words are made of high bytes.
  const inRuns = sample.match(/[\x80-\xff]{3,}|(?:[\x81-\x9f][@-\xfc]){3,}/g)?.join('').length ?? 0
  const isLatin = inRuns < high / 2
  if (local !== undefined && latinEncodings.test(local) === isLatin) return local
  const guesses = analyse(buffer.subarray(0, guessedBytesMax))
  const guess = guesses.find(({ name }) => {
    if (/^UTF|2022|ASCII/.test(name) || latinEncodings.test(name) !== isLatin) return false
    return iconv.encodingExists(name) && !decodeMarkingGaps(buffer, name).includes('\ufffd')
  })
  if (guess === undefined || (isLatin && (high < 10 || guess.confidence < confidenceMin)))
    return 'Windows-1252'
  return supersetOf(guess.name)
}

export function describeConversion(encoding: string): Message {
  return message('import.converted', 'It was read as {encoding} and converted to UTF-8.', {
    encoding,
  })
}

/** The language for guessing an encoding where the user's is not known. */
export function systemLanguage(): string {
  return Intl.DateTimeFormat().resolvedOptions().locale
}
