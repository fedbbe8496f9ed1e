/** What the tools make of a value for a property, and what they say of broken front matter. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  earlierLinesMax,
  frontMatterWarning,
} from '../../../src-main/entry/mcp/front-matter-warning.ts'
import {
  type SentValue,
  settingOf,
  typedValue,
} from '../../../src-main/entry/mcp/property-types.ts'
import type { ValueType } from '../../../src-shared/ipc/views.ts'
import { readProperties, typeOf } from '../../../src-shared/properties/property-model.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { cases } from '../../support/volume.ts'

/** `line`: the property in the note. `others`: its type in other notes. */
async function set(line: string, others: ValueType | null, sent: SentValue) {
  const body = `---\n${line}\n---\nText`
  const [name = ''] = line.split(':')
  const { value, type } = await typedValue(body, name, sent, async () => others)
  const result = setProperty(body, name, settingOf({ value, type }))
  if (!result.ok) throw new Error(result.error)
  return { text: result.value.text, type }
}

test.each<[string, ValueType | null, SentValue, string]>([
  ['a: 1', 'text', ' 432 ', 'a: 432'],
  ['a: 1', null, '-4.50', 'a: -4.50'],
  ['a: 1', null, '007', 'a: 007'],
  ['a: 1', null, '', 'a:'],
  ['a: 1', null, '1,200', 'a: 1,200'],
  ['a:', 'number', '4.50', 'a: 4.5'],
  ['a:', 'number', '007', 'a: "007"'],
  ['a:', 'number', '1234567890123.40', 'a: 1234567890123.4'],
  ['a:', 'number', '12345678901234.40', 'a: "12345678901234.40"'],
  ['a:', 'number', '12345678901234567890', 'a: "12345678901234567890"'],
  ['a:', null, '432', 'a: "432"'],
  ['a: "0042"', 'number', '432', 'a: "432"'],
  ['a: "0042"', 'number', 432, 'a: 432'],
  ['a: false', null, 'True', 'a: true'],
  ['a:', 'checkbox', 'false', 'a: false'],
  ['a: maybe', 'checkbox', 'true', 'a: "true"'],
  ['a: 2027-01-01', null, '2027-02-03', 'a: 2027-02-03'],
  ['a: [x]', null, '[\n  "b, c",\n  "[[D]]"\n]', 'a: ["b, c", "[[D]]"]'],
  ['a: [x]', null, "['b', 'c']", 'a: [b, c]'],
  ['a: [x]', null, '[]', 'a: []'],
  ['a: [1]', null, '[2, 3]', 'a: [2, 3]'],
  ['a: [1]', null, 2, 'a: [2]'],
  ['a: [x]', null, '[[Doe, Jo]]', 'a: ["[[Doe, Jo]]"]'],
  ['a: [x]', null, '[b] #c [d]', 'a: ["[b] #c [d]"]'],
  ['a: x', 'list', '["b","c"]', 'a:\n  - b\n  - c'],
  ['a: x', 'list', 'b', 'a: b'],
  ['a: x', 'text', '[b]', 'a: "[b]"'],
  ['tags: [x]', null, 'b, c', 'tags: [b, c]'],
  ['tags: x', null, '["b","c"]', 'tags:\n  - b\n  - c'],
])('%j, elsewhere %s, is set to %j', async (line, others, sent, expected) => {
  expect((await set(line, others, sent)).text).toBe(`---\n${expected}\n---\nText`)
})

test('a string keeps its words, gets the type that the answer names, and changes nothing when it is sent again', async () => {
  const word = fc.constantFrom(
    '432',
    '007',
    '-2.5',
    'true',
    'tea',
    'Doe, Jo',
    '[[Ada]]',
    '#c',
    '2027-02-03',
  )
  const words = fc.array(word, { minLength: 1, maxLength: 3 })
  const spelled = words.chain((all) =>
    fc.constantFrom(JSON.stringify(all), all.join(' '), `[${all.join(', ')}]`),
  )
  const lines = fc.constantFrom('a:', 'a: 1', 'a: "1"', 'a: x', 'a: true', 'a: []', 'a:\n  - x')
  const types = fc.constantFrom(null, 'number', 'list', 'text', 'checkbox', 'date')
  const wordsIn = (text: string) => text.match(/\w+/g)
  await fc.assert(
    fc.property(lines, types, spelled, async (line, others, sent) => {
      const { text, type } = await set(line, others, sent)
      const [property] = readProperties(text).list
      expect(typeOf(property).replace('date', 'text')).toBe(type)
      if (/\[\]|- x/.test(line)) expect(type).toBe('list')
      const written = text.slice('---\n'.length, -'\n---\nText'.length)
      expect(wordsIn(written.slice('a:'.length))).toEqual(wordsIn(sent))
      expect((await set(written, others, sent)).text).toBe(text)
    }),
    cases(200),
  )
})

const note = '---\nyear: 1965\nby: Herbert\n---\nDune\n'

test.each([
  ['by: Herbert', 'by: "Herbert', 'line 3: "by: \\"Herbert"'],
  ['1965', '[1965', 'See line 2: "year: [1965"'],
  ['1965', '"1965', 'See line 2'],
  ['by: Herbert', 'year: 1966', 'line 3 repeats a name'],
  ['Herbert\n---', 'Herbert', 'line 4: "Dune"'],
  ['---\nyear', 'year', 'line 1: "year: 1965"'],
  ['---\nyear', '# Dune\n---\nyear', 'line 1: "# Dune"'],
  ['year: 1965', 'year 1965', 'line 2'],
])('replacing %j by %j is answered with the broken line', (find, replace, hint) => {
  expect(frontMatterWarning(note, note.replace(find, replace))).toContain(hint)
})

test('an open bracket is found up to a limit above the line in which YAML fails', () => {
  const warning = (lines: number) =>
    frontMatterWarning('', `---\na: [\n${'  b,\n'.repeat(lines - 1)}c: 1\n---\n`)
  expect(warning(earlierLinesMax)).toContain('See line 2:')
  expect(warning(earlierLinesMax + 1)).toContain(`See line ${earlierLinesMax + 3}:`)
})

test('a new note is answered with a warning if its front matter is not closed, or not at the start', () => {
  for (const text of ['---\nyear: 1965\nDune', `\n${note}`])
    expect(frontMatterWarning('', text)).toContain('count as text')
})

test('no warning is given for front matter that is fine, removed whole, or left as it was', () => {
  const broken = note.replace('by', 'year')
  expect([
    frontMatterWarning(broken, note),
    frontMatterWarning(note, 'Dune\n'),
    frontMatterWarning(broken, `${broken}More`),
    frontMatterWarning('', '---\n\nBetween two rules.\n\n---\n'),
  ]).toEqual(Array(4).fill(undefined))
})
