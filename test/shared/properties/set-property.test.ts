import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { frontMatterLengthMax } from '../../../src-shared/markdown/front-matter.ts'
import type { PropertyChange } from '../../../src-shared/properties/property-change.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { cases } from '../../support/volume.ts'

const set = (value): PropertyChange => ({ kind: 'set', value })
const items = (add: string[], remove: string[] = []): PropertyChange => ({
  kind: 'items',
  add,
  remove,
})
const remove: PropertyChange = { kind: 'remove' }
const note = (yaml: string) => `---\n${yaml}\n---\nText`

function changed(text: string, name: string, change: PropertyChange) {
  const result = setProperty(text, name, change)
  if (!result.ok) throw new Error(result.error)
  return result.value
}

test.each([
  ["a: 'x' # why", set("it's"), "a: 'it''s' # why"],
  ['a: x', set('[[Book]]'), 'a: "[[Book]]"'],
  ['a: x', set('42'), 'a: "42"'],
  ['a: "5"', set(6), 'a: 6'],
  ['a: 007', set(8), 'a: 8'],
  ['a: 12345', { kind: 'set', value: '01234', isText: true } as const, 'a: "01234"'],
  ['a: 12345', set('01234'), 'a: "01234"'],
  ['a: 007', set('007'), 'a: "007"'],
  ['a: 4', { kind: 'set', value: '4.50', isText: false } as const, 'a: 4.50'],
  ['a: true', set(false), 'a: false'],
  ['a: x', set(null), 'a:'],
  ['a: |\n  x', set('y\nz'), 'a: |\n  y\n  z'],
  ['a: [x, y]', set(['x', 'z']), 'a: [x, z]'],
  ['a:\n- x', set(['y', 'z']), 'a:\n- y\n- z'],
  ['a: x', set([]), 'a: []'],
  ['A: x', set('y'), 'A: y'],
  ['A: x\na: x', set('y'), 'A: x\na: y'],
  ['b: 1', set('y'), 'b: 1\na: y'],
  ['b: 1\na: x', remove, 'b: 1'],
  ['b: 1', items(['x']), 'b: 1\na:\n  - x'],
  ['a: x', items(['y'], ['x']), 'a: y'],
  ['a: x', items(['y']), 'a:\n  - x\n  - y'],
  ['a:\n- x', items(['y'], ['x']), 'a:\n- y'],
  ['a: [1, 2]', items(['2', '3']), 'a: [1, 2, 3]'],
])('%j with %j becomes %j, and the undo restores its data', (before, change, after) => {
  const { text, undo } = changed(note(before), 'a', change)
  expect(text).toBe(note(after))
  expect(parse(changed(text, 'a', undo).text.slice(4, -9))).toEqual(parse(before))
})

test('tags keep their spelling and ignore case', () => {
  const { text } = changed(note('tags: Work, home'), 'tags', items(['#new', 'HOME'], ['work']))
  expect(text).toBe(note('tags: home, new'))
})

test('front matter is made where there is none, and the undo removes it', () => {
  const { text, undo } = changed('# Dune\r\n', 'year', set(1965))
  expect(text).toBe('---\r\nyear: 1965\r\n---\r\n# Dune\r\n')
  expect(changed(text, 'year', undo).text).toBe('# Dune\r\n')
  expect(changed('Text', 'year', remove).text).toBe('Text')
})

test('a byte order mark stays before the front matter', () => {
  expect(changed(`\ufeff${note('a: 1')}`, 'a', set(2)).text).toBe(`\ufeff${note('a: 2')}`)
})

test('removing the last property does not turn the text below into properties', () => {
  expect(changed(`---\na: 1\n---\n${note('b: 2')}`, 'a', remove).text).toBe(
    `---\n---\n${note('b: 2')}`,
  )
})

test.each([
  [note('a: [x'), 'invalid-yaml'],
  [note('b: 1\nb: 2'), 'invalid-yaml'],
  [note('a:\n  b: 1'), 'nested'],
])('%j is rejected as %s', (text, error) => {
  for (const change of [set('x'), remove, items(['x'])])
    expect(setProperty(text, 'a', change)).toEqual({ ok: false, error })
})

test('front matter may grow to its limit and no further', () => {
  const room = frontMatterLengthMax - '---\na: \n---\n'.length
  expect(setProperty('', 'a', set('x'.repeat(room))).ok).toBe(true)
  expect(setProperty('', 'a', set('x'.repeat(room + 1)))).toEqual({ ok: false, error: 'too-long' })
})

test('any change gives the requested value and keeps every byte around it', async () => {
  const word = fc.oneof(
    fc.constantFrom(
      'x',
      'y',
      'true',
      '12',
      '[[A, B]]',
      '# no',
      'a: b',
      '---',
      'a\n---\nb',
      ' é😀',
      "'",
    ),
    fc.string({ minLength: 1 }),
  )
  const words = fc.uniqueArray(word, { maxLength: 4 })
  const change = fc.oneof(
    fc.oneof(word, fc.integer(), fc.boolean(), fc.constant(null), words).map(set),
    fc.tuple(words, words).map(([add, gone]) => items(add, gone)),
  )
  const old = fc.constantFrom(
    '',
    ' ',
    ' # c',
    ' x',
    " 'x' # c",
    ' "y"',
    ' ~',
    ' []',
    ' [x, y]',
    ' [ x,\n  y ]',
    '\n- x\n- y',
    '\n    - "x" # c',
    ' >-\n  x\n  y',
    ' |-\n  x',
  )
  const property = fc.property(old, change, fc.constantFrom('\n', '\r\n'), (value, change, end) => {
    const head = '---\n# top\nfirst:  1 # stays\nkey:'
    const tail = "\nlast: 'z'\n---\nText\n"
    const { text } = changed((head + value + tail).replaceAll('\n', end), 'key', change)
    expect(text.startsWith(head.replaceAll('\n', end))).toBe(true)
    expect(text.endsWith(tail.replaceAll('\n', end))).toBe(true)
    expect(text.split(end).join('')).not.toMatch(/[\r\n]/)
    const { key } = parse(text.slice(0, text.lastIndexOf('---')))
    if (change.kind === 'set') expect(key).toEqual(change.value)
    if (change.kind !== 'items') return
    const before = [parse(`key:${value}`).key ?? []].flat()
    const kept = before.filter((each) => !change.remove.includes(each))
    expect(new Set([key ?? []].flat())).toEqual(new Set([...kept, ...change.add]))
  })
  await fc.assert(property, cases(600, 51))
})
