import * as fc from 'fast-check'
import katex from 'katex'
import { expect, test } from 'vitest'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import { cases } from '../../../support/volume.ts'
import { read } from '../items.ts'
import { field, imported, paragraph, run } from './documents.ts'

const properties = (name: string, values: Record<string, string>) =>
  `<m:${name}Pr>${Object.entries(values)
    .map(([key, value]) => `<m:${key} m:val="${value}"/>`)
    .join('')}</m:${name}Pr>`
const signs = (text: string, values = {}) =>
  `<m:r>${properties('r', values)}<m:t>${text}</m:t></m:r>`
const part = (name: string, content: string) =>
  `<m:${name}>${/^<|^$/.test(content) ? content : signs(content)}</m:${name}>`
const built = (name: string, parts: Record<string, string | string[]>, values = {}) =>
  part(
    name,
    properties(name, values) +
      Object.entries(parts)
        .flatMap(([key, all]) => [all].flat().map((each) => part(key, each)))
        .join(''),
  )
const equation = (content: string) => part('oMath', content)
const quarter = built('f', { num: '1', den: '4' })
const upright = { sty: 'p' }

test('a fraction in a sentence becomes a formula', async () => {
  const body = paragraph(run('Take ') + equation(quarter) + run(' tablet'))
  expect(await imported(body)).toEqual({ text: 'Take $\\frac{1}{4}$ tablet', lines: [] })
})

test('an equation on its own line becomes a block', async () => {
  expect((await imported(paragraph(part('oMathPara', equation('x=1'))))).text).toBe('$$\nx=1\n$$')
})

test('a digit or a second formula does not run into a formula', async () => {
  const body = paragraph(equation('a') + equation('b') + run('2'))
  expect((await imported(body)).text).toBe('$a$ $b$ 2')
})

test.each([
  [signs('1') + built('f', { num: '1', den: '4' }, { type: 'lin' }), '1\\frac{1}{4}'],
  [
    signs('1') + signs('2,') + signs('5') + signs(' ') + signs('mg', upright),
    '12{,}5\\,\\mathrm{mg}',
  ],
  [built('sSup', { e: '10', sup: '6' }) + signs('3'), '10^{6}3'],
  [built('sSubSup', { e: 'f', sub: 'i', sup: '′' }), 'f_{i}^{\\prime }'],
  [signs('x²′'), "x²{}'"],
  [signs('f′') + signs('²'), "f'{}²"],
  [signs('x₁²′′₂'), "x₁²{}''₂"],
  [built('sSup', { e: 'x', sup: '2' }) + signs('ⁿ'), 'x^{2}{}ⁿ'],
  [signs('x') + built('sSup', { e: 'ⁿ', sup: '2' }), 'x{ⁿ}^{2}'],
  [built('nary', { sup: '9', e: '²' }), '\\int^{9} {}²'],
  [built('sPre', { sub: '6', sup: '14', e: 'C' }), '{}_{6}^{14}C'],
  [
    built('rad', { deg: '3', e: '27' }) + built('rad', { deg: '3', e: '2' }, { degHide: '1' }),
    '\\sqrt[3]{27}\\sqrt{2}',
  ],
  [built('nary', { sub: 'i=1', sup: 'n', e: 'i' }, { chr: '∑' }), '\\sum_{i=1}^{n} i'],
  [built('nary', { sub: '', sup: '', e: 'x' }), '\\int x'],
  [built('d', { e: ['0', '1'] }, { begChr: '[', sepChr: ';' }), '\\left[0;1\\right)'],
  [
    built('d', { e: built('eqArr', { e: ['a&amp;=1', 'b&amp;=2'] }) }, { begChr: '{', endChr: '' }),
    '\\left\\{\\begin{aligned}a&=1 \\\\ b&=2\\end{aligned}\\right.',
  ],
  [
    built('m', { mr: [part('e', '1') + part('e', '2'), part('e', '3') + part('e', '4')] }),
    '\\begin{matrix}1 & 2 \\\\ 3 & 4\\end{matrix}',
  ],
  [
    built('func', { fName: built('limLow', { e: signs('lim', upright), lim: 'n→∞' }), e: 'a' }),
    '\\lim _{n→\\infty }a',
  ],
  [
    built('acc', { e: 'v' }, { chr: '\u20d7' }) + built('bar', { e: 'x' }, { pos: 'top' }),
    '\\vec{v}\\overline{x}',
  ],
  [
    signs('R', { scr: 'double-struck' }) + signs(' if 5% ', { nor: '1' }),
    '\\mathbb{R}\\text{ if 5\\% }',
  ],
  [
    `<m:r><w:fldChar w:fldCharType="begin"/></m:r>${signs('SEQ Eq')}<m:r><w:fldChar w:fldCharType="separate"/></m:r>${signs('7')}`,
    '7',
  ],
])('converts equation %# to TeX', async (content, tex) => {
  expect(await imported(paragraph(equation(content)))).toEqual({ text: `$${tex}$`, lines: [] })
  expect(() => katex.renderToString(tex, { strict: 'ignore' })).not.toThrow()
})

test.each([
  ['an unknown structure', equation(quarter + built('future', { e: ['2', '3'] })), '(1)/(4)(2)(3)'],
  ['a sign of a symbol font', equation(built('rad', { e: '\uf0612' })), '√(\uf0612)'],
  ['a field', field(' EQ \\f(1,4) '), '\\f(1,4)'],
])('an equation with %s keeps its characters, and is listed', async (_, content, text) => {
  expect(await imported(paragraph(run('Take ') + content))).toEqual({
    text: `Take ${text}`,
    lines: [
      `warning A.docx: 1 equation couldn’t become a formula, and only the characters were kept: “${text}”.`,
    ],
  })
})

test('an equation of MathType is listed', async () => {
  const object = '<w:r><w:object><o:OLEObject ProgID="Equation.DSMT4"/></w:object></w:r>'
  expect((await imported(paragraph(object))).lines).toEqual([
    expect.stringContaining('1 equation is from MathType'),
  ])
})

test('a footnote inside an equation stays', async () => {
  const footnotes = `<w:footnote w:id="2">${paragraph('Roughly')}</w:footnote>`
  const body = paragraph(equation(`${signs('x')}<m:r><w:footnoteReference w:id="2"/></m:r>`))
  expect((await imported(body, { footnotes })).text).toBe('$x$[^1]\n\n[^1]: Roughly')
})

test('a page that Word has saved gets the same lines in the report', async () => {
  const hidden =
    '<!--[if gte msEquation 12]><m:oMath><m:future><m:r>2</m:r></m:future></m:oMath><![endif]-->'
  const { notes, lines } = await read(
    'A.html',
    `<p class=MsoNormal>${hidden} <ins cite="mailto:Ann">days</ins></p>`,
  )
  expect(notes[0]?.text.trim()).toBe('(2) ==days==')
  expect(lines).toEqual([
    expect.stringContaining('tracked changes'),
    expect.stringContaining('“(2)”'),
  ])
})

test('any equation becomes one formula that KaTeX draws, with every digit', async () => {
  const sign = fc.constantFrom(...'0129xα′²₁ⁿ+-,.[]()|{}$%#_^~\\* ', '&amp;', '&lt;', 'sin', '中')
  const style = fc.constantFrom({}, upright, { sty: 'bi' }, { nor: '1' }, { scr: 'script' })
  const text = fc
    .tuple(fc.array(sign, { minLength: 1, maxLength: 3 }), style)
    .map(([all, values]) => signs(all.join(''), values))
  const shapes: ((a: string, b: string) => string)[] = [
    (a, b) => a + b,
    (num, den) => built('f', { num, den }),
    (e, sup) => built('sSup', { e, sup }),
    (sub, e) => built('sPre', { sub, e }),
    (deg, e) => built('rad', { deg, e }),
    (sup, e) => built('nary', { sup, e }),
    (fName, e) => built('func', { fName, e }),
    (e, lim) => built('limLow', { e, lim }),
    (a, b) => built('d', { e: [a, b] }),
    (a, b) => built('eqArr', { e: [a, b] }),
    (a, b) => built('m', { mr: [part('e', a), part('e', b)] }),
    (a, e) => a + built('box', { e }),
    (a, e) => a + built('groupChr', { e }),
  ]
  const around = (inner: fc.Arbitrary<string>) =>
    fc.oneof(
      text,
      fc.tuple(fc.constantFrom(...shapes), inner, inner).map(([shape, a, b]) => shape(a, b)),
    )
  const digitsOf = (all: string) => all.match(/\d/g)?.join('')
  const property = fc.asyncProperty(around(around(around(text))), async (content) => {
    const { text: note = '', lines } = await imported(paragraph(equation(content + signs('7'))))
    const formula = parseMarkdown(note).topNode.firstChild?.firstChild
    expect([formula?.name, formula?.from, formula?.to, lines]).toEqual([
      'InlineMath',
      0,
      note.length,
      [],
    ])
    katex.renderToString(note.slice(1, -1), { strict: 'ignore' })
    const sorted = (all: string) => [...(digitsOf(all) ?? '')].sort()
    expect(sorted(note)).toEqual(sorted(`${content.replace(/<[^>]*>/g, '')}7`))
  })
  await fc.assert(property, cases(100))
})
