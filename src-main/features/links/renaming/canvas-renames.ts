/** Keeps the cards of canvases pointing at their notes and files. */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { type Item, readCanvas, textOf } from '../../../../src-shared/canvas/canvas.ts'
import { type CardKind, kindOf, wikiNameOf } from '../../../../src-shared/canvas/cards.ts'
import {
  asMarkdown,
  cardAt,
  projectCanvas,
  sourceEdits,
} from '../../../../src-shared/canvas/projection.ts'
import { storedNodesOf, stringEdits } from '../../../../src-shared/canvas/stored-values.ts'
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import { type FileNames, homeOf } from '../../../../src-shared/files/links.ts'
import { planRepair } from '../../../../src-shared/links/link-repair.ts'
import { pathLink, reaches } from '../../../../src-shared/links/link-spelling.ts'
import type { LinkLocation, NameTable } from '../../../../src-shared/links/name-table.ts'
import { linkNameOf } from '../../../../src-shared/links/note-links.ts'
import { type NoteNames, pathOf } from '../../../../src-shared/links/note-names.ts'
import { applyEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import type { LinkHome } from '../../../../src-shared/markdown/paths.ts'
import { splitNoteEnding } from '../../../../src-shared/notes/file-names.ts'
import type { LinkIndex } from '../../../core/link-index/link-index.ts'
import type { Renaming } from '../../../core/link-index/name-changes.ts'
import type { Repair, Replacements } from '../../../core/notes/renaming/rename-job.ts'
import { type FileMoves, fileLinkEdits } from './file-links.ts'
import { type HeadingPlan, linkEdits } from './heading-plan.ts'

export interface CardRenames {
  readonly renaming: Renaming
  readonly heading?: { readonly id: NoteId; readonly plan: HeadingPlan }
  /** Before the rename. */
  readonly files: FileNames
  /** Null: no file gets another path. */
  readonly moves: FileMoves | null
}

/** Where the canvas is, before and after the rename. */
interface Locations {
  readonly before: LinkLocation
  readonly after: LinkLocation
}

/** The key under which a node has a path. */
const pathKeys: Partial<Record<CardKind, string>> = { file: 'file', group: 'background' }

/** The paths of cards, and the links to files in text cards. The canvas's other links are planned like those of any note. */
export function canvasRepairs(
  text: string,
  file: FileRecord,
  renames: CardRenames,
  origin?: LinkHome,
): readonly (Repair & { readonly replacements: Replacements })[] {
  const { renaming, moves, files } = renames
  const locations = { ...locationsOf(file, moves), origin }
  const paths = new Set(readCanvas(text)?.nodes.map(pathIn))
  const cards = [...paths].flatMap((path) => {
    const isFile =
      splitNoteEnding(path).ending === '' && files.find(`[[${path}]]`, locations.before) !== null
    const ofNote = isFile ? null : renamePath(path, locations, renaming)
    const after = ofNote ?? moves?.cardPath(path, locations) ?? path
    return after === path ? [] : [[path, after] as const]
  })
  const id = file.note ?? ''
  const inTexts = moves?.replacementsIn(asMarkdown('canvas', text), locations) ?? []
  const repairs = [
    { kind: 'files', id, replacements: inTexts },
    { kind: 'cards', id, replacements: cards },
  ] as const
  return repairs.filter(({ replacements }) => replacements.length > 0)
}

/** Edits of the JSON that give cards their new paths. */
export function cardEdits(text: string, replacements: Replacements): readonly Edit[] {
  const paths = new Map(replacements)
  const nodes = readCanvas(text)?.nodes ?? []
  const stored = nodes.length === 0 ? [] : storedNodesOf(text)
  return nodes.flatMap((node, at) => {
    const insert = paths.get(pathIn(node))
    const span = stored[at]?.get(pathKeys[kindOf(node)] ?? '')
    if (insert === undefined || span === undefined || text[span.from] !== '"') return []
    return stringEdits(text, span, [{ from: 0, to: pathIn(node).length, insert }])
  })
}

/** Turns edits of the canvas's Markdown into edits of its JSON. The paths of cards are left to `cardEdits`. */
export function textCardEdits(text: string, edits: readonly Edit[]): readonly Edit[] {
  const { cards } = projectCanvas(text)
  return sourceEdits(
    'canvas',
    text,
    edits.filter((edit) => cardAt(cards, edit)?.kind === 'text'),
  )
}

/** All of a rename, for a canvas that is an attachment. The link index does not have those. */
export function rewriteCanvas(original: string, file: FileRecord, renames: CardRenames): string {
  const { renaming, files, moves } = renames
  const { before, after } = locationsOf(file, moves)
  let text = applyEdits(original, headingEdits(original, before, renames))
  const { edits } = planRepair(asMarkdown('canvas', text), {
    before: { names: renaming.before, from: before },
    after: { names: renaming.after, from: after },
    isFile: (link) =>
      splitNoteEnding(link.path).ending === '' && files.resolve(link, before) !== null,
  })
  text = applyEdits(text, textCardEdits(text, edits))
  for (const { kind, replacements } of canvasRepairs(original, file, renames)) {
    const repaired =
      kind === 'cards'
        ? cardEdits(text, replacements)
        : textCardEdits(text, fileLinkEdits(asMarkdown('canvas', text), replacements))
    text = applyEdits(text, repaired)
  }
  return text
}

/** None if a link could not tell the new heading from another one. */
function headingEdits(
  text: string,
  from: LinkLocation,
  { heading, renaming }: CardRenames,
): readonly Edit[] {
  if (heading === undefined) return []
  const edits = linkEdits(asMarkdown('canvas', text), heading.plan, (link) => {
    const name = linkNameOf(link)
    return name !== null && renaming.before.resolve(from, name)?.note.id === heading.id
  })
  return edits.ok ? sourceEdits('canvas', text, edits.value) : []
}

function locationsOf(file: FileRecord, moves: FileMoves | null): Locations {
  const linkLocationOf = ({ source, path }: FileRecord): LinkLocation => ({
    id: '',
    ...homeOf(source, path),
  })
  return { before: linkLocationOf(file), after: linkLocationOf(moves?.after(file) ?? file) }
}

/** "" for a node that has none. */
function pathIn(node: Item): string {
  const key = pathKeys[kindOf(node)]
  return key === undefined ? '' : textOf(node, key)
}

/** The `file` of a card for each of the notes. Null: there is no such note. */
export async function cardPaths(
  index: LinkIndex,
  from: LinkLocation,
  ids: readonly NoteId[],
): Promise<readonly (string | null)[]> {
  await index.waitForNames()
  return ids.map((id) => {
    const note = index.names.get(id)
    if (note?.dataKind !== undefined) return index.dataLinks.pathOf(id)
    return note === undefined ? null : wholePath(index.names, from, note)
  })
}

/** Other apps do not search for a card's note, so the path follows every move, also where Quire would still find it. Null: it means no note. */
function renamePath(
  path: string,
  locations: Locations,
  { before, after }: Renaming,
): string | null {
  const from = locations.after
  const link = { form: 'wiki', name: wikiNameOf(path) } as const
  const old = path === '' ? undefined : before.resolve(locations.before, link)?.note
  const note = old && after.get(old.id)
  if (old === undefined || note === undefined) return null
  const oldPath = pathOf(old) + old.ending
  const newPath = pathOf(note) + note.ending
  if (oldPath === newPath && after.resolve(from, link)?.note.id === note.id) return path
  // A vault that was imported into a notebook has its root there.
  const root = oldPath.endsWith(`/${path}`) ? oldPath.slice(0, -path.length) : ''
  const name = newPath.startsWith(root) ? newPath.slice(root.length) : newPath
  const isRight = reaches(after, from, { ...link, name: wikiNameOf(name) }, note)
  return isRight && note.name !== '' ? name : wholePath(after, from, note)
}

function wholePath(names: NameTable, from: LinkLocation, note: NoteNames): string {
  return pathLink(names, from, note, { like: { form: 'wiki', name: '' }, ending: note.ending })
}
