import * as fc from 'fast-check'
import katex from 'katex'
import { expect, test } from 'vitest'
import { htmlToCells, htmlToMarkdown } from '../../../src-shared/html/to-markdown.ts'
import { cases } from '../../support/volume.ts'

const copied = (tex: string) =>
  katex.renderToString(tex).replace(/<annotation.*<\/annotation>/s, '')

test.each([
  'x^2',
  '10^{-3}',
  '1\\frac{1}{2}',
  'a_i^2+\\sqrt[3]{27}',
  '\\sum _{i=1}^ni',
  '\\hat{x}\\text{ if }\\mathbb{R}',
  '(\\begin{matrix}1 & 2 \\\\ 3 & 4\\end{matrix})',
])('the formula %s comes back from its MathML', (tex) => {
  expect(htmlToMarkdown(copied(tex))).toBe(`$${tex}$`)
})

test.each([
  ['<div style="white-space:pre-wrap">Room 12\n3 nights</div>', 'Room 12\n3 nights'],
  [
    '<p style="white-space:pre-line"><b>1\n2</b> <i style="white-space:normal">3\n4</i></p>',
    '**1**\n**2** *3 4*',
  ],
  ['<style>.a{white-space:pre-wrap}</style><div class=a>1\n\n2</div>', '1\n\n2'],
  ['<div style="display:flex"><span>12</span><a href="/a">3</a></div>', '12 [3](/a)'],
  ['<span style="display:block">12</span><span>3</span>', '12\n3'],
  ['<span>1</span><span>2</span><code style="padding:2px">a</code>, b', '12 `a`, b'],
  ['<code style="display:block;white-space:pre">a\n\n  *b*</code>', '```\na\n\n  *b*\n```'],
  ['<code class="language-sh" style="display:block;white-space:pre">ls</code>', '```sh\nls\n```'],
  ['<style>.c{white-space:pre-wrap}</style><code class=c>a\n b</code>', '```\na\n b\n```'],
  ['<div style="white-space:pre"><code>a\n b</code></div>', '```\na\n b\n```'],
  ['<samp style="display:block;white-space:pre">a\n  b</samp>', '```\na\n  b\n```'],
  ['<code>a<br>\n&nbsp;b\nc</code>', '```\na\n b c\n```'],
  ['<code><div>a</div>\n<div>b</div></code>', '```\na\nb\n```'],
  ['<code><pre>a\n b</pre></code>', '```\na\n b\n```'],
  [
    '<pre><span style="display:block">a</span><span style="display:block">b\n</span>c</pre>',
    '```\na\nb\nc\n```',
  ],
  [
    '<p>Run <code style="white-space:pre-wrap">a</code> or <code>b\nc</code></p>',
    'Run `a` or `b c`',
  ],
  [
    '<table><tr><th>x<th>y<tr><td><code style="white-space:pre">a\nb</code><td>c</table>',
    '| x | y |\n| --- | --- |\n| `a`<br>`b` | c |',
  ],
  ['<ol><li value=7>a<li>b</ol>', '7. a\n8. b'],
  ['<pre>2<sup>8</sup></pre>', '```\n2^8\n```'],
  ['<table><caption>m<sup>2</sup></caption><tr><th>a</table>', 'm<sup>2</sup>\n\n| a |\n| --- |'],
  ['<math display=block><msup><mn>2</mn><mn>10</mn></msup></math>', '$$\n2^{10}\n$$'],
  ["<math><msup><mi>x</mi><mn>2</mn></msup><mo>'</mo></math>", "$x^2{}'$"],
  ['<math><mi>x</mi><msup><mn>²</mn><mn>3</mn></msup></math>', '$x{²}^3$'],
  [katex.renderToString('x^2+\\frac{1}{3}', { output: 'html' }), 'x<sup>2</sup>\\+(1)/(3)'],
])('converts %j', (html, markdown) => {
  expect(htmlToMarkdown(html)).toBe(markdown)
})

test('a column of a spreadsheet keeps its formatting and its empty cells', () => {
  const rows = ['<td class=xl65>11', '<td>', '<td style="font-style:italic">a | b<br>c', '<td>-2']
  const html = `<style><!--td{color:black}.xl65{font-weight:700;}--></style><table><tr>${rows.join('<tr>')}</table>`
  expect(htmlToCells(html)).toEqual([['**11**'], [''], ['*a \\| b*<br>*c*'], ['-2']])
  expect(htmlToCells(`<p>Words</p>${html}`)).toBeNull()
})

test('numbers that a browser shows apart stay apart, however they are nested', async () => {
  const layouts: readonly ((a: string, b: string) => string)[] = [
    (a, b) => `<span style="white-space:pre-wrap">${a}\n${b}</span>`,
    (a, b) => `<span style="display:block">${a}</span>${b}`,
    (a, b) => `${a}<span style="display:block">${b}</span>`,
    (a, b) => `<span style="display:inline-flex;gap:4px"><span>${a}</span><b>${b}</b></span>`,
    (a, b) => `<span style="margin:0 4px 0 0">${a}</span>${b}`,
    (a, b) => `<div>${a}</div>${b}`,
    (a, b) => `${a}<br>${b}`,
  ]
  const { page } = fc.letrec<{ page: string }>((tie) => ({
    page: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom('12', '3', '4.5'),
      fc.tuple(fc.constantFrom(...layouts), tie('page'), tie('page')).map(([of, a, b]) => of(a, b)),
    ),
  }))
  const numbers = (text: string) => text.match(/[\d.]+/g)
  const holds = (html: string): void => {
    expect(numbers(htmlToMarkdown(html))).toEqual(numbers(html.replace(/<[^>]*>/g, ' ')))
  }
  await fc.assert(fc.property(page, holds), cases(300))
})
