/** A clip says what the page says. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { articleOf } from '../../../../src-main/features/import/clip/article.ts'
import { datelineDistanceMax } from '../../../../src-main/features/import/clip/dateline.ts'
import { siteNameBytesMax } from '../../../../src-main/features/import/clip/page-title.ts'
import { linksOf } from '../../../../src-shared/markdown/links.ts'
import { plainTextOf } from '../../../../src-shared/markdown/plain-text.ts'
import { cases } from '../../../support/volume.ts'
import { pageOf, prose } from './site.ts'

function clip(html: string | Uint8Array, url: string | null = null) {
  const { title, parts } = articleOf({ url, html }).value
  const text = parts.join('')
  return { title, text, rest: text.replaceAll(prose, '').trim() }
}

const paragraphs = `<p>${prose}</p>`.repeat(4)
const link = '<a href="https://a.invalid/">a long study of quinces</a>'
const linked = '[a long study of quinces](https://a.invalid/)'

test.each([
  [
    '<style>.a{display:none} @media (min-width:9em){.a{display:inline}}</style><p>Do <span class="a">not</span> cut.</p>',
    'Do not cut.',
  ],
  ['<p>[a[](b)](c)</p>', '\\[a\\[](b)](c)'],
  [
    '<p>Choose <span class="menuselection">File → Export</span> first.</p>',
    'Choose File → Export first.',
  ],
  ['<p><span class="menuselection">File → Export</span></p>', 'File → Export'],
  [
    '<ol><li>Open it.</li><li><span class="menuselection">Export</span></li></ol>',
    '1. Open it.\n2. Export',
  ],
  [
    '<p>Press <button>Save</button> <span aria-hidden="true">twice</span>.</p>',
    'Press Save twice.',
  ],
  ['<p>Pay 1<span hidden>0</span><span class="sr-only">0</span> euro.</p>', 'Pay 1 euro.'],
  [
    '<section id="comments"><h2>2.1. Comments<a href="#comments">¶</a></h2><p>They start with a hash.</p></section>',
    '## 2.1. Comments\n\nThey start with a hash.',
  ],
  ['<section id="comments"><h2>Comments</h2><p>Use #.</p></section>', '## Comments\n\nUse #.'],
  [
    '<div id="menus"><h2>Menus</h2><p>There are three of them.</p></div>',
    '## Menus\n\nThere are three of them.',
  ],
  [
    '<section id="comments"><h2>Comments</h2><div class="comment"><p>What a great post this is!</p></div></section>',
    '',
  ],
  [`<section id="related"><h2>Related</h2><p>${link}</p></section>`, ''],
  ['<aside class="footnotes"><p>Weighed when dry.</p></aside>', 'Weighed when dry.'],
  [
    '<aside class="warning"><p>Wear gloves.</p></aside><aside><p>Subscribe.</p></aside>',
    'Wear gloves.',
  ],
  [
    '<div class="callout"><div style="display:none"><p>Wear gloves.</p></div></div>',
    'Wear gloves.',
  ],
  [`<div><p>See ${link}.</p></div>`, `See ${linked}.`],
  [`<p>Read:</p><ul class="related"><li>${link}</li></ul>`, `Read:\n\n- ${linked}`],
  ['<div>12<div class="social">Share</div>34</div>', '12\n\n34'],
  [
    '<template id="B:0"></template><p>Then.</p><div hidden id="S:0"><p>First.</p></div>',
    'First.\n\nThen.',
  ],
])('%s is clipped as %j', (content, markdown) => expect(clip(pageOf(content)).rest).toBe(markdown))

test('a footnote outside the article comes along, and one of the page around it does not', () => {
  const page = `<nav>Shop<a href="#b">2</a></nav><article>${paragraphs}<p>Figs<a href="#a">1</a></p></article>
    <footer><p id="a">When dry.</p><p id="b">Terms apply.</p></footer>`
  expect(clip(page).rest).toBe('Figs[^1]\n\n[^1]: When dry.')
})

test('an article in like sections is kept whole', () => {
  const section = (html: string) => `<div class="row"><div class="text">${html}</div><hr></div>`
  const page = `<article>${section(paragraphs)}<h2>Spring</h2>${section('<p>It thawed.</p>')}</article>`
  expect(clip(page).rest).toMatch(/## Spring\n\nIt thawed\.$/)
})

const both = 'Orchard Diary - Pruning quinces'
const name = 'a'.repeat(siteNameBytesMax)

test.each([
  [both, '<h1>Orchard Diary</h1>', '', both],
  [both, '', '<h1>Orchard Diary</h1>', both],
  [both, '<header><h1>Orchard Diary</h1></header>', '<h2>Pruning quinces</h2>', 'Pruning quinces'],
  [both, '<h1><a href="/">Orchard Diary</a></h1>', '', 'Pruning quinces'],
  ['Figs | Orchard Diary', '<meta property="og:site_name" content="Orchard Diary">', '', 'Figs'],
  [
    'Our Old Orchard by the Sea - Figs',
    '<h1>Our Old Orchard by the Sea</h1>',
    '',
    'Our Old Orchard by the Sea - Figs',
  ],
  ['Orchard Diary', '<h1 class="site-title">Orchard Diary</h1>', '<h1>Figs</h1>', 'Figs'],
  ['Figs - a year', '', '<h1>Figs - a year</h1>', 'Figs - a year'],
  [`${name} - Figs`, `<h1>${name}</h1>`, '', `${name} - Figs`],
  [`${name}a - Diary`, `<h1>${name}a</h1>`, '', `${name}a`],
])('the title %j with %j above and %j in the article is %j', (title, above, within, wanted) => {
  expect(
    clip(`<title>${title}</title>${above}<article>${within}${paragraphs}</article>`).title,
  ).toBe(wanted)
})

test.each([
  ['<p>Ada · 5 March 2021</p>', true],
  ['<p>Posted on Friday, March 5th, 2021 by Ada</p>', true],
  ['<div>2021年3月5日</div>', true],
  ['<time datetime="2021-03-05">Friday</time>', true],
  [`${'<p>Tag</p>'.repeat(datelineDistanceMax - 1)}<p>5.3.2021</p>`, true],
  [`${'<p>Tag</p>'.repeat(datelineDistanceMax)}<p>5.3.2021</p>`, false],
  ['<p>Updated <b>March 5, 2021</b></p>', false],
  ['<p>On <b>March 5, 2021</b> the ice broke.</p>', false],
  ['<nav>March 5, 2021</nav>', false],
  ['<p>03/05/2021</p>', false],
])('%s below the title gives the date: %s', (line, isDate) => {
  const { text } = clip(`<title>Diary</title><main><h1>Figs</h1>${line}${paragraphs}</main>`)
  expect(/^date: (.*)/m.exec(text)?.[1]).toBe(isDate ? '2021-03-05' : undefined)
})

test('the date may come from the address', () => {
  expect(clip(pageOf(''), 'https://a.invalid/2021/03/05/figs').text).toContain('date: 2021-03-05')
})

test.each(['[[Bank]]', 'By ![[Bank]]', '[Bank](Bank.md)'])('the author %s is no link', (author) => {
  const { text } = clip(pageOf('', `<meta name="author" content="${author}">`))
  expect(text).toMatch(/^author: .*Bank/m)
  expect(linksOf(text)).toEqual([])
})

test.each(['\0', '\x01', '\b', '\x1b', '\x7f', '&#1;', '&#x1B;'])(
  'the control character %j is left out',
  (sign) => {
    const page = pageOf(
      `<p>Caf${sign}é\fbar</p><pre>a${sign}b</pre>`,
      `<meta charset="latin1"><title>Fi${sign}gs</title>`,
    )
    for (const html of [page, Buffer.from(page), Buffer.from(page, 'latin1')])
      expect(clip(html)).toMatchObject({ title: 'Figs', rest: 'Café bar\n\n```\nab\n```' })
  },
)

/** HTML, and the text that a browser shows for it. */
type Shown = readonly [html: string, text: string]

const joined = (parts: readonly Shown[], gap: string): Shown => [
  parts.map(([html]) => html).join(gap),
  parts.map(([, text]) => text).join(gap),
]
const word = fc.constantFrom('fig', 'fig', '2', '10', '40 + total', 'r_1', '冰', 'not')
const unlucky = fc.constantFrom(
  '',
  'class="menuselection"',
  'class="comment"',
  'id="sidebar"',
  'class="share"',
  'class="author"',
  'role="menu"',
  'aria-hidden="true"',
)
const inlineTag = fc.constantFrom('span', 'b', 'em', 'code', 'kbd', 'button', 'x-term', 'a')
const hiding = fc.constantFrom('hidden', 'style="display: none"', 'class="sr-only"', 'class="off"')
const phrase = fc.oneof(
  word.map((text): Shown => [text, text]),
  fc
    .tuple(inlineTag, inlineTag, unlucky, word)
    .map(
      ([outer, inner, names, text]): Shown => [
        `<${outer} ${names}><${inner}>${text}</${inner}></${outer}>`,
        text,
      ],
    ),
  fc.tuple(hiding, word).map(([how, text]): Shown => [`${text}<span ${how}>7</span>`, text]),
  word.map((text): Shown => [`${text}<a class="footnote-ref" href="#n">2</a>`, text]),
)
const frame = fc.constantFrom(
  '<p>*</p>',
  '<div>*</div>',
  '<ul><li>*</li></ul>',
  '<ul><li><div>*</div></li></ul>',
  '<blockquote><p>*</p></blockquote>',
)
const sentence = fc
  .tuple(frame, fc.array(phrase, { maxLength: 5 }))
  .map(([around, phrases]): Shown => {
    const [html, text] = joined(phrases, ' ')
    return [around.replace('*', `Take ${html}.`), `Take ${text}.`]
  })
const gutter = fc.constantFrom(
  '',
  '<span class="ln">*</span>',
  '<a style="user-select:none">* </a>',
  '<span class="g">*</span>',
)
const listing = fc
  .tuple(gutter, fc.array(fc.tuple(unlucky, word), { minLength: 1, maxLength: 4 }))
  .map(([number, lines]): Shown => {
    const all = lines.map(
      ([names, text], at): Shown => [
        `${number.replace('*', `${at + 1}`)}<span ${names}>${text}</span>`,
        text,
      ],
    )
    const [html, text] = joined(all, '\n')
    return [`<pre><code>${html}</code></pre>`, text]
  })

test('[CL1] paragraphs, list items and code have exactly the words that the page shows', async () => {
  const wordsOf = (text: string) => text.match(/[\p{L}\p{N}_+*`]+/gu) ?? []
  const head = '<style>.off { display: none } .g { user-select: none }</style>'
  await fc.assert(
    fc.property(fc.array(fc.oneof(sentence, sentence, listing), { maxLength: 5 }), (blocks) => {
      const [html, shown] = joined(blocks, '\n')
      const { rest } = clip(pageOf(`${html}<aside class="footnote" id="n">When dry.</aside>`, head))
      const body = rest.replace(/^---.*?---|\[\^2\]:?/gs, '')
      expect(wordsOf(plainTextOf(body)), rest).toEqual(wordsOf(`${shown} When dry.`))
      expect(rest.match(/\[\^2\](?!:)/g)?.length).toBe(html.match(/footnote-ref/g)?.length)
    }),
    cases(100),
  )
})
