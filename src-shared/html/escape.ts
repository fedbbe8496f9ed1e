/** Writing text, links and code as Markdown. */

const address = /(https?:\/\/[^\s<>]+)/

const mayBeMarkup = /[\\`*_[<&~%=$#]|^(?:[-+>]|\d+[.)])/m

/** Each pattern starts with the character that it escapes, which lets the engine skip ahead. */
const markup = new RegExp(
  [
    /\\(?=[!-/:-@[-`{-~]|$)|`/,
    /\*(?:(?<! \*)|(?! ))|_(?:(?<![\p{L}\p{N}]_)|(?![\p{L}\p{N}]))/u,
    /\[(?:(?=\[|\^|[ xX]\]|[^[\]]{0,999}\][(:[])|(?<=\[\[))/,
    /<(?=[a-zA-Z/!?])|&(?=#?\w{1,32};)|~(?=~)|%(?=%)|=(?:(?<! =)(?==)|(?==\S))/,
    /\$(?=\$|[^\s$](?:[^$]{0,999}[^\s$])?\$(?!\d))/,
    /#(?<=(?:^|\s)#)(?=\d*[\p{L}_/-])/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
)

function escapeInline(text: string): string {
  return text.replace(markup, '\\$&')
}

/** Escapes only what Markdown would read as markup, so that `snake_case`, `[1]` and `2 * 3` stay as they are. */
export function escapeMarkdown(text: string): string {
  if (!mayBeMarkup.test(text)) return text
  const escaped = text.includes('://')
    ? text
        .split(address)
        .map((part, index) => (index % 2 === 1 ? part : escapeInline(part)))
        .join('')
    : escapeInline(text)
  return escaped
    .replace(/^(?=[-+](?: |$)|-+ *$|=+ *$|#{1,6}(?: |$)|>)/gm, '\\')
    .replace(/^(\d{1,9})([.)])(?= |$)/gm, '$1\\$2')
}

/** An address as the destination of a link. */
export function linkDestination(url: string): string {
  return url.trim().replace(/[ <>()\t\r\n\\]/g, (character) => {
    return `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
  })
}

/** Markdown as the words of a link: on one line, and with no bracket that would end it. */
export function linkLabel(markdown: string): string {
  const line = markdown.replace(/\s+/g, ' ').trim()
  const tokens = /\\.|`[^`]*`|!\[(?:\\.|[^\]\\])*\]\([^)]*\)|[[\]]|\\$/g
  return line.replace(tokens, (match) => (match.length === 1 ? `\\${match}` : match))
}

export function fenceCode(code: string, language = ''): string {
  let longest = 2
  for (const [run] of code.matchAll(/`{3,}/g)) longest = Math.max(longest, run.length)
  const fence = '`'.repeat(longest + 1)
  const name = language
    .trim()
    .toLowerCase()
    .replace(/[\s`]+/g, '-')
  const info = /^(plain-?text|plain|text|none)$/.test(name) ? '' : name
  return `${fence}${info}\n${code}\n${fence}`
}

export type Alignment = 'left' | 'center' | 'right' | ''

/** A table of cells that are Markdown already. The first row is its head. */
export function markdownTable(
  rows: readonly (readonly string[])[],
  alignments: readonly Alignment[] = [],
): string {
  const width = rows.reduce((max, row) => Math.max(max, row.length), 0)
  const line = (cell: (column: number) => string): string =>
    `| ${Array.from({ length: width }, (_, column) => cell(column)).join(' | ')} |`
  const rules = { left: '---', center: ':---:', right: '---:', '': '---' }
  const lines = rows.map((row) =>
    line((column) =>
      (row[column] ?? '')
        .trim()
        .replaceAll('|', '\\|')
        .replace(/ *\n\s*/g, '<br>'),
    ),
  )
  lines.splice(
    1,
    0,
    line((column) => rules[alignments[column] ?? '']),
  )
  return lines.join('\n')
}
