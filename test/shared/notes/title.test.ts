import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { taskScanLengthMax } from '../../../src-shared/notes/preview-text.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { derivedTitle, headOf, preview, previewLengthMax } from '../../../src-shared/notes/title.ts'
import { cases } from '../../support/volume.ts'

test('a title is the one in front matter, else the name of the file, else the first line with words', () => {
  const both = '---\nup: [[A]], [[B]]\ntitle: "Written\\tthere"\n---\n# First'
  expect(derivedTitle(both, 'folder/File.md')).toBe('Written there')
  expect(derivedTitle('---\ntags: [a]\n---\n# First', 'folder/Buy milk.md')).toBe('Buy milk')
  expect(derivedTitle('', 'v1.2.markdown')).toBe('v1.2')
  expect(derivedTitle('---\ntags: [a]\n---\n\n---\n- [ ] **Call** [[Jo Doe|Jo]]\nmore')).toBe(
    'Call Jo',
  )
  expect(derivedTitle('first', '.md')).toBe('first')
  expect(derivedTitle('---\ntitle:\n---\nfirst')).toBe('first')
})

test('a preview leaves out the YAML of a view', () => {
  expect(preview('# Shelf\n\n```base\nviews: []\n```\nRead more.', null)).toBe('Read more.')
  expect(preview('# Shelf\n\n> ```base\n> views: []\n> ```\n', null)).toBe('')
})

test('a preview starts after front matter, and after a heading that repeats the title', () => {
  const text = '---\ntitle: Plan\n---\n\n# Plan\n\nGo.'
  expect(preview(text, null, 'x.md')).toBe('Go.')
  expect(preview('# Other\nGo.', null, 'Plan.md')).toBe('Other Go.')
  expect(preview('---\na: b\n---\nFirst\nGo.', null)).toBe('Go.')
})

test('the title is the first line that is not empty, without its leading #', () => {
  expect(derivedTitle('')).toBe('')
  expect(derivedTitle('\n \t\n## The plan \r\nbody')).toBe('The plan')
  expect(derivedTitle('#tag')).toBe('tag')
  expect(derivedTitle('#\n##\nwords')).toBe('words')
  expect(derivedTitle('a\u0000b\tc')).toBe('a b c')
})

test('a title that is read alone is the one that is read with the preview', async () => {
  const line = fc.constantFrom(
    '',
    ' ',
    '#',
    '# Plan',
    'Buy milk',
    '    code',
    '---',
    '===',
    '```',
    '- item',
    '1. one',
    '-',
    '> quote',
    '**bold',
    'bold**',
    '*it* is',
    '`a',
    'a | b',
    '|-|-|',
    '%%',
    '$$',
    '<div>',
    '[a]',
    '[a]: b',
    '[[Jo|J]]',
    '![[a.png]]',
    '^id',
    '\u0000',
    'a_b = c',
    'x'.repeat(200),
  )
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 6 }), (lines) => {
      const body = lines.join('\n')
      expect(derivedTitle(body)).toBe(headOf({ title: null, body, origin: null }).title)
    }),
    { ...cases(1_000, 49), examples: [[['[[Jo|J]]', '|-|-|']]] },
  )
})

test('a title is cut at its limit and never inside a pair', () => {
  expect(derivedTitle('x'.repeat(titleLengthMax)).length).toBe(titleLengthMax)
  expect(derivedTitle('x'.repeat(titleLengthMax + 1)).length).toBe(titleLengthMax)
  expect(derivedTitle('😀'.repeat(titleLengthMax))).toBe('😀'.repeat(titleLengthMax / 2))
  expect(derivedTitle(`x${'😀'.repeat(titleLengthMax)}`).length).toBe(titleLengthMax - 1)
})

test('the preview is what follows the title, on one line', () => {
  expect(preview('# Title\n\n- one\r\n- two', null)).toBe('one two')
  expect(preview('# Title', null)).toBe('')
  expect(preview('first\nsecond', 'Given')).toBe('first second')
  expect(preview(`t\n${'word '.repeat(100)}`, null).length).toBeLessThanOrEqual(previewLengthMax)
})

test.each([
  ['## Head\n> quoted\n1. first\n- [x] done', 'Head quoted first done'],
  [
    'a **bold** and *slanted* `word`, ~~gone~~ and __strong__',
    'a bold and slanted word, gone and strong',
  ],
  ['[a link](https://example.org/x) and ![a picture](p.png)', 'a link and a picture'],
  ['| a | b |\n|---|---|\n| 1 | 2 |', 'a b 1 2'],
  ['```js\ncode(1)\n```\n---\nend', 'code(1) end'],
  ['snake_case_name, 2 * 3 and 2*3, [ ] open', 'snake_case_name, 2 * 3 and 2*3, [ ] open'],
])('a preview shows the text without markup: %j', (text, expected) => {
  expect(preview(text, 'Given')).toBe(expected)
})

test.each([
  ['(Links:: [[Focus]], [[Books (2)]])\nWords', 'Words'],
  ['# Plan\n[up:: [[Home]]] | (see:: more)\n\nWords', 'Words'],
  ['type:: Feature\r\n- **Due date**:: today\r\nempty::\r\n# Plan\r\nWords', 'Words'],
  ['#work #home/garden\n\n# Plan\nWords\n#later', 'Words #later'],
  [`${'key:: value\n'.repeat(100)}Words`, 'Words'],
  ['(who:: Ann) gave it [rating:: 9]\nmood:: good', 'Ann gave it rating: 9 mood: good'],
  ['(Links:: [[Focus]])\nstatus:: read\n#work', 'Focus status: read #work'],
  ['<%* const a = 1\n-%>\n```mermaid\nflowchart LR\n```\nWords <% a %>', 'Words <% a %>'],
  ['```mermaid\nflowchart LR\n```', 'flowchart LR'],
  ['#work is done', '#work is done'],
  ['#1\nWords', '#1 Words'],
  ['std::cout << f(std::move(a))\nmap :: a', 'std::cout << f(std::move(a)) map :: a'],
])(
  'fields, tags and scripts lead a preview only if there is nothing else: %j',
  (text, expected) => {
    expect(preview(text, null, 'Plan.md')).toBe(expected)
  },
)

test.each([
  ['Day\n- [ ] Buy due: 2027-01-02\n- [ ] Ring due: 2027-01-03 18:00', 'Buy Ring'],
  ['Day\r\n1. [x] Run 🔁 every day 📅 2027-01-02 ✅ 2027-01-02\r\nTired', 'Run Tired'],
  ['Day\n> - [ ] Pay [due:: 2027-01-15] #home', 'Pay #home'],
  ['- [ ] Buy due: 2027-01-02\n- [ ] Ring due: 2027-01-03', 'Ring'],
  ['Bill\nIt is due: 2027-01-02\n- [ ] Read 2027-01-05', 'It is due: 2027-01-02 Read 2027-01-05'],
])('a preview has the words of a task without its dates: %j', (text, expected) => {
  expect(preview(text, null)).toBe(expected)
})

test('the tasks of a preview are looked for near the start', () => {
  const task = '- [ ] Buy due: 2027-01-02'
  const below = (lines: number): string => preview('\n'.repeat(lines) + task, 'Given')
  expect(below(taskScanLengthMax - task.length)).toBe('Buy')
  expect(below(taskScanLengthMax - task.length + 1)).toBe('Buy due: 2027-01-02')
})

test('deeply nested marks are handled cheaply', () => {
  for (const mark of ['[', '*', '_', '`', '> ', '![', '|', '](', '- ', '(a:: ', '#a ', '<%\n']) {
    expect(preview(mark.repeat(100_000), 'Given').length).toBeLessThanOrEqual(previewLengthMax)
  }
})

test('a megabyte on one line, or a million empty lines, is handled cheaply', () => {
  expect(derivedTitle('y'.repeat(1_000_000)).length).toBe(titleLengthMax)
  expect(derivedTitle('\n'.repeat(1_000_000))).toBe('')
  expect(preview('\n'.repeat(1_000_000), null)).toBe('')
})

test('an image contributes only its alt text, not its width or file name', () => {
  expect(
    derivedTitle('![|300](soup.png)\n![[door.png|120]]\nSunday ![Red door|80x40](d.png)'),
  ).toBe('Sunday Red door')
})

test('a star in a front matter list is kept as text, though YAML takes it for an alias', () => {
  expect(derivedTitle('---\ntitle: [*draft]\n---\nfirst')).toBe('first')
})

test.each([
  [
    'kind:\n  - "[[Board games]]"\n  - Old\ntype: []\nmaker:\nrating: 7',
    'kind: Board games, Old · rating: 7',
  ],
  ['title: Dune\nby: ["[[People/Frank|Frank]]", \'Ann\']', 'by: Frank, Ann'],
  ['cover: https://a.example/b.jpg\nyear: 1965', 'year: 1965 · cover: https://a.example/b.jpg'],
  ['plot: >-\n  Sand\n  - and worms', 'plot: Sand - and worms'],
  ['empty: ""', ''],
])('a note with only the properties %j shows them as its preview', (properties, expected) => {
  expect(preview(`---\n${properties}\n---\n`, null, 'Dune.md')).toBe(expected)
  expect(preview(`---\n${properties}\n---\n# Dune\n`, null, 'Dune.md')).toBe(expected)
  expect(preview(`---\n${properties}\n---\nWords`, null, 'Dune.md')).toBe('Words')
})

test('a preview of properties has the usual limit', () => {
  const text = `---\nlist:\n${'  - abc\n'.repeat(1_000)}---\n`
  expect(preview(text, 'Given')).toHaveLength(previewLengthMax)
})
