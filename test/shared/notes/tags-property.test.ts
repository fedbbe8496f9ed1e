import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { propertyTagsOf } from '../../../src-shared/notes/tags-property.ts'
import { tagsPropertyEdits } from '../../../src-shared/notes/tags-property-edits.ts'
import { cases } from '../../support/volume.ts'

const edited = (text: string, renamed, add: string[]) =>
  applyEdits(text, tagsPropertyEdits(text, renamed, add))

test.each([
  ['tags:\n  - old # why\n  - gone\n  - "b"', 'tags:\n  - new # why\n  - "b"\n  - "c"'],
  ['tags: [old, gone] # why', 'tags: [new, c] # why'],
  ['tags: old, gone', 'tags: new, c'],
  ['tags: #old #b', 'tags: #new #b #c'],
  ['tags: old', 'tags: [new, c]'],
  ['tags: [old, new]', 'tags: [new, c]'],
  ['tags:', 'tags:\n  - c'],
  ['tags: null', 'tags: c'],
  ['tags: {a: old}', 'tags: {a: old}'],
  ['other: old', 'other: old'],
])('%j becomes %j', (before, after) => {
  const renamed = (tag: string) => (tag === 'gone' ? null : tag.replace('old', 'new'))
  expect(edited(`---\n${before}\n---\nold`, renamed, ['c'])).toBe(`---\n${after}\n---\nold`)
})

test('a #tag that gets two words leaves valid YAML', () => {
  expect(edited('---\ntags: #a\n---\n', () => 'b c', [])).toBe('---\ntags: [b c]\n---\n')
})

const simple = ['home', 'work/2026', 'café', 'b']
const tag = fc.constantFrom(...simple, 'two words', "Ann's", 'a: b', '2026', 'true', 'x "y"', 'c#')
const item = fc.record({ tag, quote: fc.constantFrom('', '"', "'"), hasComment: fc.boolean() })
const scenario = fc.record({
  style: fc.constantFrom('  - ', '- ', 'flow', 'lines', 'scalar'),
  items: fc.uniqueArray(item, { selector: (each) => each.tag, maxLength: 5 }),
  end: fc.constantFrom('\n', '\r\n'),
  changes: fc.array(fc.tuple(tag, fc.option(tag, { freq: 2 })), { maxLength: 6 }),
  add: fc.array(tag, { maxLength: 2 }),
})

function written({ tag, quote }): string {
  if (quote === "'") return `'${tag.replaceAll("'", "''")}'`
  return quote === '' && simple.includes(tag) ? tag : JSON.stringify(tag)
}

function valueFor(style: string, items): string {
  const lines = (start: string, after: string) =>
    items
      .map((each) => `\n${start}${written(each)}${after}${each.hasComment ? ' # why, so' : ''}`)
      .join('')
  if (style === 'scalar') return ` ${items.map((each) => each.tag).join(', ')} # why, so`
  if (style === 'flow') return ` [${items.map(written).join(', ')}] # why, so`
  return style === 'lines' ? ` [${lines('  ', ',')}\n ]` : lines(style, '')
}

test('an edit leaves exactly the wanted tags, valid YAML, and all other bytes', async () => {
  const check = ({ style, items: all, end, changes, add }) => {
    const items = all.filter((each) => style !== 'scalar' || simple.includes(each.tag))
    const [head, value, tail] = [
      '---\ntitle: home\ntags:',
      valueFor(style, items),
      '\n# last\nup: [home]\n---\ntags: home\n',
    ].map((part) => part.replaceAll('\n', end))
    const before = head + value + tail
    expect(propertyTagsOf(before)).toEqual(items.map((each) => each.tag))
    const names = new Map<string, string | null>(changes)
    const renamed = (name: string) => (names.has(name) ? names.get(name) : name)
    const after = edited(before, renamed, add)
    const wanted = [
      ...new Set([...items.flatMap((each) => renamed(each.tag) ?? []), ...add]),
    ].sort()
    expect(propertyTagsOf(after).toSorted()).toEqual(wanted)
    const read = parse(after.split(/^---\r?\n/m)[1]).tags ?? []
    expect((typeof read === 'string' ? read.split(', ') : read).toSorted()).toEqual(wanted)
    expect([after.startsWith(head), after.endsWith(tail)]).toEqual([true, true])
    expect(after.split('# why, so').length).toBe(before.split('# why, so').length)
    expect(after.replaceAll(end, '')).not.toMatch(/[\r\n]/)
    for (const each of style === 'scalar' ? [] : items) {
      if (renamed(each.tag) === each.tag)
        expect(after.slice(head.length, -tail.length)).toContain(written(each))
    }
  }
  await fc.assert(fc.property(scenario, check), cases(500, 45))
})
