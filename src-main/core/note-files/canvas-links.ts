/**
 * [I18] Translates the links of a canvas: the paths of its file cards and backgrounds, and the links and views in its text cards. Only the targets
 * change, and undoing the changes gives back every byte, also the escapes of the JSON.
 */
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { cardAt, projectCanvas } from '../../../src-shared/canvas/projection.ts'
import { storedNodesOf, stringEdits } from '../../../src-shared/canvas/stored-values.ts'
import {
  byTarget,
  eachTarget,
  escapeForLink,
  linkTo,
  targetOf,
} from '../../../src-shared/files/links.ts'
import { noteInLink } from '../../../src-shared/ipc/note-link.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { linksWithViews } from '../../logic/evaluator/view-links.ts'
import { type ChangedLink, type ExportLinks, viewMark, withOriginalLinks } from './export-links.ts'
import type { SavedFile } from './export-names.ts'
import type { ExportedNote, ExportPath } from './export-paths.ts'

/** A canvas's text, and the changes of links between its note and its file. */
interface Translated {
  readonly text: string
  readonly links: readonly ChangedLink[]
}

/** Where the JSON has a link's target. */
interface Target extends Span {
  readonly link: MarkdownLink
  /** It is a whole path, and no part of a text card. */
  readonly isPath: boolean
  readonly value: string
  /** The value as the JSON spells it. */
  readonly source: string
  /** The card's id and the value, on two lines. In a view, the id has `viewMark`. A recorded pair has this key in the file, and the source in the note. */
  readonly key: string
}

export function canvasInFolder(
  linking: ExportLinks,
  exported: ExportPath<ExportedNote>,
): Translated {
  const { body } = exported.note
  const targets = targetsIn(body)
  const edits = targets.flatMap(({ from, to, link, isPath, value }): Edit | [] => {
    const written = isPath
      ? linking.cardPathInExport(link, exported)
      : linking.targetInExport(link, exported)
    if (written === null || written === value) return []
    // A wiki link to an attachment has such a path with percent signs too.
    const target = typeof written === 'string' ? written : linkTo(written.unspellablePath)
    return { from, to, insert: sourceOf(escapeForLink(target, link)) }
  })
  if (edits.length === 0) return { text: body, links: [] }
  const text = applyEdits(body, edits)
  const pairs = targetsIn(text).map(({ key }, at): ChangedLink => [key, targets[at]?.source ?? ''])
  // Links of one card that were written like a changed one are listed too, to tell them apart.
  const changed = new Set(pairs.flatMap(([key], at) => (key === targets[at]?.key ? [] : key)))
  const links = pairs.filter(([key]) => changed.has(key))
  // A new path may break its link, as one with a backtick can.
  return withOriginalCards(text, links) === body ? { text, links } : { text: body, links: [] }
}

/** The links of `seen`, which the save started from, get back what they were. A new link means the note whose file it leads to. */
export function canvasInQuire(
  linking: ExportLinks,
  text: string,
  saved: SavedFile,
  seen: Translated,
): Translated {
  const links = [...seen.links]
  if (linking.mayMissNotes(text)) {
    const cardOf = (key: string) => key.slice(0, key.indexOf('\n'))
    const originals = new Set(links.map(([key, source]) => cardOf(key) + source))
    const known = new Set(links.map(([key]) => key))
    for (const { key, source } of targetsIn(seen.text))
      if (!originals.has(cardOf(key) + source)) known.add(key)
    for (const { key, link, isPath, value } of targetsIn(text)) {
      // The link keeper sees to a new name in a view, as in a note.
      if (known.has(key) || link.inView) continue
      const original = linking.targetInQuire(isPath ? { ...link, path: value } : link, saved)
      if (original === null) continue
      const lacksEnding = isPath && !isNoteFile(original) && noteInLink(original) === null
      links.push([key, sourceOf(lacksEnding ? `${original}.md` : original)])
    }
  }
  return { text: withOriginalCards(text, links), links }
}

/** Undoes the recorded changes of links in the text of the file at `path`, also if it was edited since. */
export function withNoteLinks(path: string, text: string, links: readonly ChangedLink[]): string {
  const kind = dataKindOfPath(path)
  return kind === 'canvas' ? withOriginalCards(text, links) : withOriginalLinks(text, links, kind)
}

/** Undoes the recorded changes, also in a canvas that was edited since. */
export function withOriginalCards(text: string, links: readonly ChangedLink[]): string {
  if (links.length === 0) return text
  const originals = Map.groupBy(links, ([key]) => key)
  const edits = targetsIn(text).flatMap(({ from, to, key }): Edit | [] => {
    const left = originals.get(key) ?? []
    const pair = left.length > 1 ? left.shift() : left[0]
    return pair === undefined ? [] : { from, to, insert: pair[1] }
  })
  return applyEdits(text, edits)
}

/** In the order of the text. None in a canvas that cannot be read. */
function targetsIn(text: string): readonly Target[] {
  const { markdown, cards } = projectCanvas(text)
  const links = eachTarget(linksWithViews(markdown, null)).toArray().sort(byTarget)
  const stored = links.length === 0 ? [] : storedNodesOf(text)
  return [...Map.groupBy(links, (link) => cardAt(cards, targetOf(link)))].flatMap(([card, own]) => {
    if (card === undefined || card.kind === 'link') return []
    const span = stored[card.index]?.get(card.kind === 'group' ? 'background' : card.kind)
    if (span === undefined || text[span.from] !== '"') return []
    const isPath = card.kind !== 'text'
    const inCard = own.map((link) => {
      const { from, to } = targetOf(link)
      return { from: from - card.from, to: to - card.from, insert: '' }
    })
    const spans = isPath
      ? [{ from: span.from + 1, to: span.to - 1 }]
      : stringEdits(text, span, inCard)
    return spans.map(({ from, to }, at): Target => {
      const source = text.slice(from, to)
      const value = JSON.parse(`"${source}"`) as string
      const link = own[at] as MarkdownLink
      const key = `${JSON.stringify(card.node.id)}${link.inView ? viewMark : ''}\n${value}`
      return { from, to, link, isPath, value, source, key }
    })
  })
}

function sourceOf(value: string): string {
  return JSON.stringify(value).slice(1, -1)
}
