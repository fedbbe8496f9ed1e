/** What a node shows. */

import { fileNameOf } from '../basics/paths.ts'
import { linkTo } from '../files/links.ts'
import { noteEndings } from '../markdown/paths.ts'
import { wikiSpelling } from '../markdown/wiki-spelling.ts'
import { type Item, textOf } from './canvas.ts'

export type CardKind = 'text' | 'file' | 'link' | 'group'

/** A node of an unknown type counts by what it has. */
export function kindOf(node: Item): CardKind {
  const { type } = node
  if (type === 'text' || type === 'file' || type === 'link' || type === 'group') return type
  if (textOf(node, 'file') !== '') return 'file'
  return textOf(node, 'url') === '' ? 'text' : 'link'
}

/** The card stands for something outside the canvas, and has no text to edit. */
export function isOpened(node: Item): boolean {
  return ['file', 'link'].includes(kindOf(node))
}

/** A card's content as Markdown, so that it is shown, and its links are followed, as in a note. For a group, its background. */
export function markdownOf(node: Item): string {
  switch (kindOf(node)) {
    case 'text':
      return textOf(node, 'text')
    case 'file':
      return embedOf(textOf(node, 'file'), textOf(node, 'subpath'))
    case 'link':
      return `<${textOf(node, 'url')
        .trim()
        .replace(/[\s<>]/g, encodeURIComponent)}>`
    case 'group':
      return embedOf(textOf(node, 'background'), '')
  }
}

/** What a search finds in a node or an edge, and what names it for a screen reader. */
export function wordsOf(item: Item): string {
  const words = ['text', 'label', 'file', 'url'].map((key) => textOf(item, key))
  return words.filter((each) => each !== '').join('\n')
}

/** For a card that shows a note; otherwise null. */
export function noteNameOf(node: Item): string | null {
  const path = textOf(node, 'file')
  return kindOf(node) === 'file' && namesNote(path) ? fileNameOf(path).replace(/\.\w+$/, '') : null
}

function namesNote(path: string): boolean {
  return noteEndings.some((ending) => path.toLowerCase().endsWith(ending))
}

/** A file card's path as the name in a wiki link. */
export function wikiNameOf(path: string): string {
  return path.split(/[/\\]/).map(wikiSpelling).join('/')
}

function embedOf(path: string, subpath: string): string {
  if (path === '') return ''
  const isWiki = wikiSpelling(path) === path || namesNote(path)
  if (!isWiki) return `![](${linkTo(path)}${subpath.replace(/[\s()]/g, encodeURIComponent)})`
  const part = subpath.replace(/^#?/, '').replace(/[|[\]\n]/g, ' ')
  return `![[${wikiNameOf(path)}${part === '' ? '' : `#${part}`}]]`
}

const presetColors: Readonly<Record<string, string>> = {
  1: 'red',
  2: 'orange',
  3: 'yellow',
  4: 'green',
  5: 'cyan',
  6: 'purple',
}

/** As a value for CSS. Undefined: the item has no valid color. */
export function colorOf(item: Item): string | undefined {
  const color = textOf(item, 'color')
  if (/^[1-6]$/.test(color)) return `var(--canvas-${presetColors[color]})`
  return /^#(?:[\da-f]{3,4}|[\da-f]{6}|[\da-f]{8})$/i.test(color) ? color : undefined
}
