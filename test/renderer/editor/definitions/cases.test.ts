import { expect, test } from 'vitest'
import { joinPassages, withDefinitions } from '../../../../src-shared/markdown/moved-definitions.ts'
import { Note } from './clipboard.ts'

const kestrels = '«Kestrels hover.[^1]»\n\n[^1]: Brown'
const owls = 'Owls hoot.[^1] ‸\n\n[^1]: Smith'

test.each([
  [
    'a label that is taken',
    kestrels,
    owls,
    'Owls hoot.[^1] Kestrels hover.[^1-2]‸\n\n[^1]: Smith\n\n[^1-2]: Brown',
  ],
  ['an indented definition', '«A[^1]»\n\n  [^1]: x\n\n    y', '‸', 'A[^1]‸\n\n[^1]: x\n\n    y'],
  [
    'a label that is defined twice',
    '«A[^1]\n\n[^1]: x\n[^1]: y»',
    '‸\n\n[^1]: x',
    'A[^1-2]\n\n[^1-2]: x\n[^1-2]: y‸\n\n[^1]: x',
  ],
  [
    'a definition in a comment',
    kestrels,
    '‸\n\n%%\n\n[^a]: Brown\n\n%%',
    'Kestrels hover.[^1]‸\n\n%%\n\n[^a]: Brown\n\n%%\n\n[^1]: Brown',
  ],
  [
    'a link with marks in its words',
    '«[`a`][m][^1]»\n\n[m]: /x\n[^1]: y',
    '‸',
    '[`a`][m][^1]‸\n\n[m]: /x\n\n[^1]: y',
  ],
  ['an empty note', kestrels, '‸', 'Kestrels hover.[^1]‸\n\n[^1]: Brown'],
  [
    'the same text under another label',
    kestrels,
    '‸\n\n[^b]:  Brown ',
    'Kestrels hover.[^b]‸\n\n[^b]:  Brown ',
  ],
  [
    'the same text under two labels',
    kestrels,
    '‸\n\n[^b]: Brown\n[^1]: Brown',
    'Kestrels hover.[^1]‸\n\n[^b]: Brown\n[^1]: Brown',
  ],
  [
    'a dangling label in the target',
    kestrels,
    'A[^1] ‸',
    'A[^1] Kestrels hover.[^1-2]‸\n\n[^1-2]: Brown',
  ],
  ['a dangling label in the source', '«A[^1]»', '‸\n\n[^1]: x', 'A[^1-2]‸\n\n[^1]: x'],
  [
    'labels that differ in case',
    '«A[^Bird]»\n\n[^bird]: x',
    '‸\n\n[^BIRD]: y',
    'A[^Bird-2]‸\n\n[^BIRD]: y\n\n[^Bird-2]: x',
  ],
  ['footnotes that are still empty', '«A[^1]»\n\n[^1]:', '‸\n\n[^2]:', 'A[^1]‸\n\n[^2]:\n\n[^1]:'],
  [
    'several paragraphs',
    '«A[^1]»\n\n[^1]: x\n\n    y\n\nB',
    '‸\n\n[^1]: x\n',
    'A[^1-2]‸\n\n[^1]: x\n\n[^1-2]: x\n\n    y\n',
  ],
  [
    'a definition in a quote',
    '> «A[^1]»\n>\n> [^1]: x\n>\n>     y\n>\n> B',
    '‸',
    'A[^1]‸\n\n[^1]: x\n\n    y',
  ],
  [
    'the same words that cite another source',
    '«A[^1]»\n\n[^1]: See[^2]\n[^2]: x[^1]',
    '‸\n\n[^1]: See[^2]\n[^2]: y',
    'A[^1-2]‸\n\n[^1]: See[^2]\n[^2]: y\n\n[^1-2]: See[^2-2]\n\n[^2-2]: x[^1-2]',
  ],
  [
    'the same circle under other labels',
    '«A[^1]»\n\n[^1]: See[^2]\n[^2]: x[^1]',
    '‸\n\n[^a]: See[^b]\n[^b]: x[^a]',
    'A[^a]‸\n\n[^a]: See[^b]\n[^b]: x[^a]',
  ],
  [
    'each form of reference link',
    '«[a][m] [m][] ![m] [m]»\n\n[m]: /x "X"',
    '‸\n\n[m]: /y',
    '[a][m-2] [m][m-2] ![m][m-2] [m][m-2]‸\n\n[m]: /y\n\n[m-2]: /x "X"',
  ],
  [
    'brackets that would become a link',
    '«[m]»\n\n[m]: /x',
    'A [m] ‸',
    'A [m] [m][m-2]‸\n\n[m-2]: /x',
  ],
  [
    'a selection with its definition',
    '«A[^1]\n\n[^1]: x»',
    '[^1]: y\n\n‸',
    '[^1]: y\n\nA[^1-2]\n\n[^1-2]: x‸',
  ],
  [
    'a selection with a definition that is there',
    '«A[^1][^2]\n\n[^1]: x\n[^2]: y»',
    '[^a]: x\n\n‸',
    '[^a]: x\n\nA[^a][^2]\n\n[^2]: y‸',
  ],
  ['a definition that would swallow words', '«A[^1]\n\n[^1]: x»', '‸B', 'A[^1]\n\n[^1]: x‸\n\nB'],
  [
    'a definition alone, for a dangling label',
    'A[^1]\n\n«[^1]: x»',
    'B[^1]\n\n‸',
    'B[^1]\n\n[^1]: x‸',
  ],
  [
    'a definition alone, above its namesake',
    '«[^1]: x»',
    'B[^1]\n\n‸\n[^1]: y',
    'B[^1]\n\n[^1-2]: x‸\n[^1]: y',
  ],
  ['over the whole note', kestrels, '«B[^1]\n\n[^1]: y»', 'Kestrels hover.[^1]‸\n\n[^1]: Brown'],
  [
    'code in the passage',
    '«`[^1]` A[^1]»\n\n[^1]: x',
    '‸\n\n[^1]: y',
    '`[^1]` A[^1-2]‸\n\n[^1]: y\n\n[^1-2]: x',
  ],
  ['from code', '`«[^1]»`\n\n[^1]: x', '‸\n\n[^1]: y', '[^1]‸\n\n[^1]: y'],
  [
    'into a code block',
    '«A[^1]\n\n[^1]: x»',
    '```\n‸\n```\n[^1]: y',
    '```\nA[^1]\n\n[^1]: x‸\n```\n[^1]: y',
  ],
  ['into inline code', kestrels, '`a ‸`[^1]', '`a Kestrels hover.[^1]‸`[^1]'],
  [
    'above an unclosed fence',
    kestrels,
    '‸\n```\ncode',
    'Kestrels hover.[^1]‸\n\n[^1]: Brown\n\n```\ncode',
  ],
  [
    'into a cell',
    kestrels,
    '| a[^1] |\n| - |\n| b‸ |',
    '| a[^1] |\n| - |\n| bKestrels hover.[^1-2]‸ |\n\n[^1-2]: Brown',
  ],
  [
    'below properties',
    kestrels,
    '---\na: 1\n---\n‸',
    '---\na: 1\n---\nKestrels hover.[^1]‸\n\n[^1]: Brown',
  ],
  [
    'among CR LF lines',
    '«A[^1]»\n\n[^1]: x\n    y',
    '‸\r\nB\r\n',
    'A[^1]‸\r\nB\r\n\r\n[^1]: x\r\n    y\r\n',
  ],
  ['a line without a selection', 'A‸[^1]\nB[^2]\n\n[^1]: x\n[^2]: y', '‸', 'A[^1]‸\n\n[^1]: x'],
  [
    'at several cursors',
    kestrels,
    '‸\n\n‸ [^1]',
    'Kestrels hover.[^1-2]‸\n\nKestrels hover.[^1-2] [^1]\n\n[^1-2]: Brown',
  ],
  [
    'from and to several cursors',
    '«A[^1]» «B[^2]»\n\n[^1]: x\n[^2]: y',
    '‸ ‸\n\n[^2]: x',
    'A[^2]‸ B[^2-2]\n\n[^2]: x\n\n[^2-2]: y',
  ],
])('a paste keeps its sources, as one step of undo: %s', (_, source, target, result) => {
  const note = new Note(target)
  const before = note.text
  expect(note.paste(new Note(source).cut()).marked).toBe(result)
  expect(note.undo().text).toBe(before)
})

test('front matter takes the text as it is', () => {
  const note = new Note('«x»\n\n[^1]: y')
  const { definitions } = new Note(kestrels).copy()
  note.paste({ text: '---\nabout: A[^1]\n---', definitions })
  expect(note.text).toBe('---\nabout: A[^1]\n---\n\n[^1]: y')
})

test('a second paste adds no second definition', () => {
  const copied = new Note(kestrels).copy()
  expect(new Note(owls).paste(copied).paste(copied).text).toBe(
    'Owls hoot.[^1] Kestrels hover.[^1-2]Kestrels hover.[^1-2]\n\n[^1]: Smith\n\n[^1-2]: Brown',
  )
})

test.each([
  [kestrels, '\n\n[^1]: Brown'],
  ['B[^1]\n\n«A[^1]\n\n[^1]: x»', 'B[^1]\n\n\n\n[^1]: x'],
  ['B[^2]\n\n«A[^1]\n\n[^1]: x\n\n[^2]: y»', 'B[^2]\n\n\n\n[^2]: y'],
  ['A[^1]\n\n«## Notes\n\n[^1]: x[^2]\n[^2]: y»', 'A[^1]\n\n'],
  ['«A[^1]\n\n[^1]: x\n»', ''],
])(
  'a cut leaves the other sentences their definitions, and a paste takes it back: %j',
  (marked, rest) => {
    const note = new Note(marked)
    const before = note.text
    const copied = note.cut()
    expect(note.text).toBe(rest)
    expect(note.undo().text).toBe(before)
    note.cut()
    expect(note.paste(copied).text).toBe(before)
  },
)

test('text from another program is relabeled only if it holds its definitions', () => {
  const pasted = (text: string) => new Note('[^1]: y\n\n‸').paste({ text, definitions: null }).text
  expect(pasted('A[^1]')).toBe('[^1]: y\n\nA[^1]')
  expect(pasted('A[^1]\n\n[^1]: x')).toBe('[^1]: y\n\nA[^1-2]\n\n[^1-2]: x')
})

test('definitions apply only to their own paste', () => {
  const note = new Note('‸').paste(new Note(kestrels).copy()).undo()
  note.dispatch({ changes: { from: 0, insert: 'A[^1]' }, userEvent: 'input.paste' })
  expect(note.text).toBe('A[^1]')
})

test('a passage becomes a card with its definitions, and copied cards keep theirs apart', () => {
  const { text, definitions } = new Note(kestrels).copy()
  const card = withDefinitions(text, definitions)
  expect(card).toBe('Kestrels hover.[^1]\n\n[^1]: Brown')
  expect(joinPassages([card, 'A[^1]\n\n[^1]: x'])).toBe(`${card}\n\nA[^1-2]\n\n[^1-2]: x`)
})
