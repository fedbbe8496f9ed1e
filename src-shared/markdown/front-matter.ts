/**
 * Parses front matter. Each key is parsed separately, because users write invalid YAML (`up: [[A]], [[B]]`) and one bad key must
 * not hide the others. Quoted values, blocks and lists follow YAML. Other values are plain text, so that `1.50` and `null` can be
 * titles.
 */
import { isScalar, isSeq, parseDocument } from 'yaml'

export interface FrontMatter {
  /** Offset of the text after the front matter. */
  readonly end: number
  readonly fields: readonly Field[]
}

interface Field {
  readonly key: string
  /** From the key to the next one, without line ends. */
  readonly lines: readonly string[]
  /** The text after the colon. */
  readonly head: string
}

/** In UTF-16 units. Front matter that is not closed within this length counts as ordinary text. */
export const frontMatterLengthMax = 20_000

/** UTF-16 units of YAML that one look-up parses, because every device derives every note's title. Beyond it, values are plain text. */
export const yamlLengthMax = 4_096
/** The same for a look-up of one text, such as the title. */
export const yamlTextLengthMax = 1_024
/** A value with more signs of structure is plain text too. Without such limits, yaml 2.9.1 has aborted Node 20.20. */
export const structureSignsMax = 64
const structureSigns = /[[{]|[-?:](?=[\s,\]}])/g
/** What the shortest value counts as. */
const yamlLengthMin = 128

/** Old files, and some programs still, end their lines with CR alone. */
const lineEnd = /\r\n?|\n/g
const opening = /^---[ \t]*(?:\r\n?|\n)/
const closing = /^(?:---|\.\.\.)[ \t]*$/
/** The repetitions are bounded to avoid quadratic time on a line full of spaces. */
const keyLine = /^(["']?)([^\s"'#:-][^:]{0,200}?)\1[ \t]{0,80}:(?:[ \t](.*))?$/s

/** Null if the text has no front matter. */
export function frontMatterOf(text: string): FrontMatter | null {
  if (!text.startsWith('---')) return null
  const begin = opening.exec(text.slice(0, frontMatterLengthMax))?.[0].length
  if (begin === undefined) return null
  const fields: { key: string; head: string; lines: string[] }[] = []
  for (let from = begin; from < Math.min(text.length, frontMatterLengthMax); ) {
    lineEnd.lastIndex = from
    const found = lineEnd.exec(text)
    const end = found === null ? text.length : lineEnd.lastIndex
    const line = text.slice(from, found?.index)
    if (closing.test(line)) return { end, fields }
    const [, , key, head = ''] = keyLine.exec(line) ?? []
    if (key !== undefined) fields.push({ key: key.toLowerCase(), head: head.trim(), lines: [line] })
    // Text before the first key means that this is a paragraph between two horizontal rules.
    else if (fields.length === 0 && /^[^#]/.test(line.trim())) return null
    else if (/^(?:\s|-(?:\s|$)|[\]}]|$)/.test(line)) fields.at(-1)?.lines.push(line)
    from = end
  }
  return null
}

/** The first non-empty string value among these keys. Lists are ignored. */
export function textUnder(matter: FrontMatter, ...keys: readonly string[]): string | null {
  for (const value of valuesOf(matter, keys, yamlTextLengthMax)) {
    if (typeof value === 'string' && value.trim() !== '') return value
  }
  return null
}

/** The items of all these keys. A string value is split at commas and before each `#`. */
export function listUnder(matter: FrontMatter, ...keys: readonly string[]): readonly string[] {
  const items = [...valuesOf(matter, keys, yamlLengthMax)].flatMap((value) =>
    typeof value === 'string' ? value.split(/,|\s(?=#)/) : value,
  )
  return items.map((item) => item.trim()).filter((item) => item !== '')
}

/** The name of each property, in the case in which it is written. */
export function namesIn({ fields }: FrontMatter): readonly string[] {
  return fields.map(({ key, lines }) => keyLine.exec(lines[0] ?? '')?.[2] ?? key)
}

/** The value of this key, or the items of its list. */
export function valuesUnder(matter: FrontMatter, key: string): readonly string[] {
  return [...valuesOf(matter, [key], yamlLengthMax)].flat()
}

type Value = string | readonly string[]
/** `readYaml` within the limit. */
type Parse = (text: string) => Value | null

function* valuesOf(
  { fields }: FrontMatter,
  keys: readonly string[],
  lengthMax: number,
): Generator<Value> {
  let length = 0
  const parse: Parse = (text) => {
    length += Math.max(yamlLengthMin, text.length)
    return length > lengthMax ? null : readYaml(text)
  }
  for (const key of keys) {
    for (const field of fields) if (field.key === key) yield readField(field, parse)
  }
}

const block = /^[|>][+-]?[1-9]?[+-]?(?:[ \t]+#.*)?$/

function readField({ head, lines }: Field, parse: Parse): Value {
  const readItems = (items: readonly string[]) => items.map((item) => readItem(item, parse))
  const rest = lines.slice(1)
  if (head === '' && rest.some((line) => /^\s*-(?:\s|$)/.test(line)))
    return readItems(itemsOf(rest))
  if (/^["'[]/.test(head) || block.test(head)) {
    // Users often leave a closing bracket unindented, which YAML does not allow.
    const more = rest.map((line) => line.replace(/^[\]}]/, ' $&')).join('\n')
    const read = parse(`value: ${head}\n${more}\n`)
    if (read !== null) return read
    if (/^\[[^[\]]*\]$/.test(head)) return readItems(head.slice(1, -1).split(','))
  }
  return [head, ...rest.map((line) => line.trim())].join(' ').trim()
}

/** Each item is parsed separately: in YAML `- #tag` is a comment and `- @home` an error. */
function itemsOf(lines: readonly string[]): readonly string[] {
  const items: string[] = []
  for (const line of lines) {
    const item = /^\s*-(?:\s+(.*))?$/.exec(line)
    if (item !== null) items.push(item[1] ?? '')
    else if (items.length > 0) items.push(`${items.pop()} ${line.trim()}`)
  }
  return items
}

function readItem(item: string, parse: Parse): string {
  const bare = item.trim()
  if (/^(?:"[^"\\]*"|'[^']*')$/.test(bare)) return bare.slice(1, -1)
  const read = /^["']/.test(bare) ? parse(`value: ${bare}\n`) : null
  return typeof read === 'string' ? read : bare
}

function isWithinYamlLimits(text: string): boolean {
  return (
    text.length <= yamlLengthMax && (text.match(structureSigns)?.length ?? 0) <= structureSignsMax
  )
}

/** Null unless the value is a valid string or list of strings. Scalars are not converted. */
function readYaml(text: string): Value | null {
  if (!isWithinYamlLimits(text)) return null
  const document = parseDocument(text, {
    schema: 'failsafe',
    logLevel: 'silent',
    prettyErrors: false,
  })
  if (document.errors.length > 0) return null
  // Not by `toJS`, which throws at an alias although `errors` is empty (yaml 2.9.1).
  const value = document.get('value', true)
  if (isScalar(value)) return String(value.value)
  const isList = isSeq(value) && value.items.every(isScalar)
  return isList ? value.items.map(String) : null
}

/** Whether the entries of front matter are valid YAML together. If they are too long for that, each is judged alone. */
export function areValidYaml(entries: readonly string[]): boolean {
  const whole = entries.join('')
  const keys = entries.flatMap((entry) => /^(["']?)([^\s#].*?)\1\s*:\s/.exec(entry)?.[2] ?? [])
  if (new Set(keys).size < keys.length) return false
  const hasAnchor = ([, name]: RegExpMatchArray) => whole.includes(`&${name}`)
  if (![...whole.matchAll(/[:-] +\*([\w-]+)\s*$/gm)].every(hasAnchor)) return false
  return (isWithinYamlLimits(whole) ? [whole] : entries.filter(isWithinYamlLimits)).every(
    (text) =>
      parseDocument(text, { schema: 'failsafe', logLevel: 'silent', prettyErrors: false }).errors
        .length === 0,
  )
}
