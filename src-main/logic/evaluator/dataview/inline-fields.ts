/** Dataview's fields in a note's text: `key:: value` as a whole line, and `[key:: value]` or `(key:: value)` anywhere. */

import { noteFieldsMax } from '../../../../src-shared/markdown/limits.ts'
import { type Parse, parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { fieldsIn } from '../../../../src-shared/tasks/fields.ts'

/** The value is as it is written. */
export type InlineField = readonly [key: string, value: string]

/** In UTF-16 units. What is longer is prose. */
export const fieldKeyLengthMax = 200

/** A task keeps its fields to itself. */
const withoutFields = new Set([
  'FrontMatter',
  'FencedCode',
  'CodeBlock',
  'LongCode',
  'MathBlock',
  'Task',
])

/** The first `count` fields of the note, in the order of the text. */
export function inlineFieldsOf(
  text: string,
  parse: Parse = parseMarkdown,
  count = noteFieldsMax,
): InlineField[] {
  if (!text.includes('::')) return []
  const parts: string[] = []
  let end = 0
  parse(text).iterate({
    enter: ({ name, type, from, to }) => {
      if (!withoutFields.has(name)) return type.is('BlockContext')
      const part = text.slice(end, from)
      if (part.includes('::')) parts.push(part)
      end = to
      return false
    },
  })
  return eachField([...parts, text.slice(end)])
    .take(count)
    .toArray()
}

function* eachField(parts: readonly string[]): Generator<InlineField> {
  for (const part of parts) {
    for (const [line] of part.matchAll(/[^\r\n]+/g)) {
      if (!line.includes('::')) continue
      const fields = bracketedFieldsIn(line)
      yield* fields.length > 0 ? fields : wholeLineField(line)
    }
  }
}

/** Of the same length, without inline code and escaped signs. */
function maskCode(line: string): string {
  return line.replace(/\\.|`[^`]*`/g, (hidden) => '\0'.repeat(hidden.length))
}

export function bracketedFieldsIn(line: string): InlineField[] {
  return placedFieldsIn(line).map(({ field }) => field)
}

/** For showing: `[key:: value]` as `key: value`, and `(key:: value)` as its value, as in Dataview. A task's dates and rule stay, for the window to draw. */
export function withReadableFields(line: string): string {
  if (!line.includes('::')) return line
  const { due, scheduled, start, created, done, cancelled, rule } = fieldsIn(line)
  const drawn = [due, scheduled, start, created, done, cancelled, rule]
  let shown = ''
  let end = 0
  for (const { field, from, to } of placedFieldsIn(line)) {
    const [key, value] = field
    const space = from > 0 && from === end ? ' ' : ''
    const readable = line[from] === '[' ? `${key}: ${value}` : value
    const isDrawn = drawn.some((each) => each?.from === from && each.to === to)
    shown += line.slice(end, from) + space + (isDrawn ? line.slice(from, to) : readable)
    end = to
  }
  return shown + line.slice(end)
}

/** `from` and `to` include the brackets. */
interface PlacedField extends Span {
  readonly field: InlineField
}

function placedFieldsIn(line: string): PlacedField[] {
  if (!line.includes('::')) return []
  const signs = maskCode(line)
  const closings = closingsIn(signs)
  const fields: PlacedField[] = []
  const opening = /[[(]([^[\]()]*?)::/g
  for (let found = opening.exec(signs); found !== null; found = opening.exec(signs)) {
    const to = closings.get(found.index)
    const key = withoutEmphasis(line.slice(found.index + 1, opening.lastIndex - 2))
    if (to === undefined || key === '') continue
    const value = line.slice(opening.lastIndex, to).trim()
    fields.push({ field: [key, value], from: found.index, to: to + 1 })
    opening.lastIndex = to
  }
  return fields
}

/** The offset of the closing bracket, by that of the opening one. */
function closingsIn(line: string): ReadonlyMap<number, number> {
  const closings = new Map<number, number>()
  const square: number[] = []
  const round: number[] = []
  for (const { 0: sign, index } of line.matchAll(/[[\]()]/g)) {
    const open = sign === '[' || sign === ']' ? square : round
    if (sign === '[' || sign === '(') open.push(index)
    else closings.set(open.pop() ?? -1, index)
  }
  return closings
}

/** The marks of quotes, lists and headings stand before the key. */
const lineKey =
  /^(?:[\s>]*\d+[.)]\s)?[^\p{L}\p{N}_]*([\p{L}\p{N}_][\p{L}\p{M}\p{N}\p{Extended_Pictographic}\s_/-]*)[*~]*\s*$/u

function wholeLineField(line: string): InlineField[] {
  const separator = maskCode(line).indexOf('::')
  if (separator < 0 || separator > fieldKeyLengthMax) return []
  const before = line.slice(0, separator)
  const key = withoutEmphasis(lineKey.exec(before)?.[1] ?? '')
  const after = line.slice(separator + 2).trimEnd()
  // People hide a field in a comment.
  const value = before.includes('%%') && after.endsWith('%%') ? after.slice(0, -2) : after
  // In `**Key::** value`, the bold ends behind the colons.
  const isStillBold = before.split('**').length === 2 && value.startsWith('**')
  return key === '' ? [] : [[key, value.slice(isStillBold ? 2 : 0).trim()]]
}

function withoutEmphasis(key: string): string {
  return key.length > fieldKeyLengthMax ? '' : key.trim().replace(/^(\*\*|__|\*)(.+)\1$/, '$2')
}
