/**
 * A shortcut to the plain text of everyday Markdown, several times faster than a parse, for the titles and previews of ten thousand
 * notes. It accepts only forms that can be read in one way, and leaves all others to the parser. A test compares the two.
 */

const signs = String.raw`\\&\x60<*_~=[\]$%^|`
const words = `[^${signs}]`
const inline = new RegExp(
  [
    String.raw`(?<!\x60)\x60([^\x60]+)\x60(?!\x60)`,
    String.raw`(?<![^\s(])(\*\*?|__?|~~|==)(?=[\p{L}\d])(${words}+)(?<=[\p{L}\d.:!?])\2(?![^\s.,;:!?)])`,
    String.raw`!?\[([^[\]]*)\]\([^\s()<>\\\x60]+\)`,
    String.raw`(!?)\[\[(?=[^\s#|])([^[\]|\\]+)(?:\|([^[\]]+))?\]\]`,
    // Signs that mean nothing where they stand.
    String.raw`((?<=[\p{L}\d])_(?=[\p{L}\d])|(?<!=)=(?!=)|(?<!%)%(?!%)|&(?= )|(?<= )[*<](?= ))`,
    `[${signs}]`,
  ].join('|'),
  'gu',
)
const anySign = new RegExp(`[${signs}]`)
/** Marks right behind an address are part of it. */
const markedAddress = /(?<!\]\()(?:https?:\/\/|www\.)\S*(?:[\x60*~[]|\([_=])/

/** Whether the source has no inline markup, so that no later line can change its words. */
export function isLiteral(source: string): boolean {
  return !anySign.test(source)
}

/** Null if the line needs the parser. */
function simpleInline(line: string): string | null {
  if (!anySign.test(line)) return line
  if (markedAddress.test(line)) return null
  let plain = ''
  let at = 0
  for (;;) {
    inline.lastIndex = at
    const found = inline.exec(line)
    if (found === null) return plain + line.slice(at)
    const [, code, , emphasized, label, embed, name, wikiLabel, sign] = found
    const inner =
      label === undefined ? (code ?? emphasized ?? wikiLabel ?? name ?? sign) : simpleInline(label)
    const displayText = embed === '!' ? '' : (inner ?? null)
    if (displayText === null) return null
    plain += line.slice(at, found.index) + displayText
    at = found.index + found[0].length
  }
}

const lead = /^(?:(#{1,6} )|> |([ \t]*)([-*+]|\d{1,2}[.)]) (?:\[[ xX]\] )?)?/
/** What follows a lead must not begin a block of its own. */
const blockStart = /^(?:[\s>+=-]|#+(?:\s|$)|\d+[.)](?:\s|$)|:?-|\[.\](?:\s|$))/
const lineEnd = /\r\n?|\n|$/g
/** A longer line, in UTF-16 units, is left to the parser. */
const lineLengthMax = 2_048

/**
 * The plain text of whole lines from `start`, until `isEnough` or the end of the text. It equals the parser's but for white space.
 * Null if the lines need the parser.
 */
export function simplePlainText(
  text: string,
  start: number,
  isEnough: (plain: string, end: number) => boolean,
): string | null {
  const reader = new LineReader()
  let plain = ''
  for (let from = start; from < text.length && !isEnough(plain, from); from = lineEnd.lastIndex) {
    lineEnd.lastIndex = from
    const to = lineEnd.exec(text)?.index ?? text.length
    const line = to - from > lineLengthMax ? null : reader.read(text.slice(from, to).trimEnd())
    if (line === null) return null
    plain += `${line}\n`
  }
  return plain
}

class LineReader {
  #last: 'break' | 'paragraph' | 'quote' | 'item' | 'code' = 'break'
  /** Of the last item, while its list may go on. */
  #itemIndent: number | null = null
  #isOrdered = false

  read(line: string): string | null {
    if (this.#last === 'code') return /^ {0,3}`{3,}$/.test(line) ? this.#endBlock() : line
    if (line === '') {
      this.#last = 'break'
      return ''
    }
    if (/^(?:-{3,}|\*{3,})$/.test(line)) return this.#endBlock()
    if (/^`{3,}[ \t]*ad-/.test(line)) return null
    if (/^```[^`]*$/.test(line)) {
      this.#last = 'code'
      return ''
    }
    const unindented = line.trimStart()
    if (unindented !== line && !anySign.test(line) && !blockStart.test(unindented)) {
      // Code or a paragraph: the words are the same.
      this.#last = 'paragraph'
      this.#itemIndent = null
      return line
    }
    const [marks = '', heading, indent = '', bullet] = lead.exec(line) ?? []
    const rest = line.slice(marks.length)
    if (blockStart.test(rest) || (heading !== undefined && rest.endsWith('#'))) return null
    if (heading !== undefined) this.#endBlock()
    else if (bullet !== undefined) {
      if (!this.#consumeItem(indent.replaceAll('\t', '    ').length, bullet)) return null
    } else {
      this.#last = marks === '' ? 'paragraph' : 'quote'
      this.#itemIndent = null
    }
    return simpleInline(rest)
  }

  #endBlock(): '' {
    this.#last = 'break'
    this.#itemIndent = null
    return ''
  }

  /** False if the line may be code, or the rest of a paragraph. */
  #consumeItem(indent: number, bullet: string): boolean {
    const above = this.#itemIndent
    const isInside =
      above !== null && (indent === above || (indent <= above + 4 && indent > above + 1))
    const mayStart = this.#last === 'break' || /^(?:\D|1\D)/.test(bullet)
    const goesOn = indent === above && this.#isOrdered
    this.#isOrdered = bullet.length > 1
    this.#last = 'item'
    this.#itemIndent = indent
    return (indent === 0 || (isInside && indent <= 4)) && (mayStart || goesOn)
  }
}
