import { expect, test } from 'vitest'
import { formatNumber } from '../../../../src-main/features/import/formats/word/number-formats.ts'
import {
  field,
  imported,
  importedFiles,
  inList,
  instance,
  item,
  level,
  list,
  paragraph,
  row,
  run,
  wordFiles,
} from './documents.ts'

const plain = list(1, level(0, '%1.'))
const outline = list(1, level(0, '%1.'), level(1, '%1.%2'), level(2, '(%3)', 'lowerLetter'))
const restart = (start: number) =>
  `<w:lvlOverride w:ilvl="0"><w:startOverride w:val="${start}"/></w:lvlOverride>`
const style = (id: string, content: string, type = 'paragraph') =>
  `<w:style w:type="${type}" w:styleId="${id}"><w:name w:val="${id}"/>${content}</w:style>`
const styled = (text: string, id: string, more = '') =>
  paragraph(text, `<w:pStyle w:val="${id}"/>${more}`)

test.each<[string, string, string[], string]>([
  [
    'a list that goes on after a paragraph',
    plain,
    [item('Rent'), item('Term'), paragraph('Note'), item('Pets')],
    '1. Rent\n2. Term\n\nNote\n\n3. Pets',
  ],
  [
    'a list that starts at 7',
    list(1, level(0, '%1)', 'decimal', 7)),
    [item('a'), item('b')],
    '7) a\n8) b',
  ],
  [
    'a list that starts at 0',
    list(1, level(0, '%1.', 'decimal', 0)),
    [item('a'), item('b')],
    '0. a\n1. b',
  ],
  [
    'several levels',
    outline,
    [item('a'), item('b', 1, 1), item('c', 1, 2), item('d', 1, 1), item('e', 1, 2), item('f')],
    '1. a\n\n   1.1 b\n\n   (a) c\n\n   1.2 d\n\n   (a) e\n2. f',
  ],
  ['a skipped level', outline, [item('a', 1, 1), item('b')], '1.1 a\n\n2. b'],
  [
    'sections',
    list(1, level(0, '§ %1', 'decimal', 5), level(1, '%2.')),
    [item('a'), item('b', 1, 1), item('c')],
    '§ 5 a\n1. b\n\n§ 6 c',
  ],
  [
    'a nested list that starts at 3',
    list(1, level(0, '\uf0b7', 'bullet'), level(1, '%2.', 'decimal', 3)),
    [item('a'), item('b', 1, 1)],
    '- a\n\n  3. b',
  ],
  [
    'a restart, which the first list then continues',
    plain + instance(2, 1, restart(1)),
    [item('a'), item('b'), item('c', 2), item('d', 2), item('e')],
    '1. a\n2. b\n\n<!-- -->\n\n1. c\n2. d\n3. e',
  ],
  ['two lists of one definition', plain + instance(2, 1), [item('a'), item('b', 2)], '1. a\n2. b'],
  [
    'two lists in turns',
    plain + list(2, level(0, '%1.', 'upperRoman', 4)),
    [item('a'), item('b', 2), item('c'), item('d', 2)],
    '1. a\n\nIV. b\n\n2. c\n\nV. d',
  ],
  [
    'a level that a list overrides',
    plain +
      instance(2, 1, `<w:lvlOverride w:ilvl="0">${level(0, '%1)', 'lowerLetter')}</w:lvlOverride>`),
    [item('a'), item('b', 2)],
    '1. a\n\nb) b',
  ],
  [
    'a level that never restarts',
    list(
      1,
      level(0, '%1', 'upperLetter'),
      level(1, '[%2]', 'decimal', 1, '<w:lvlRestart w:val="0"/>'),
    ),
    [item('a'), item('b', 1, 1), item('c'), item('d', 1, 1)],
    'A a\n\n[1] b\n\nB c\n\n[2] d',
  ],
  [
    'legal numbering',
    list(
      1,
      level(0, 'Article %1', 'upperRoman', 2),
      level(1, '%1.%2', 'decimalZero', 1, '<w:isLgl/>'),
    ),
    [item('a'), item('b', 1, 1)],
    'Article II a\n\n2.01 b',
  ],
  ['an empty item', plain, [item('a'), item(''), item('c')], '1. a\n\n2\\.\n\n3. c'],
  [
    'a hidden item, and one that only ends a section',
    plain,
    [
      item('a'),
      paragraph('', `${inList()}<w:rPr><w:vanish/></w:rPr>`),
      paragraph('', `${inList()}<w:sectPr/>`),
      item('b'),
    ],
    '1. a\n2. b',
  ],
  ['a list that the file does not define', plain, [item('a', 9), item('b', 1, 9)], 'a\n\nb'],
  [
    'numbered rows',
    plain,
    [
      `<w:tbl>${row([paragraph('No.'), paragraph('Part')])}${row([item(''), paragraph('Nut')])}${row([item(''), item('Bolt')])}</w:tbl>`,
    ],
    '| No. | Part |\n| --- | --- |\n| 1\\. | Nut |\n| 2\\. | 3. Bolt |',
  ],
  [
    'the number of a caption',
    '',
    [paragraph(`${run('Table ')}<w:fldSimple w:instr="SEQ Table">${run('4')}</w:fldSimple>`)],
    'Table 4',
  ],
])('keeps the numbers of %s', async (_, numbering, body, text) => {
  expect(await imported(body, { numbering })).toEqual({ text, lines: [] })
})

test('numbers headings and other paragraphs through their styles', async () => {
  const linked = (id: string) => `<w:pStyle w:val="${id}"/>`
  const numbering = list(
    1,
    level(0, '%1.', 'decimal', 4, linked('Heading1')),
    level(1, '%1.%2', 'decimal', 1, linked('Heading2')),
  )
  const inFirst = '<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>'
  const styles =
    style('Heading1', inFirst) +
    style('Heading2', inFirst) +
    style('Clause', '<w:basedOn w:val="Heading2"/>') +
    style('Loop', '<w:basedOn w:val="Loop"/>')
  const body = [
    styled('Rent', 'Heading1'),
    styled('Due', 'Heading2'),
    styled('Late', 'Clause'),
    styled('Annex', 'Heading1', inList(0)),
    styled('Text', 'Loop'),
    styled('Term', 'Heading1'),
  ]
  expect((await imported(body, { numbering, styles })).text).toBe(
    '# 4. Rent\n\n## 4.1 Due\n\n4.2 Late\n\n# Annex\n\nText\n\n# 5. Term',
  )
})

test('takes the levels from a list style', async () => {
  const numbering =
    list(1, level(0, '%1)', 'lowerRoman')) + list(2, '<w:numStyleLink w:val="Steps"/>')
  const styles = style('Steps', `<w:pPr>${inList(1)}</w:pPr>`, 'numbering')
  expect((await imported([item('a', 2), item('b', 1)], { numbering, styles })).text).toBe(
    'i) a\n\nii) b',
  )
})

test('counts a text box once, though the file has it twice', async () => {
  const box = `<w:pict><v:shape><v:textbox><w:txbxContent>${item('Box')}</w:txbxContent></v:textbox></v:shape></w:pict>`
  const both = `<w:r><mc:AlternateContent><mc:Choice>${box}</mc:Choice><mc:Fallback>${box}</mc:Fallback></mc:AlternateContent></w:r>`
  expect((await imported(paragraph(both), { numbering: plain })).text).toBe('1. Box')
})

test('reads a file with other prefixes, and another name for its main part', async () => {
  const files = Object.entries(
    wordFiles(item('a &amp; b'), { numbering: list(1, level(0, '%1.', 'decimal', 3)) }),
  )
  const renamed = files.map(([path, xml]) => [
    path.replace('document.', 'document2.'),
    `\ufeff${xml.replace(/\bw(?=[:=])/g, 'ns0')}`,
  ])
  expect(await importedFiles(Object.fromEntries(renamed))).toEqual({ text: '3. a & b', lines: [] })
})

test('writes an unknown format in digits, and says so', async () => {
  expect(
    await imported(item('a'), { numbering: list(1, level(0, '(%1)', 'thaiCounting', 2)) }),
  ).toEqual({ text: '(2) a', lines: [expect.stringContaining('the same numbers in digits')] })
})

test('reports numbers that only Word can compute', async () => {
  const { lines } = await imported(paragraph(field(' LISTNUM ') + run('a')))
  expect(lines).toEqual([expect.stringContaining('LISTNUM')])
})

test.each([
  ['lowerLetter', 28, 'bb'],
  ['upperLetter', 780, 'Z'.repeat(30)],
  ['upperLetter', 781, 'A'],
  ['upperRoman', 3999, 'MMMCMXCIX'],
  ['upperRoman', 4000, '4000'],
  ['001, 002, 003, ...', 12, '012'],
  ['ordinal', 112, '112th'],
  ['ordinal', 22, '22nd'],
  ['cardinalText', 121, 'One hundred twenty-one'],
  ['ordinalText', 20, 'Twentieth'],
  ['ordinalText', 32, 'Thirty-second'],
  ['chineseCountingThousand', 12, '十二'],
  ['chineseCountingThousand', 1010, '一千〇一十'],
  ['japaneseCounting', 111, '百十一'],
  ['decimalEnclosedCircle', 20, '⑳'],
  ['decimalEnclosedCircle', 21, '21'],
  ['russianLower', 9, 'и'],
  ['hebrew1', 15, 'טו'],
  ['hebrew1', 20, 'כ'],
])('%s writes %i as %s', (format, number, text) => {
  expect(formatNumber(number, format, 'en')).toBe(text)
})

test('ordinals follow the language of the document', async () => {
  const styles =
    '<w:docDefaults><w:rPrDefault><w:rPr><w:lang w:val="de-DE"/></w:rPr></w:rPrDefault></w:docDefaults>'
  const numbering = list(1, level(0, '%1', 'ordinal', 2))
  expect((await imported(item('Akt'), { numbering, styles })).text).toBe('2. Akt')
})
