import { expect, test } from 'vitest'
import { imported, inList, item, level, list, paragraph, row, run } from './documents.ts'

const deleted = (text: string, properties = '') =>
  `<w:del w:author="Ann">${run(text, properties).replaceAll(/w:t\b/g, 'w:delText')}</w:del>`
const inserted = (text: string, properties = '') =>
  `<w:ins w:author="Ann">${run(text, properties)}</w:ins>`
const end = (change: string) => `<w:rPr><w:${change} w:author="Ann"/></w:rPr>`
const head = row([paragraph('Part'), paragraph('Cost')])
const lines = [expect.stringMatching(/^warning A\.docx: It has tracked changes/)]

test.each<[string, string[], string]>([
  [
    'an amount',
    [paragraph(run('Rent: ') + deleted('900') + inserted('1200') + run(' a month'))],
    'Rent: ~~900~~==1200== a month',
  ],
  [
    'a bold amount',
    [paragraph(deleted('900', '<w:b/>') + inserted('1200', '<w:rStyle w:val="Strong"/>'))],
    '~~**900**~~==**1200**==',
  ],
  [
    'punctuation after a word',
    [paragraph(run('Cats') + deleted(', dogs'))],
    'Cats<del>, dogs</del>',
  ],
  ['a deleted insertion', [paragraph(`<w:ins>${run('a ')}${deleted('b')}</w:ins>`)], '==a== ~~b~~'],
  [
    'a move',
    [
      paragraph(`<w:moveFrom>${run('Sign')}</w:moveFrom>`, end('moveFrom')),
      paragraph('Read'),
      paragraph(`<w:moveTo>${run('Sign')}</w:moveTo>`, end('moveTo')),
    ],
    '~~Sign~~\n\nRead\n\n==Sign==',
  ],
  ['a deleted last paragraph', [paragraph('a'), paragraph(deleted('b'), end('del'))], 'a\n\n~~b~~'],
  [
    'rows',
    [
      `<w:tbl>${head}${row([paragraph(deleted('Nut')), paragraph('3')], '<w:del/>')}${row([paragraph('Bolt'), paragraph(inserted('4'))], '<w:ins/>')}</w:tbl>`,
    ],
    '| Part | Cost |\n| --- | --- |\n| ~~Nut~~ | ~~3~~ |\n| ==Bolt== | ==4== |',
  ],
  [
    'a cell',
    [
      `<w:tbl>${head}${row([paragraph('Nut'), `<w:tcPr><w:cellDel/></w:tcPr>${paragraph('3')}`])}</w:tbl>`,
    ],
    '| Part | Cost |\n| --- | --- |\n| Nut | ~~3~~ |',
  ],
  [
    'a deleted clause',
    [item('a'), paragraph(deleted('b'), inList() + end('del')), item('c')],
    '1. a\n\n~~2\\.~~ ~~b~~\n\n2. ~~3\\.~~ c',
  ],
  [
    'an inserted clause',
    [item('a'), paragraph(inserted('b'), inList() + end('ins')), item('c')],
    '1. a\n2. ==b==\n3. ~~2\\.~~ c',
  ],
  [
    'a clause that was added at the end',
    [paragraph('a', inList() + end('ins')), item(inserted('b'))],
    '1. a\n2. ==b==',
  ],
  [
    'a paragraph that lost its number',
    [paragraph('a', `<w:pPrChange><w:pPr>${inList()}</w:pPr></w:pPrChange>`), item('b')],
    '~~1\\.~~ a\n\n1. ~~2\\.~~ b',
  ],
  [
    'a deleted bullet',
    [item('a', 2), paragraph(deleted('b'), inList(2) + end('del'))],
    '- a\n- ~~b~~',
  ],
  [
    'an equation',
    [
      paragraph(
        `<m:oMath><m:r><m:t>x=</m:t></m:r><w:del><m:r><m:t>2</m:t></m:r></w:del><m:r><w:ins><m:t>3</m:t></w:ins></m:r></m:oMath>`,
      ),
    ],
    '~~$\\cancel{x=2}$~~==$x=3$==',
  ],
  [
    'the root in an equation',
    [
      paragraph(
        '<m:oMath><m:rad><m:radPr><m:ctrlPr><w:del/></m:ctrlPr></m:radPr><m:deg/><m:e><m:r><m:t>2</m:t></m:r></m:e></m:rad></m:oMath>',
      ),
    ],
    '~~$\\cancel{\\sqrt{2}}$~~ ==$2$==',
  ],
  [
    'a whole equation',
    [
      paragraph(
        '<w:del><m:oMathPara><m:oMath><m:r><m:t>x</m:t></m:r></m:oMath></m:oMathPara></w:del>',
      ),
    ],
    '~~$\\cancel{x}$~~',
  ],
])('keeps both texts of %s, and reports it', async (_, body, text) => {
  const numbering = list(1, level(0, '%1.')) + list(2, level(0, 'o', 'bullet'))
  expect(await imported(body, { numbering })).toEqual({ text, lines })
})

test('keeps both texts in a footnote', async () => {
  const footnotes = `<w:footnote w:id="2">${paragraph(run('Was ') + deleted('900') + inserted('1200'))}</w:footnote>`
  const body = paragraph(`${run('Rent')}<w:r><w:footnoteReference w:id="2"/></w:r>`)
  expect(await imported(body, { footnotes })).toEqual({
    text: 'Rent[^1]\n\n[^1]: Was ~~900~~==1200==',
    lines,
  })
})

test('does not report text that its author has struck or highlighted', async () => {
  const body = paragraph(run('a', '<w:strike/>') + run('b', '<w:highlight w:val="yellow"/>'))
  expect(await imported(body)).toEqual({ text: '~~a~~==b==', lines: [] })
})
