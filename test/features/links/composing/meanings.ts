/** Carries out a plan on plain texts, and says what their words, links and footnotes mean. */
import {
  placesOf,
  planExtraction,
  planMerge,
} from '../../../../src-main/features/links/composing/plans.ts'
import { redirectEdits } from '../../../../src-main/features/links/composing/redirect.ts'
import { pushTo } from '../../../../src-shared/basics/collections.ts'
import { FileNames } from '../../../../src-shared/files/links.ts'
import { findBlock, findSection } from '../../../../src-shared/links/anchors.ts'
import { NameTable } from '../../../../src-shared/links/name-table.ts'
import { anchorOf, linkNameOf } from '../../../../src-shared/links/note-links.ts'
import { namesOf } from '../../../../src-shared/links/note-names.ts'
import { textNamesOf } from '../../../../src-shared/links/text-names.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { footnoteKey, footnotesIn } from '../../../../src-shared/markdown/footnote-numbers.ts'
import { linksOf } from '../../../../src-shared/markdown/links.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'

export function noteAt(path: string, text: string) {
  const folder = path.split('/').slice(0, -1).join('/')
  const note = { id: path, title: path.split('/').at(-1), fields: { notebook: folder || null } }
  const names = namesOf({ ...note, origin: null, createdAt: '2020' }, textNamesOf(text))
  return { names, text, home: { source: '', folder } }
}

export function vaultOf(notes, paths: readonly string[] = []) {
  const files = new FileNames(
    paths.map((path) => ({ source: '', path, hash: path, state: 'active' })),
  )
  return { notes, paths, files, names: new NameTable().with(notes.map(({ names }) => names)) }
}

function afterPlan(vault, source, target, plan) {
  if (!plan.ok) return plan.error
  const { text, rest, move } = plan.value
  const others = vault.notes
    .filter((note) => note !== source && note !== target)
    .map((note) => ({
      ...note,
      text: applyEdits(note.text, redirectEdits(note.text, placesOf(vault, note), move)),
    }))
  const left = rest === undefined ? [] : [{ ...source, text: rest }]
  const filled = { ...noteAt(target.names.id, text), home: target.home }
  return vaultOf([filled, ...left, ...others], vault.paths)
}

/** The new vault, with the target first; or the problem. */
export function merged(vault, source, target) {
  return afterPlan(vault, source, target, planMerge(vault, source, target))
}

export function extracted(vault, source, span, path = 'New') {
  const target = { ...noteAt(path, ''), home: { source: '', folder: '' } }
  return afterPlan(vault, source, target, planExtraction(vault, source, span, target))
}

/** Without what may be rewritten: the targets of links, labels, block ids and the numbers of headings. */
export function wordsOf(text: string): readonly string[] {
  const edits = linksOf(text).map((link) => ({ ...link.destinationSpan, insert: ' ' }))
  return (
    applyEdits(text, edits)
      .replace(/-\d\b| \(\d+\)/g, '')
      .match(/[\p{L}\p{N}]+/gu) ?? []
  )
}

/** For each link and footnote that works, its label and what it leads to. `describe` gets the source of a section. */
export function meaningsIn(vault, describe: (section: string) => string): readonly string[] {
  return vault.notes.flatMap(({ text, names, home }) => {
    const links = linksOf(text).flatMap((link) => {
      const file = vault.files.resolve(link, home)
      if (file !== null || link.isExternal) return `${link.label} → ${file?.path ?? link.path}`
      const name = linkNameOf(link)
      const id = name && vault.names.resolve(names, name)?.note.id
      const there = vault.notes.find((note) => note.names.id === id)?.text
      if (there === undefined) return []
      const { heading, block } = anchorOf(link)
      if ((heading ?? block) === null) return `${link.label} → note ${id}`
      const span = block === null ? findSection(there, heading) : findBlock(there, block)
      return span === null ? [] : `${link.label} → ${describe(there.slice(span.from))}`
    })
    const tree = parseMarkdown(text)
    const read = (from, to) => text.slice(from, to)
    const { definitions } = footnotesIn(tree, read)
    tree.iterate({
      enter: ({ name, node }) => {
        const found = name === 'FootnoteReference' && definitions.get(footnoteKey(node, read))
        if (found) links.push(`footnote ${wordsOf(read(found.from, found.to))}`)
      },
    })
    return links
  })
}

/** What `after` has less often than `before`. */
export function missing(before: readonly string[], after: readonly string[]): readonly string[] {
  const left = new Map<string, string[]>()
  for (const each of after) pushTo(left, each, each)
  return before.filter((each) => left.get(each)?.pop() === undefined)
}
