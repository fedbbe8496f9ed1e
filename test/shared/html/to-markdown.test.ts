import { expect, test } from 'vitest'
import { htmlToMarkdown } from '../../../src-shared/html/to-markdown.ts'
import { withoutComments } from '../../../src-shared/markdown/comments.ts'

test.each([
  [
    'a page without its scripts',
    '<html><head><title>T</title><style>p{}</style></head><body><h2>A<br>b</h2><script>x()</script><p>c</p>',
    '## A b\n\nc',
  ],
  [
    'lines and empty lines of an editor',
    '<div>a</div><div>b<br></div><div><br></div><div>c</div>',
    'a\nb\n\nc',
  ],
  ['highlighted code with an empty line', '<pre><b>a</b><br><i>\n</i>b</pre>', '```\na\n\nb\n```'],
  ['two line breaks', '<p>a<br><br>b</p>', 'a\n\nb'],
  [
    'harmless punctuation unescaped',
    '<p>snake_case [1] 2 * 3 C:\\dir $5 or $6 https://a.example/_x_</p>',
    'snake_case [1] 2 * 3 C:\\dir $5 or $6 https://a.example/_x_',
  ],
  [
    'text that looks like markup',
    '<p>1. *a* &lt;b&gt; [x](y) #tag</p>',
    '1\\. \\*a\\* \\<b> \\[x](y) \\#tag',
  ],
  [
    'the styles of Google Docs',
    '<b style="font-weight:normal"><p><span style="font-weight:700">a</span> <span style="font-style:italic">b</span></p></b>',
    '**a** *b*',
  ],
  ['adjacent and nested bold', '<b>a</b><strong><b>b</b></strong>', '**ab**'],
  ['bold around a comment', '<b>a</b><!-- c --><b>b</b>', '**ab**'],
  ['two bold spans', '<span style="font-weight:700">a</span>'.repeat(2), '**aa**'],
  ['italics around an anchor', '<i>a</i><a name="x"></a><font><i>b</i></font>', '*ab*'],
  ['two highlights', '<mark>a</mark><mark>b</mark>', '==ab=='],
  ['code around a break hint', '<code>a</code><wbr><code>b</code>', '`ab`'],
  [
    'a list of Word',
    ['1:1.:a', '2:o:b', '1:2.:c']
      .map((row) => row.split(':'))
      .map(
        ([level, bullet, text]) =>
          `<p style="mso-list:l0 level${level} lfo1"><span style="mso-list:Ignore">${bullet}</span>${text}</p>`,
      )
      .join('\n'),
    '1. a\n   - b\n2. c',
  ],
  [
    'a nested list beside its item',
    '<ul><li><div>a</div></li><ul><li>b</li></ul><li><p>c</p></li></ul>',
    '- a\n  - b\n- c',
  ],
  [
    'tasks',
    '<ul><li><input type=checkbox checked> a</li><li aria-checked=false>b</li></ul><div><input type=checkbox>c</div>',
    '- [x] a\n- [ ] b\n\n- [ ] c',
  ],
  [
    'lines after tasks',
    '<div>a</div><div><input type=checkbox>b</div><div><input type=checkbox checked> c</div><div>d</div><div>e</div><div><input type=checkbox>f<br><b>g</b></div>',
    'a\n- [ ] b\n- [x] c\n\nd\ne\n- [ ] f\n\n**g**',
  ],
  [
    'lines after a bold task and a quoted one',
    '<div><b><input type=checkbox> a</b></div><div>b</div><blockquote><div><input type=checkbox>c</div><div>d</div></blockquote>',
    '- [ ] **a**\n\nb\n\n> - [ ] c\n>\n> d',
  ],
  ['code that looks like a task and a line', '<pre>- [ ] a\nb</pre>', '```\n- [ ] a\nb\n```'],
  [
    'code with its empty lines and fences',
    '<pre><code class="language-js">a\n\n\n```\n  *b*\n</code></pre>',
    '````js\na\n\n\n```\n  *b*\n````',
  ],
  [
    'code from an editor',
    '<div style="font-family:monospace;white-space:pre"><div>a</div><br><div>  b</div></div>',
    '```\na\n\n  b\n```',
  ],
  [
    'a table without a head',
    '<table><tr><td>a||b</td><td>c</td></tr><tr><td><ul><li>d</li><li>e</li></ul></td><td align=right>-1</td></tr></table>',
    '| a\\|\\|b | c |\n| --- | ---: |\n| • d<br>• e | -1 |',
  ],
  [
    'merged cells',
    '<table><tr><th colspan=2>a</th></tr><tr><td rowspan=2>b</td><td>c</td></tr><tr><td>d</td></tr></table>',
    '| a |  |\n| --- | --- |\n| b | c |\n|  | d |',
  ],
  ['a table for layout', '<table><tr><td><p>a</p></td></tr></table>', 'a'],
  [
    'links and pictures',
    '<a href="a b(1).html">x]</a> <a href="javascript:x()">y</a> <a href="/z"><img src="p.png" alt="q"></a>',
    '[x\\]](a%20b%281%29.html) y [![q](p.png)](/z)',
  ],
  [
    'a formula of KaTeX',
    '<span class="katex"><span class="katex-mathml"><math><annotation encoding="application/x-tex">a_1</annotation></math></span><span>a1</span></span>',
    '$a_1$',
  ],
])('converts %s', (_, html, markdown) => {
  expect(htmlToMarkdown(html)).toBe(markdown)
})

test('keeps the words of HTML that is nested too deeply to convert', () => {
  expect(htmlToMarkdown(`${'<span>'.repeat(5000)}deep &amp; safe`)).toBe('deep & safe')
})

test('hidden words are kept, and leaving out the comments leaves exactly the shown ones', () => {
  const places = [
    '<p>@</p>',
    '<h2>@</h2>',
    '<ul><li>@</li></ul>',
    '<blockquote>@</blockquote>',
    '<pre>@</pre>',
    '<p><b>@</b></p>',
    '<table><tr><th>1</th><th>2</th></tr><tr><td>@</td><td>3</td></tr></table>',
  ]
  const hidden = [
    '<span hidden>secret</span>',
    '<span data-style="display:none">5%% secret %%% secret%</span>',
    '<span style="visibility:hidden">secret<br><br>secret\\</span><i hidden>secret</i>',
    '<a href="https://secret.example"><span hidden>secret</span></a>',
    '<div hidden><p>secret</p><ul><li>secret</li></ul><pre>secret\n\nsecret</pre></div>',
    '<span hidden>https://secret.example/</span>',
  ]
  for (const place of places)
    for (const before of ['shown ', 'shown 50%', 'shown 50', 'https://shown.example'])
      for (const part of hidden) {
        const markdown = htmlToMarkdown(place.replace('@', `${before}${part} after`))
        const { text } = withoutComments(markdown)
        expect(markdown).toContain('secret')
        expect(text, markdown).not.toMatch(/secret|%%/)
        expect(text.replaceAll('\\', ''), markdown).toContain(before.trim())
        expect(text, markdown).toContain('after')
      }
})
