import { expect, test } from 'vitest'
import {
  cellsIn,
  columnIn,
  fitMarkdown,
  htmlLengthMax,
  isWorthConverting,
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
