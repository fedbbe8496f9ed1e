/** Works out what a rename changes in canvases, and in the links to files. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { isCanvas } from '../../../../src-shared/files/media.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import { isDataFile } from '../../../core/attachments/data-notes/data-files.ts'
import { filesOf, type LinkPorts } from '../../../core/attachments/linked-files.ts'
import { eagerScanLengthMax } from '../../../core/attachments/note-links.ts'
import { planTexts } from '../../../core/attachments/text-files.ts'
import type { Renaming } from '../../../core/link-index/name-changes.ts'
import { homeOfNote } from '../../../core/notes/note-home.ts'
import type { RenamePlan, Repair } from '../../../core/notes/renaming/rename-job.ts'
import { type CardRenames, canvasRepairs, rewriteCanvas } from './canvas-renames.ts'
import { FileMoves } from './file-links.ts'
import type { RenamedThings } from './namers.ts'
import type { PlanPorts } from './rename-plan.ts'

export interface FilePlanPorts extends PlanPorts, Pick<LinkPorts, 'documents'> {
  readonly attachments: Attachments
  warn(error: unknown): void
}

/** Null: no file gets another path. */
export function fileMovesOf(attachments: Attachments, things: RenamedThings): FileMoves | null {
  const paths = things.paths ?? (things.renaming && pathsOfDataNotes(attachments, things.renaming))
  // Renames of attachments are committed in order, so the links know nothing of those that are still pending.
  const files = things.paths === undefined ? attachments : attachments.unchanged
  return paths?.size ? new FileMoves([...files.records()], paths, things.onRespelled) : null
}

export async function planCanvases(
  ports: FilePlanPorts,
  things: RenamedThings,
  moves: FileMoves | null,
): Promise<Pick<RenamePlan, 'repairs' | 'files'>> {
  const { attachments, index, notes, slices, warn } = ports
  if (things.renaming === undefined && things.paths === undefined) return { repairs: [], files: [] }
  const renaming = things.renaming ?? { notes: [], before: index.names, after: index.names }
  const renames: CardRenames = { ...things, renaming, moves, files: attachments.names }
  const repairs: Repair[] = []
  const slice = slices()
  for (const file of [...attachments.dataFiles.records()]) {
    if (!isCanvas(file)) continue
    const origin = homeOfNote(notes.note(file.note)?.origin ?? null)
    repairs.push(...canvasRepairs(attachments.dataFiles.textOf(file) ?? '', file, renames, origin))
    await slice()
  }
  const isAttached = (file: FileRecord): boolean => isCanvas(file) && !isDataFile(file)
  const rewrite = (text: string, file: FileRecord): string =>
    rewriteCanvas(text, file.beforeChanges ?? file, renames)
  return { repairs, files: await planTexts(attachments, isAttached, rewrite, warn) }
}

/** A note that shares its path with a renamed one may gain or lose its number. */
function pathsOfDataNotes(
  { dataFiles }: Attachments,
  { notes, after }: Renaming,
): ReadonlyMap<string, string> {
  const renamed = notes.flatMap(({ id }) => (dataFiles.of(id) && after.get(id)) ?? [])
  const isTrashed = (id: NoteId): boolean => dataFiles.of(id)?.state === 'trashed'
  const states = new Map(
    renamed.map((names) => [names.id, { names, trashed: isTrashed(names.id) }]),
  )
  const paths = new Map<string, string>()
  for (const { note, path } of renamed.length === 0 ? [] : dataFiles.recordsAs(states)) {
    const file = dataFiles.of(note)
    if (file !== null && file.path !== path) paths.set(fileKey(file), path)
  }
  return paths
}

/** In Markdown notes. */
export async function planFileLinks(
  ports: FilePlanPorts,
  { renaming }: RenamedThings,
  moves: FileMoves | null,
): Promise<Partial<RenamePlan>> {
  if (moves === null) return {}
  const { index, notes, attachments, slices } = ports
  const after = renaming?.after ?? index.names
  const repairs: Repair[] = []
  const slice = slices()
  for (const id of new Set(notes.ids())) {
    await slice()
    const note = notes.note(id)
    if (note === null || attachments.dataFiles.of(id) !== null) continue
    // The known links of a long text may be a second old.
    const isLong = (note.text?.length ?? 0) > eagerScanLengthMax
    if (!isLong && !filesOf(ports, id, () => note.origin).some((file) => moves.concerns(file)))
      continue
    const home = homeOfNote(note.origin)
    const replacements = moves.replacementsIn((await notes.text(id)) ?? '', {
      before: home,
      after: home,
      notebook: after.get(id)?.folder,
    })
    if (replacements.length > 0) repairs.push({ kind: 'files', id, replacements })
  }
  return { repairs }
}
