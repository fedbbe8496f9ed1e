/** Keeps out of a preview what is written for programs: Dataview's fields, lines of tags, dates of tasks, and scripts. */
import { fieldsIn } from '../tasks/fields.ts'

// Fields are looked for in plain text, where code has no marks, so `std::cout` must not count.
const key = String.raw`[\p{L}\p{N}_](?:[\p{L}\p{M}\p{N} _/-]{0,60}[\p{L}\p{M}\p{N}_])?`
const value = String.raw`(?:[^()[\]\r\n]|\([^()\r\n]*\)){0,2000}`
const bracketedField = new RegExp(String.raw`([[(])(${key}):: (${value})[\])]`, 'gu')
const lineField = new RegExp(String.raw`^([ \t]*${key})::(?!\S)`, 'gmu')
const tag = /(?<!\S)#\d*[\p{L}_][\p{L}\p{M}\p{N}_/-]*/gu

/** The plain text from its first line that has more than fields and tags. */
export function withoutLeadingFields(plain: string): string {
  if (!plain.includes('::') && !plain.includes('#')) return plain
  for (const { 0: line, index } of plain.matchAll(/\S[^\r\n]*/g))
    if (!hasOnlyFields(line)) return plain.slice(index)
  return ''
}

function hasOnlyFields(line: string): boolean {
  if (line.search(lineField) === 0) return true
  const rest = line.replace(bracketedField, '').replace(tag, '')
  return rest !== line && /^[\s,;|·]*$/.test(rest)
}

/** `key:: value` and `[key:: value]` as `key: value`, and `(key:: value)` as its value, as in Dataview. */
export function withPlainFields(plain: string): string {
  if (!plain.includes('::')) return plain
  return plain
    .replace(bracketedField, (_, bracket: string, name: string, text: string) =>
      bracket === '[' ? `${name}: ${text}` : text,
    )
    .replace(lineField, '$1:')
}

/** How far into a source the tasks of its preview are looked for. UTF-16 units. */
export const taskScanLengthMax = 2_000
const dateOrRule = /\d{4}-\d\d-\d\d|🔁|repeat::/u
const taskLine = /^[ \t>]*(?:[-*+]|\d{1,9}[.)]) +\[.\] (.*)/gmu

/** The plain text of `source` without the dates, rules and other fields of its dated tasks. */
export function withoutTaskDates(plain: string, source: string): string {
  let rest = plain
  for (const [, text = ''] of source.slice(0, taskScanLengthMax).matchAll(taskLine)) {
    if (!dateOrRule.test(rest)) break
    if (!dateOrRule.test(text)) continue
    for (const field of Object.values(fieldsIn(text)))
      if (field !== null) rest = rest.replace(text.slice(field.from, field.to), '')
  }
  return rest
}

const templaterLines = /^<%(?:(?!<%|%>)[\s\S])*%>[ \t]*$/gm
const drawnFence = /^```(?:mermaid|dataviewjs)\s(?:(?!```)[\s\S])*^```/gm

/** The source without Templater's commands on lines of their own, diagrams and Dataview's scripts. */
export function withoutScripts(source: string): string {
  return source.replace(templaterLines, '').replace(drawnFence, '')
}
