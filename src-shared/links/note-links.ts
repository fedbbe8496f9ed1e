/** The links of a text that may lead to notes, and what the link index keeps of a text. */

import type { CutList } from '../basics/cut-list.ts'
import { linkTo } from '../files/links.ts'
import { noteInLink } from '../ipc/note-link.ts'
import { decodePercents } from '../markdown/destination.ts'
import { frontMatterOf, namesIn } from '../markdown/front-matter.ts'
import { noteTagsMax, noteTasksMax } from '../markdown/limits.ts'
import { allLinksOf, areHeld, type MarkdownLink } from '../markdown/links.ts'
import { type Parse, parseOnce } from '../markdown/parse.ts'
import { eachTask } from '../markdown/structure.ts'
import { distinctTags, eachTag } from '../markdown/tags.ts'
import { viewFencesIn } from '../markdown/view-fences.ts'
import { propertyTagsOf } from '../notes/tags-property.ts'
import { isOpen, statusOf } from '../tasks/line.ts'
import type { Anchor } from './anchors.ts'
import type { LinkName } from './name-table.ts'

/** Null: an external address, or a form that counts for attachments only. */
export function linkNameOf(link: MarkdownLink): LinkName | null {
  if (link.isLoose && !isHtmlLinkToNote(link)) return null
  const form = link.kind === 'wiki' ? 'wiki' : 'markdown'
  if (!link.isExternal) return { form, name: link.path }
  const [address = ''] = link.path.split('#')
  return noteInLink(address) === null ? null : { form, name: address }
}

/** Only by its ending is an `<a href>` known to mean a note. */
function isHtmlLinkToNote({ kind, isEmbed, path }: MarkdownLink): boolean {
  return kind === 'html' && !isEmbed && /\.(?:md|markdown)$/i.test(path)
}

/** The heading or block that a link names. An address keeps them after its `#`. */
export function anchorOf(
  link: Pick<MarkdownLink, 'isExternal' | 'path' | 'heading' | 'block'>,
): Anchor {
  const mark = link.isExternal ? link.path.indexOf('#') : -1
  if (mark < 0) return { heading: link.heading, block: link.block }
  const part = decodePercents(link.path.slice(mark + 1))
  return part.startsWith('^')
    ? { heading: null, block: part.slice(1) }
    : { heading: part || null, block: null }
}

/** A link name as one short string: the index holds a hundred thousand. */
function packLink({ form, name }: LinkName): string {
  return (form === 'wiki' ? 'w' : 'm') + name
}

export function unpackLink(packed: string): LinkName {
  return { form: packed[0] === 'w' ? 'wiki' : 'markdown', name: packed.slice(1) }
}

export function fileLinkOfName({ form, name }: LinkName): string {
  return form === 'wiki' ? `[[${name}]]` : linkTo(name)
}

export interface TextInfo {
  /** Distinct and packed, without links to the note's own headings and blocks. */
  readonly links: readonly string[]
  readonly tags: readonly string[]
  readonly propertyTags: readonly string[]
  readonly propertyNames: readonly string[]
  readonly hasOpenTasks: boolean
  /** It has a view spec in a fence, or may have a query. The cache of derived texts stores this name. */
  readonly hasBase: boolean
  readonly cut: readonly CutList[]
}

export function textInfoOf(
  text: string,
  parse: Parse = parseOnce(),
  links = allLinksOf(text, parse),
): TextInfo {
  const matter = frontMatterOf(text)
  const tags = distinctTags(eachTag(text, parse), noteTagsMax + 1)
  let taskCount = 0
  let hasOpenTasks = false
  for (const { state } of eachTask(text, parse)) {
    taskCount++
    hasOpenTasks ||= isOpen(statusOf(state))
  }
  const cut: CutList[] = []
  if (taskCount > noteTasksMax) cut.push('tasks')
  if (tags.length > noteTagsMax) cut.push('tags')
  if (!areHeld(links)) cut.push('links')
  return deepCopy({
    links: packLinks(links),
    tags: tags.slice(0, noteTagsMax),
    propertyTags: propertyTagsOf(text),
    propertyNames: matter === null ? [] : namesIn(matter),
    hasOpenTasks,
    hasBase: viewFencesIn(text).length > 0 || text.includes('`='),
    cut,
  })
}

export function packLinks(
  links: Iterable<MarkdownLink>,
  isWanted: (link: MarkdownLink) => boolean = () => true,
): readonly string[] {
  const packed = new Set<string>()
  for (const link of links) {
    const name = isWanted(link) ? linkNameOf(link) : null
    if (name !== null && name.name !== '') packed.add(packLink(name))
  }
  return [...packed]
}

/** A copy with newly allocated strings, because a slice would keep its whole source text in memory. */
export function deepCopy<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T
}
