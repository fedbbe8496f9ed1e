/**
 * Reads the usual forms of an entry without the YAML library, which would take seconds for 10,000 notes. Returns null for any other
 * form.
 */
import type { Entry, Line } from './entries.ts'
import {
  type Field,
  fieldOf,
  listOf,
  plainScalar,
  trimmedEnd,
  type YamlScalar,
  type YamlValue,
} from './values.ts'

export function usualField(source: string, entry: Entry): Field | null {
  const { nameSpan, colon } = entry
  const name = usualScalar(source.slice(nameSpan.from, nameSpan.to), nameSpan.from)
  const value = name === null || /^(?:---|\.\.\.)/.test(name.text) ? null : usualValue(entry)
  return name && value && fieldOf(name.text, nameSpan, colon, value)
}

function usualValue({ head, below, colon }: Entry): YamlValue | null {
  const lines = below.filter(({ text }) => !/^(?: *$|#)/.test(text))
  if (lines.length > 0) return /^ *$/.test(head) ? usualBlockList(lines) : null
  return /^ *\[/.test(head) ? usualFlowList(head, colon) : usualScalar(head, colon)
}

function usualBlockList(lines: readonly Line[]): YamlValue | null {
  const [first] = lines
  const dash = /^ *-/.exec(first?.text ?? '')?.[0]
  if (first === undefined || dash === undefined) return null
  const items: YamlScalar[] = []
  for (const { from, text } of lines) {
    const isItem = text.startsWith(dash) && text[dash.length] === ' '
    const item = isItem ? usualScalar(text.slice(dash.length), from + dash.length) : null
    if (item === null || item.from === item.to) return null
    items.push(item)
  }
  return listOf(items, false, { from: first.from + dash.length - 1, to: items.at(-1)?.to ?? 0 })
}

const flowItem = / *(?:"[^"]*" *|'[^']*' *|[^ ,[\]{}"'][^,[\]{}]*)(?=[,\]])/y

function usualFlowList(head: string, offset: number): YamlValue | null {
  const start = head.indexOf('[')
  const end = trimmedEnd(head, start, head.length)
  const items: YamlScalar[] = []
  let at = head[start + 1] === ']' ? start + 1 : start
  while (head[at] !== ']') {
    flowItem.lastIndex = at + 1
    const written = flowItem.exec(head)?.[0]
    const item = written === undefined ? null : usualScalar(written, offset + at + 1)
    if (item === null) return null
    items.push(item)
    at = flowItem.lastIndex
  }
  return at + 1 === end ? listOf(items, true, { from: offset + start, to: offset + end }) : null
}

const needsLibrary = /^[,[\]{}#&*!|>'"%@`]|^[-?](?: |$)|:(?: |$)| #|[\t\ufeff]/

/** `written` may have spaces around it. */
export function usualScalar(written: string, offset: number): YamlScalar | null {
  const start = written.search(/[^ ]/)
  if (start < 0) return plainScalar('', offset)
  const source = written.slice(start, trimmedEnd(written, start, written.length))
  const from = offset + start
  if (!/^(?:"[^"\\]*"|'[^']*')$/.test(source))
    return source === '' || needsLibrary.test(source) ? null : plainScalar(source, from)
  const text = source.slice(1, -1)
  const style = source.startsWith('"') ? 'double' : 'single'
  return { kind: 'scalar', style, text, value: text, from, to: from + source.length, mark: null }
}
