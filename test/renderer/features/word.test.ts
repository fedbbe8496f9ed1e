import * as fc from 'fast-check'
import katex from 'katex'
import { expect, test } from 'vitest'
import { remarkOf, subjectLengthMax } from '../../../src-renderer/features/share/remarks.ts'
import { wordTex } from '../../../src-renderer/features/share/word/equations.ts'
import { xmlText } from '../../../src-renderer/features/share/xml-text.ts'
import { cases } from '../../support/volume.ts'

/** The production `Char` of XML 1.0. */
const xmlCharacter = /^[\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]$/u

test('every character of a text stays in its place, and changes only if XML cannot hold it', async () => {
  const unit = fc.oneof(
    fc.integer({ min: 0, max: 0x7f }),
    fc.constantFrom(0x85, 0xd7ff, 0xd83c, 0xdf5e, 0xe000, 0xfffd, 0xfffe, 0xffff),
  )
  const property = fc.property(fc.array(unit, { maxLength: 30 }), (units) => {
    const given = [...String.fromCharCode(...units)]
    const written = [...xmlText(given.join(''))]
    expect(written).toHaveLength(given.length)
    for (const [at, character] of given.entries()) {
      expect(written[at]).toMatch(xmlCharacter)
      expect(written[at] === character).toBe(xmlCharacter.test(character))
      expect(/\s/.test(written[at] ?? '')).toBe(/\s/.test(character))
    }
  })
  await fc.assert(property, cases(300))
})

test('a long subject of a remark is cut between characters', () => {
  const longest = '🍞'.repeat(subjectLengthMax)
  expect(remarkOf('source', longest).subject).toBe(longest)
  expect(remarkOf('source', `${longest}🍞`).subject).toBe(`${longest}…`)
})

test.each([
  ['(a+b)^2', '\\left(a+b\\right)^2'],
  ['\\big[0,1\\big)', '\\left[0,1\\right)'],
  ['P(A|B)', 'P\\left(A{\\text{|}}B\\right)'],
  ['x^*+f(\\cdot)', 'x^{\\text{∗}}+f\\left({\\text{⋅}}\\right)'],
  ['x^(a)', 'x^{\\text{(}}a{\\text{)}}'],
  ['{(a}&b)', '{{\\text{(}}a}&b{\\text{)}}'],
  ['(a\\\\[2pt]b)', '{\\text{(}}a\\\\[2pt]b{\\text{)}}'],
  ['= a', '\\text{\u200b}=a'],
  ['\\underbrace{\\leq 3}_{b =}', '\\underbrace{\\text{\u200b}\\leq3}_{b=\\text{\u200b}}'],
])('for Word, %s is written %s', (tex, written) => {
  expect(wordTex(tex).replaceAll(' ', '')).toBe(written)
})

test.each([
  '\\sqrt[3]{x^{-1}}',
  '\\sum_{i=1}^{n} a \\leq b',
  '\\text{a (b) |}\\tag{(1)}',
  '\\left(a\\middle|b\\right]',
  '\\begin{array}[t]{c|c}a&b\\end{array}',
  '\\xrightarrow[a]{b}',
])('for Word, %s stays as it is', (tex) => {
  expect(wordTex(tex)).toBe(tex)
})

test('an equation for Word stays valid, and has the same symbols in the same order', async () => {
  const symbolsOf = (tex: string): string =>
    katex
      .renderToString(tex, { output: 'mathml', strict: false })
      .replace(/<annotation.*<\/annotation>|<[^>]*>/gs, '')
      .replaceAll('∣', '|')
      .replaceAll('\u200b', '')
  const atom = fc.constantFrom(
    ...'a = \\leq ( ) [ ] | + \\{ \\} )^2b y^*c \\langle \\big)'.split(' '),
  )
  const { list } = fc.letrec<{ list: string; item: string }>((tie) => ({
    list: fc.array(tie('item'), { maxLength: 5 }).map((items) => items.join(' ')),
    item: fc.oneof(
      { maxDepth: 2 },
      { arbitrary: atom, weight: 6 },
      tie('list').map((inner) => `\\sqrt[3]{${inner}}`),
      tie('list').map((inner) => `\\left( ${inner} \\right.`),
      tie('list').map((inner) => `\\begin{matrix} ${inner} & ${inner} \\end{matrix}`),
    ),
  }))
  const property = fc.property(list, (tex) => {
    expect(symbolsOf(wordTex(tex))).toBe(symbolsOf(tex))
  })
  await fc.assert(property, cases(100))
})
