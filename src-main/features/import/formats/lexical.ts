/** The tree of Standard Notes' Super editor, as HTML. */
import { escapeMarkup } from '../text/markup.ts'
import { asObject, asObjects, asText, type JsonObject } from '../text/reading.ts'

/** The HTML for a reference to a file or another note, by its id. */
export type References = (kind: 'file' | 'note', id: string) => string

/** The elements for the bits of a text's `format`, innermost first. */
const formats = [
  [16, 'code'],
  [1, 'b'],
  [2, 'i'],
  [4, 's'],
  [8, 'u'],
  [32, 'sub'],
  [64, 'sup'],
  [128, 'mark'],
] as const

const elements: Readonly<Record<string, string>> = {
  paragraph: 'p',
  quote: 'blockquote',
  table: 'table',
  tablerow: 'tr',
  mark: 'mark',
  'collapsible-container': 'details',
  'collapsible-title': 'summary',
  'collapsible-content': 'div',
}

export function lexicalToHtml(node: JsonObject, references: References): string {
  const type = asText(node.type)
  const attribute = (value: unknown) => escapeMarkup(asText(value))
  const inner = () =>
    asObjects(node.children)
      .map((child) => lexicalToHtml(child, references))
      .join('')
  switch (type) {
    case 'linebreak':
      return '<br>'
    case 'horizontalrule':
      return '<hr>'
    case 'heading': {
      const tag = /^h[1-6]$/.exec(asText(node.tag))?.[0] ?? 'h2'
      return `<${tag}>${inner()}</${tag}>`
    }
    case 'link':
    case 'autolink':
      return `<a href="${attribute(node.url)}">${inner()}</a>`
    case 'code':
      return `<pre data-language="${attribute(node.language)}">${inner()}</pre>`
    case 'list':
      return list(node, references)
    case 'tablecell':
      return `<td colspan="${attribute(node.colSpan)}" rowspan="${attribute(node.rowSpan)}">${inner()}</td>`
    case 'snfile':
      return references('file', asText(node.fileUuid))
    case 'snbubble':
      return references('note', asText(node.itemUuid))
    case 'unencrypted-image':
    case 'image':
      return `<img src="${attribute(node.src)}" alt="${attribute(node.alt ?? node.altText)}">`
    case 'inline-file':
      return asText(node.mimeType).startsWith('image/')
        ? `<img src="${attribute(node.src)}" alt="${attribute(node.fileName)}">`
        : `<a href="${attribute(node.src)}">${attribute(node.fileName) || 'File'}</a>`
    case 'youtube':
      return `<p>https://www.youtube.com/watch?v=${attribute(node.videoID)}</p>`
    case 'tweet':
      return `<p>https://twitter.com/i/status/${attribute(node.id)}</p>`
  }
  if (typeof node.text === 'string') {
    const used = formats.filter(([bit]) => (Number(node.format) & bit) !== 0)
    return used.reduce((html, [, tag]) => `<${tag}>${html}</${tag}>`, escapeMarkup(node.text))
  }
  return Object.hasOwn(elements, type)
    ? `<${elements[type]}>${inner()}</${elements[type]}>`
    : inner()
}

function list(node: JsonObject, references: References): string {
  const items = asObjects(node.children).map((item) => {
    const children = asObjects(item.children)
    const html = children.map((child) => lexicalToHtml(child, references)).join('')
    // A nested list has an item of its own.
    if (children.length === 1 && asObject(children[0]).type === 'list') return html
    return `<li${node.listType === 'check' ? ` aria-checked="${item.checked === true}"` : ''}>${html}</li>`
  })
  const tag = node.listType === 'number' ? 'ol' : 'ul'
  return `<${tag} start="${Number(node.start ?? 1)}">${items.join('')}</${tag}>`
}
