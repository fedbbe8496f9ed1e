/** Reads and rewrites links to pictures and files in a note's text. */

import type { ChangeSpec } from '@codemirror/state'
import { decodePercents } from '../../src-shared/markdown/destination.ts'
import { decodeEntities } from '../../src-shared/markdown/entities.ts'
import { escapeForQuote } from '../../src-shared/markdown/front-matter-links.ts'
import { eachHtmlLink, firstHtmlTag } from '../../src-shared/markdown/html.ts'
import { linksOf, type MarkdownLink } from '../../src-shared/markdown/links.ts'
import { splitLabelSize } from '../../src-shared/markdown/picture-size.ts'
import type { Span } from '../../src-shared/markdown/span.ts'

export interface FoundLink extends Span {
  /** An address or a destination. That of a wiki link keeps its brackets, because it finds its file by other rules. */
  readonly link: string
  readonly alt: string
  /** The requested width in CSS pixels; null: natural size. */
  readonly width: number | null
  /** The file is embedded, not only linked. */
  readonly isEmbedded: boolean
}

export function foundLink(link: MarkdownLink): FoundLink {
  const { from, to, kind, isEmbed, isExternal, path, destination } = link
  return {
    from,
    to,
    link: isExternal ? path : kind === 'wiki' ? `[[${destination}]]` : destination,
    ...splitLabelSize(link),
    isEmbedded: isEmbed,
  }
}

export function attributeOf(tag: string, name: string): string | null {
  const value = firstHtmlTag(tag)?.attributes.get(name)
  return value === undefined ? null : decodeEntities(value.text)
}

/** The `<img>` tags of HTML that begins at `offset` in the note. */
export function picturesIn(html: string, offset: number): readonly FoundLink[] {
  return [...eachHtmlLink(html, offset)].flatMap((link) => {
    const tag = html.slice(link.from - offset, link.to - offset)
    if (!link.isEmbed || !/^<img/i.test(tag)) return []
    const width = /^(\d{1,5})(?:px)?$/.exec(attributeOf(tag, 'width') ?? '')?.[1]
    return { ...foundLink(link), width: width === undefined ? null : Number(width) }
  })
}

/** The changes that rewrite link targets. `change` returns null to keep a target. */
export function relinking(
  text: string,
  change: (link: string) => string | null,
): readonly ChangeSpec[] {
  // All uses of a reference link share its definition.
  const changes = new Map<number, ChangeSpec>()
  for (const link of linksOf(text)) {
    const target = change(foundLink(link).link)
    if (target === null) continue
    const source = link.kind === 'wiki' ? decodePercents(target) : target
    const insert = escapeForQuote(source, link.quote)
    changes.set(link.destinationSpan.from, { ...link.destinationSpan, insert })
  }
  return [...changes.values()]
}

/** The size suffix of a picture's alt text. */
const sizeAtEnd = /\\?\|\d{1,5}(?:x\d{1,5})?$/

/** Sets the link's width in CSS pixels, in the syntax that other programs use too. `bar` is `\|` in a table. */
export function resizeLink(link: string, width: number, bar = '|'): string {
  if (link.startsWith('<')) {
    const there = /(\swidth=)(["']?)\d{1,5}(?:px|%)?\2/i
    if (there.test(link)) return link.replace(there, `$1"${width}"`)
    return link.replace(/^<img/i, `$& width="${width}"`)
  }
  const [, alt = '', label = ''] = /^!\[([^[\]]*)\](?:\[([^\]]*)\])?$/.exec(link) ?? []
  if (alt + label !== '') return `![${alt.replace(sizeAtEnd, '')}${bar}${width}][${label || alt}]`
  const isWiki = link.startsWith('![[')
  const end = isWiki ? link.lastIndexOf(']]') : link.indexOf('](')
  return `${link.slice(0, end).replace(sizeAtEnd, '')}${bar}${width}${link.slice(end)}`
}
