/** Code, footnotes and formulas come out alike from a clip, a paste and an import. */
import { expect, test } from 'vitest'
import { articleOf } from '../../../../src-main/features/import/clip/article.ts'
import { convertHtml } from '../../../../src-main/features/import/text/html-note.ts'
import { fitMarkdown } from '../../../../src-renderer/editor/clipboard/pasted-text.ts'
import { withoutInlineStyles } from '../../../../src-renderer/markdown/sanitize.ts'
import { toolbarLengthMax } from '../../../../src-shared/html/code-listings.ts'
import { texLengthMax } from '../../../../src-shared/html/tex-sources.ts'
import { htmlToMarkdown } from '../../../../src-shared/html/to-markdown.ts'
import { pageOf, prose } from './site.ts'

function expectEverywhere(_: string, html: string, markdown: string): void {
  expect(htmlToMarkdown(withoutInlineStyles(html)), 'pasted').toBe(markdown)
  // Nothing comes before the text, so the report names no lost word.
  expect(convertHtml(html, 'page.md').next().value, 'imported').toBe(markdown)
  const clipped = articleOf({ url: null, html: pageOf(html) }).value.parts.join('')
  const rest = clipped.replaceAll(`${prose}\n\n`, '').replace(prose, '').trim()
  // Without an address, a clip has no links within the page.
  expect(rest, 'clipped').toBe(markdown.replace(/\[(\w+)\]\(#\w+\)/g, '$1'))
}

const sum = '```\ntotal = 2\n40 + total\n```'
const numbered = (line: string): string =>
  ['total = 2', '40 + total']
    .map((code, at) => line.replace('NUMBER', `${100 + at}`).replace('CODE', code))
    .join('')
const withToolbar = (label: string): string =>
  `<pre><div class="toolbar">${label}<button></button></div><code>total = 2\n40 + total</code></pre>`

test.each([
  ...[
    'class="ln"',
    'class="line-number"',
    'class="linenos"',
    'style="user-select:none"',
    'class="x7"',
  ].map((mark) => [
    `numbers with ${mark}`,
    `<pre><code>${numbered(`<span ${mark}>NUMBER</span>CODE\n`)}</code></pre>`,
    sum,
  ]),
  [
    'one numbered line',
    '<pre><span style="-webkit-user-select: none">2</span>40</pre>',
    '```\n40\n```',
  ],
  [
    'a line that is a number, and is numbered by a style sheet',
    `<pre><code>${['6 * 7', '42'].map((line) => `<span class="code-line line-number">${line}\n</span>`).join('')}</code></pre>`,
    '```\n6 * 7\n42\n```',
  ],
  [
    'numbers beside blocks',
    `<pre>${numbered('<div><span>NUMBER</span><div>CODE</div></div>')}</pre>`,
    sum,
  ],
  [
    'a row for each line',
    `<table>${numbered('<tr><td class="blob-num">NUMBER</td><td class="blob-code">CODE</td></tr>')}</table>`,
    sum,
  ],
  [
    'a column of numbers',
    '<table><tr><td><pre>1\n2</pre></td><td><pre>total = 2\n40 + total</pre></td></tr></table>',
    sum,
  ],
  [
    'a list of numbers',
    '<pre><code>total = 2\n40 + total</code><ul class="pre-numbering"><li>1</li><li>2</li></ul></pre>',
    sum,
  ],
  ['lines without line feeds', `<pre>${numbered('<span class="line">CODE</span>')}</pre>`, sum],
  ['a block by its class', '<code class="block">total = 2\n40 + total</code>', sum],
  ['a toolbar', withToolbar('a'.repeat(toolbarLengthMax)), sum],
  [
    'more than a toolbar',
    withToolbar('a'.repeat(toolbarLengthMax + 1)),
    sum.replace('\n', `\n${'a'.repeat(toolbarLengthMax + 1)}\n`),
  ],
  [
    'numbers that are data',
    '<pre><span>1</span> fig\n<span>2</span> pear</pre>',
    '```\n1 fig\n2 pear\n```',
  ],
  [
    'highlighted numbers',
    '<pre><span class="mi">1</span>px\n<span class="mi">2</span>px</pre>',
    '```\n1px\n2px\n```',
  ],
  ['a prompt', '<pre><span style="user-select:none">$ </span>ls</pre>', '```\n$ ls\n```'],
  [
    'markup in a span',
    '<p>Use <code>new <b>fig</b> <a href="https://a.invalid/">Tree</a></code>.</p>',
    'Use `new fig` [`Tree`](https://a.invalid/).',
  ],
])('code: %s', expectEverywhere)

const weight = '<p>10<a class="footnote-ref" id="r2" href="#n2">2</a> kg</p>'
const noted = '10[^2] kg\n\n[^2]: When dry.'

test.each([
  ['in an aside', `${weight}<aside><p id="n2">When dry.</p></aside>`, noted],
  ['hidden until a click', `${weight}<aside id="n2" hidden>When dry.</aside>`, noted],
  [
    'in a footer',
    `${weight}<footer><ol><li id="n2">When dry. <a href="#r2">↩</a></li></ol></footer>`,
    noted,
  ],
  [
    'with its number',
    `${weight}<aside id="n2"><span>[<a href="#r2">2</a>]</span><p>When dry.</p></aside>`,
    noted,
  ],
  ['with its number as text', `${weight}<p><a name="n2"></a>2. When dry.</p>`, noted],
  ['as a term', `${weight}<dl><dt id="n2">2</dt><dd>When dry.</dd></dl>`, noted],
  [
    'as a table',
    `${weight}<table class="footnote" id="n2"><tr><td>[2]</td><td>When dry.</td></tr></table>`,
    noted,
  ],
  ['with a bare link', '<p>10<a href="#n2">2</a> kg</p><p id="n2">When dry.</p>', noted],
  [
    'with whole addresses',
    `${weight}<p id="n2">When dry. <a href="#r2">↩</a></p>`.replaceAll('#', 'https://a.invalid/#'),
    noted,
  ],
  [
    'that begins with the same number',
    `${weight}<p id="n2">2 sacks.</p>`,
    '10[^2] kg\n\n[^2]: 2 sacks.',
  ],
  [
    'that is only that number',
    `${weight}<ol><li id="n2">2</li><li>Wet.</li></ol>`,
    '10[^2] kg\n\n[^2]: 2\n\n2. Wet.',
  ],
  ['that is missing', weight, '10<sup>[2](#n2)</sup> kg'],
  ['used twice', `${weight}${weight}<p id="n2">When dry.</p>`, `10[^2] kg\n\n${noted}`],
  [
    'of two posts',
    `${weight}<p id="n2">When dry.</p>${weight}<p id="n2">Wet.</p>`,
    `${noted}\n\n10[^note-1] kg\n\n[^note-1]: Wet.`,
  ],
  [
    'with several blocks',
    `${weight}<div id="n2"><p>When dry.</p><pre>a\nb</pre></div>`,
    `${noted}\n\n    \`\`\`\n    a\n    b\n    \`\`\``,
  ],
  [
    'before a parenthesis',
    `${weight.replace(' kg', '(net)')}<p id="n2">When dry.</p>`,
    noted.replace(' kg', '\\(net)'),
  ],
  [
    'as lines',
    '<p>Figs<a href="#a">1</a> and pears<a href="#b">2</a></p><p><a name="a">1</a> Dry.<br><a name="b">2</a> Wet.</p>',
    'Figs[^1] and pears[^2]\n\n[^1]: Dry.\n\n[^2]: Wet.',
  ],
  [
    'without links',
    '<p>Figs<sup>1</sup> on 4 m<sup>2</sup> of land<sup>2</sup></p><p><sup>1</sup> Dry.</p><p><sup>2</sup> Wet.</p>',
    'Figs[^1] on 4 m<sup>2</sup> of land[^2]\n\n[^1]: Dry.\n\n[^2]: Wet.',
  ],
  [
    'at the side',
    '<p>10<label for="s"></label><input id="s" type="checkbox"><span class="sidenote">When dry.</span> kg</p>',
    noted.replaceAll('2', '1'),
  ],
  [
    'at the side and the foot',
    `${weight.replace(' kg', '<span class="sidenote">2. When dry.</span> kg')}<p id="n2">When dry.</p>`,
    noted,
  ],
  [
    'not a cross-reference',
    '<p>See step <a href="#s">1</a>.</p><ol><li id="s">Dig.</li></ol>',
    'See step [1](#s).\n\n1. Dig.',
  ],
  [
    'not one of another page',
    '<p>Figs<sup><a href="https://b.invalid/#n">1</a></sup></p><p id="n">Dig.</p>',
    'Figs<sup>[1](https://b.invalid/#n)</sup>\n\nDig.',
  ],
])('a footnote: %s', expectEverywhere)

test('a pasted footnote takes no label that the note has', () => {
  const pasted = htmlToMarkdown(`${weight}<p id="n2">When dry.</p>`, 'Mine[^2] and[^Note-1]')
  expect(pasted).toBe(noted.replaceAll('2', 'note-2'))
})

test('the text after the cursor does not join a pasted footnote', () => {
  const around = { lineAbove: '', before: '', after: '', lineBelow: '' }
  expect(fitMarkdown(noted, { ...around, after: 'Mine' })).toBe(`${noted}\n\n`)
  expect(fitMarkdown(noted, { ...around, lineBelow: 'Mine' })).toBe(`${noted}\n`)
})

const mathJax = '<script src="/js/MathJax.js"></script>'
const drawn =
  '<span class="MathJax"><nobr>πrad</nobr><span class="MJX_Assistive_MathML"><math><mi>π</mi></math></span></span>'
const token = (code: string): string => `<mjx-mi><mjx-c class="mjx-c${code}"></mjx-c></mjx-mi>`
const longest = 'x'.repeat(texLengthMax)

test.each([
  ['in text', `${mathJax}<p>So \\(\\pi r_1^2\\).</p>`, 'So $\\pi r_1^2$.'],
  [
    'over several lines',
    `${mathJax}<p>\\[a +<br>b\\]</p><p>$$c$$</p>`,
    '$$\na +\nb\n$$\n\n$$\nc\n$$',
  ],
  [
    'as an environment',
    `${mathJax}<p>\\begin{align}a\\end{align}</p>`,
    '$$\n\\begin{align}a\\end{align}\n$$',
  ],
  [
    'in dollars, by a setting',
    `<script>MathJax = {inlineMath: [['$','$']]}</script><p>$x$ is $5 or $6</p>`,
    '$x$ is $5 or $6',
  ],
  ['in dollars, by their use', `${mathJax}<p>$x$ and $\\pi$</p>`, '$x$ and $\\pi$'],
  ['named by a class', '<p>So <span class="math">\\(a_1\\)</span>.</p>', 'So $a_1$.'],
  ['not without a script', '<p>Type \\(a\\).</p>', 'Type \\\\(a\\\\).'],
  [
    'not in code or prices',
    `${mathJax}<p><code>\\(a\\)</code> for $5 or $6</p>`,
    '`\\(a\\)` for $5 or $6',
  ],
  ['at the limit', `${mathJax}<p>\\[${longest}\\]</p>`, `$$\n${longest}\n$$`],
  ['beyond the limit', `${mathJax}<p>\\(${longest}x\\)</p>`, `\\\\(${longest}x\\\\)`],
  [
    'saved from MathJax 2',
    `<p>So <span class="MathJax_Preview">pi</span>${drawn}<script type="math/tex">\\pi</script>.</p>`,
    'So $\\pi$.',
  ],
  [
    'saved as a block',
    `<div class="MathJax_Display">${drawn}</div><script type="math/tex; mode=display">\\pi</script>`,
    '$$\n\\pi\n$$',
  ],
  [
    'copied from MathJax 2',
    `<p>So <span class="MathJax_Preview">pi</span>${drawn}.</p>`,
    'So $π$.',
  ],
  [
    'saved from MathJax 3',
    `<p>So <mjx-container><mjx-math><mjx-msubsup>${token('1D45F')}<mjx-script>${token('32')}${token('31')}</mjx-script></mjx-msubsup></mjx-math></mjx-container>.</p>`,
    'So $r_1^2$.',
  ],
  [
    'in an attribute',
    '<p>So <span data-math="a^2"><span class="katex">a2</span></span>.</p>',
    'So $a^2$.',
  ],
  [
    'as pictures',
    '<p>So <img class="latex" src="https://a.invalid/1" alt="a"> and <img src="https://a.invalid/?latex=b%5E2">.</p>',
    'So $a$ and $b^2$.',
  ],
])('a formula: %s', expectEverywhere)
