import {
  closest,
  type HtmlElement,
  hasClass,
  moveChildren,
  remove,
  rename,
  replaceByMarkdown,
  selectAll,
  styleOf,
  unwrap,
} from '../../../../src-shared/html/dom.ts'
import { checkedAttribute } from '../../../../src-shared/html/lists.ts'

export type PageProperties = Map<string, string | readonly string[]>

const withClass = (root: HtmlElement, tags: string, name: string): HtmlElement[] =>
  selectAll(root, tags).filter((element) => hasClass(element, name))
const textOf = (element: HtmlElement | undefined): string => element?.textContent?.trim() ?? ''

/** Rewrites Notion's blocks as plain HTML, and moves the properties of a database row to `properties`. */
export function prepareNotionPage(root: HtmlElement, properties: PageProperties): void {
  for (const wrapper of selectAll(root, 'div')) {
    if (styleOf(wrapper, 'display') === 'contents') unwrap(wrapper)
  }
  for (const table of withClass(root, 'table', 'properties')) extractProperties(table, properties)
  for (const icon of withClass(root, 'img', 'icon'))
    if (/^https?:/.test(icon.getAttribute('src') ?? '')) remove(icon)
  for (const element of [
    ...withClass(root, 'h1', 'page-title'),
    ...withClass(root, 'img', 'bookmark-image'),
  ])
    remove(element)
  for (const box of withClass(root, 'div', 'checkbox')) {
    const item = closest(box, /^(LI|TD)$/)
    const isOn = hasClass(box, 'checkbox-on')
    if (item?.nodeName !== 'LI') replaceByMarkdown(box, isOn ? '☑' : '☐')
    else {
      item.setAttribute(checkedAttribute, String(isOn))
      remove(box)
    }
  }
  // Each item has a list of its own.
  for (const list of selectAll(root, 'ul,ol')) {
    // Its letters only show the depth, and Notion's Markdown has numbers there.
    list.removeAttribute('type')
    const before = list.previousElementSibling
    if (
      before?.nodeName !== list.nodeName ||
      before.getAttribute('class') !== list.getAttribute('class')
    )
      continue
    moveChildren(list, before)
    remove(list)
  }
  for (const summary of selectAll(root, 'summary')) {
    const size = Number.parseFloat(styleOf(summary, 'font-size'))
    if (size > 1) rename(summary, size > 1.8 ? 'h1' : size > 1.4 ? 'h2' : 'h3')
  }
  for (const callout of withClass(root, 'figure,aside', 'callout')) {
    const quote = rename(callout, 'blockquote')
    const header = quote.ownerDocument.createElement('span')
    const icon =
      quote.children.length > 1 && !quote.children[0]?.querySelector('img')
        ? quote.children[0]
        : undefined
    quote.insertBefore(header, quote.firstChild)
    replaceByMarkdown(header, `[!note] ${textOf(icon)}`.trim())
    if (icon !== undefined) remove(icon)
  }
  for (const mark of selectAll(root, 'mark'))
    if (!/_background/.test(mark.getAttribute('class') ?? '_background')) rename(mark, 'span')
  for (const bookmark of withClass(root, 'a', 'bookmark')) {
    for (const description of withClass(bookmark, 'div', 'bookmark-description'))
      bookmark.parentNode?.insertBefore(description, bookmark.nextSibling)
    bookmark.textContent =
      textOf(withClass(bookmark, 'div', 'bookmark-title')[0]) || bookmark.getAttribute('href')
  }
  for (const figure of withClass(root, 'figure', 'image'))
    for (const link of selectAll(figure, 'a')) if (link.querySelector('img')) rename(link, 'span')
  const headings = new Map(
    selectAll(root, 'h1,h2,h3').map((heading) => [
      `#${heading.getAttribute('id')}`,
      textOf(heading),
    ]),
  )
  for (const link of selectAll(root, 'a')) {
    const heading = hasClass(link, 'table_of_contents-link')
      ? textOf(link)
      : headings.get(link.getAttribute('href') ?? '')
    if (heading) link.setAttribute('href', `#${heading.replace(/[%#]/g, encodeURIComponent)}`)
  }
}

/** A row with links stays in the text, where they work. */
function extractProperties(table: HtmlElement, properties: PageProperties): void {
  for (const row of selectAll(table, 'tr')) {
    const [name, value] = Array.from(row.children)
    if (value === undefined) continue
    const isLocal = (link: HtmlElement) =>
      !/^(https?|mailto|tel):/.test(link.getAttribute('href') ?? '')
    if (selectAll(value, 'a').some(isLocal)) {
      const line = row.ownerDocument.createElement('div')
      line.textContent = `${textOf(name)}: `
      moveChildren(value, line)
      table.parentNode?.insertBefore(line, table)
      continue
    }
    const [box] = withClass(value, 'div', 'checkbox')
    const isList = hasClass(row, 'property-row-multi_select')
    const words =
      box === undefined
        ? textOf(value).replace(/^@/, '')
        : hasClass(box, 'checkbox-on')
          ? 'Yes'
          : 'No'
    properties.set(
      textOf(name),
      isList ? withClass(value, 'span', 'selected-value').map(textOf) : words,
    )
  }
  remove(table)
}
