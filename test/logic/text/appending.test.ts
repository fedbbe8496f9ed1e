/** The invariant is in src-main/logic/README.md. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { appendixTo, parsedLengthMax } from '../../../src-main/logic/text/appending.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { blockIdsOf } from '../../../src-shared/markdown/structure.ts'
import { cases } from '../../support/volume.ts'

const table = '| a | b |\n|---|---|\n| 1 | 2 |'

test.each([
  ['Said[^1]\n\n[^1]: Ada', 'Milk'],
  ['[^1]: Ada\n\n    and Bob', 'Milk'],
  [table, 'Milk'],
  [table, 'See [[Plan|the plan]]'],
  [table, table],
  [table, '2. Milk'],
  ['> Quoted', 'Milk'],
  ['> [!tip] Title\n> Words', '| 3 | 4 |'],
  ['- a', 'Milk'],
  ['- a\nlazy', 'Milk'],
  ['1. a\n   - b', '## Heading'],
  ['- [ ] a', '| 3 | 4 |'],
  ['- a', '**Bold**'],
  ['- a', '-5 degrees'],
  ['<div>\nWords\n</div>', '- [ ] Milk'],
  ['Words', '---'],
  ['Words ^id', 'Milk'],
  ['[a]: https://example.org', '(later)'],
])('after %j, %j follows a blank line', (note, text) => {
  expect(appendixTo(note, text)).toBe(`\n\n${text}`)
  expect(appendixTo(`${note}\n`, text)).toBe(`\n${text}\n`)
  expect(appendixTo(`${note}\n\n`, text)).toBe(`${text}\n`)
})

test.each([
  ['Words', 'Milk'],
  ['Words', '- Milk'],
  ['# Heading', 'Milk'],
  ['Heading\n---', 'Milk'],
  ['- a\n\nWords', 'Milk'],
  ['- a', '- [ ] Milk'],
  ['1. a', '2. Milk'],
  ['- a', '  - Milk'],
  ['- a', '\tmore'],
  ['- a', '\nMilk'],
  ['- a', '> Quoted'],
  ['> Quoted', '> more'],
  ['> Quoted', '- Milk'],
  [table, '| 3 | 4 |'],
  [table, '- Milk'],
  ['a | b\n--|--\n1 | 2', '3 | 4'],
  ['| a | b |', '|---|---|'],
  ['---\ntags:\n- a\n---', 'Milk'],
  ['```\n- a\n```', 'Milk'],
  ['```\n- a', 'Milk'],
  ['<table>\n<tr></tr>', '<tr></tr>'],
  ['<!-- why -->', 'Milk'],
])('after %j, %j follows on the next line', (note, text) => {
  expect(appendixTo(note, text)).toBe(`\n${text}`)
  expect(appendixTo(`${note}\n`, text)).toBe(`${text}\n`)
})

test.each([
  ['', 'a\r\nb', 'a\nb'],
  ['\n', 'a', 'a\n'],
  ['Title\n- a', 'b\r\nc\r\n', '\n\nb\nc\n'],
  ['Title\r\n- a\r\n', 'b\nc', '\r\nb\r\nc\r\n'],
  ['Title\r\n- a', '\r\nb', '\r\n\r\nb'],
  ['Title\r- a\r', 'b\nc', '\rb\rc\r'],
])('after %j, the line breaks of %j become the note’s', (note, text, appendix) => {
  expect(appendixTo(note, text)).toBe(appendix)
})

test.each([
  ['list', (length) => '- milk\n'.repeat(length / 7)],
  ['item', (length) => `- a\n${'  more\n'.repeat(length / 7)}`],
  ['line', (length) => `- ${'a'.repeat(length)}\n`],
  ['block of code', (length) => `\`\`\`\n${'code\n\n'.repeat(length / 6)}\`\`\`\n- milk\n`],
])('a list is recognized at the end of a very long %s', (_, noteOf) => {
  for (const length of [parsedLengthMax - 20, parsedLengthMax + 20, 8_000_000]) {
    expect(appendixTo(noteOf(length), 'Words')).toBe('\nWords\n')
    expect(appendixTo(noteOf(length), '- tea')).toBe('- tea\n')
  }
})

const blocks = [
  'Milk and tea',
  'Milk ^id',
  '# Milk',
  'Milk\n===',
  '- milk\n- milk',
  '- [ ] milk\n  - tea',
  '1. milk',
  '> Milk',
  '> [!note]\n> - milk',
  '[^1]: Milk',
  '[milk]: https://example.org',
  table,
  '```\n- milk\n\n> tea\n```',
  '$$\nx\n$$',
  '<div>\nMilk\n</div>',
  '***',
]
const texts = ['Tea', '[[Tea]] #tea', '(tea)', '## Tea', '---', '[^2]: Tea', table, '```\ntea\n```']
const joining = ['- tea', '1. tea', '2. tea', '> Tea', '| 3 | 4 |', '  tea', '\nTea', '<p>Tea</p>']
const notes = fc
  .tuple(
    fc.constantFrom('', '---\ntags:\n- milk\n---\n'),
    fc.array(fc.constantFrom(...blocks), { minLength: 1, maxLength: 4 }),
    fc.constantFrom('', '\n', '\n\n'),
  )
  .map(([matter, parts, end]) => matter + parts.join('\n\n') + end)
const lineBreaks = fc.constantFrom('\n', '\r\n')

/** The outermost blocks that begin before `end`, as their kind and source. */
function blocksOf(text: string, end = text.length) {
  const found = []
  for (let node = parseMarkdown(text).topNode.firstChild; node; node = node.nextSibling)
    if (node.from < end) found.push([node.name, text.slice(node.from, node.to).trimEnd()])
  return found
}

test('the text arrives whole, with the note’s line breaks and at most one blank line before it', () => {
  const anyText = fc.constantFrom(...texts, ...joining)
  return fc.assert(
    fc.property(notes, anyText, lineBreaks, lineBreaks, (source, text, ofNote, ofText) => {
      const note = `Title\n\n${source}`.replaceAll('\n', ofNote)
      const appendix = appendixTo(note, text.replaceAll('\n', ofText))
      const framed = note.endsWith('\n')
        ? [`${text}\n`, `\n${text}\n`]
        : [`\n${text}`, `\n\n${text}`]
      expect(framed.map((each) => each.replaceAll('\n', ofNote))).toContain(appendix)
    }),
    cases(200),
  )
})

test('every block of the note stays what it was, and only a plain paragraph grows', () => {
  return fc.assert(
    fc.property(notes, fc.constantFrom(...texts), lineBreaks, (source, text, lineBreak) => {
      const note = source.replaceAll('\n', lineBreak)
      const whole = note + appendixTo(note, text)
      const expected = blocksOf(note)
      const last = expected.at(-1)
      if (last[0] === 'Paragraph') last[1] = expect.stringContaining(last[1])
      expect(blocksOf(whole, note.length)).toEqual(expected)
      expect(blockIdsOf(whole)).toEqual(blockIdsOf(note))
    }),
    cases(300),
  )
})

test('a long note gets what its last blocks alone would get', () => {
  const filler = 'Words.\n\n```\ncode\n\n- code\n```\n\n'.repeat(parsedLengthMax / 16)
  const anyText = fc.constantFrom(...texts, ...joining)
  return fc.assert(
    fc.property(notes, anyText, fc.nat(40), (source, text, shift) => {
      const note = `Title\n\n${'a'.repeat(shift)}\n\n${source.replace(/^---.*?---\n/s, '')}`
      expect(appendixTo(filler + note, text)).toBe(appendixTo(note, text))
    }),
    cases(100),
  )
})
