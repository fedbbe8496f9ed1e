import { expect, test } from 'vitest'
import {
  frontMatterLengthMax,
  frontMatterOf,
  listUnder,
  textUnder,
} from '../../../src-shared/markdown/front-matter.ts'
import { preview } from '../../../src-shared/notes/title.ts'

function matter(...lines: string[]) {
  const found = frontMatterOf(`---\n${lines.join('\n')}\n---\nbody`)
  if (found === null) throw new Error('no front matter')
  return found
}

test.each([
  ['title: Plain words', 'Plain words'],
  ['title: 1.50', '1.50'],
  ['title: null', 'null'],
  ['title: ~', '~'],
  ['title: yes', 'yes'],
  ['title: 2024-01-01', '2024-01-01'],
  ['title: 100% sure', '100% sure'],
  ['title: C:\\path', 'C:\\path'],
  ['title: Plan: the second', 'Plan: the second'],
  ['title: C# and # more', 'C# and # more'],
  ['title: "C# and # more"', 'C# and # more'],
  ["title: 'it''s'", "it's"],
  ['title: "tab\\there \\u00e4"', 'tab\there ä'],
  ['title: "he" and "she"', '"he" and "she"'],
  ['title: |-\n  line\n  feed title', 'line\nfeed title'],
  ['title: >-\n  one\n  line', 'one line'],
  ['title: > quoted', '> quoted'],
  ['title: a long one\n  that was folded', 'a long one that was folded'],
  ['title: @home', '@home'],
  ['title: *starred*', '*starred*'],
  ['title: [[A]], [[B]]', '[[A]], [[B]]'],
  ['title: [*not an alias]', '*not an alias'],
  ['"Title": quoted key', 'quoted key'],
])('%j is read as %j', (line, title) => {
  const read = matter('before: [[A]], [[B]]', line, 'after: "open')
  const value = textUnder(read, 'title') ?? listUnder(read, 'title')[0]
  expect(value).toBe(title)
})

test.each([
  ['tags:\n  - Big Plans\n  - größe', ['Big Plans', 'größe']],
  ['tags:\n- a\n- b', ['a', 'b']],
  ['tags: [a, "b, c", 1.50]', ['a', 'b, c', '1.50']],
  ['tags: [\n  a,\n  b\n]', ['a', 'b']],
  ['tags: [#food, @home]', ['#food', '@home']],
  ['tags:\n  - #food\n  - @home\n  - "x: y"', ['#food', '@home', 'x: y']],
  ['tags: one, two', ['one', 'two']],
  ['tags: Big Plans', ['Big Plans']],
  ['tags: #food #home cooking', ['#food', '#home cooking']],
  ['tags:', []],
  ['tags: []', []],
])('the list %j is read as %j', (lines, items) => {
  expect(listUnder(matter('up: [[A]], [[B]]', lines, 'x: {'), 'tags')).toEqual(items)
})

test('the body starts after the closing line, whatever the line ends are', () => {
  for (const lineEnd of ['\n', '\r\n', '\r']) {
    const text = ['---', 'title: a', 'tags:', '- b', '---', 'body', 'more'].join(lineEnd)
    const read = frontMatterOf(text)
    expect(text.slice(read?.end)).toBe(`body${lineEnd}more`)
    expect(read === null ? null : listUnder(read, 'tags')).toEqual(['b'])
    expect(preview(text, 'a')).toBe('body more')
  }
  expect(textUnder(matter('title: a'), 'title')).toBe('a')
  expect(frontMatterOf('---\n---\n')?.fields).toEqual([])
  expect(frontMatterOf('---\na: b\n...')?.fields).toHaveLength(1)
  expect(frontMatterOf('---\n\n# a remark\na: b\nno key\n---')?.fields).toHaveLength(1)
})

test('a rule at the start of a text is no front matter', () => {
  for (const text of [
    '---',
    '---\n',
    '---\ntitle: a\n',
    '----\na: b\n---\n',
    ' ---\na: b\n---\n',
    '---\nFirst paragraph.\n\n---\nSecond one.\n',
    '---\n\n- a list\n---\n',
  ]) {
    expect(frontMatterOf(text), text).toBeNull()
  }
  const long = (length: number) => `---\na: ${'x'.repeat(length - 11)}\n---\n`
  expect(frontMatterOf(long(frontMatterLengthMax))).not.toBeNull()
  expect(frontMatterOf(long(frontMatterLengthMax + 5))).toBeNull()
})

test('a long value, and one with many signs of structure, are read as YAML', () => {
  for (const title of [`${'a'.repeat(5_000)}\t`, `${'a: ['.repeat(100)}\t`])
    expect(textUnder(matter(`title: ${JSON.stringify(title)}`), 'title')).toBe(title)
})

test('all items of a long list have their escapes read', () => {
  const items = [...Array(100).fill('- "a"'), ...Array(100).fill('- "\\x62"')]
  const tags = listUnder(matter('tags:', ...items), 'tags')
  expect([tags[99], tags[100], tags[199]]).toEqual(['a', 'b', 'b'])
})
