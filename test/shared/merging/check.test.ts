import { describe, expect, test } from 'vitest'
import { faultsIn } from '../../../src-shared/merging/check/faults.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { outlineOf } from '../../../src-shared/merging/outline.ts'
import { mapThree, type Three } from '../../../src-shared/merging/three.ts'

const table = (head: string, ...rows: readonly string[]) =>
  [head, head.replace(/\w+/g, '---'), ...rows]
    .map((row) => `| ${row.replaceAll(' ', ' | ')} |\n`)
    .join('')
const matter = (keys: string) => `---\n${keys}\n---\nText\n`
const ann = '- Ann\n  - [ ] pay\n'
const bob = '- Bob\n  - [ ] pay\n'
const paid = (block: string) => block.replace('[ ]', '[x]')
const prices = table('Item Qty Price', 'Pear 2 30')
const code = (...lines: readonly string[]) => `\`\`\`\n${lines.join('\n')}\n\`\`\`\n`

test.each<[string, Three<string>, string, string]>([
  [
    'a tick under another parent',
    [ann + bob, bob + ann, paid(ann) + bob],
    bob + paid(ann),
    paid(bob) + ann,
  ],
  [
    'a new item under another parent, when its own was renamed',
    [ann + bob, ann.replace('Ann', 'Anna') + bob, `${ann}  - call\n${bob}`],
    `${ann.replace('Ann', 'Anna')}  - call\n${bob}`,
    `${ann.replace('Ann', 'Anna')}${bob}  - call\n`,
  ],
  [
    'a cell under another column, when its own was deleted',
    [prices, table('Item Cost', 'Pear 30'), `${prices}| Fig | 9 | 40 |\n`],
    table('Item Qty Cost', 'Pear 2 30', 'Fig 9 40'),
    table('Item Cost', 'Pear 30', 'Fig 9'),
  ],
  [
    'a row that fell out of its table',
    [prices, `${prices}\nSum\n`, `${prices}| Fig | 9 | 40 |\n`],
    `${prices}| Fig | 9 | 40 |\n\nSum\n`,
    `${prices}\nSum\n| Fig | 9 | 40 |\n`,
  ],
  [
    'prose that a table swallowed',
    [prices, `${prices}\nSum\n`, `${prices}| Fig | 9 | 40 |\n`],
    `${prices}| Fig | 9 | 40 |\n\nSum\n`,
    `${prices}| Fig | 9 | 40 |\nSum\n`,
  ],
  [
    'code without its closing fence',
    [code('a'), code('a', 'b'), code('c', 'a')],
    code('c', 'a', 'b'),
    '```\nc\na\nb\n',
  ],
])('the last check finds %s', (_, texts, right, wrong) => {
  const versions = mapThree(texts, outlineOf)
  expect(faultsIn(outlineOf(right), versions)).toEqual([])
  expect(faultsIn(outlineOf(wrong), versions)).not.toEqual([])
})

function conflictsOf(texts: Three<string>) {
  const { text, conflicts } = merge(...texts)
  const listed = conflicts.map(({ committed, ours, merged }) => [
    texts[1].slice(committed.from, committed.to),
    texts[2].slice(ours.from, ours.to),
    text.slice(merged.from, merged.to),
  ])
  return { text, listed }
}

test('a block that fails the check is kept in both versions, and the text around it is merged', () => {
  // A line that is not indented keeps this list from being merged as a tree.
  const lists = [
    '- tent\n- pegs\nand rope',
    '- tent\n  - pegs\nand rope',
    '- tent\n- stove\n- pegs\nand rope',
  ] as const
  const note = (top: string, list: string, end: string) =>
    `We leave ${top}.\n\n${list}\n\nWe return ${end}.\n`
  const both = `${lists[1]}\n\n${lists[2]}`
  expect(
    conflictsOf([
      note('early', lists[0], 'late'),
      note('at six', lists[1], 'late'),
      note('early', lists[2], 'at ten'),
    ]),
  ).toEqual({ text: note('at six', both, 'at ten'), listed: [[lists[1], lists[2], both]] })
})

test('two items that each side put under the other are kept in both versions', () => {
  const one = '- Ann\n  - Bob'
  const other = '- Bob\n  - Ann'
  const both = `${one}\n\n${other}`
  expect(conflictsOf(['- Ann\n- Bob', one, other])).toEqual({
    text: both,
    listed: [[one, other, both]],
  })
})

test.each([
  ['an alias without its anchor', 'a: &x 1\nb: 2', 'b: 2', 'a: &x 1\nb: 2\nc: *x'],
  ['one key in two spellings', 'a: 1', 'a: 1\n"b": 2', 'a: 1\nb: 3'],
])(
  'front matter that would have %s is the later one, with the other in the conflict',
  (_, base, there, here) => {
    expect(conflictsOf([matter(base), matter(there), matter(here)])).toEqual({
      text: matter(here),
      listed: [[there, here, here]],
    })
  },
)

test('a tick is listed if the other side deleted one of two equal tasks', () => {
  const { text, listed } = conflictsOf([
    '- [ ] pay\n- [ ] pay\n',
    '- [ ] pay\n',
    '- [x] pay\n- [ ] pay\n',
  ])
  expect(text).toBe('- [x] pay\n')
  expect(listed).toEqual([['- [ ] pay', '- [x] pay\n- [ ] pay', '- [x] pay']])
})

test('both versions of a row stay in their quote, with its line ends', () => {
  const quoted = (...rows: readonly string[]) =>
    table('Item Qty', ...rows).replace(/(.+)\n/g, '> $1\r\n')
  expect(conflictsOf([quoted('Fig 1'), quoted('Fig 5'), quoted('Fig 7')])).toEqual({
    text: quoted('Fig 5', 'Fig 7'),
    listed: [['| Fig | 5 |', '| Fig | 7 |', '| Fig | 5 |\r\n> | Fig | 7 |']],
  })
})

/** For each order of the sides, whether a conflict is listed. */
const isListed = (base: string, one: string, other: string) =>
  [merge(base, one, other), merge(base, other, one)].map(({ conflicts }) => conflicts.length > 0)

test('a row is listed if it stands between two that the other side replaced by one', () => {
  const rows = (...all: readonly string[]) => table('Item Qty', 'Tea 9', ...all)
  const base = rows('Fig 1', 'Plum 2')
  const replaced = rows('Kiwi 7')
  expect(isListed(base, replaced, rows('Fig 1', 'Pear 3', 'Plum 2'))).toEqual([true, true])
  expect(isListed(base, replaced, rows('Fig 1', 'Plum 2', 'Pear 3'))).toEqual([false, false])
})

test('an item is listed if it stands between two that the other side replaced by one', () => {
  const items = (...all: readonly string[]) => ['- Ann', ...all].join('\n  - ')
  const base = items('pay', 'sign')
  const replaced = items('call')
  expect(isListed(base, replaced, items('pay', 'wait', 'sign'))).toEqual([true, true])
  expect(isListed(base, replaced, items('pay', 'sign', 'wait'))).toEqual([false, false])
})

test('a new item is listed if two ticks look like a swap of its parent with an equal one', () => {
  const base = ann + paid(ann)
  const swapped = paid(ann) + ann
  expect(isListed(base, swapped, `${base}  - call\n`)).toEqual([true, true])
  expect(isListed(base, swapped, base + bob)).toEqual([false, false])
})

describe.each(['```', '~~~', '$$', '%%'])('between %s fences', (fence) => {
  const fenced = (...lines: readonly string[]) => [fence, ...lines, fence].join('\n')
  const joined = fenced('a = 1', 'b = 2')
  const parted = `${fenced('a = 1')}\n\nThen run this.\n\n${fenced('b = 2')}`

  test('prose between two blocks that the other side joins stays prose', () => {
    const base = `${fenced('a = 1')}\n\n${fenced('b = 2')}`
    for (const [one, other] of [
      [joined, parted],
      [parted, joined],
    ] as const) {
      const both = `${one}\n\n${other}`
      expect(conflictsOf([base, one, other])).toEqual({ text: both, listed: [[one, other, both]] })
    }
  })

  test('a new line stays inside where the other side parts the block', () => {
    const longer = fenced('a = 1', 'c = 3', 'b = 2')
    const merged = { text: parted.replace('a = 1', 'a = 1\nc = 3'), conflicts: [] }
    expect(merge(joined, parted, longer)).toEqual(merged)
    expect(merge(joined, longer, parted)).toEqual(merged)
  })

  test('a new line follows its neighbors when the other side adds or removes the fences', () => {
    const plain = 'a = 1\nb = 2'
    const longer = 'a = 1\nc = 3\nb = 2'
    expect(merge(plain, joined, longer)).toEqual({ text: fenced(longer), conflicts: [] })
    expect(merge(joined, plain, fenced(longer))).toEqual({ text: longer, conflicts: [] })
  })
})
