/**
 * A request that is limited to some notebooks must not redirect an outer link: one that stands in a note outside them, or that leads to
 * such a note or to an attachment. Any write can give a note a name or take one away, so each is checked before it is made.
 */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isSameValue } from '../../../src-shared/basics/json.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { keysOf, linkKey } from '../../../src-shared/links/name-table.ts'
import { unpackLink } from '../../../src-shared/links/note-links.ts'
import { decodePercents } from '../../../src-shared/markdown/destination.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { NamedNote } from '../../core/link-keeping/meanings-file.ts'
import { namedNoteOf } from '../../core/link-keeping/name-changes.ts'
import { NameView } from '../../core/link-keeping/name-view.ts'
import { type Target, targetOf } from '../../core/link-keeping/targets.ts'
import type { Repair } from '../../core/notes/renaming/rename-job.ts'
import type { NoteChange } from '../../core/notes/writes/recorder.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import { allowsNote, beyondLimit, type NotebookLimit } from '../../core/requests/notebook-limit.ts'

export interface OuterLinkPorts extends IndexedNotes {
  readonly attachments: Pick<Attachments, 'names' | 'records' | 'dataFiles'>
}

const redirectsLink = beyondLimit(
  'Giving or taking this name would redirect a link that starts or ends',
)

/** Null: the write may be made. */
export async function checkOuterLinks(
  ports: OuterLinkPorts,
  planned: NoteChange,
  notebooks: NotebookLimit,
): Promise<ApiError | null> {
  const after = namedNoteOf(planned.after)
  const before = planned.before && namedNoteOf(planned.before)
  if (after === null || isSameValue(before, after)) return null
  await ports.index.read()
  return outerLinkError(ports, after, notebooks)
}

/** For a note that is about to become `changed`. Its own links are left out, since the request may edit those. The index must be current. */
export async function outerLinkError(
  ports: OuterLinkPorts,
  changed: NamedNote,
  notebooks: NotebookLimit,
): Promise<ApiError | null> {
  const { index, notes, slices } = ports
  const { id } = changed.names
  const dataFiles = changedDataFiles(ports, changed)
  const keys = keysInvolved(ports, changed, dataFiles)
  const isInside = (target: Target): boolean =>
    target === id || allowsNote(notebooks, notes.note(target))
  // A note that returns from Trash gets back the links within the notebooks, wherever they have led meanwhile.
  const isRestored = index.get(id)?.trashed === true
  const linkers = [...index.linkersWith(keys)].filter((each) =>
    isRestored ? !isInside(each) : each !== id,
  )
  if (linkers.length === 0) return null
  const before = new NameView(ports)
  const after = new NameView(ports, filesWith(ports, dataFiles))
  after.set(id, changed)
  const slice = slices()
  for (const linker of linkers.flatMap((each) => index.get(each) ?? [])) {
    for (const link of linker.text?.links.map(unpackLink) ?? []) {
      if (!keys.has(linkKey(link.name))) continue
      const from = linker.names.id
      const present = targetOf(before.meaning(from, link))
      const isOutside = !isInside(from)
      // A link from outside waits for its note in Trash, so that trashing a note does not free its name.
      const meant = isOutside ? targetOf(before.meaningWithTrash(from, link)) : present
      if (meant === null || (!isOutside && isInside(meant))) continue
      const next = targetOf(after.meaning(from, link))
      const mayLeadNowhere = present === null || changed.trashed || linker.trashed
      if (next === null ? !mayLeadNowhere : next !== meant) return redirectsLink
    }
    await slice()
  }
  return null
}

/** Whether a repair would write a part of the path of a note outside the notebooks. */
export function namesOuterNote(
  { notes }: Pick<IndexedNotes, 'notes'>,
  repair: Repair,
  notebooks: NotebookLimit,
): boolean {
  if (repair.kind !== 'links') return false
  return repair.rewrites.some(
    ({ before, after, target }) =>
      target !== null &&
      !allowsNote(notebooks, notes.note(target)) &&
      namesMore(before[1], after[1]),
  )
}

/** Whether the path `after` has a name that `before` lacks. Another number of `../` is none. */
export function namesMore(before: string, after: string): boolean {
  const namesIn = (path: string) => foldName(decodePercents(path)).split('/')
  const known = new Set(['', '.', '..', ...namesIn(before)])
  return namesIn(after).some((name) => !known.has(name))
}

/** The new records of a changed canvas or view spec, and of those that gain or lose a number through it. */
function changedDataFiles(
  { attachments: { dataFiles } }: OuterLinkPorts,
  note: NamedNote,
): ReadonlyMap<NoteId, FileRecord> {
  const { names } = note
  const all =
    names.dataKind === undefined ? [] : [...dataFiles.recordsAs(new Map([[names.id, note]]))]
  const changed = all.filter(
    ({ note, path }) => note === names.id || path !== dataFiles.of(note)?.path,
  )
  return new Map(changed.map((file) => [file.note, file]))
}

function filesWith(
  { attachments }: OuterLinkPorts,
  changed: ReadonlyMap<NoteId, FileRecord>,
): FileNames {
  if (changed.size === 0) return attachments.names
  return new FileNames(
    Array.from(attachments.records(), (file) => changed.get(file.note ?? '') ?? file),
  )
}

/** Only a link with one of these keys can get another target. */
function keysInvolved(
  { index }: OuterLinkPorts,
  { names }: NamedNote,
  dataFiles: ReadonlyMap<NoteId, FileRecord>,
): ReadonlySet<string> {
  const paths = [...dataFiles].flatMap(([id, { path }]) => [path, index.dataLinks.pathOf(id)])
  const present = index.get(names.id)?.names ?? names
  return new Set([...keysOf(present), ...keysOf(names), ...paths.map(linkKey)])
}
