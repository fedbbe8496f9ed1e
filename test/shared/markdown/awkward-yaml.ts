/** Front matter with awkward names and values, and what the `yaml` package makes of it. */
import * as fc from 'fast-check'
import { isMap, parseDocument } from 'yaml'
import type { YamlValue } from '../../../src-shared/markdown/yaml/values.ts'

const pieces = [
  'a',
  'b',
  'tags',
  'Größe',
  '日本',
  '😀',
  'two words',
  'http://x.org/a#b',
  'C:\\x',
  '10:30',
  '1',
  '2.50',
  '007',
  '0x1F',
  '0o7',
  '1e3',
  '.inf',
  '-',
  'true',
  'True',
  'null',
  '~',
  'no',
  '2025-06-10',
  '[[Atlas]]',
  '{{date}}',
  '---',
  '...',
  '__proto__',
  '<<',
  ...':#,[]{}"\'\\&*!|>%@`? ',
  ': ',
  ' #',
  '\t',
  '\u00a0',
  '\u3000',
  '\u2028',
  '\ufeff',
]
const piece = fc.oneof(fc.constantFrom(...pieces.slice(0, 25)), fc.constantFrom(...pieces))
export const word = fc.array(piece, { minLength: 1, maxLength: 3 }).map((all) => all.join(''))
const scalar = fc.oneof(
  word,
  piece,
  word.map((text) => JSON.stringify(text)),
  word.map((text) => `'${text.replaceAll("'", "''")}'`),
)
const name = fc.oneof(
  fc.constantFrom('a', 'tags', 'due date', 'dc:title', '"Sources:"', "'it''s'", '-x', '"#"', '1'),
  scalar,
)
const comment = fc.constantFrom('', '', '', ' ', ' # why, so')
const commented = fc.tuple(scalar, comment).map((all) => all.join(''))
const blockList = fc
  .tuple(
    comment,
    fc.constantFrom('\n- ', '\n  - ', '\n    -   ', '\n# between\n  - ', '\n\n - ', '\n-\n  '),
    fc.array(fc.oneof(commented, commented, fc.constant('')), { minLength: 1, maxLength: 3 }),
  )
  .map(([head, dash, items]) => head + items.map((item) => dash + item).join(''))
const flowList = fc
  .tuple(
    fc.array(scalar, { maxLength: 3 }),
    fc.constantFrom(', ', ', ', ',', ' , ', ',\n  ', ', # why, so\n  '),
    fc.constantFrom(']', ']', ' ]', ',]', '\n]', '] # why, so'),
  )
  .map(([items, comma, end]) => ` [${items.join(comma)}${end}`)
const unusual = fc.constantFrom(
  '',
  ' ',
  ' # why, so',
  ' ""',
  " ''",
  ' &x 1',
  ' &x [a, b]',
  ' *x',
  ' !!str 1',
  ' {a: 1}',
  ' |\n  a\n\n  # b',
  ' >-\n  a\n  b',
  ' |+\n  a\n',
  ' | # why, so\n  a',
  '\n  a\n  b',
  ' "a\n  b: c"',
  '\n  a: 1\n  b:\n  - 2',
  '\n- a: 1\n  b: 2',
  '\n- - a',
  ' # why, so\n  a',
)
const value = fc.oneof(
  commented.map((text) => ` ${text}`),
  commented.map((text) => ` ${text}`),
  blockList,
  flowList,
  unusual,
)
const entry = fc.oneof(
  { weight: 12, arbitrary: fc.tuple(name, fc.constantFrom(':', ':', ' :'), value) },
  fc.constantFrom([''], ['# a: remark'], ['  # remark'], ['? a b\n: c']),
)

/** With LF, and a line end after its last line. */
export const awkwardYaml = fc
  .tuple(fc.array(entry, { minLength: 1, maxLength: 4 }), fc.constantFrom('', '', '', '', '  '))
  .map(([entries, indent]) => {
    const lines = entries.flatMap((parts) => parts.join('').split('\n'))
    return lines.map((line) => `${indent}${line}\n`).join('')
  })
  .filter((yaml) => !/(?:^|\n)(?:---|\.\.\.)[ \t]*\n/.test(yaml))

export const lineEnd = fc.constantFrom('\n', '\n', '\r\n', '\r')

/** Each map as its list of values, because a name is compared as written. Null unless the package reads a map. */
export function readByPackage(yaml: string): { names: unknown[]; values: unknown[] } | null {
  const document = parseDocument(`---\n${yaml}`, { logLevel: 'silent' })
  const { contents } = document
  if (document.errors.length > 0 || !isMap(contents)) return null
  const plain = (data: unknown): unknown => {
    if (data instanceof Map) return { values: [...data.values()].map(plain) }
    return Array.isArray(data) ? data.map(plain) : data
  }
  try {
    const map: Map<unknown, unknown> = document.toJS({ mapAsMap: true })
    return { names: [...map.keys()], values: [...map.values()].map(plain) }
  } catch {
    return null // an alias without its anchor
  }
}

export function dataOf(value: YamlValue): unknown {
  if (value.kind === 'scalar') return value.value
  if (value.kind === 'list') return value.items.map(dataOf)
  return { values: value.fields.map((field) => dataOf(field.value)) }
}
