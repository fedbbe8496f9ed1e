/** From a page to a note's text. Nothing here has access to the network. */
import * as fc from 'fast-check'
import iconv from 'iconv-lite'
import { expect, test, vi } from 'vitest'
import { articleBytesMin, articleOf } from '../../../../src-main/features/import/clip/article.ts'
import {
  downloadPictures,
  pictureLimits,
  textOf,
} from '../../../../src-main/features/import/clip/pictures.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { htmlToMarkdown } from '../../../../src-shared/html/to-markdown.ts'
import { typedPageAddress } from '../../../../src-shared/ipc/clips.ts'
import { frontMatterOf, textUnder } from '../../../../src-shared/markdown/front-matter.ts'
import { linkInValue } from '../../../../src-shared/markdown/front-matter-links.ts'
import { linksOf } from '../../../../src-shared/markdown/links.ts'
import { onOneLine } from '../../../../src-shared/notes/title.ts'
import { cases } from '../../../support/volume.ts'
import { pageOf, png, prose } from './site.ts'

const url = 'https://news.invalid/2024/harbor'

function read(html: string | Uint8Array, page = {}) {
  const article = articleOf({ url, html, ...page })
  if (!article.ok) throw new Error(article.error.text)
  const pictures = article.value.parts.flatMap((part) => part.address ?? [])
  return { ...article.value, pictures, text: textOf(article.value, new Map()) }
}

test('a note has the article and its properties, and nothing of the page around it', () => {
  const head = `<title>Ice: a story | The Daily</title><meta name="author" content="By Ada: O’Neill">
    <meta property="article:published_time" content="2024-01-31T23:30:00-08:00">`
  const content = '<h1>Ice: a story</h1><script>document.write("ran")</script>'
  const { title, text } = read(pageOf(content, head))
  expect(title).toBe('Ice: a story')
  const properties = `---\nsource: ${url}\nauthor: "Ada: O’Neill"\ndate: 2024-01-31\n---`
  expect(text).toBe(`${[properties, prose, prose, prose, prose].join('\n\n')}\n`)
})

test('a title loses invisible marks, and keeps its joiners', () => {
  const words = 'Bread with 👩\u200d🍳'
  const head = `<title>\u200b\u2061\ufeff\u202c${words} | The Daily</title>`
  const { title, text } = read(pageOf(`<h1>${words}\u2062</h1>`, head))
  expect(title).toBe(words)
  expect(text).not.toContain('Bread')
})

test.each([
  ['<time datetime="2023-05-04T23:00">yesterday</time>', '2023-05-04'],
  ['<span itemprop="datePublished">March 5, 2021 at 11:59 pm</span>', '2021-03-05'],
  ['<meta name="citation_date" content="2017/06/12">', '2017-06-12'],
  ['<time datetime="2023-02-31">soon</time>', null],
])('the date of %s is %s', (content, date) => {
  expect(textUnder(frontMatterOf(read(pageOf(content)).text), 'date')).toBe(date)
})

test.each([
  [
    'comments in highlighted code, in a frame that scrolls',
    '<div class="overflow-hidden scroll"><button>Copy</button><pre class="language-py"><span class="comment"># Load</span>\n  x = 1 &lt; 2</pre></div>',
    '```py\n# Load\n  x = 1 < 2\n```',
  ],
  [
    'code beside its line numbers',
    '<table><tr><td class="gutter"><pre>1\n2</pre></td><td><pre>a\nb</pre></td></tr></table>',
    `${prose}\n\n\`\`\`\na\nb\n\`\`\``,
  ],
  [
    'headings with unlucky names',
    '<h2 class="header-anchor-post" id="pagination">Pagination <a href="#pagination">#</a></h2>',
    '## Pagination\n',
  ],
  [
    'sections with unlucky names',
    '<section id="related-work"><h2>Related work</h2><p>Others have measured it.</p></section>',
    '## Related work\n\nOthers have measured it.',
  ],
  [
    'a table in a frame that scrolls',
    '<div class="sidebar-scroll"><table><tr><th>Year</th><th>Days</th></tr><tr><td>1963</td><td>42</td></tr></table></div>',
    '| Year | Days |\n| --- | --- |\n| 1963 | 42 |',
  ],
  [
    'hidden formulas',
    '<p>So <span class="mwe-math-element"><span class="mwe-math-mathml-inline" style="display:none"><math><annotation encoding="application/x-tex">a^2</annotation></math></span></span> and <script type="math/tex">b<c</script>.</p>',
    'So $a^2$ and $b<c$.',
  ],
  [
    'links, as web addresses',
    '<p>See <a href="../ice">this</a>, <a href="#n1">1</a> and <a href="file:///notes">that</a> for all that is known about it.</p>',
    `See [this](https://news.invalid/ice), [1](${url}#n1) and that for`,
  ],
  ['brackets as text', '<p><span>[1]</span>(see) and a[0] + 1</p>', '\\[1](see) and a[0] + 1'],
  ['words that a style keeps apart', '<p>1<span style="margin-left:4px">2</span></p>', '1 2'],
  ['text that claims to be converted', '<p data-quire-markdown="![](a.png)">Plain</p>', 'Plain'],
])('a clip keeps %s', (_, content, markdown) => {
  expect(read(pageOf(content)).text).toContain(markdown)
})

test('an exclamation mark before a link does not make it a picture', () => {
  for (const before of ['Look!', '<span>Look!</span>'])
    expect(htmlToMarkdown(`${before}<a href="a.png">here</a>`)).toBe('Look\\![here](a.png)')
})

test('a backslash at the end of a description does not swallow its bracket', () => {
  expect(htmlToMarkdown('<img src="a.png" alt="C:\\ ">')).toBe('![C:\\\\](a.png)')
})

test.each([
  ['<img src="data:image/gif;base64,R0lGOD" data-src="a?format=jpg" width="1" height="1">'],
  ['<figure itemid="a?format=jpg" itemtype="https://schema.org/ImageObject"></figure>'],
  ['<img srcset="small.jpg 1x, a?format=jpg 2x">'],
  ['<picture><source srcset="w_1,h_1/b.jpg 400w,\na?format=jpg 800w"><img alt=""></picture>'],
  ['<img class="lazy" src="spinner.gif"><noscript><img src="a?format=jpg"></noscript>'],
  ['<div><img src="blurred/a?q=20"></div><img><noscript><img src="a?format=jpg"></noscript>'],
  ['<img src="a?format=jpg"><noscript><img src="count.gif" width="1" height="1"></noscript>'],
])('the one picture of %s is found', (content) => {
  const { pictures } = read(pageOf(`<figure>${content}</figure>`))
  expect(pictures).toEqual(['https://news.invalid/2024/a?format=jpg'])
})

test('a page without an address uses the one that it names, or else loses its relative links', () => {
  const content =
    '<p>It is all told in <a href="ice">this</a> long story.<img src="a.png" alt="Ice"></p>'
  const named = read(pageOf(content, `<link rel="canonical" href="${url}">`), { url: null })
  expect(named.text).toContain(`source: ${url}`)
  expect(named.pictures).toEqual(['https://news.invalid/2024/a.png'])
  const based = read(pageOf(content, '<base href="/files/">'))
  expect(based.pictures).toEqual(['https://news.invalid/files/a.png'])
  const { text } = read(pageOf(content), { url: null })
  expect(text).toContain('It is all told in this long story.Ice')
  expect(frontMatterOf(text)).toBeNull()
})

test('a page is read in the encoding that its server or its head names', () => {
  const page = (head: string) => iconv.encode(pageOf('<p>港口结冰了。</p>', head), 'gbk')
  expect(read(page('<meta charset="gb2312">')).text).toContain('港口结冰了。')
  expect(read(page('<meta charset="latin1">'), { encoding: 'gbk' }).text).toContain('港口结冰了。')
})

test('a page that is not UTF-8 and names no encoding is refused with that cause', () => {
  const html = iconv.encode(pageOf('<p>Kupić mąkę</p>'), 'windows-1250')
  expect(articleOf({ url, html }).error?.code).toBe('clip.unknown-encoding')
})

test('a bad byte in a page that declares UTF-8 becomes U+FFFD, and is reported', () => {
  const [start, end] = pageOf('<p>Größe Caf@</p>', '<meta charset="utf-8">').split('@')
  const html = Buffer.concat([Buffer.from(start), Buffer.of(0xe9), Buffer.from(end)])
  expect(read(html).text).toContain('Größe Caf\ufffd')
  expect(articleOf({ url, html }).value.hasBadBytes).toBe(true)
})

test('a page is UTF-16 only if its bytes can be', () => {
  const page = pageOf('<p>Größe 港口</p>', '<meta charset="unicode">')
  expect(read(Buffer.from(page), { encoding: 'unicode' }).text).toContain('Größe 港口')
  expect(read(Buffer.from(page, 'utf16le'), { encoding: 'utf-16' }).text).toContain('Größe 港口')
})

test('a page without an article is refused with the reason', () => {
  const reasonFor = (html) => articleOf({ url, html }).error?.code
  const links = `<p><a href="/a">${prose}</a></p>`
  const app = `<div id="app"></div><noscript>${prose}</noscript><script>"${prose}"</script>`
  for (const html of ['', links, app, `<p>${'a'.repeat(articleBytesMin - 1)}</p>`])
    expect(reasonFor(html)).toBe('clip.no-article')
  expect(reasonFor(`<p>${'a'.repeat(articleBytesMin)}</p>`)).toBeUndefined()
  expect(reasonFor(png)).toBe('clip.unreadable')
})

test('whatever a page says, its properties are text, and only attachments are pictures', async () => {
  const pieces = [
    'ice',
    ' ',
    '!',
    '[',
    ']',
    '](a.png)',
    '|',
    '\\',
    '`',
    ': ',
    '#',
    '"',
    '\n',
    '---',
  ]
  const words = fc
    .array(fc.constantFrom(...pieces, '![[a.png]]', '<img src=a.png>', 'true', '冰'), {
      maxLength: 5,
    })
    .map((all) => all.join(''))
  const escaped = (text: string) => text.replace(/["<]/g, (mark) => `&#${mark.charCodeAt(0)};`)
  const html = words.map(escaped)
  const address = fc.constantFrom('saved.png', 'lost (1)|.png', 'file:///a.png', 'data:,', '')
  const image = fc.tuple(address, html).map(([src, alt]) => `<img src="${src}" alt="${alt}">`)
  const link = fc
    .tuple(address, fc.oneof(html, image))
    .map(([to, is]) => `<a href="${to}">${is}</a>`)
  const line = fc.array(fc.oneof(html, image, link), { maxLength: 5 }).map((all) => all.join(''))
  const frames = ['<p>*</p>', '<ul><li>*</li></ul>', '<table><tr><th>a<th>b<tr><td>*<td>c</table>']
  const block = fc.tuple(fc.constantFrom(...frames), line).map(([to, is]) => to.replace('*', is))
  await fc.assert(
    fc.property(words, fc.array(block, { maxLength: 3 }), (author, blocks) => {
      const head = `<meta name="author" content="${escaped(author)}">`
      const stored = new Map([['https://news.invalid/2024/saved.png', 'stored.png']])
      const text = textOf(read(pageOf(blocks.join(''), head)), stored)
      const matter = frontMatterOf(text)
      expect(matter.problem).toBeNull()
      expect(textUnder(matter, 'source')).toBe(url)
      const name = onOneLine(author)
      const asText = linkInValue(name) ? name.replaceAll('[', '\\[') : name
      expect(textUnder(matter, 'author') ?? '').toBe(asText)
      for (const { destination, isEmbed } of linksOf(text))
        expect(destination, text).toMatch(isEmbed ? /^stored\.png$/ : /^https:/)
    }),
    cases(60),
  )
})

/** The reason for each address, or the file's name. */
async function downloaded(addresses: readonly string[], limits = {}, onOpen = () => {}) {
  const parts = addresses.map((address) => ({ address, label: '', isInLink: false }))
  const open = vi.fn(async (name: string) => {
    onOpen()
    return ok({ type: 'image/png', name, bytes: [png] })
  })
  const all = await downloadPictures({ title: null, parts }, open, { ...pictureLimits, ...limits })
  const results = [...all.values()].map((each) => each.value?.name ?? each.error)
  return { results, requests: open.mock.calls.length }
}

test('pictures are downloaded once each, up to their number, and named by their content', async () => {
  const names = Array.from({ length: pictureLimits.countMax + 1 }, (_, at) => `${at}.php`)
  const { results, requests } = await downloaded([...names, ...names])
  expect(results.slice(-2)).toEqual(['199.png', 'The page has more than 200 images.'])
  expect(requests).toBe(200)
})

test('the total size of the pictures is limited, embedded ones included', async () => {
  const addresses = ['a', `data:image/png;base64,${png.toString('base64')}`]
  const bytesMax = 2 * png.length
  expect((await downloaded(addresses, { bytesMax })).results).toEqual(['a.png', 'image.png'])
  const { results } = await downloaded(addresses, { bytesMax: bytesMax - 1 })
  expect(results.filter((each) => each.includes('larger than'))).toHaveLength(1)
  expect((await downloaded(['data:image/png,<html>'])).results).toEqual(['It isn’t an image.'])
})

test('no picture is requested after the time for all of them', async () => {
  let now = 0
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now)
  const { results, requests } = await downloaded(['a', 'b', 'c'], {}, () => {
    now += pictureLimits.totalMsMax / 2
  }).finally(() => clock.mockRestore())
  expect(results).toEqual(['a.png', 'b.png', 'Downloading the page’s images took too long.'])
  expect(requests).toBe(2)
})

test.each([
  [' example.org/a?b ', 'https://example.org/a?b'],
  ['nas.home:8080', 'https://nas.home:8080'],
  ['HTTP://wiki/@ada', 'HTTP://wiki/@ada'],
  ['two words', null],
  ['file:///a.html', null],
  ['https://ada:secret@example.org/', null],
  [`https://a.b/${'c'.repeat(4084)}`, `https://a.b/${'c'.repeat(4084)}`],
  [`https://a.b/${'c'.repeat(4085)}`, null],
])('typed address %# is read', (typed, address) => expect(typedPageAddress(typed)).toBe(address))
