import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseWellFormed } from '../../../src-main/features/import/text/light-dom.ts'
import { elementToMarkdown, htmlToMarkdown } from '../../../src-shared/html/to-markdown.ts'
import { cases } from '../../support/volume.ts'

const wrapped = (inner: fc.Arbitrary<string>, ...tags: string[]) =>
  fc
    .tuple(fc.constantFrom(...tags), inner)
    .map(([tag, html]) => `<${tag}>${html}</${tag.split(' ')[0]}>`)
const several = (each: fc.Arbitrary<string>) =>
  fc.array(each, { minLength: 1, maxLength: 3 }).map((all) => all.join(''))

const word = fc.constantFrom(
  'a',
  ' b ',
  '\r\n',
  '*c*',
  '&lt;&#x27;&amp;&#233;&nbsp;',
  '<br/>',
  '<img src="p.png" alt=\'q\'>',
  '<input type="checkbox" checked>',
  '<!-- c -->',
)
const inline = several(
  fc.oneof(
    word,
    wrapped(
      several(word),
      'b',
      'I',
      'code',
      'a href="x?a=1&amp;b=2"',
      'span style="font-weight:700"',
    ),
  ),
)
const leaf = wrapped(inline, 'div', 'p', 'h2', 'pre')
const list = wrapped(several(wrapped(fc.oneof(inline, leaf), 'li')), 'ul', 'ol start="3"')
const table = wrapped(several(wrapped(several(wrapped(inline, 'td', 'th')), 'tr')), 'table')
const page = several(
  fc.oneof(
    leaf,
    list,
    table,
    wrapped(several(fc.oneof(leaf, list)), 'blockquote', 'div'),
    fc.constant('<style>a>b{}</style>'),
  ),
)

test('gives the same Markdown as the full parser', async () => {
  await fc.assert(
    fc.property(page, (html) => {
      const root = parseWellFormed(html)
      expect(root && elementToMarkdown(root)).toBe(htmlToMarkdown(html))
    }),
    cases(200),
  )
})

test.each(['', '<!-- c -->'])('keeps a picture that is all of a listing, after “%s”', (comment) => {
  const html = `<pre>${comment}<code><img src="p.png" alt="q"></code></pre>`
  expect(elementToMarkdown(parseWellFormed(html))).toContain('![q](p.png)')
  expect(htmlToMarkdown(html)).toBe(elementToMarkdown(parseWellFormed(html)))
})

test.each([
  '<p>a<p>b',
  '<b><i>a</b></i>',
  'a < b',
  '&eacute;',
  '&#150;',
  '<a href=x>y</a>',
  '</html>',
  '<style>a',
])('leaves %s to the full parser', (html) => {
  expect(parseWellFormed(html)).toBeNull()
})
