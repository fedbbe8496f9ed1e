import { expect, test } from 'vitest'
import {
  cellsIn,
  cellsToFill,
  columnIn,
  fitMarkdown,
  htmlLengthMax,
  isWorthConverting,
  linesForCell,
} from '../../../src-renderer/editor/clipboard/pasted-text.ts'

test.each([
  [
    'a\tb\n1\t\n',
    [
      ['a', 'b'],
      ['1', ''],
    ],
  ],
  [
    '"two\nlines"\t"5"" disk"\n"quoted" word\tx',
    [
      ['two\nlines', '5" disk'],
      ['"quoted" word', 'x'],
    ],
  ],
  ['\tindented\n\tcode', null],
  ['•\tone\n•\ttwo', null],
  ['a\tb\nragged', null],
])('the cells of %j are %j', (text, cells) => {
  expect(cellsIn(text)).toEqual(cells)
})

test.each([
  ['11\n22', ['11', '22']],
  ['Fig\nNut\n', ['Fig', 'Nut']],
  ['Fig\n\n12\n"two\nlines"\n', ['Fig', '', '12', 'two\nlines']],
  ['Fig\nNut', null],
  ['Fig\n', null],
  ['- Fig\n- Nut\n', null],
  ['| a |\n| b |\n', null],
  [`Fig\n${'A long sentence. '.repeat(10)}\n`, null],
])('%j as a column is %j', (text, cells) => {
  expect(columnIn(text)?.flat() ?? null).toEqual(cells)
})

const column = '<table><tr><td>Fig</td></tr><tr><td>Nut</td></tr></table>'
const oneCell = '<table><tr><td>Fig<br>Nut</td></tr></table>'

test.each([
  ['Main Street 1\n12345 Town\n', '', null],
  ['Main Street 1\n12345 Town\n', '<p>Main Street 1</p><p>12345 Town</p>', null],
  ['030 1234\n0171 555\n', '', null],
  ['+49301234\n+49171555\n', '', null],
  ['a | b\nc | d\n', '', null],
  ['Fig\nNut\n', oneCell, null],
  ['Fig\nNut\n', column, ['Fig', 'Nut']],
  ['11\n\n0.5\n-1,200.50 €', '', ['11', '', '0.5', '-1,200.50 €']],
  ['Fig\t1\nNut\t2\n', '', ['Fig', '1', 'Nut', '2']],
])('%j with the HTML %j fills the cells %j', (text, html, cells) => {
  expect(cellsToFill(text, html)?.flat() ?? null).toEqual(cells)
})

test.each([
  ['\nFig\nNut\n\n', '', 'Fig\nNut'],
  ['"Fig\nNut"\n', '', '"Fig\nNut"'],
  ['"Fig\nNut"\n', oneCell, 'Fig\nNut'],
])('%j with the HTML %j goes into a cell as %j', (text, html, lines) => {
  expect(linesForCell(text, html)).toBe(lines)
})

test('HTML is converted up to its limit, unless it is one cell of a spreadsheet', () => {
  expect(isWorthConverting('<b>'.padEnd(htmlLengthMax))).toBe(true)
  expect(isWorthConverting('<b>'.padEnd(htmlLengthMax + 1))).toBe(false)
  expect(isWorthConverting('<google-sheets-html-origin><table><tr><td>1</td></tr></table>')).toBe(
    false,
  )
})

test('pasted blocks are separated from the text around them, and stay in their quote', () => {
  const around = { lineAbove: '', before: '> said', after: ' more', lineBelow: '' }
  expect(fitMarkdown('**word**', around)).toBe('**word**')
  expect(fitMarkdown('- a\n- b', around)).toBe('\n> \n> - a\n> - b\n> \n> ')
  expect(
    fitMarkdown('| a |\n| - |', { lineAbove: 'x', before: '', after: '', lineBelow: 'y' }),
  ).toBe('\n| a |\n| - |\n')
})
