import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { depthMax } from '../../../src-shared/markdown/yaml/depth.ts'
import {
  addItem,
  convert,
  removeItem,
  removeProperty,
  setText,
} from '../../../src-shared/properties/property-edits.ts'
import { readProperties, typeOf } from '../../../src-shared/properties/property-model.ts'
import { cases } from '../../support/volume.ts'

function open(yaml: string, lineEnd = '\n') {
  const all = readProperties(
    `---\nfirst:  1 # stays\n${yaml}\nlast: 'z'\n---\nText`.replaceAll('\n', lineEnd),
  )!
  const after = ({ from, to, insert }) => {
    const text = all.source.slice(0, from) + insert + all.source.slice(to)
    expect(text.split(lineEnd).join('')).not.toMatch(/[\r\n]/)
    const [, middle] =
      /^---\nfirst: {2}1 # stays\n(.*)last: 'z'\n---\n$/s.exec(text.replaceAll(lineEnd, '\n')) ?? []
    return middle?.replace(/\n$/, '')
  }
  return { all, property: all.list[1]!, after }
}

test.each([
  ['a: word', 'text'],
  ['a: "12"', 'text'],
  ['a: 1.50', 'number'],
  ['a: true', 'checkbox'],
  ['a: 2024-02-29', 'date'],
  ['a: 2023-02-29', 'text'],
  ['a: 2024-02-29T08:30', 'datetime'],
  ['a: []', 'list'],
  ['tags:', 'list'],
  ['a: [[Unquoted]]', null],
  ['a: {{date}}', null],
  ['a: &anchor 1', null],
])('%s has the type %s', (yaml, type) => {
  expect(typeOf(open(yaml).property)).toBe(type)
})

test.each([
  ['a: [1', 'isn’t valid YAML'],
  ['first: 2', 'line 3 repeats a name'],
  [`a: ${'['.repeat(depthMax + 1)}${']'.repeat(depthMax + 1)}`, 'nested too deeply'],
])('%s is not shown as properties', (yaml, problem) => {
  expect(open(yaml).all.problem).toContain(problem)
})

test('YAML at the limit of depth is read', () => {
  expect(open(`a: ${'['.repeat(depthMax)}${']'.repeat(depthMax)}`).all.problem).toBeNull()
})

test('any text that is typed is read back, and the other lines keep their bytes', async () => {
  const forms = [
    'a:',
    'a: ',
    'a: old # why',
    "a: 'old'",
    'a: "old"',
    'a: |\n  old\n  lines',
    'a: >-\n  old',
    'a: # why',
    'a: old\n  wrapped',
  ]
  const fragments = fc.constantFrom(
    ...'ab :#-"\'[]{},\\é😀|>&*!%@',
    '\n',
    'true',
    '12',
    'null',
    '---',
  )
  const texts = fc.array(fragments, { minLength: 1, maxLength: 6 }).map((all) =>
    all
      .join('')
      .trim()
      .replace(/ *\n */g, '\n'),
  )
  const holds = (yaml: string, lineEnd: string, text: string) => {
    fc.pre(text !== '')
    const { all, property, after } = open(yaml, lineEnd)
    const style = property.value.kind === 'scalar' ? property.value.scalar.style : 'plain'
    const written = after(setText(all, property, text, style))!
    expect(parse(written).a.trimEnd()).toBe(text)
    expect(written.endsWith('# why')).toBe(yaml.endsWith('# why') || text.endsWith('# why'))
    const list = open('a: [x]', lineEnd)
    expect(parse(list.after(addItem(list.all, list.property, text))!).a).toEqual(['x', text])
  }
  await fc.assert(
    fc.property(fc.constantFrom(...forms), fc.constantFrom('\n', '\r\n'), texts, holds),
    cases(400),
  )
})

test('typing one key in a value changes one character', () => {
  const { all, property } = open('a: "one two"')
  expect(setText(all, property, 'one, two', 'double')).toEqual({ from: 29, to: 29, insert: ',' })
})

test.each([
  ['a:\n- x # why\n- y', 'a:\n- x # why\n- y\n- n', 'a:\n# why\n- y'],
  ['a:\n    - x', 'a:\n    - x\n    - n', 'a:'],
  ['a: [ x, y ]', 'a: [ x, y, n ]', 'a: [ y ]'],
  ['a: [x,]', 'a: [x, n,]', 'a: []'],
  ['a:\n  -\n  - y', 'a:\n  -\n  - y\n  - n', 'a:\n  - y'],
])('items are added to and removed from %j in its own style', (yaml, added, removed) => {
  for (const lineEnd of ['\n', '\r\n']) {
    const { all, property, after } = open(yaml, lineEnd)
    const [item] = property.value.kind === 'list' ? property.value.items : []
    expect(after(addItem(all, property, 'n'))).toBe(added)
    expect(after(removeItem(all, property, item!))).toBe(removed)
    expect(after(removeProperty(all, property))).toBe('')
  }
})

test.each([
  ['a: 12', 'text', 'a: "12"'],
  ['a: "12"', 'number', 'a: 12'],
  ['a:\n  - x\n  - y', 'text', 'a: x, y'],
  ['a: x', 'list', 'a:\n  - x'],
  ['a:', 'checkbox', 'a: false'],
  ['a: 2024-01-02', 'datetime', 'a: 2024-01-02T00:00'],
  ['a: words', 'date', null],
  ['a: words', 'checkbox', null],
] as const)('%j as a %s is %j', (yaml, type, expected) => {
  const { all, property, after } = open(yaml)
  const change = convert(all, property, type)
  expect(change && after(change)).toBe(expected)
})
