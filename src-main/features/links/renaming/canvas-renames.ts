/** Keeps the cards of canvases pointing at their notes. It comes after the rename, which stands if a canvas cannot be written. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { type Item, readCanvas, textOf, writeCanvas } from '../../../../src-shared/canvas/canvas.ts'
import { kindOf, markdownOf, wikiNameOf } from '../../../../src-shared/canvas/cards.ts'
import { addressOf, type FileRecord } from '../../../../src-shared/files/file.ts'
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
import type { Attachments } from '../../../core/attachments/attachments.ts'
import { readText, replaceText } from '../../../core/attachments/text-files.ts'
import type { LocalMember } from '../../../core/cluster/local-member.ts'
import type { LinkIndex } from '../../../core/link-index/link-index.ts'
import type { Renaming } from '../../../core/link-index/name-changes.ts'
import { linkEdits, type RenamedHeading } from './heading-plan.ts'

interface Ports {
  readonly attachments: Attachments
  readonly self: Pick<LocalMember, 'writeBlocker'>
  warn(error: unknown): void
}

export function renameInCanvases(ports: Ports, renaming: Renaming): Promise<void> {
  return rewrite(ports, (node, from) => renamedIn(node, from, renaming, ports.attachments.names))
}

/** A link that could not tell the new heading from another one stays. */
export function renameHeadingInCanvases(ports: Ports, heading: RenamedHeading): Promise<void> {
  const { id, plan, names } = heading
  return rewrite(ports, (node, from) => {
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
  })
}

/** `change` returns the same node to leave it alone. */
async function rewrite(ports: Ports, change: (node: Item, from: LinkBase) => Item): Promise<void> {
  const { attachments, warn } = ports
  const follow = async (record: FileRecord): Promise<void> => {
    const path = addressOf(record)
    const file = await readText(ports, path)
    const canvas = file.kind === 'text' ? readCanvas(file.text) : null
    if (file.kind !== 'text' || canvas === null) return
    const from = { id: '', ...homeOf(record.source, record.path) }
    const nodes = canvas.nodes.map((node) => change(node, from))
    if (nodes.every((node, at) => node === canvas.nodes[at])) return
    const text = writeCanvas({ ...canvas, nodes })
    const written = await replaceText(ports, { path, text, baseHash: file.hash })
    if (!written.ok) warn(written.error.message)
  }
  for (const record of [...attachments.records()].filter(isCanvas)) {
    if (record.state === 'active') await follow(record).catch(warn)
  }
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
