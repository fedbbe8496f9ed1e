import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { parseMarkdown, parseOnce } from '../../../src-shared/markdown/parse.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { simplePlainText } from '../../../src-shared/markdown/simple-text.ts'
import { blockIdsOf, headingsOf, tasksOf } from '../../../src-shared/markdown/structure.ts'
import { tagsOf } from '../../../src-shared/markdown/tags.ts'
import { cases } from '../../support/volume.ts'

test.each([
  ['the **big** _red_ ~~old~~ ==🟢barn==', 'the big red old barn'],
  ['---\na: b\n---\n# Title\n> - [x] done ^id', '\nTitle\ndone '],
  ['[[Note|words]] [[Note#Part]] [[#Part]] ![[a.png]]', 'words Note#Part Part '],
  [
    '[a **b**](c_d_e "t") ![cat|300](c.png) [sic] <https://a.example>',
    'a b cat [sic] https://a.example',
  ],
  ['[a][r]\n\n[r]: b.md', 'a\n\n'],
  ['a%%b%%<!-- c -->d[^1]', 'ad'],
  ['2 \\* 3 &amp; `**4**` $x_1$', '2 * 3 & **4** x_1'],
  ['<u>a</u><br>List<String>', 'a List<String>'],
  ['> [!tip]- Title\n> body', 'Title\nbody'],
  ['```js\na **b**\n```', '\na **b**\n'],
  ['|a|b|\n|-|-|\n|c|d|', ' a b \n\n c d '],
  ['snake_case_name and 2 * 3', 'snake_case_name and 2 * 3'],
])('the plain text of %j has no marks', (text, plain) => {
  expect(plainTextOf(text)).toBe(plain)
})

test('lists headings with their level and plain words, not those in code or front matter', () => {
  const text = '---\r\na: b\r\n---\r\n# One **b** #\r\n```\r\n# no\r\n```\r\nTwo [[a|c]]\r\n---\r\n'
  expect(
    headingsOf(text).map((one) => [one.level, one.text, text.slice(one.from, one.to)]),
  ).toEqual([
    [1, 'One b', '# One **b** #'],
    [2, 'Two c', 'Two [[a|c]]\r\n---'],
  ])
})

test('a block id names its paragraph or item, or the block before it', () => {
  const text =
    'Sow. ^a\n\n- x ^b\n- y\n\n^c\n\n> q\n^d\n\n|h|\n|-|\n|2 ^no|\n^e\n\nnot ^here really'
  expect(blockIdsOf(text).map(({ id, block }) => [id, text.slice(block.from, block.to)])).toEqual([
    ['a', 'Sow. ^a'],
    ['b', '- x ^b'],
    ['c', '- x ^b\n- y'],
    ['d', '> q\n^d'],
    ['e', '|h|\n|-|\n|2 ^no|\n^e'],
  ])
})

test('lists tasks with the position of their checkbox, not those in code or comments', () => {
  const text =
    '- [ ] a **b**\r\n  more\r\n> 1. [?] c\r\n\r\n```\r\n- [ ] no\r\n```\r\n%%\r\n- [ ] no\r\n%%\r\n'
  expect(tasksOf(text).map((task) => [task.text, task.state, text[task.stateSpan.from]])).toEqual([
    ['a **b**', ' ', ' '],
    ['c', '?', '?'],
  ])
})

test('tags may hold any script and emoji, and end at punctuation', () => {
  const text = '#日本語、 #हिन्दी. #👩‍🌾/🇸🇪! a#no [b #no](c) [[d #no]] https://e.example/#no #️⃣'
  expect(tagsOf(text).map(({ from, to }) => text.slice(from, to))).toEqual([
    '#日本語',
    '#हिन्दी',
    '#👩‍🌾/🇸🇪',
  ])
})

test('one parse gives every part', () => {
  const text = '# A\n- [ ] [[b]] #c ^d'
  const parse = parseOnce()
  const [links, tags, headings, blockIds, tasks] = [
    linksOf,
    tagsOf,
    headingsOf,
    blockIdsOf,
    tasksOf,
  ].map((find) => find(text, parse))
  expect([links[0]?.path, tags[0]?.name, headings[0]?.text, blockIds[0]?.id, tasks.length]).toEqual(
    ['b', 'c', 'A', 'd', 1],
  )
  expect(plainTextOf(text)).toBe('A\nb #c ')
})

test('a text that cannot contain the construct is not parsed', () => {
  const parse = () => expect.unreachable()
  for (const find of [linksOf, tagsOf, blockIdsOf, tasksOf]) {
    expect(find('# Title\n\nSome **words**.\n- item', parse)).toEqual([])
  }
})

const oneLine = (text: string | null) => text?.replace(/\s+/g, ' ').trim()

test('everyday Markdown takes the fast path', () => {
  const text =
    '# A\r\n\n- [ ] **b** [[c|d]]\n\t- `e` [f](g_h.md)\n\n1. i_j\n2. 5% & k\n\n> l\n---\n```js\n*m*\n```'
  expect(oneLine(simplePlainText(text, 0, () => false))).toBe('A b d e f i_j 5% & k l *m*')
})

test('the fast path gives the parser’s result, or nothing', async () => {
  const lead = fc.constantFrom(
    '',
    '',
    '',
    '# ',
    '> ',
    '- ',
    '* ',
    '- [x] ',
    '1. ',
    '2) ',
    '  - ',
    '\t- ',
    '    ',
    '  ',
    '```',
    '---',
    '\n',
  )
  const inline = fc.constantFrom(
    'a',
    'é',
    ' ',
    ' ',
    ' ',
    '.',
    '(',
    '!',
    '#',
    '-',
    '1.',
    '=',
    '%',
    '&',
    '_',
    '*',
    'www.a.org/',
    '**b c**',
    '*b*',
    '_b_',
    '==b.==',
    '~~b~~',
    '`*c`',
    '[d](e)',
    '[`d` *d*](e)',
    '![d](e)',
    '[[f]]',
    '[[f#g|h]]',
    '![[f]]',
  )
  const line = fc
    .tuple(lead, fc.array(inline, { maxLength: 4 }))
    .map(([start, rest]) => start + rest.join(''))
  const property = fc.property(fc.array(line, { maxLength: 4 }), (lines) => {
    const text = `\n${lines.join('\n')}`
    const simple = simplePlainText(text, 0, () => false)
    if (simple !== null) expect(oneLine(simple)).toBe(oneLine(plainTextOf(text)))
  })
  await fc.assert(property, cases(3_000))
})

test('long runs of spaces are passed over quickly, and still make a hard break at the end of a line', () => {
  const line = `*a*${' '.repeat(500)}`
  expect(parseMarkdown(`${line}b`).toString()).not.toContain('HardBreak')
  expect(parseMarkdown(`${line}\nb`).toString()).toContain('HardBreak')
  const before = process.cpuUsage()
  // Under the length from which runs are shortened.
  for (let count = 0; count < 20; count++) parseMarkdown(`*a*${' '.repeat(8_000)}b`)
  expect(process.cpuUsage(before).user / 1_000).toBeLessThan(500)
})
