/** What Roam and Logseq share: tasks, references to pages and blocks, and macros. */
import { stemOf } from '../../../../src-shared/notes/file-path.ts'
import { readDate } from '../../../core/note-files/reading/dates.ts'
import { type Missing, outsideCode } from '../text/rewriting.ts'

export interface Graph {
  /** Paths, by title in lower case. */
  readonly pages: ReadonlyMap<string, string>
  /** The blocks that something may refer to, by id. */
  readonly blocks: ReadonlyMap<string, { readonly path: string; readonly text: string }>
}

/** `2021-02-01` for `February 1st, 2021` and other titles of a daily note; else null. */
export function dayOf(title: string): string | null {
  if (
    !/^(\w{3,9},? )?[a-z]{3,9} \d\d?(st|nd|rd|th)?,? \d{4}$|^\d{4}[-_/]\d\d[-_/]\d\d$/i.test(title)
  )
    return null
  const read = readDate(`${title} 12:00Z`)
  return read.kind === 'time' ? read.time.slice(0, 10) : null
}

/** The id as Markdown writes it after `^`. */
function blockId(id: string): string {
  return id.replace(/[^a-zA-Z0-9-]/g, '-')
}

/** Adds the id to a block's text. After code or a table it needs its own line. */
export function withBlockId(text: string, id: string): string {
  return `${text}${/(```|\$\$|\|)\s*$/.test(text) ? '\n' : ' '}^${blockId(id)}`
}

const labelLengthMax = 300

/** `idPattern`: the source of a regular expression for the app's block ids. */
export function convertOutline(
  text: string,
  graph: Graph,
  idPattern: string,
  missing: Missing,
): string {
  const pageLink = (title: string, label = title): string => {
    const path = graph.pages.get(title.toLowerCase()) ?? graph.pages.get(dayOf(title) ?? '')
    const name = path === undefined ? (dayOf(title) ?? title) : stemOf(path)
    return name.toLowerCase() === label.toLowerCase() ? `[[${label}]]` : `[[${name}|${label}]]`
  }
  const blockLink = (id: string, label: string | null, isEmbed = false): string => {
    const block = graph.blocks.get(id)
    if (block === undefined) {
      missing.notes.add(`((${id}))`)
      return label ?? `(missing block ${id})`
    }
    const target = `${stemOf(block.path)}#^${blockId(id)}`
    const words = (label ?? block.text)
      .replace(/\{\{.*?\}\}|\(\(\S+?\)\)|\]\([^)]*\)|[[\]|`*]|\^\^|__/g, '')
      .replace(/\s+/g, ' ')
      .trim()
    return isEmbed || words.length > labelLengthMax
      ? `![[${target}]]`
      : `[[${target}${words && `|${words}`}]]`
  }
  const macro = (name: string, argument: string) =>
    String.raw`\{\{\{?\s*(?:\[\[)?(?:${name})(?:\]\])?:?\s*${argument}\s*\}\}\}?`
  const block = String.raw`\(\((${idPattern})\)\)`
  const page = String.raw`\[\[([^\[\]\n]{1,300})\]\]`
  const label = String.raw`\[([^\[\]\n]{1,300})\]`
  const rules: readonly (readonly [string, (...groups: string[]) => string])[] = [
    [macro('embed(?:-path|-children)?', block), (id) => blockLink(id, null, true)],
    [macro('embed(?:-path|-children)?', page), (title) => `!${pageLink(title)}`],
    [
      macro('video|youtube|vimeo|audio|pdf|iframe|tweet|twitter', String.raw`(https?:[^\s}]+)`),
      (address) => address,
    ],
    // Queries and other macros do not run here. As code, the pages that they name do not count as links.
    [String.raw`(\{\{[^\n\`]{1,500}?\}\}+)`, (whole) => `\`${whole}\``],
    [String.raw`${label}\(${block}\)`, (words, id) => blockLink(id, words)],
    [String.raw`${label}\(${page}\)`, (words, title) => pageLink(title, words)],
    [block, (id) => blockLink(id, null)],
    [`#?${page}`, (title) => pageLink(title)],
  ]
  const any = new RegExp(rules.map(([pattern]) => pattern).join('|'), 'g')
  const replace = (found: string): string => {
    for (const [pattern, write] of rules) {
      const match = new RegExp(`^${pattern}$`).exec(found)
      if (match !== null) return write(...match.slice(1))
    }
    return found
  }
  return outsideCode(text, (part) =>
    part.replace(any, replace).replace(/\^\^(?=\S)([^\n]{1,999}?)\^\^/g, '==$1=='),
  )
}

/** The tags written as `#[[two words]]`, which the text cannot hold as tags. */
export function bracketedTags(text: string): string[] {
  const tags: string[] = []
  if (!text.includes('#[[')) return tags
  outsideCode(text, (part) => {
    for (const [, tag = ''] of part.matchAll(/#\[\[([^[\]\n]{1,100})\]\]/g)) tags.push(tag)
    return part
  })
  return tags
}
