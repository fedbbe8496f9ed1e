import { expect, test } from 'vitest'
import { renderMarkdown } from '../../../src-renderer/editor/preview/render-markdown.ts'
import { provideDom } from './dom.ts'

provideDom()

function htmlOf(markdown: string): string {
  const { element } = renderMarkdown(markdown, { isImmediate: true, isDocument: true })
  return element.innerHTML.replace(/ (?:class|dir)="[^"]*"/g, '')
}

test.each([
  ['<!-- todo --> Call the bank', '<p>Call the bank</p>'],
  ['<!-- a --> one <!-- b -->two', '<p>one two</p>'],
  ['<? what ?> now', '<p>&lt;? what ?&gt; now</p>'],
  ['Dear <Name>,', '<p>Dear &lt;Name&gt;,</p>'],
  ['> quote[^q]\n>\n> [^q]: inside', '<li data-label="1" id="footnote-1"><p>inside</p></li>'],
  ['It worked![^1]\n\n[^1]: Twice.', '<p>It worked!<sup><a href="#footnote-1">1</a></sup></p>'],
  ['%%a[^a]%% [^a-z] b[^b]\n\n[^a]: A\n[^b]: B', '[^a-z] b<sup><a href="#footnote-1">1</a>'],
  ['a[^a]\n\n[^a]: first\n[^a]: second', '<li data-label="1"><p>second</p></li>'],
  ['[^spare]: unused', '<li data-label="spare"><p>unused</p></li>'],
  ['one\\\r\ntwo\r\n\r\nthree\r\n', '<p>one<br>two</p><p>three</p>'],
  ['See [1][the map](https://example.com/)', '[1]<a href="https://example.com/">the map</a>'],
  ['==range [0== to 1] and [a][*b*]', '<mark>range [0</mark> to 1] and [a][<em>b</em>]'],
  ['Ask ann@example.com.', '<a href="mailto:ann@example.com">ann@example.com</a>.'],
  ['https://example.com?x=1', '>https://example.com?x=1</a>'],
  ['(www.example.com:81#top)', '>www.example.com:81#top</a>)'],
  ['Seen https://example.com?', '>https://example.com</a>?'],
  ['1. Run:\n    ```\n    make\n      all\n    ```', '<code>make\n  all</code>'],
  ['&alpha; &check; &rArr; &DoubleRightArrow; &nosuch;', 'α ✓ ⇒ ⇒ &amp;nosuch;'],
  ['| a |\n|---|\n| <ul><li>x</li></ul> |', '<td><ul><li>x</li></ul></td>'],
  ['[Top](#plan)\n\n## Plan', '<a href="#heading-1">Top</a></p><h2 id="heading-1">Plan</h2>'],
  ['> Plan\n> ---', '<blockquote><h2>Plan</h2></blockquote>'],
  ['> > Plan *B* >\n> > ===', '<h1>Plan <em>B</em> &gt;</h1>'],
  ['# Q\n# A\n## Q\n[[#A#Q|it]]', '<a href="#heading-3">it</a>'],
  ['<u onclick="alert(1)">a</u> <a href="javascript:alert(1)">b</a>', '<p><u>a</u> <a>b</a></p>'],
])('%j is rendered with %j', (markdown, html) => {
  expect(htmlOf(markdown)).toContain(html)
})

test('a footnote that only a comment cites is left out', () => {
  expect(htmlOf('Kept.\n\n<!-- Ask her.[^1] -->\n\n[^1]: Slow.[^2]\n[^2]: Very.')).toBe(
    '<p>Kept.</p>',
  )
})
