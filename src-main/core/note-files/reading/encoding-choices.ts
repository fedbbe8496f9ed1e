/** The encodings that the user is offered for texts and names that are not UTF-8, with samples. Nothing here picks one. */
import iconv from 'iconv-lite'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { msg } from '../../../../src-shared/i18n/translate.ts'
import type { EncodingOffer } from '../../../../src-shared/ipc/imports.ts'
import { decodeAs, encodingNamed, markedEncodingOf, mayBeIn, utf8 } from './encoding.ts'

interface Script {
  readonly label: string
  /** The languages of the systems that use it. */
  readonly languages: RegExp
  /** For texts, that of Windows first. */
  readonly texts: readonly string[]
  /** For the names in a zip, that of Windows' Explorer first. */
  readonly names: readonly string[]
}

const scripts: readonly Script[] = [
  { label: msg('United States'), languages: /^en(-us|$)/, texts: [], names: ['cp437'] },
  {
    label: msg('Western European'),
    languages: /^(en|de|fr|es|pt|it|nl|da|sv|n[bno]|fi|is|ca)\b/,
    texts: ['windows-1252', 'iso-8859-15', 'macintosh', 'cp850'],
    names: ['cp850', 'windows-1252'],
  },
  {
    label: msg('Central European'),
    languages: /^(pl|cs|sk|hu|hr|sl|ro|sq|bs|sr-latn)\b/,
    texts: ['windows-1250', 'iso-8859-2', 'cp852'],
    names: ['cp852', 'windows-1250'],
  },
  {
    label: msg('Cyrillic'),
    languages: /^(ru|uk|be|bg|kk|mk|sr(?!-latn))\b/,
    texts: ['windows-1251', 'koi8-u', 'ibm866'],
    names: ['cp866', 'windows-1251'],
  },
  {
    label: msg('Greek'),
    languages: /^el\b/,
    texts: ['windows-1253', 'iso-8859-7'],
    names: ['cp737'],
  },
  { label: msg('Turkish'), languages: /^(tr|az)\b/, texts: ['windows-1254'], names: ['cp857'] },
  { label: msg('Baltic'), languages: /^(lt|lv|et)\b/, texts: ['windows-1257'], names: ['cp775'] },
  { label: msg('Hebrew'), languages: /^he\b/, texts: ['windows-1255'], names: ['cp862'] },
  { label: msg('Arabic'), languages: /^(ar|fa|ur)\b/, texts: ['windows-1256'], names: ['cp720'] },
  { label: msg('Thai'), languages: /^th\b/, texts: ['windows-874'], names: ['cp874'] },
  { label: msg('Vietnamese'), languages: /^vi\b/, texts: ['windows-1258'], names: ['cp1258'] },
  {
    label: msg('Simplified Chinese'),
    languages: /^zh\b(?!-(hant|tw|hk|mo))/,
    texts: ['gb18030'],
    names: ['gbk'],
  },
  {
    label: msg('Traditional Chinese'),
    languages: /^zh-(hant|tw|hk|mo)/,
    texts: ['big5'],
    names: ['big5'],
  },
  {
    label: msg('Japanese'),
    languages: /^ja\b/,
    texts: ['shift_jis', 'euc-jp'],
    names: ['shift_jis'],
  },
  { label: msg('Korean'), languages: /^ko\b/, texts: ['euc-kr'], names: ['cp949'] },
  { label: msg('Unicode'), languages: /^$/, texts: ['utf-16le', 'utf-16be'], names: [] },
]

export const excerptBytesMax = 80
/** An offer shows a line of this many files. */
export const excerptsMax = 3
/** How much of a long line is shown before its first byte that is not ASCII. */
const leadBytesMax = 30

/** The standard name of an encoding that a request gives. */
export function checkEncoding(label: string): Outcome<string, string> {
  const encoding = encodingNamed(label)
  return encoding === null
    ? fail('encoding: expected a supported encoding, such as windows-1250 or gb18030')
    : ok(encoding)
}

export function isCodePage(name: string): boolean {
  return scripts.some(({ names }) => names.includes(name))
}

/** The first line in which encodings differ. Null: the file has a byte order mark, so no choice counts for it. */
export function excerptOf(bytes: Uint8Array): Uint8Array | null {
  if (markedEncodingOf(bytes) !== null) return null
  const isLineEnd = (byte: number): boolean => byte === 0x0a || byte === 0x0d
  // These are copies, because a view would keep the whole file in memory.
  if (bytes.includes(0)) return Uint8Array.from(bytes.subarray(0, excerptBytesMax))
  const first = bytes.findIndex((byte) => byte >= 0x80)
  if (first < 0) return null
  const lead = bytes.subarray(Math.max(0, first - leadBytesMax), first)
  const start = first - lead.length + lead.findLastIndex(isLineEnd) + 1
  const excerpt = Uint8Array.from(bytes.subarray(start, start + excerptBytesMax))
  const end = excerpt.findIndex(isLineEnd)
  return end < 0 ? excerpt : excerpt.slice(0, end)
}

/** Whether an offer would gain by one more excerpt. Those with NULs count separately, because other encodings are offered for them. */
export function isNewExcerpt(known: readonly Uint8Array[], excerpt: Uint8Array): boolean {
  const alike = known.filter((each) => each.includes(0) === excerpt.includes(0))
  return alike.length < excerptsMax && alike.every((each) => Buffer.compare(each, excerpt) !== 0)
}

/** The encodings that can read one of the excerpts, and the chosen one. Those of the user's language come first. */
export function offerEncodings(
  use: 'texts' | 'names',
  excerpts: readonly Uint8Array[],
  language: string,
  given: string | null,
): EncodingOffer {
  // Choosing UTF-8 takes a choice back.
  const chosen = given === utf8 ? null : given
  const isOwn = ({ languages }: Script): boolean => languages.test(language.toLowerCase())
  const listed = [...scripts.filter(isOwn), ...scripts.filter((script) => !isOwn(script))].flatMap(
    (script) => script[use].map((name) => ({ name, label: script.label })),
  )
  if (chosen !== null && listed.every(({ name }) => name !== chosen))
    listed.push({ name: chosen, label: msg('Other') })
  const choices = listed.flatMap(({ name, label }) => {
    const lines = excerpts.filter((each) => mayBeIn(each, name)).map((each) => lineOf(each, name))
    const isOffered = name === chosen || lines.some((line) => !line.includes('\ufffd'))
    return isOffered ? [{ name, label, sample: lines.join('\n') }] : []
  })
  return { used: chosen ?? '', isSure: chosen !== null, choices }
}

function lineOf(excerpt: Uint8Array, encoding: string): string {
  // An excerpt may end within a character, which a stream's decoder holds back.
  const text =
    excerpt.length < excerptBytesMax
      ? decodeAs(excerpt, encoding).text
      : iconv.getDecoder(encoding as 'utf8').write(Buffer.from(excerpt))
  return text
    .replace(/\s+/g, ' ')
    .replace(/\p{Cc}/gu, '\ufffd')
    .trim()
}

/** Orders an offer where the user's language is not known. */
export function systemLanguage(): string {
  return Intl.DateTimeFormat().resolvedOptions().locale
}
