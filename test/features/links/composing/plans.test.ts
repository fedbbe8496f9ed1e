/** The texts that extracting and merging leave, and their invariant (src-main/features/links/README.md) on random notes. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { cases } from '../../../support/volume.ts'
import { extracted, meaningsIn, merged, missing, noteAt, vaultOf, wordsOf } from './meanings.ts'

const options = cases(100, 81)
const textsOf = (vault) => vault.notes?.map(({ text }) => text) ?? vault

test.each([
  ['Buy «two pears» today.', ['two pears\n', 'Buy [[New]] today.']],
  ['A\n\n## «Day\nText\n\n»B [[#Day]]', ['## Day\nText\n', 'A\n\n[[New]]\n\nB [[New#Day]]']],
  ['## A\n«See [[#A]].»', ['See [[Old#A]].\n', '## A\n[[New]]']],
  ['- a\n«\t- [ ] b\n\t\t- c»\n- d', ['- [ ] b\n\t- c\n', '- a\n\t- [[New]]\n- d']],
  ['> a\n«> b»\n> c', ['> b\n', '> a\n> [[New]]\n> c']],
  ['A\n\n«    code»', ['    code\n', 'A\n\n[[New]]']],
  ['«## A»\n---\nB', ['## A\n', '[[New]]\n\n---\nB']],
  ['A\n\n«---\na: 1\n---»', ['\n---\na: 1\n---\n', 'A\n\n[[New]]']],
  [
    '«A[^1]»\r\nB[^2]\r\n\r\n[^1]: x\r\n[^2]: y',
    ['A[^1]\r\n\r\n[^1]: x\r\n', '[[New]]\r\nB[^2]\r\n\r\n[^2]: y'],
  ],
  ['B[^1]\n\n«A\n\n[^1]: x»', ['A\n\n[^1]: x\n', 'B[^1]\n\n[[New]]\n\n[^1]: x']],
  ['A« \n»B', 'empty'],
  ['---\n«a: 1\n---\nB»', 'properties'],
  ['```\n«a»\n```', 'partial'],
  ['«See [[Ro»me]]', 'partial'],
  ['**a «b** c»', 'partial'],
  ['|a|\n|-|\n«|1|»\n|2|', 'partial'],
])('extracting from %j', (marked, result) => {
  const source = noteAt('Old', marked.replace(/[«»]/g, ''))
  const span = { from: marked.indexOf('«'), to: marked.indexOf('»') - 1 }
  expect(textsOf(extracted(vaultOf([source]), source, span))).toEqual(result)
})

const matter = (lines: string, body = '') => `---\n${lines}\n---\n${body}`

test.each([
  ['A', 'Old\nB', 'A\n\n# Old\nB'],
  ['A\r\n', 'B\nC', 'A\r\n\r\n# Old\r\n\r\nB\r\nC\r\n'],
  ['# Old\n![[Old]]', '# Old\nB', '# Old\n![[#Old (2)]]\n\n# Old (2)\nB'],
  ['A [1]', '# Old\n[1]\n\n[1]: http://b', 'A [1]\n\n# Old\n[1][1-2]\n\n[1-2]: http://b'],
  ['A', matter('title: Old\nn: {a: 1}', '# Old'), matter('n: {a: 1}', 'A\n\n# Old')],
  [
    matter('tags: [a]\nby: Ann\ndue:\nn: 1\nsame: 2', 'A'),
    matter('# why\ntags: a, b\nby: Bo\ndue: 2026-01-02\nn: 11\nsame: 2', 'B'),
    matter(
      'tags: [a, b]\nby:\n  - Ann\n  - Bo\ndue: 2026-01-02\nn: 1\nsame: 2',
      'A\n\n# Old\n\n```yaml\n# why\nn: 11\n```\n\nB',
    ),
  ],
  ['A', matter('a: [', 'B'), 'A\n\n# Old\n\n```yaml\na: [\n```\n\nB'],
  ['```\nA', 'B', 'unclosed'],
])('merging into %j: %j', (into, text, result) => {
  const notes = [noteAt('Old', text), noteAt('Plan', into)]
  expect(String(textsOf(merged(vaultOf(notes), ...notes)))).toBe(result)
})

/** All notes draw on the same lines. `@` stands for the note's number, which tells their sections apart. */
const blocks = [
  '# Tasks\nPay @ bills.',
  '## Notes\nCall at @.',
  '### C++\nChapter @.',
  'Bring @ eggs. ^list',
  '- [ ] Water the plants\n- [ ] Water the plants',
  'As said[^1], see [the site][1].',
  'Twice[^1] and more[^b].',
  '[[#Notes|own]] [[#^list|own list]] [tasks](#tasks)',
  '[[Work/Plan#Notes|work]] ![[Work/Plan#^list|eggs]] [[Work/Plan#Tasks|bills]]',
  '[[Home/Plan#Notes|home]] [[Plan#C++|near]] [code](../Work/Plan.md#C%2B%2B)',
  '[up](../Day.md) [[./Day|beside]] [day](Day.md)',
  '![map](map.png) ![top](../map.png) ![[map.png|20]]',
  '```\n[[Plan]] [^1]\n```',
]
const ending = '[^1]: Page @[^b]\n\n[^b]: Book @\n\n[1]: https://example.org/@\n'
const paths = ['Work/Plan', 'Home/Plan', 'Day', 'Work/Day']
const files = ['map.png', 'Work/map.png', 'Home/map.png']
const body = fc.array(fc.constantFrom(...blocks), { minLength: 2, maxLength: 9 })
const vaults = fc.tuple(body, body, body, body).map((bodies) => {
  const textOf = (at) => [...bodies[at], ending].join('\n\n').replaceAll('@', String(at))
  return vaultOf(
    paths.map((path, at) => noteAt(path, textOf(at))),
    files,
  )
})
const firstBlock = (text: string) => String(wordsOf(text.split('\n\n')[0]))

function expectKept(before, after): void {
  const words = (vault) => textsOf(vault).flatMap(wordsOf)
  expect(missing(words(before), words(after))).toEqual([])
  expect(missing(meaningsIn(before, firstBlock), meaningsIn(after, firstBlock))).toEqual([])
}

/** Undo is this merge. */
function expectUndone(before: string, after: string, line: number): void {
  const lines = after.split('\n')
  const typed = lines.toSpliced(line % lines.length, 0, 'Bring 99 eggs.').join('\n')
  const words = wordsOf(merge(after, typed, before, null).text)
  expect(missing([...wordsOf(before), '99'], words)).toEqual([])
}

test('a merge keeps every word and the meaning of every link, and its undo keeps what was typed', async () => {
  const property = fc.property(
    vaults,
    fc.integer({ min: 1, max: 3 }),
    fc.nat(),
    (vault, into, line) => {
      const after = merged(vault, vault.notes[0], vault.notes[into])
      expectKept(vault, after)
      expectUndone(vault.notes[into].text, after.notes[0].text, line)
    },
  )
  await fc.assert(property, options)
})

test('an extraction keeps every word and the meaning of every link, and its undo keeps what was typed', async () => {
  const name = fc.constantFrom('Work/New', 'Plan', 'Home/Day')
  const property = fc.property(
    vaults,
    name,
    fc.nat(),
    fc.nat(),
    fc.nat(),
    (vault, path, start, length, line) => {
      const [source] = vault.notes
      const gaps = Array.from(source.text.matchAll(/^|\n\n|$/g), ({ index }) => index)
      const [from, ...later] = gaps.slice(start % (gaps.length - 1))
      const after = extracted(vault, source, { from, to: later[length % later.length] }, path)
      expectKept(vault, after)
      expectUndone(source.text, after.notes[1].text, line)
    },
  )
  await fc.assert(property, options)
})
