/** Keeps the cards of canvases pointing at their notes. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { type Item, readCanvas, textOf, writeCanvas } from '../../../../src-shared/canvas/canvas.ts'
import { kindOf, markdownOf, wikiNameOf } from '../../../../src-shared/canvas/cards.ts'
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import { type FileNames, homeOf } from '../../../../src-shared/files/links.ts'
import { isCanvas } from '../../../../src-shared/files/media.ts'
import { planRepair } from '../../../../src-shared/links/link-repair.ts'
import { pathLink, reaches } from '../../../../src-shared/links/link-spelling.ts'
import type { LinkBase, NameTable } from '../../../../src-shared/links/name-table.ts'
import { linkNameOf } from '../../../../src-shared/links/note-links.ts'
import { type NoteNames, pathOf } from '../../../../src-shared/links/note-names.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { linksOf } from '../../../../src-shared/markdown/links.ts'
import { splitNoteEnding } from '../../../../src-shared/notes/file-names.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import { type NewText, planTexts } from '../../../core/attachments/text-files.ts'
import type { LinkIndex } from '../../../core/link-index/link-index.ts'
import type { Renaming } from '../../../core/link-index/name-changes.ts'
import { type HeadingPlan, linkEdits } from './heading-plan.ts'

/** All that one job renames. */
export interface FileRenames {
  readonly renaming?: Renaming
  readonly change?: NameChange
  /** Comes with a `renaming`, which may have no notes. */
  readonly heading?: { readonly id: NoteId; readonly plan: HeadingPlan }
}

export async function planCanvases(
  attachments: Attachments,
  { renaming, heading }: FileRenames,
  warn: (error: unknown) => void,
): Promise<readonly NewText[]> {
  if (renaming === undefined) return []
  const rewrite = (text: string, record: FileRecord): string => {
    const canvas = readCanvas(text)
    if (canvas === null) return text
    const from = { id: '', ...homeOf(record.source, record.path) }
    const nodes = canvas.nodes
      .map((node) => (heading ? withHeading(node, from, renaming.before, heading) : node))
      .map((node) => renamedIn(node, from, renaming, attachments.names))
    return nodes.every((node, at) => node === canvas.nodes[at])
      ? text
      : writeCanvas({ ...canvas, nodes })
  }
  return planTexts(attachments, isCanvas, rewrite, warn)
}

/** A link that could not tell the new heading from another one stays. */
function withHeading(
  node: Item,
  from: LinkBase,
  names: NameTable,
  { id, plan }: NonNullable<FileRenames['heading']>,
): Item {
  const kind = kindOf(node)
  const before = markdownOf(node)
  if ((kind !== 'text' && kind !== 'file') || !before.includes('#')) return node
  const edits = linkEdits(before, plan, (link) => {
    const name = linkNameOf(link)
    return name !== null && names.resolve(from, name)?.note.id === id
  })
  if (!edits.ok || edits.value.length === 0) return node
  const after = applyEdits(before, edits.value)
  if (kind === 'text') return { ...node, text: after }
  return { ...node, subpath: `#${linksOf(after)[0]?.heading}` }
}

/** The `file` of a card for each of the notes. Null: there is no such note. */
export async function cardPaths(
  index: LinkIndex,
  from: LinkBase,
  ids: readonly NoteId[],
): Promise<readonly (string | null)[]> {
  await index.named()
  return ids.map((id) => {
    const note = index.names.get(id)
    return note === undefined ? null : wholePath(index.names, from, note)
  })
}

function renamedIn(node: Item, from: LinkBase, renaming: Renaming, files: FileNames): Item {
  const kind = kindOf(node)
  if (kind !== 'text' && kind !== 'file') return node
  const before = textOf(node, kind)
  const after =
    kind === 'file'
      ? renamedPath(before, from, renaming)
      : renamedLinks(before, from, renaming, files)
  return after === before ? node : { ...node, [kind]: after }
}

function renamedLinks(text: string, from: LinkBase, renaming: Renaming, files: FileNames): string {
  if (!/[[<]/.test(text)) return text
  const { edits } = planRepair(text, {
    before: { names: renaming.before, from },
    after: { names: renaming.after, from },
    isFile: (link) =>
      splitNoteEnding(link.path).ending === '' && files.resolve(link, from) !== null,
  })
  return applyEdits(text, edits)
}

/** Other apps do not search for a card's note, so the path follows every move, also where Quire would still find it. */
function renamedPath(path: string, from: LinkBase, { before, after }: Renaming): string {
  const link = { form: 'wiki', name: wikiNameOf(path) } as const
  const old = path === '' ? undefined : before.resolve(from, link)?.note
  const note = old && after.get(old.id)
  if (old === undefined || note === undefined) return path
  const oldPath = pathOf(old) + old.ending
  const newPath = pathOf(note) + note.ending
  if (oldPath === newPath && after.resolve(from, link)?.note.id === note.id) return path
  // A vault that was imported into a notebook has its root there.
  const root = oldPath.endsWith(`/${path}`) ? oldPath.slice(0, -path.length) : ''
  const name = newPath.startsWith(root) ? newPath.slice(root.length) : newPath
  const isRight = reaches(after, from, { ...link, name: wikiNameOf(name) }, note)
  return isRight && note.name !== '' ? name : wholePath(after, from, note)
}

function wholePath(names: NameTable, from: LinkBase, note: NoteNames): string {
  return pathLink(names, from, note, { like: { form: 'wiki', name: '' }, ending: note.ending })
}
