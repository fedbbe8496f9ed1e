/** What is known about one link, and how its destination splits into path, heading and block. */
import {
  decodePercents,
  fragmentStart,
  isExternalAddress,
  unescapeMarkdown,
} from './destination.ts'
import { decodeEntities } from './entities.ts'
import type { Span } from './span.ts'
import type { YamlScalar } from './yaml/values.ts'

type LinkKind = 'wiki' | 'markdown' | 'reference' | 'html'

/** How a property's value is written that names a file without being a quoted link. */
export interface ValueForm {
  /** `brackets`: `[[name.png]]` without quotes. `embed`: the same after a `!`. */
  readonly style: YamlScalar['style'] | 'brackets' | 'embed'
  /** In a list between brackets, or a map between braces. */
  readonly isInFlow: boolean
  /** What follows the path, such as `#page=2`. */
  readonly rest: string
}

/** How the name of a note is written in a view spec or a query. */
export interface ViewForm {
  /** Each row of a view spec reads the name as a link in its own note. */
  readonly isInSpec: boolean
  /** The quote of the expression's string that holds the name. */
  readonly quote: '"' | "'" | null
  /** The signs that cannot be written there. */
  readonly barred: RegExp
}

/** `from` and `to` enclose the whole source, with the `!`. */
export interface MarkdownLink extends Span {
  readonly kind: LinkKind
  readonly isEmbed: boolean
  readonly isInFrontMatter: boolean
  /**
   * The YAML quote around a link in front matter, or the form of a file value. Whatever is written into the link must be escaped for it,
   * by `escapeForQuote`.
   */
  readonly quote: '"' | "'" | ValueForm | null
  /** An address with a scheme. `path` is then the whole address. */
  readonly isExternal: boolean
  /** Counts for attachments only: an HTML attribute, a destination with bare spaces, a definition that no link uses, or a file value. */
  readonly isLoose: boolean
  /** The destination stands between `<` and `>`. */
  readonly isAngled: boolean
  /** As written, with the part after `#`. */
  readonly destination: string
  /** For a reference link it lies in the definition, like `pathSpan`. */
  readonly destinationSpan: Span
  /** Decoded. "" is the note itself. */
  readonly path: string
  readonly pathSpan: Span
  /** Decoded. A chain of headings keeps its inner `#`. */
  readonly heading: string | null
  /** Without `^`. */
  readonly block: string | null
  /** As written. */
  readonly label: string | null
  readonly labelSpan: Span | null
  /** Only of a name in a view spec or a query. All its spans are the name. */
  readonly inView?: ViewForm
}

/** A part of the text and where it begins. */
export interface Slice {
  readonly text: string
  readonly from: number
}

export interface LinkSource extends Span {
  readonly kind: LinkKind
  readonly isEmbed: boolean
  readonly isLoose: boolean
  /** With its `<` and `>`, if any. */
  readonly destination: Slice
  readonly label: Slice | null
}

const decoders: Readonly<Record<LinkKind, (text: string) => string>> = {
  wiki: (text) => text,
  markdown: (text) => decodePercents(unescapeMarkdown(text)),
  reference: (text) => decodePercents(unescapeMarkdown(text)),
  html: (text) => decodePercents(decodeEntities(text)),
}

export function createLink(source: LinkSource): MarkdownLink {
  const { from, to, kind, isEmbed, isLoose, label } = source
  const isWiki = kind === 'wiki'
  const isAngled = !isWiki && /^<.*>$/s.test(source.destination.text)
  const destination = trimSlice(isAngled ? part(source.destination, 1, -1) : source.destination)
  const { text } = destination
  const isExternal = isWiki ? /^https?:\/\//i.test(text) : isExternalAddress(text)
  const hash = isExternal ? -1 : isWiki ? text.indexOf('#') : fragmentStart(text)
  const path = hash < 0 ? destination : trimSlice(part(destination, 0, hash))
  const decode = decoders[kind]
  const fragment = hash < 0 ? '' : decode(text.slice(hash + 1).trim())
  const isBlock = fragment.startsWith('^')
  return {
    from,
    to,
    kind,
    isEmbed,
    isInFrontMatter: false,
    quote: null,
    isExternal,
    isLoose,
    isAngled,
    destination: text,
    destinationSpan: spanOf(destination),
    path: isExternal ? addressIn(text, kind) : decode(path.text),
    pathSpan: spanOf(path),
    heading: isBlock || fragment === '' ? null : fragment,
    block: isBlock && fragment !== '^' ? fragment.slice(1) : null,
    label: label?.text ?? null,
    labelSpan: label === null ? null : spanOf(label),
  }
}

/**
 * A file value is a property's value that may be a file's path or name. It counts as a loose wiki link, because a view finds its file
 * that way. All its spans are the whole value with its quotes, so it can only be replaced whole.
 */
export function isFileValue({ quote }: MarkdownLink): boolean {
  return typeof quote === 'object' && quote !== null
}

/** The source of a link's heading or block, behind the `#`. Null: it names none. */
export function anchorSpanOf(text: string, link: MarkdownLink): Span | null {
  if (isFileValue(link)) return null
  const { kind, destinationSpan } = link
  const { from, to } = destinationSpan
  const destination = text.slice(from, to)
  const mark = kind === 'wiki' ? destination.indexOf('#') : fragmentStart(destination)
  return mark < 0 ? null : { from: from + mark + 1, to }
}

/** Percent signs belong to an address. */
function addressIn(text: string, kind: LinkKind): string {
  if (kind === 'wiki') return text
  return kind === 'html' ? decodeEntities(text) : unescapeMarkdown(text)
}

function part({ text, from }: Slice, start: number, end?: number): Slice {
  return { text: text.slice(start, end), from: from + start }
}

export function trimSlice({ text, from }: Slice): Slice {
  const rest = text.trimStart()
  return { text: rest.trimEnd(), from: from + text.length - rest.length }
}

function spanOf({ text, from }: Slice): Span {
  return { from, to: from + text.length }
}
