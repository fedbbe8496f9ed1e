import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { asMarkdown, projectCanvas, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { tasksOf } from '../../../src-shared/markdown/structure.ts'
import { tagsOf } from '../../../src-shared/markdown/tags.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { cases } from '../../support/volume.ts'

const board = canvasText(
  [
    card('a', { text: 'Pack the **tent**' }),
    { id: 'b', type: 'file', file: 'Trips/Oslo.md', subpath: '#Day 1' },
    { id: 'c', type: 'group', label: '#gear [[list]]', background: 'map #2.png' },
    { id: 'd', type: 'link', url: 'https://example.com' },
    card('e', { text: 50 }),
    { id: 'f', type: 'file', file: 'Bergen.md' },
  ],
  [{ id: 'g', fromNode: 'a', toNode: 'b', label: 'needs' }],
)

function replaced(text: string, words: string, insert: string): string {
  const from = asMarkdown('canvas', text).indexOf(words)
  expect(from).toBeGreaterThanOrEqual(0)
  return applyEdits(text, sourceEdits('canvas', text, [{ from, to: from + words.length, insert }]))
}

test('a canvas gives its cards and labels, and none of its data', () => {
  const markdown = asMarkdown('canvas', board)
  expect(markdown.trim().split('\n\n')).toEqual([
    'Pack the **tent**',
    '![[Trips/Oslo.md#Day 1]]',
    String.raw`\#gear \[\[list\]\]`,
    '![](map%20%232.png)',
    '<https://example.com>',
    '50',
    '![[Bergen.md]]',
    'needs',
  ])
  expect(plainTextOf(markdown)).toContain('#gear [[list]]')
  expect(tagsOf(markdown)).toEqual([])
})

test('a base and an unreadable canvas give nothing, and Markdown stays as it is', () => {
  const edits = [{ from: 0, to: 0, insert: 'x' }]
  expect(asMarkdown('base', 'filters: file.hasLink("[[A]]") #x')).toBe('')
  expect(asMarkdown('canvas', board.slice(0, -9))).toBe('')
  expect(asMarkdown(null, board)).toBe(board)
  expect(sourceEdits('base', 'views: []', edits)).toEqual([])
  expect(sourceEdits('canvas', board.slice(0, -9), edits)).toEqual([])
  expect(sourceEdits(null, board, edits)).toBe(edits)
})

test.each([
  ['Oslo', 'Bodø', 'Oslo', 'Bodø'],
  ['Day 1', 'Day "2"', 'Day 1', String.raw`Day \"2\"`],
  ['map%20%232', 'old%20map', 'map #2', 'old map'],
  ['50', '15', '"text":50', '"text":"15"'],
  ['Bergen.md', 'Bergen.md#^a1', '"Bergen.md"', '"Bergen.md","subpath":"#^a1"'],
])('replacing %s by %s changes only that value', (words, insert, before, after) => {
  expect(replaced(board, words, insert)).toBe(board.replace(before, after))
})

test.each(['needs', 'gear', 'example', '**\n\n![['])('an edit of %j is dropped', (words) => {
  expect(replaced(board, words, 'x')).toBe(board)
})

test('nested and repeated keys are not taken for the text of a card', () => {
  const text = `{"nodes":[{"text":"tent"}],"nodes":[{"text":"tent","text":"a tent","more":{"text":"tent"}}],"x":{"nodes":[{"text":"tent"}]}}`
  expect(replaced(text, 'tent', 'stove')).toBe(text.replace('a tent', 'a stove'))
})

const lines = [
  ...['Dose 50 mg', '- [ ] Dose 50 mg', '  - [x] call [[Ann]]', '    [[Code]]', '#trip "Bodø" 🏕'],
  ...['![](a/b.png)', 'C:\\50', '', '---', 'key: 50', '> quote', '[^1]: note', '| a | b |\n|-|-|'],
  ...['```', '````js', '~~~', '```ad-note', '  ```', '%%', '$$', '<!--', '<pre>', '<?x', '<div>'],
]
const cardText = fc
  .tuple(fc.array(fc.constantFrom(...lines), { maxLength: 5 }), fc.constantFrom('\n', '\r\n'))
  .map(([some, lineEnd]) => some.join(lineEnd))
const cardTexts = fc.array(cardText, { minLength: 1, maxLength: 4 })

test('[F20] each card has the links, tags and tasks that it has alone', async () => {
  const readers = [
    (text: string) => linksOf(text).map(({ path }) => path),
    (text: string) => tagsOf(text).map(({ name }) => name),
    (text: string) => tasksOf(text).map((task) => task.text),
  ]
  await fc.assert(
    fc.property(cardTexts, (texts) => {
      const nodes = texts.map((text, at) => card(`c${at}`, { text }))
      const markdown = asMarkdown('canvas', canvasText(nodes))
      expect(frontMatterOf(markdown)).toBeNull()
      for (const read of readers)
        expect(read(markdown)).toEqual(texts.flatMap((text) => read(`\n${text}`)))
    }),
    cases(400),
  )
})

test('[F21] edits reach their cards, every other byte stays, and they can be taken back', async () => {
  const layouts = [
    (nodes: object[]) => canvasText(nodes),
    (nodes: object[]) => `\ufeff${JSON.stringify({ edges: [], nodes }, null, 2)}\r\n`,
    (nodes: object[]) =>
      JSON.stringify({ nodes }).replaceAll('ø', '\\u00f8').replaceAll('/', '\\/'),
  ]
  const replacedAll = (text: string, words: string, insert: string, first: number): string => {
    const { markdown, cards } = projectCanvas(text)
    const edits = []
    let from = cards.find(({ index }) => index >= first)?.from ?? markdown.length
    for (from = markdown.indexOf(words, from); from >= 0; from = markdown.indexOf(words, from + 1))
      edits.push({ from, to: from + words.length, insert })
    return applyEdits(text, sourceEdits('canvas', text, [...edits, ...edits]))
  }
  await fc.assert(
    fc.property(
      cardTexts,
      fc.constantFrom(...layouts),
      fc.constantFrom('50', 'Ann', '[ ]', '🏕'),
      fc.constantFrom('15', '"Eve"\n\\', '[[😀]]'),
      fc.nat(2),
      (texts, layout, words, insert, first) => {
        const fileOf = (all: string[]) => layout(all.map((text) => ({ id: '50', x: 50, text })))
        const edited = replacedAll(fileOf(texts), words, insert, first)
        const expected = texts.map((text, at) =>
          at < first ? text : text.replaceAll(words, insert),
        )
        expect(edited).toBe(fileOf(expected))
        expect(replacedAll(edited, insert, words, first)).toBe(fileOf(texts))
      },
    ),
    cases(200),
  )
})

test('a card that no longer shows a part of its note loses the key for it', () => {
  const added = replaced(board, 'Bergen.md', 'Bergen.md#Food')
  expect(added).toContain('"subpath":"#Food"')
  expect(replaced(added, '#Food', '')).toBe(board)
  const first =
    '{"nodes":[{"subpath" : "#A", "id":"a","type":"file","file":"B.md","x":0,"y":0,"width":9,"height":9}]}'
  expect(replaced(first, '#A', '')).toBe(first.replace('"subpath" : "#A", ', ''))
})
