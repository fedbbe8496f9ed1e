/** Finds and rewrites links to pictures and files in a note's text. */
import { syntaxTree } from '@codemirror/language'
import type { ChangeSpec, EditorState } from '@codemirror/state'
import { relinked } from '../../../src-shared/files/links.ts'

export interface FoundLink {
  readonly from: number
  readonly to: number
  readonly link: string
  readonly alt: string
  /** The requested width in CSS pixels; null: natural size. */
  readonly width: number | null
  /** The file is embedded, not only linked. */
  readonly isShown: boolean
}

const patterns: readonly {
  readonly pattern: RegExp
  read(match: RegExpMatchArray): Omit<FoundLink, 'from' | 'to'>
}[] = [
  {
    // ![alt](path "title"), [words](path)
    pattern:
      /(!?)\[([^\]\n]{0,500})\]\((?:<([^<>\n]{1,2000})>|([^\s()<>]{1,2000}(?:\([^\s()]{0,200}\)[^\s()]{0,2000}){0,5}))(?:[ \t]{1,9}"[^"\n]{0,500}")?\)/g,
    read: ([, mark, alt = '', angled, plain]) => {
      return { link: angled ?? plain ?? '', isShown: mark === '!', ...sized(alt) }
    },
  },
  {
    // ![[name|300]]
    pattern: /!\[\[([^[\]|#\n]{1,1000})(?:#[^|\]\n]{0,500})?(?:\|([^\]\n]{0,500}))?\]\]/g,
    read: ([, link = '', alt = '']) => ({ link, isShown: true, ...sized(`|${alt}`) }),
  },
  {
    // <img src="path" width="200">
    pattern: /<img\b([^<>\n]{0,2000}?)\bsrc=["']([^"'\n]{1,2000})["']([^<>\n]{0,2000})>/gi,
    read: ([, before = '', link = '', after = '']) => {
      const rest = before + after
      const alt = /\balt=["']([^"'\n]*)["']/i.exec(rest)?.[1] ?? ''
      const width = /\bwidth=["']?(\d{1,5})/i.exec(rest)?.[1]
      return { link, isShown: true, alt, width: width === undefined ? null : Number(width) }
    },
  },
]

/** `words|300` and `words|300x200`, as other programs write a width. */
function sized(alt: string): { readonly alt: string; readonly width: number | null } {
  const [, words = alt, width] = /^(.*?)\|(\d{1,5})(?:x\d{1,5})?$/.exec(alt) ?? []
  return { alt: words.replace(/^\|/, ''), width: width === undefined ? null : Number(width) }
}

/** ![alt][label], ![label][] and ![label]. A separate definition line gives the label's path. */
const reference = /!\[([^[\]\n]{0,500})\](?:\[([^[\]\n]{0,200})\])?(?![[(])/g
const definition =
  /^ {0,3}\[([^\]\n]{1,200})\]:[ \t]{0,9}(?:<([^<>\n]{1,2000})>|([^\s<>]{1,2000}))/gm

/** In a longer note, in UTF-16 units, such a picture stays a link: finding the definitions reads the whole text at each move. */
export const definedUnitsMax = 524_288

function referencesIn(state: EditorState, from: number, text: string): readonly FoundLink[] {
  const found = [...text.matchAll(reference)]
  if (found.length === 0 || state.doc.length > definedUnitsMax) return []
  const links = new Map<string, string>()
  for (const [, label = '', angled, plain = ''] of state.doc.toString().matchAll(definition)) {
    const name = label.toLowerCase()
    if (!links.has(name)) links.set(name, angled ?? plain)
  }
  return found.flatMap(({ index, 0: all, 1: alt = '', 2: label = '' }) => {
    const link = links.get((label || alt).toLowerCase())
    const at = from + index
    if (link === undefined || isCode(state, at)) return []
    return [{ from: at, to: at + all.length, link, isShown: true, ...sized(alt) }]
  })
}

export function linksShownIn(state: EditorState, from: number, to: number): readonly FoundLink[] {
  const text = state.sliceDoc(from, to)
  const direct = patterns.flatMap(({ pattern, read }) =>
    [...text.matchAll(pattern)].flatMap((match) => {
      const at = from + match.index
      if (isCode(state, at)) return []
      return [{ from: at, to: at + match[0].length, ...read(match) }]
    }),
  )
  return [...direct, ...referencesIn(state, from, text)]
}

function isCode(state: EditorState, at: number): boolean {
  let node = syntaxTree(state).resolveInner(at, 1)
  while (node.parent !== null) {
    if (/Code/.test(node.name)) return true
    node = node.parent
  }
  return false
}

/** The changes that rewrite link targets. `change` returns null to keep a target. */
export function relinking(
  state: EditorState,
  change: (link: string) => string | null,
): readonly ChangeSpec[] {
  return linksShownIn(state, 0, state.doc.length).flatMap(({ from, to }) => {
    const before = state.sliceDoc(from, to)
    const insert = relinked(before, change)
    return insert === before ? [] : [{ from, to, insert }]
  })
}

/** The size suffix of a picture's alt text. */
const sizeAtEnd = /\|\d{1,5}(?:x\d{1,5})?$/

/** Sets the link's width in CSS pixels, in the syntax that other programs use too. */
export function sizedTo(link: string, width: number): string {
  if (link.startsWith('<')) {
    const there = /(\bwidth=)(["']?)\d{1,5}(?:px)?\2/i
    if (there.test(link)) return link.replace(there, `$1"${width}"`)
    return link.replace(/^<img/i, `$& width="${width}"`)
  }
  const [, alt = '', label = ''] = /^!\[([^[\]]*)\](?:\[([^\]]*)\])?$/.exec(link) ?? []
  if (alt + label !== '') return `![${alt.replace(sizeAtEnd, '')}|${width}][${label || alt}]`
  const isWiki = link.startsWith('![[')
  const end = isWiki ? link.lastIndexOf(']]') : link.indexOf('](')
  return `${link.slice(0, end).replace(sizeAtEnd, '')}|${width}${link.slice(end)}`
}
