/** What Word, LibreOffice and Google Docs put on the clipboard. */
import type { SyntaxNode } from '@lezer/common'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { htmlToMarkdown } from '../../../src-shared/html/to-markdown.ts'
import { skippedLinesMax } from '../../../src-shared/html/writer-lists.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { cases } from '../../support/volume.ts'

const numbered = (label: string, text: string, level = 1, tag = 'p', font = 'Aptos') =>
  `<${tag} style='mso-list:l0 level${level} lfo1'><![if !supportLists]><span style='font-family:${font}'><span
style='mso-list:Ignore'>${label}<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp; </span></span></span><![endif]>${text}<o:p></o:p></${tag}>\n`
const deleted = (text: string) => `<span class=msoDel><del cite="mailto:Ann">${text}</del></span>`
const inserted = (text: string) => `<span class=msoIns><ins cite="mailto:Ann">${text}</ins></span>`
const equation = (omml: string) =>
  `<!--[if gte msEquation 12]>${omml}<![endif]--><![if !msEquation]><span><![if !vml]><img src="file:///clip_image001.png"><![endif]></span><![endif]>`
const quarter = `<m:oMath><m:f><m:fPr><m:type
 m:val="skw"/><span style='font-family:"Cambria Math"'><m:ctrlPr></m:ctrlPr></span></m:fPr><m:num><i><span
 lang=EN-US><m:r>1</m:r></span></i></m:num><m:den><m:r><m:rPr><m:sty m:val="p"/></m:rPr>4</m:r></m:den></m:f></m:oMath>`

test.each([
  [
    'a list that goes on',
    `${numbered('1.', 'a')}${numbered('2.', 'b')}<p>c</p>${numbered('3.', 'd')}`,
    '1. a\n2. b\n\nc\n\n3. d',
  ],
  [
    'levels',
    numbered('4.', 'a') + numbered('4.1', 'b', 2) + numbered('a)', 'c', 3),
    '4. a\n\n   4.1 b\n\n   a) c',
  ],
  ['a section', numbered('§&nbsp;5', '<b>Rent</b>'), '§ 5 **Rent**'],
  ['headings', numbered('2.', 'a', 1, 'h1') + numbered('2.1', 'b', 2, 'h2'), '# 2. a\n\n## 2.1 b'],
  [
    'bullets of symbol fonts',
    numbered('·', 'a') + numbered('v', 'b', 2, 'p', 'Wingdings') + numbered('v', 'c'),
    '- a\n  - b\n\nv c',
  ],
  [
    'a level in a style sheet',
    `<style>p.Sub {mso-list:l0 level2 lfo1;}</style>${numbered('1.', 'a')}<p class=Sub><span style='mso-list:Ignore'>1.</span>b</p>`,
    '1. a\n   1. b',
  ],
  [
    'a number without its span',
    `<p style='mso-list:l0 level1 lfo1'><![if !supportLists]>4.1 <![endif]>a</p>`,
    '4.1 a',
  ],
  ['a changed number', numbered(deleted('3.') + inserted('2.'), 'a'), '2. ~~3\\.~~ a'],
  ['letters', '<ol start=26 type=A><li>a<li>b</ol>', 'Z. a\n\nAA. b'],
  [
    'the levels of Google Docs',
    '<ol start="3"><li style="list-style-type:decimal"><p>a</p></li><ol start="4"><li style="list-style-type:lower-roman"><p>b</p></li></ol></ol>',
    '3. a\n\n   iv. b',
  ],
  ['a jump', '<ol><li>a<li value=7>b<li>c</ol>', '1. a\n\n<!-- -->\n\n7. b\n8. c'],
  ['a countdown', '<ol reversed><li>a<li>b</ol>', '2\\. a\n\n1\\. b'],
  ['a lettered task', '<ol type=a><li><input type=checkbox>a</ol>', '- [ ] a. a'],
  ['numbers in code', '<ol><li>a</ol><pre>1. b\n1. c</pre>', '1. a\n\n```\n1. b\n1. c\n```'],
  ['an equation', `<p>Take ${equation(quarter)} tablet</p>`, 'Take $\\frac{1}{4}$ tablet'],
  [
    'an equation on its own line',
    `<p>${equation(`<m:oMathPara>${quarter}</m:oMathPara>`)}</p>`,
    '$$\n\\frac{1}{4}\n$$',
  ],
  [
    'a changed equation',
    `<p>${equation(`<m:oMath><m:r>x&lt;</m:r>${deleted('<m:r>2</m:r>')}<m:r>${inserted('3')}</m:r></m:oMath>`)}</p>`,
    '~~$\\cancel{x<2}$~~==$x<3$==',
  ],
  ['tracked changes', `<p>Rent: ${deleted('900')}${inserted('1200')}</p>`, 'Rent: ~~900~~==1200=='],
  [
    'tracked changes on the web',
    '<p><span class="TextRun TrackChangeTextDeletion">900</span><span class="TrackChangeTextInsertion">1200</span></p>',
    '~~900~~==1200==',
  ],
  ['an underline', '<ins>a</ins>', '<u>a</u>'],
])('converts %s', (_, html, markdown) => {
  expect(htmlToMarkdown(html)).toBe(markdown)
})

const writer = '<meta name="generator" content="LibreOffice 7.4.7.2 (Linux)"/>'

test('takes LibreOffice’s numbers from the text beside its HTML', () => {
  const html = `${writer}<ol start="5"><li><h1>Rent</h1></ol><p>Due</p><ol><ol><li><p>1 May\n\tor</p><li><p>1 May</p></ol></ol><ul><li><p>Cash</p></ul>`
  const text = '    § 5 Rent\nDue\n        5.1 1 May or\n        5.2 1 May\n    • Cash'
  expect(htmlToMarkdown(html, '', text)).toBe(
    '# § 5 Rent\n\nDue\n\n5.1 1 May or\n\n5.2 1 May\n\n- Cash',
  )
})

test('gives no number to an item that shows none in LibreOffice', () => {
  const html = `${writer}<ol><li><h2>Sources</h2></ol>`
  expect(htmlToMarkdown(html, '', '       Sources')).toBe('## Sources')
})

test.each([
  [skippedLinesMax, 'a) Rent'],
  [skippedLinesMax + 1, '1. Rent'],
])('looks for an item beyond %i other indented lines', (count, markdown) => {
  const text = `${'    other words\n'.repeat(count)}    a) Rent`
  expect(htmlToMarkdown(`${writer}<ol><li><p>Rent</p></ol>`, '', text)).toBe(markdown)
})

/** Each paragraph with the number that Markdown counts for it. */
function linesShown(node: SyntaxNode, markdown: string): string[] {
  const source = (each: SyntaxNode) => markdown.slice(each.from, each.to)
  if (node.name === 'Paragraph') return [source(node).replaceAll('\\', '')]
  const children: SyntaxNode[] = []
  for (let child = node.firstChild; child; child = child.nextSibling) children.push(child)
  if (!node.name.endsWith('List')) return children.flatMap((each) => linesShown(each, markdown))
  const items = node.getChildren('ListItem')
  const mark = source(items[0]?.getChild('ListMark') as SyntaxNode)
  return items.flatMap((item, at) => {
    const [first, ...rest] = linesShown(item, markdown)
    return [`${mark.replace(/\d+/, (start) => String(Number(start) + at))} ${first}`, ...rest]
  })
}

test('each paragraph shows the number that Word gave it', async () => {
  const label = fc.constantFrom(
    '1.',
    '2.',
    '3.',
    '10.',
    '1)',
    '2)',
    '01.',
    '4.1',
    'a)',
    '(iv)',
    '§ 5',
    '-',
    '',
  )
  const paragraphs = fc.array(fc.tuple(label, fc.integer({ min: 1, max: 4 })), { maxLength: 10 })
  const property = fc.property(paragraphs, fc.boolean(), (all, isQuoted) => {
    const html = all
      .map(([text, level]) => (text ? numbered(text, 'Rent', level) : '<p>Rent</p>'))
      .join('')
    const markdown = htmlToMarkdown(isQuoted ? `<blockquote>${html}</blockquote>` : html)
    expect(linesShown(parseMarkdown(markdown).topNode, markdown)).toEqual(
      all.map(([text]) => `${text} Rent`.trim()),
    )
  })
  await fc.assert(property, cases(200))
})

/** Each character that is shown, after a sign for its change. */
function changesShown(markdown: string): string {
  const changes = Array.from(markdown, () => ' ')
  const hidden = new Set<number>()
  parseMarkdown(markdown).iterate({
    enter: ({ name, from, to }) => {
      const source = markdown.slice(from, to)
      const until = (closing: string) => markdown.indexOf(closing, from)
      if (name === 'Strikethrough') changes.fill('-', from, to)
      if (name === 'Highlight') changes.fill('+', from, to)
      if (source === '<del>') changes.fill('-', from, until('</del>'))
      if (source === '<mark>') changes.fill('+', from, until('</mark>'))
      if (name === 'Escape') hidden.add(from)
      if (/Mark$|HTMLTag/.test(name)) for (let at = from; at < to; at++) hidden.add(at)
    },
  })
  return Array.from(markdown, (sign, at) =>
    hidden.has(at) || sign === ' ' ? '' : changes[at] + sign,
  ).join('')
}

test('exactly the deleted characters are struck, and the inserted ones highlighted', async () => {
  const text = fc.constantFrom(
    'Rent',
    '900',
    ', or',
    'so.',
    ' a ',
    '(b)',
    '€',
    'x=',
    '~5',
    '租金。',
  )
  const runs = fc.array(fc.tuple(fc.constantFrom(' ', '-', '+'), text), {
    minLength: 1,
    maxLength: 6,
  })
  const property = fc.property(runs, fc.boolean(), (all, isBold) => {
    const html = all
      .map(([change, words]) => ({ '-': deleted, '+': inserted, ' ': String })[change](words))
      .join('')
    const markdown = htmlToMarkdown(isBold ? `<p>A <b>${html}</b> z</p>` : `<p>A ${html} z</p>`)
    const expected = all.map(([change, words]) =>
      words.replaceAll(' ', '').replace(/./g, `${change}$&`),
    )
    expect(changesShown(markdown), markdown).toBe(` A${expected.join('')} z`)
  })
  await fc.assert(property, cases(200))
})
