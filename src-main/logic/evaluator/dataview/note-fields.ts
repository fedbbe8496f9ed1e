/** The fields of notes and tasks, as values. Each note and task is read once for each version. */

import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { fieldsIn } from '../../../../src-shared/tasks/fields.ts'
import { is, isList, type Link, linkPath, readLink, type Value, type VaultFile } from '../values.ts'
import { bracketedFieldsIn, type InlineField } from './inline-fields.ts'
import { wikiLink } from './parse-expression.ts'
import { tag } from './parse-query.ts'
import type { QueriedTask } from './queried-task.ts'
import { readDuration, readQueryDate } from './time.ts'

type Fields = ReadonlyMap<string, Value>
type Entry = readonly [key: string, value: Value]

const known = new WeakMap<object, Fields>()

export function fieldsOfNote(file: VaultFile): Fields {
  const { annotations, properties } = file
  const cached = known.get(annotations)
  if (cached !== undefined) return cached
  const inFrontMatter = Array.from(properties.entries, ([key, value]): Entry => {
    const written = key.toLowerCase() === 'tags' ? annotations.writtenTags : null
    return [key, fromProperty(written ?? value)]
  })
  const fields = mergeEntries([...inFrontMatter, ...entriesOf(annotations.fields, file)])
  known.set(annotations, fields)
  return fields
}

/** Without those that depend on the note's name. */
export function fieldsOfTask(task: QueriedTask, file: VaultFile): Fields {
  const cached = known.get(task)
  if (cached !== undefined) return cached
  const { text, status } = task
  const line = text.replaceAll('\n', ' ')
  const fields = mergeEntries(entriesOf(bracketedFieldsIn(line), file))
  if (task.due !== null && !fields.has('due')) fields.set('due', readQueryDate(task.due))
  const { done: completion, created, start, scheduled } = fieldsIn(line)
  for (const [key, field] of Object.entries({ completion, created, start, scheduled })) {
    if (field !== null && !fields.has(key)) fields.set(key, readQueryDate(field.date))
  }
  if (task.doneOn && !fields.has('completion')) fields.set('completion', readQueryDate(task.doneOn))
  // The line 0 would count as no parent.
  if (task.parent !== null) fields.set('parent', task.parent || true)
  const builtIn = {
    text,
    status,
    task: true,
    checked: status !== ' ',
    completed: status === 'x' || status === 'X',
    fullyCompleted: task.isFullyCompleted,
    line: task.line,
    tags: [...new Set(task.tags)].map((name) => `#${name}`),
    outlinks: (text.match(new RegExp(wikiLink, 'g')) ?? []).map((link) => readLink(link, file)),
  }
  for (const [key, value] of Object.entries(builtIn)) fields.set(key, value)
  known.set(task, fields)
  return fields
}

/** From the file itself, its path finds it also if another import has the same one. */
export function linkToFile(file: VaultFile, heading: string | null = null): Link {
  const name = linkPath(file)
  const anchor = heading?.replace(/[[\]|#^]/g, ' ')
  const written = anchor ? `[[${name}#${anchor}]]` : `[[${name}]]`
  const label = anchor ? `${file.name} > ${heading}` : file.name
  return { kind: 'link', form: 'wiki', name, label, written, from: file }
}

function entriesOf(fields: readonly InlineField[], file: VaultFile): Entry[] {
  return fields.map(([key, text]) => [key, readInlineValue(text, file)])
}

/** A repeated key has a list. Each key also has a simple name, unless another key is written so. */
function mergeEntries(entries: readonly Entry[]): Map<string, Value> {
  const keys = new Set(entries.map(([key]) => key))
  const lists = new Map<string, Value[]>()
  for (const [key, value] of entries) {
    const simple = simpleName(key)
    for (const name of simple === '' || keys.has(simple) ? [key] : [key, simple])
      pushTo(lists, name, value)
  }
  return new Map(
    Array.from(lists, ([key, list]) => [key, list.length > 1 ? list : (list[0] ?? null)]),
  )
}

function simpleName(key: string): string {
  return key
    .toLowerCase()
    .replace(/\s+/g, '-')
    .replace(/[^\p{L}\p{M}\p{N}\p{Extended_Pictographic}_-]/gu, '')
}

/** Dataview also reads durations and months in front matter, and has no type for tags. */
function fromProperty(value: Value): Value {
  if (typeof value === 'string') return readQueryDate(value) ?? readDuration(value) ?? value
  if (isList(value)) return value.map(fromProperty)
  if (is(value, 'tag')) return value.text
  if (!is(value, 'object')) return value
  const entries = Array.from(value.entries, ([key, item]): Entry => [key, fromProperty(item)])
  return { kind: 'object', entries: new Map(entries) }
}

/** An item of a list with the comma behind it. Commas in links and quotes separate nothing. */
const listItem = /\s*(!?\[\[[^[\]]*\]\]\s*|"(?:[^"\\]|\\.)*"\s*|[^,\s][^,]*)(?:,|$)/y
/** In UTF-16 units. A longer value is text. */
const typedLengthMax = 32_768

function readInlineValue(text: string, file: VaultFile): Value {
  if (text === '') return null
  if (text.length > typedLengthMax) return text
  const single = readItem(text, file)
  if (single !== undefined) return single
  const items: Value[] = []
  for (listItem.lastIndex = 0; listItem.lastIndex < text.length;) {
    const item = readItem(listItem.exec(text)?.[1]?.trim() ?? '', file)
    if (item === undefined) return text
    items.push(item)
  }
  return items
}

const wholeTag = new RegExp(`^${tag.source}$`, 'u')

/** Undefined: it is plain text. */
function readItem(text: string, file: VaultFile): Value | undefined {
  if (/^-?\d+(?:\.\d+)?$/.test(text))
    // A long id would lose its last digits.
    return Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER ? Number(text) + 0 : text
  if (/^(?:true|false)$/i.test(text)) return text.toLowerCase() === 'true'
  if (text === 'null') return null
  if (wholeTag.test(text)) return text
  if (/^"(?:[^"\\]|\\.)*"$/.test(text)) return text.slice(1, -1).replace(/\\(["\\])/g, '$1')
  // In a table, the bar before a link's label is escaped.
  const link = readLink(text.replace('\\|', '|'), file)
  return link ?? readQueryDate(text) ?? readDuration(text) ?? undefined
}
