/** The finer points of view specs, one example each: filters, sorts, and YAML that was written by hand. */
import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'

const group = (key: string, ...items: readonly string[]) =>
  `${key}:${items.map((item) => `\n  - ${item.replaceAll('\n', '\n    ')}`).join('')}`
const filters = (key: string, ...items: readonly string[]) =>
  `filters:\n  ${group(key, ...items).replaceAll('\n', '\n  ')}`
const sortBy = (key: string, ...sorts: readonly string[]) =>
  group('sort', ...sorts.map((sort) => `${key}: ${sort.replace(' ', '\ndirection: ')}`))
const sort = (...sorts: readonly string[]) => sortBy('property', ...sorts)
const twins = (...limits: readonly number[]) =>
  group('views', ...limits.map((limit) => `name: Table\nlimit: ${limit}`))
const covers = 'type: cards\nname: Covers'

/** `passage` is the committed side of the one conflict, if there is one. */
type Case = readonly [
  base: string,
  committed: string,
  ours: string,
  merged: string,
  passage?: string,
]

const cases: Record<string, Case> = {
  'two expressions in place of one are a conflict': [
    'filters: done',
    'filters: price > 5',
    'filters: rating > 3',
    'filters: rating > 3',
    'filters: price > 5',
  ],
  '`or` stays when one side leaves a single expression': [
    filters('or', 'a', 'b'),
    'filters: a',
    filters('or', 'a', 'b', 'c'),
    filters('or', 'a', 'c'),
  ],
  'a new `or` and a new expression must both hold': [
    '',
    filters('or', 'a', 'b'),
    'filters: c',
    filters('and', group('or', 'a', 'b'), 'c'),
  ],
  'two new groups of one kind become one': [
    '',
    filters('or', 'a', 'b'),
    filters('or', 'a', 'c'),
    filters('or', 'a', 'b', 'c'),
  ],
  'a conflict between a group and an expression spans the filters': [
    'filters: price > 1',
    filters('and', 'price > 3', 'done'),
    'filters: price > 2',
    filters('and', 'price > 2', 'done'),
    filters('and', 'price > 3', 'done'),
  ],
  'an inner group is known by its filters': [
    filters('and', group('or', 'a', 'b')),
    filters('and', 'done', group('not', 'a', 'b')),
    filters('and', group('or', 'a', 'b', 'c')),
    filters('and', 'done', group('not', 'a', 'b', 'c')),
  ],
  'a sort is known by its property': [
    sort('a ASC'),
    sort('a ASC', 'b ASC'),
    sort('a ASC', 'b DESC'),
    sort('a ASC', 'b DESC'),
    '    direction: ASC',
  ],
  'a sort in the older spelling is known by its column': [
    sortBy('column', 'a ASC'),
    sortBy('column', 'a ASC', 'b ASC'),
    sortBy('column', 'a ASC', 'b DESC'),
    sortBy('column', 'a ASC', 'b DESC'),
    '    direction: ASC',
  ],
  'a sort is known by its position': [sort('a ASC'), sort('b ASC'), sort('a DESC'), sort('b DESC')],
  'a sort is not known by its direction': [
    sort('a ASC', 'b DESC'),
    sort('b DESC', 'c ASC'),
    sort('a DESC', 'b DESC'),
    sort('a DESC', 'b DESC', 'c ASC'),
  ],
  'columns that begin alike are different columns': [
    group('order', 'due date'),
    group('order', 'due time'),
    group('order', 'due week'),
    group('order', 'due week', 'due time'),
  ],
  'a view that is renamed and pushed down is known by its settings': [
    group('views', 'type: table\nname: All'),
    group('views', covers, 'type: table\nname: Books\nlimit: 5'),
    group('views', 'type: table\nname: All\norder: [a]'),
    group('views', covers, 'type: table\nname: Books\nlimit: 5\norder: [a]'),
  ],
  'views that shared a name before are no conflict': [
    twins(1, 2),
    twins(3, 2),
    twins(1, 4),
    twins(3, 4),
  ],
  'a conflict on the line of a dash spans the item': [
    group('views', 'type: table\nname: A'),
    group('views', 'name: A\ntype: cards'),
    group('views', 'type: list\nname: A'),
    group('views', 'name: A\ntype: list'),
    '  - name: A\n    type: cards',
  ],
  'two new comments both stay': [
    'limit: 5',
    '# Mine\nlimit: 5',
    '# Yours\nlimit: 5',
    '# Mine\n# Yours\nlimit: 5',
  ],
  'a comment is deleted with its key': [
    'name: A\n# Few\nlimit: 5',
    'name: A',
    'name: B\n# Few\nlimit: 5',
    'name: B',
  ],
  'a comment comes back with its key': [
    'name: A\n# Few\nlimit: 5',
    'name: A',
    'name: A\n# Few\nlimit: 6',
    'name: A\n# Few\nlimit: 6',
  ],
  'an indented comment moves with the list above it': [
    'order:\n  - a\n  # - b\nlimit: 5',
    'limit: 5\norder:\n  - a\n  # - b',
    'order:\n  - a\n  # - c\nlimit: 5',
    'limit: 5\norder:\n  - a\n  # - c',
  ],
  'of two equal values the one with a comment stays': [
    'limit: 5',
    'limit: 6 # a week',
    'limit: 6',
    'limit: 6 # a week',
  ],
  'a comment on a value that loses is a conflict of that line': [
    'name: A\nlimit: 5',
    'name: B\nlimit: 5 # a week',
    'name: A\nlimit: 6',
    'name: B\nlimit: 6',
    'limit: 5 # a week',
  ],
  'two comments behind a key are a conflict of its list': [
    'order:\n  - a',
    'order: # mine\n  - a',
    'order: # yours\n  - a',
    'order: # yours\n  - a',
    'order: # mine\n  - a',
  ],
  'a comment behind a key keeps its list a block': [
    'order:\n  - a',
    'order: # shown\n  - a',
    'order: [a, b]',
    'order: # shown\n  - a\n  - b',
  ],
  'a new comment behind brackets stays': [
    'order: [a]',
    'order: [a] # shown',
    'order: [a, b]',
    'order: [a, b] # shown',
  ],
  'brackets with a comment inside are one value': [
    'order: [a, # first\n  b]',
    'order: [a, # first\n  b, c]',
    'order: [a, # first\n  b, d]',
    'order: [a, # first\n  b, d]',
    'order: [a, # first\n  b, c]',
  ],
  'an emptied list does not change the style': [
    'order:\n  - a',
    'order: []',
    'order:\n  - a\n  - b',
    'order:\n  - b',
  ],
  'a closing bracket keeps its own line': [
    'order: [\n  a,\n  b\n]',
    'order: [\n  a,\n  b,\n  c\n]',
    'order: [\n  b\n]',
    'order: [\n  b,\n  c\n]',
  ],
  'commas stay without a space': [
    'order: [a,b]',
    'order: [a,b,c]',
    'order: [d,a,b]',
    'order: [d,a,b,c]',
  ],
  'brackets stay in a file that begins with `---`': [
    '---\norder: [a]\nlimit: 5',
    '---\norder: [a, b]\nlimit: 5',
    '---\norder: [a]\nlimit: 6',
    'order: [a, b]\nlimit: 6',
  ],
  'a conflict after `---` spans the file': [
    '---\nname: A\nlimit: 5',
    '---\nname: A\nlimit: 6',
    '---\nname: A\nlimit: 7',
    'name: A\nlimit: 7',
    '---\nname: A\nlimit: 6',
  ],
  'empty braces get the keys of both sides': ['{}', 'limit: 5', 'name: A', 'limit: 5\nname: A'],
  'an unreadable line becomes a comment once': [
    'limit: 5',
    'limit: 5\n# name: "A',
    'limit: 5\nname: "A',
    'limit: 5\n# name: "A',
  ],
}

test.each(Object.entries(cases))('%s', (_, [base, committed, ours, merged, passage]) => {
  const { text, conflicts } = merge(base && `${base}\n`, `${committed}\n`, `${ours}\n`, 'base')
  expect(text).toBe(`${merged}\n`)
  const passages = conflicts.map((each) => committed.slice(each.committed.from, each.committed.to))
  expect(passages).toEqual(passage === undefined ? [] : [passage])
})

test('a fence whose lines have other quote marks than its first keeps them', () => {
  const quoted = (width: number, limit: number) =>
    `> \`\`\`base\n>columnSize:\n>  a: ${width}\n>limit: ${limit}\n> \`\`\`\n`
  expect(merge(quoted(1, 5), quoted(2, 5), quoted(1, 6), null).text).toBe(quoted(2, 6))
})
