/// <reference path="./xml-parser.d.ts" />
/**
 * Runs Readability as Firefox does: on its own small DOM, which reads only well-formed XML. On Turndown's DOM it would lose
 * paragraphs, because the lists of that one are not live.
 */
import { Readability } from '@mozilla/readability'
import XmlParser from '@mozilla/readability/JSDOMParser.js'
import type { HtmlElement, HtmlNode } from '../../../../src-shared/html/dom.ts'

interface Attributed extends HtmlElement {
  getAttributeNames(): readonly string[]
}

const xmlName = /^[a-z][\w-]*$/i

function escaped(text: string | null): string {
  return (text ?? '').replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`)
}

function xmlOf(node: HtmlNode): string {
  if (node.nodeType !== 1) return node.nodeType === 3 ? escaped(node.textContent) : ''
  const element = node as Attributed
  const tag = xmlName.test(node.nodeName) ? node.nodeName.toLowerCase() : 'span'
  let xml = `<${tag}`
  for (const name of element.getAttributeNames())
    if (xmlName.test(name)) xml += ` ${name}="${escaped(element.getAttribute(name))}"`
  xml += '>'
  for (let child = node.firstChild; child; child = child.nextSibling) xml += xmlOf(child)
  return `${xml}</${tag}>`
}

/** The article's HTML, with its addresses as they were written, and what the page says about it. */
export function runReadability(root: HtmlElement) {
  const document = new XmlParser().parse(xmlOf(root), 'about:blank')
  return new Readability(document, { keepClasses: true }).parse()
}
