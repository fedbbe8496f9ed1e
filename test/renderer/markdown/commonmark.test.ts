/** Compares words, blocks, emphasis, code, links, pictures and web addresses; not the kind of a line break, nor tight and loose lists. */
import { expect, test } from 'vitest'
import { renderMarkdown } from '../../../src-renderer/editor/preview/render-markdown.ts'
import { safeLink } from '../../../src-renderer/markdown/safe-link.ts'
import { examples } from '../../support/commonmark-examples.ts'
import { provideDom } from './dom.ts'

provideDom()

/** The examples that come out differently, by reason. */
const differences: Readonly<Record<string, readonly number[]>> = {
  'Two rules at the top are empty front matter.': [98],
  'What is no known element is shown, since `<Name>` is usually a word.': [
    180, 201, 491, 524, 536, 613, 614, 615, 617, 623, 627, 628, 629,
  ],
  'A link without words shows its target.': [484],
  'Double brackets are a wiki link.': [548, 559, 590],
  'Bare addresses are links, as on GitHub.': [602, 608, 611, 612],
}

function outline(node: Node): string {
  if (node.nodeType === 3) return (node.nodeValue ?? '').replace(/[ \t\n]+/g, ' ')
  if (node.nodeType !== 1) return ''
  const element = node as HTMLElement
  const name = element.localName
  const content = Array.from(node.childNodes, outline).join('')
  if (name === 'pre') return `\n<pre>${JSON.stringify(node.textContent?.replace(/\n$/, ''))}\n`
  if (name === 'br') return ' '
  if (name === 'p') return `\n${content}\n`
  // HTML's parser repeats an unclosed link, empty, in what follows.
  if (name === 'a' && content.trim() !== '') {
    const address = safeLink(element.getAttribute('href') ?? '')?.href ?? ''
    return `<a ${decodeURI(address)}>${content}</a>`
  }
  if (/^(?:em|strong|code|del|img)$/.test(name)) return `<${name}>${content}</${name}>`
  if (!/^(?:h[1-6r]|[ou]l|li|blockquote)$/.test(name)) return content
  return `\n<${name}${element.getAttribute('start') ?? ''}>\n${content}\n</${name}>\n`
}

function outlineOf(html: string): string {
  const box = document.createElement('div')
  box.innerHTML = html
  return outline(box)
    .replace(/ *\n[ \n]*/g, '\n')
    .replace(/ +(?=[^"\n]*$)/gm, ' ')
    .trim()
}

/** Blocks of HTML go in as written: the sanitizer needs a browser, and is tested there. */
function htmlOf(markdown: string): string {
  const embed = () => document.createElement('img')
  const { element } = renderMarkdown(markdown, { isImmediate: true, embed })
  for (const code of Array.from(element.querySelectorAll('pre > code'))) {
    if (code.textContent !== '\n') code.append('\n')
  }
  return element.innerHTML.replace(
    /<pre class="rendered-html">([^<]*)<\/pre>/g,
    (_, html: string) =>
      `${html.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&')}\n`,
  )
}

test('the examples of CommonMark come out as specified, except the listed differences', () => {
  const listed = new Set(Object.values(differences).flat())
  const surprises = examples.flatMap(({ number, markdown, html }) => {
    const actual = outlineOf(htmlOf(markdown))
    const expected = outlineOf(html)
    return (actual === expected) === listed.has(number)
      ? JSON.stringify([number, markdown, actual, expected])
      : []
  })
  expect(examples).toHaveLength(652)
  expect(surprises.join('\n')).toBe('')
})

test.each(['\r\n', '\r'])('every example is the same with the line end %j', (end) => {
  for (const { markdown } of examples)
    expect(htmlOf(markdown.replaceAll('\n', end))).toBe(htmlOf(markdown))
})

/** The addresses of examples 629 to 631 of the GitHub Flavored Markdown Spec, and the part of each that is a link. */
test.each([
  ['foo@bar.baz', 'foo@bar.baz'],
  ['hello@mail+xyz.example', null],
  ['hello+xyz@mail.example', 'hello+xyz@mail.example'],
  ['a.b-c_d@a.b', 'a.b-c_d@a.b'],
  ['a.b-c_d@a.b.', 'a.b-c_d@a.b'],
  ['a.b-c_d@a.b-', null],
  ['a.b-c_d@a.b_', null],
])('%s is linked as on GitHub', (text, address) => {
  const linked = address ? text.replace(address, '<a href="mailto:$&">$&</a>') : text
  expect(outlineOf(htmlOf(text))).toBe(outlineOf(linked))
  expect(outlineOf(htmlOf(`To ${text} today`))).toBe(outlineOf(`To ${linked} today`))
})
