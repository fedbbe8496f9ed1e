/** A part of a Word file as a tree that can be changed and written again. */

import sax from 'sax'
import { escapeMarkup } from '../../text/markup.ts'

export interface XmlElement {
  name: string
  readonly attributes: Readonly<Record<string, string>>
  /** Either elements or texts. */
  children: (XmlElement | string)[]
}

/** A file may bind any prefix to these namespaces, in their transitional or strict form. The tree has the usual one. */
const usualPrefixes = [
  [/\/wordprocessingml\/(?:2006\/)?main$/, 'w'],
  [/\/officeDocument\/(?:2006\/)?math$/, 'm'],
  [/\/markup-compatibility\/2006$/, 'mc'],
] as const

/** Most of a file's attributes, which mean nothing to a reader and cost the converter time. */
const editingId = /:(?:rsid|paraId|textId)/

export function element(
  name: string,
  children: XmlElement['children'] = [],
  attributes: XmlElement['attributes'] = {},
): XmlElement {
  return { name, attributes, children }
}

export const isElement = (node: XmlElement | string): node is XmlElement => typeof node !== 'string'

/** Throws if the XML is not well-formed. */
export function parseXml(xml: string): XmlElement {
  const top = element('')
  const open = [top]
  const renamed = new Map<string, string>()
  const usualName = (name: string): string => {
    if (renamed.size === 0) return name
    const colon = name.indexOf(':')
    const prefix = renamed.get(name.slice(0, colon + 1))
    return prefix === undefined ? name : `${prefix}:${name.slice(colon + 1)}`
  }
  const parser = sax.parser(true, { position: false })
  parser.onerror = (error) => {
    throw error
  }
  parser.onopentag = ({ name, attributes: written }) => {
    const attributes: Record<string, string> = {}
    for (const key in written) {
      if (!key.startsWith('xmlns')) continue
      const value = written[key] ?? ''
      const usual = usualPrefixes.find(([namespace]) => namespace.test(value))?.[1]
      if (usual === undefined || key === `xmlns:${usual}`) continue
      renamed.set(key === 'xmlns' ? '' : `${key.slice('xmlns:'.length)}:`, usual)
      attributes[`xmlns:${usual}`] = value
    }
    for (const key in written)
      if (!editingId.test(key))
        attributes[key.includes(':') ? usualName(key) : key] = written[key] ?? ''
    const opened = element(usualName(name), [], attributes)
    open.at(-1)?.children.push(opened)
    open.push(opened)
  }
  parser.ontext = parser.oncdata = (text) => void open.at(-1)?.children.push(text)
  parser.onclosetag = () => {
    const closed = open.pop() as XmlElement
    if (closed.children.some(isElement)) closed.children = closed.children.filter(isElement)
  }
  parser.write(xml).close()
  const root = top.children.find(isElement)
  if (root === undefined) throw new Error('no element')
  return root
}

export function writeXml(node: XmlElement | string): string {
  if (!isElement(node)) return escapeMarkup(node)
  let tag = node.name
  for (const [key, value] of Object.entries(node.attributes))
    tag += ` ${key}="${escapeMarkup(value)}"`
  if (node.children.length === 0) return `<${tag}/>`
  return `<${tag}>${node.children.map(writeXml).join('')}</${node.name}>`
}

export function childrenOf(parent: XmlElement | undefined, name: string): XmlElement[] {
  return (parent?.children ?? []).filter(isElement).filter((each) => each.name === name)
}

/** The first element at a path of names. */
export function childAt(parent: XmlElement | undefined, ...path: string[]): XmlElement | undefined {
  let found = parent
  for (const name of path)
    found = found?.children.find(
      (each): each is XmlElement => isElement(each) && each.name === name,
    )
  return found
}

/** The `w:val` of the first element at a path of names. */
export function valueAt(parent: XmlElement | undefined, ...path: string[]): string | undefined {
  return childAt(parent, ...path)?.attributes['w:val']
}

/** Whether a switch such as `w:vanish` is there and not turned off. */
export function isOnAt(parent: XmlElement | undefined, ...path: string[]): boolean {
  const found = childAt(parent, ...path)
  return found !== undefined && !/^(?:0|false|off)$/.test(found.attributes['w:val'] ?? '')
}
