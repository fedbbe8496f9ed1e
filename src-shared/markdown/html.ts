/** Reads the tags of HTML inside a note, tolerantly and in linear time. */
import { createLink, type MarkdownLink, type Slice } from './link.ts'
import type { Span } from './span.ts'

/** A tag or a comment. */
export interface HtmlTag extends Span {
  /** In lower case, also for a closing tag; "" for a comment. */
  readonly name: string
  /** The values as written, by lower-case name. */
  readonly attributes: ReadonlyMap<string, Slice>
}

const tagStart = /<!--[\s\S]*?(?:-->|$)|<\/?([a-z][\w-]*)(?=[\s/>])/gi
const attribute = /[\s/]*([^\s"'<>/=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'<>]+)))?/dy
const tagEnd = /[\s/]*>/y

/** `offset` is where `html` begins in the note. */
export function* eachHtmlTag(html: string, offset: number): Generator<HtmlTag> {
  for (let at = 0; ;) {
    tagStart.lastIndex = at
    const start = tagStart.exec(html)
    if (start === null) return
    at = tagStart.lastIndex
    const name = start[1]?.toLowerCase() ?? ''
    const attributes = new Map<string, Slice>()
    if (name !== '') {
      attribute.lastIndex = at
      for (let found = attribute.exec(html); found !== null; found = attribute.exec(html)) {
        at = attribute.lastIndex
        const [from, to] = found.indices?.[2] ??
          found.indices?.[3] ??
          found.indices?.[4] ?? [at, at]
        attributes.set(found[1]?.toLowerCase() ?? '', {
          text: html.slice(from, to),
          from: offset + from,
        })
      }
      tagEnd.lastIndex = at
      if (!tagEnd.test(html)) continue
      at = tagEnd.lastIndex
    }
    yield { from: offset + start.index, to: offset + at, name, attributes }
  }
}

export function firstHtmlTag(html: string): HtmlTag | undefined {
  const [first] = eachHtmlTag(html, 0)
  return first
}

const linkAttributes = ['src', 'href', 'poster', 'data']

/** The attributes that name a file or an address. Each link spans its whole tag, and its label is the `alt` text. */
export function* eachHtmlLink(html: string, offset: number): Generator<MarkdownLink> {
  for (const { from, to, attributes } of eachHtmlTag(html, offset))
    yield* linkAttributes.flatMap((name) => {
      const destination = attributes.get(name)
      if (destination === undefined || destination.text.trim() === '') return []
      const label = attributes.get('alt') ?? null
      const isEmbed = name !== 'href'
      return createLink({ from, to, kind: 'html', isEmbed, isLoose: true, destination, label })
    })
}
