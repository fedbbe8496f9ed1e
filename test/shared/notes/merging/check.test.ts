import { expect, test } from 'vitest'
import { faultsIn } from '../../../../src-shared/notes/editing/merging/check/faults.ts'
import { merge } from '../../../../src-shared/notes/editing/merging/merge.ts'
import { outlineOf } from '../../../../src-shared/notes/editing/merging/outline.ts'
import { mapThree, type Three } from '../../../../src-shared/notes/editing/merging/three.ts'

const table = (head: string, ...rows: readonly string[]) =>
  [head, head.replace(/\w+/g, '---'), ...rows]
    .map((row) => `| ${row.replaceAll(' ', ' | ')} |\n`)
    .join('')
const matter = (keys: string) => `---\n${keys}\n---\nText\n`
const [ann, bob] = ['- Ann\n  - [ ] pay\n', '- Bob\n  - [ ] pay\n']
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

test('a block that fails the check stands in both versions, and the text around it is merged', () => {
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

test('two items that each side put under the other stand in both versions', () => {
  const [one, other] = ['- Ann\n  - Bob', '- Bob\n  - Ann']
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
