/** Reads and writes the three Markdown sections between a drawing's notes and its scene. All line ends here are LF. */
import { idLength } from './element.ts'
import { sectionHeading } from './layout.ts'

export type Entry = readonly [id: string, value: string]

export interface Section {
  /** As the file spells it; empty if the file lacks the section. */
  readonly heading: string
  /** A merge by text may have repeated an id. */
  readonly entries: readonly Entry[]
  /** Whatever else stands in the section. */
  readonly rest: string
}

export interface Sections {
  readonly texts: Section
  readonly links: Section
  readonly files: Section
}

/** What a picture in the scene shows. */
export type Embed =
  /** `link` is what stands between `[[` and `]]`: an attachment or a note, perhaps with `#` and `|`. */
  | { readonly kind: 'link'; readonly link: string }
  | { readonly kind: 'formula'; readonly latex: string }
  | { readonly kind: 'address'; readonly address: string }

const textEnd = /(?:^|\s)\^(\S+)[ \t]*(?:\n\n?|$)/g
const linkEntry = /^(\S{8}):[ \t]*(\S.*)$/gm
/** A formula may span lines, but not the start of another entry. */
const fileEntry =
  /^([\w-]+):[ \t]*(\$\$(?:(?!\n[\w-]+: (?:\$\$|\[\[))[\s\S])*?\$\$(?=[ \t]*$)|\S.*)/gm

/** @param typed The typed text of each element of the scene, by id. */
export function readSections(source: string, typed: ReadonlyMap<string, string>): Sections {
  const texts = readTexts(source, typed)
  const after = source.slice(texts.end)
  const headings = [...after.matchAll(sectionHeading)]
  const under = (name: string) => {
    const found = headings.flatMap((match, at) => {
      const body = after.slice(match.index + match[0].length, headings[at + 1]?.index)
      return match[1]?.startsWith(name) ? [{ heading: match[0], body }] : []
    })
    return { heading: found[0]?.heading ?? '', body: found.map(({ body }) => body).join('') }
  }
  const entriesUnder = (name: string, pattern: RegExp): Section => {
    const { heading, body } = under(name)
    const entries = [...body.matchAll(pattern)].map(([, id = '', value = '']): Entry => [id, value])
    return { heading, entries, rest: body.replace(pattern, '').trim() }
  }
  const rest = (after.slice(0, headings[0]?.index) + under('Text').body).trim()
  return {
    texts: { heading: texts.heading, entries: texts.entries, rest },
    links: entriesUnder('Element', linkEntry),
    files: entriesUnder('Embedded', fileEntry),
  }
}

function readTexts(source: string, typed: ReadonlyMap<string, string>) {
  const [opening = '', heading = ''] = /^(##? Text Elements)[ \t]*(?:\n|$)/.exec(source) ?? []
  const entries: Entry[] = []
  let end = opening.length
  if (heading === '') return { heading, entries, end }
  for (const { index, 0: mark, 1: id = '' } of source.matchAll(textEnd)) {
    const text = source.slice(end, Math.max(end, index))
    const known = typed.get(id)
    // `x ^2+y^2=10` in a text or a formula is no id.
    if (known === undefined && (!isUsualId(id) || !mark.endsWith('\n\n') || hasHeading(text)))
      continue
    // A formatter may have put empty lines between the entries.
    const isKnown = known !== undefined && text.trim() === known.trim()
    entries.push([id, isKnown ? known : text.replace(/^\n+/, '')])
    end = index + mark.length
  }
  return { heading, entries, end }
}

function hasHeading(text: string): boolean {
  return text.search(sectionHeading) >= 0
}

/** A text that the plug-in or the reader would take for structure is kept in the scene alone. `ids` are those of the scene. */
export function canListText(text: string, ids: ReadonlySet<string>): boolean {
  const structure = /(?:^|\s)\^.{8}[ \t]*$|# (?:Drawing|Excalidraw Data)[ \t]*$|```compressed-json/m
  const hasId = [...text.matchAll(textEnd)].some(([, id = '']) => ids.has(id))
  return text !== '' && text.isWellFormed() && !structure.test(text) && !hasHeading(text) && !hasId
}

export function canListLink(link: string): boolean {
  return link.isWellFormed() && /^\S.*$/.test(link)
}

/** The plug-in reads no other id in a section. Scripts write others all the same. */
export function isUsualId(id: string): boolean {
  return id.length === idLength && !/\s/.test(id)
}

/** Empty sections are written too: a merge by text then cannot put an entry under the wrong heading. */
export function printSections({ texts, links, files }: Sections): string {
  const print = (section: Section, heading: string, line: (entry: Entry) => string) => {
    const blocks = [...section.entries.map(line), section.rest].filter((each) => each !== '')
    return `${section.heading || heading}\n${blocks.map((each) => `${each}\n\n`).join('')}`
  }
  return (
    print(texts, '## Text Elements', ([id, text]) => `${text} ^${id}`) +
    print(links, '## Element Links', ([id, link]) => `${id}: ${link}`) +
    print(files, '## Embedded Files', ([id, value]) => `${id}: ${value}`)
  )
}

export function readEmbed(value: string): Embed {
  const link = /^!?\[\[(.*?)\]\]/.exec(value)?.[1]
  if (link !== undefined) return { kind: 'link', link }
  const latex = /^\$\$([\s\S]*)\$\$$/.exec(value)?.[1]
  if (latex !== undefined) return { kind: 'formula', latex }
  return { kind: 'address', address: value.trim() }
}

export function printEmbed(embed: Embed): string {
  switch (embed.kind) {
    case 'link':
      return `[[${embed.link}]]`
    case 'formula':
      return `$$${embed.latex}$$`
    case 'address':
      return embed.address
  }
}
