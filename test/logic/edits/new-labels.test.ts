/** Invariant: after a merge, each new reference leads to the definition that its author wrote, and that stands once. */
import { expect, test } from 'vitest'
import { remerge } from '../../../src-main/features/history/remerge.ts'
import { mergeEdit } from '../../../src-main/logic/edits/merge-edit.ts'
import { union } from '../../../src-main/logic/edits/union.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'

const merged = (...texts: [string, string, string]) =>
  mergeEdit(texts, { kind: null, rewrites: [] })
/** Two sentences with what follows each, and then the definitions. */
const paper = (first: string, second: string, ...definitions: string[]) =>
  `${[`Rain fell.${first}`, `Crops grew.${second}`, ...definitions].join('\n\n')}\n`
const base = paper('', '')
const smith = paper('[^1]', '', '[^1]: Smith')
const jones = paper('', '[^1]', '[^1]: Jones')
const both = paper('[^1]', '[^1-2]', '[^1]: Smith', '[^1-2]: Jones')

test.each([
  ['one number', smith, jones, both],
  [
    'a name, in another case',
    paper('[^Src]', '', '[^src]: Smith'),
    paper('', '[^SRC] Wheat too.[^src]', '[^Src]: Jones'),
    paper('[^Src]', '[^SRC-2] Wheat too.[^SRC-2]', '[^src]: Smith', '[^SRC-2]: Jones'),
  ],
  [
    'code stays',
    smith,
    paper('', '[^1] `[^1]`', '```\n[^1]: x\n```', '[^1]: Jones'),
    paper('[^1]', '[^1-2] `[^1]`', '[^1]: Smith', '```\n[^1]: x\n```', '[^1-2]: Jones'),
  ],
  [
    'the next labels are taken',
    paper('[^1] `[^1-2]`', '', '[^1]: Smith'),
    paper('', '[^1][^1-3]', '[^1]: Jones', '[^1-3]: Lee'),
    paper('[^1] `[^1-2]`', '[^1-4][^1-3]', '[^1]: Smith', '[^1-4]: Jones', '[^1-3]: Lee'),
  ],
  [
    'the same source',
    smith,
    paper('', '[^1]', '[^1]: Smith'),
    paper('[^1]', '[^1]', '[^1]: Smith'),
  ],
  [
    'the same source, below other new text',
    paper('[^1]', '', 'Ann agrees.', '[^1]: Smith'),
    paper('', '[^1]', 'Bob doubts it.', '[^1]: Smith'),
    paper('[^1]', '[^1]', 'Ann agrees.', '[^1]: Smith', 'Bob doubts it.'),
  ],
  [
    'another page of one source',
    paper('[^1]', '', '[^1]: Smith, p. 1'),
    paper('', '[^1]', '[^1]: Smith, p. 12'),
    paper('[^1]', '[^1-2]', '[^1]: Smith, p. 1', '[^1-2]: Smith, p. 12'),
  ],
  [
    'a source that is still to be written',
    smith,
    paper('', '[^1]'),
    paper('[^1]', '[^1-2]', '[^1]: Smith'),
  ],
  [
    'one footnote, typed further',
    paper('[^1]', '', '[^1]: Smith'),
    paper('[^1]', '', '[^1]: Smith and Lee'),
    paper('[^1]', '', '[^1]: Smith and Lee'),
  ],
  ['a footnote that has been merged before', both, jones, both],
  [
    'reference links',
    paper(' [Map][1]', '', '[1]: a.html'),
    paper('', ' [Chart][1]', '[1]: b.html'),
    paper(' [Map][1]', ' [Chart][1-2]', '[1]: a.html', '[1-2]: b.html'),
  ],
])('both devices add a label: %s', (_, committed, ours, text) => {
  expect(merged(base, committed, ours)).toMatchObject({ text, conflicts: [] })
})

test('two footnotes at one place both follow the sentence', () => {
  const { text } = merged(base, smith, paper('[^1]', '', '[^1]: Jones'))
  expect(text).toBe(paper('[^1][^1-2]', '', '[^1]: Smith', '[^1-2]: Jones'))
})

test('a later edit of the unmerged text follows the new label', () => {
  const later = paper('', '[^1]', 'Prices fell.[^1]', '[^1]: Jones 1990')
  const { text } = merged(jones, both, later)
  expect(text).toContain('Prices fell.[^1-2]')
  expect(text.match(/^\[\^.*/gm)).toEqual(['[^1]: Smith', '[^1-2]: Jones 1990'])
})

test('a note that two devices create keeps both sources', () => {
  const theirs = 'Rain.[^1]\n\n[^1]: Smith\n'
  const mine = 'Sun.[^1]\n\n[^1]: Jones\n'
  const { fromTheirs, fromMine } = union(theirs, mine, null)
  const text = 'Rain.[^1]\nSun.[^1-2]\n\n[^1]: Smith\n[^1-2]: Jones\n'
  expect([splice(theirs, fromTheirs), splice(mine, fromMine)]).toEqual([text, text])
})

test.each([
  [
    'this release',
    'Pay 200.[^1]\nPay 300.[^1-2]\n\n[^1]: Smith\n\n[^1-2]: Jones\n',
    'Pay 300.[^1-2]',
  ],
  ['0.8.0', 'Pay 200.[^1]\nPay 300.[^1]\n\n[^1]: Smith\n\n[^1]: Jones\n', 'Pay 300.[^1]'],
])('a review shows the labels of a merge by %s', (_, result, mine) => {
  const changes = diff('Pay 100.\n', 'Pay 300.[^1]\n\n[^1]: Jones\n')
  const { conflicts } = remerge('Pay 100.\n', 'Pay 200.[^1]\n\n[^1]: Smith\n', changes, result, [])
  expect(conflicts).toMatchObject([{ theirs: 'Pay 200.[^1]', mine }])
})

test('footnotes of several lines stay whole', () => {
  const old = '[^0]: Lee'
  const source = (label: string, name: string) =>
    `[^${label}]: ${name}\n    Page 3.\n\n    See also Kim.`
  const { text } = merged(
    paper('', '', old),
    paper('[^1]', '', `${old}\n${source('1', 'Smith')}`),
    paper('', '[^1]', `${old}\n    Page 9.\n${source('1', 'Jones')}`),
  )
  expect(text).toBe(
    paper(
      '[^1]',
      '[^1-2]',
      `${old}\n    Page 9.\n${source('1', 'Smith')}\n${source('1-2', 'Jones')}`,
    ),
  )
})
