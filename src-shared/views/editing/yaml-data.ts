/** YAML as plain data, and plain data as YAML. */

import { parseDocument, stringify, visit } from 'yaml'
import { isFields } from '../../basics/json.ts'
import { baseLengthMax } from '../../ipc/views.ts'
import { isNestedDeeper } from '../../markdown/yaml/depth.ts'
import { withoutLoneCr } from '../../markdown/yaml/values.ts'
import { yamlDepthMax } from '../limits.ts'

/** A key whose value is undefined is absent. */
export type Fields = Readonly<Record<string, unknown>>

/** Empty for anything but a map. */
export function fieldsIn(value: unknown): Fields {
  return isFields(value) ? value : {}
}

/** A single value counts as a list of one. */
export function itemsIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : value === undefined || value === null ? [] : [value]
}

export function keysOf(fields: Fields): readonly string[] {
  return Object.keys(fields).filter((key) => fields[key] !== undefined)
}

export function fieldOf(fields: Fields, key: string): unknown {
  return Object.hasOwn(fields, key) ? fields[key] : undefined
}

/** The order of keys does not count. */
export function isSameData(one: unknown, other: unknown): boolean {
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSameData(item, other[at]))
  if (!isFields(one) || !isFields(other)) return Object.is(one, other)
  const keys = keysOf(one)
  return (
    keys.length === keysOf(other).length &&
    keys.every((key) => isSameData(one[key], fieldOf(other, key)))
  )
}

/** Null if the text is not YAML, or not a map. An empty text is an empty map. */
export function readData(text: string): Fields | null {
  const source = withoutLoneCr(text)
  if (source.length > baseLengthMax || isNestedDeeper(source, yamlDepthMax)) return null
  try {
    const document = parseDocument(source, { logLevel: 'silent' })
    if (document.errors.length > 0) return null
    // YAML takes the start of `!done` for a tag. A view reads it as the expression that was meant.
    visit(document, {
      Scalar: (_key, node) => {
        const [from = 0, to = 0] = node.range ?? []
        if (node.tag?.startsWith('!'))
          node.value = source.slice(source.lastIndexOf(node.tag, from), to).trim()
      },
    })
    const data: unknown = document.toJS() ?? {}
    JSON.stringify(data) // throws if an alias stands inside its own anchor
    return isFields(data) ? data : null
  } catch {
    return null // too many aliases
  }
}

/** The line of the first syntax error, counted from 1. Null if there is none, or the text is beyond the limits. */
export function invalidLine(text: string): number | null {
  const source = withoutLoneCr(text)
  if (source.length > baseLengthMax || isNestedDeeper(source, yamlDepthMax)) return null
  const [error] = parseDocument(source, { logLevel: 'silent' }).errors
  if (error === undefined) return null
  // What is left open is noticed only at the end of the text.
  return source.trimEnd().slice(0, error.pos[0]).split('\n').length
}

/** Whether the value is written as an indented block. */
export function isBlock(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : isFields(value) && keysOf(value).length > 0
}

const unprintable = /[\p{Cc}\u2028\u2029\ufeff\ufffe\uffff]/gu

function quote(text: string): string {
  const escapeSign = (sign: string) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`
  return JSON.stringify(text).replace(unprintable, escapeSign)
}

/** Always one line, which never looks like a Markdown fence. `isInFlow`: between brackets or braces. */
export function inlineText(value: unknown, isInFlow = false): string {
  if (Array.isArray(value)) return `[${value.map((item) => inlineText(item, true)).join(', ')}]`
  if (isFields(value)) {
    const pair = (key: string) => `${inlineText(key, true)}: ${inlineText(value[key], true)}`
    return `{${keysOf(value).map(pair).join(', ')}}`
  }
  if (typeof value !== 'string') return stringify(value ?? null).trimEnd()
  const isRisky =
    value.search(unprintable) >= 0 ||
    !/^(?![`~]|---|\.\.\.|%)/.test(value) ||
    (isInFlow && /[[\]{},:]/.test(value))
  const text = isRisky ? '' : stringify(value, { lineWidth: 0, blockQuote: false }).slice(0, -1)
  return text === '' || text.includes('\n') ? quote(value) : text
}

/** `newline` is a line end with the indentation of the text's first line. */
export function blockText(value: unknown, newline: string): string {
  if (!isBlock(value)) return inlineText(value)
  if (Array.isArray(value)) return value.map((item) => itemText(item, newline)).join(newline)
  const fields = fieldsIn(value)
  return keysOf(fields)
    .map((key) => `${inlineText(key)}:${valueText(fields[key], newline)}`)
    .join(newline)
}

export function itemText(item: unknown, newline: string): string {
  return `- ${blockText(item, `${newline}  `)}`
}

/** What follows a key's colon. */
export function valueText(value: unknown, newline: string): string {
  return (isBlock(value) ? `${newline}  ` : ' ') + blockText(value, `${newline}  `)
}
