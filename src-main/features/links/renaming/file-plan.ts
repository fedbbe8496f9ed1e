/** Adds to a plan what the rename changes in canvases, and in the links to files. */
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { isCanvas } from '../../../../src-shared/files/media.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import { isDataFile } from '../../../core/attachments/data-notes/data-files.ts'
import { filesOf, type LinkPorts } from '../../../core/attachments/linked-files.ts'
import { eagerScanLengthMax } from '../../../core/attachments/note-links.ts'
import { planTexts } from '../../../core/attachments/text-files.ts'
import type { Renaming } from '../../../core/link-index/name-changes.ts'
import { homeOfNote } from '../../../core/notes/note-home.ts'
import type { RenamePlan, Repair } from '../../../core/notes/renaming/rename-job.ts'
import { type CardRenames, canvasRepairs, rewriteCanvas } from './canvas-renames.ts'
import { FileMoves, type OnRespelled } from './file-links.ts'
import type { PlanPorts } from './rename-plan.ts'

/** All that one job renames. */
export interface RenamedThings extends Pick<CardRenames, 'heading'> {
  readonly renaming?: Renaming
  readonly change?: NameChange
  /** The new paths of attachments, by `fileKey`. */
  readonly paths?: ReadonlyMap<string, string>
  readonly onRespelled?: OnRespelled
}

interface Ports extends PlanPorts, Pick<LinkPorts, 'documents'> {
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

export async function planFiles(
  ports: Ports,
  things: RenamedThings,
  moves: FileMoves | null,
): Promise<Pick<RenamePlan, 'repairs' | 'files'>> {
  const { attachments, index, notes, slices, warn } = ports
  if (things.renaming === undefined && things.paths === undefined) return { repairs: [], files: [] }
  const renaming = things.renaming ?? { notes: [], before: index.names, after: index.names }
  const renames: CardRenames = { ...things, renaming, moves, files: attachments.names }
  const repairs = moves === null ? [] : await planFileLinks(ports, moves, renaming)
  const slice = slices()
  for (const file of [...attachments.dataFiles.records()]) {
    if (!isCanvas(file) || file.state !== 'active') continue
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
  const states = new Map(renamed.map((names) => [names.id, { names, trashed: false }]))
  const paths = new Map<string, string>()
  for (const { note, path } of renamed.length === 0 ? [] : dataFiles.recordsAs(states)) {
    const file = dataFiles.of(note)
    if (file !== null && file.path !== path) paths.set(fileKey(file), path)
  }
  return paths
}

/** In Markdown notes. Those in Trash keep their links, which the former paths serve. */
async function planFileLinks(
  ports: Ports,
  moves: FileMoves,
  { after }: Renaming,
): Promise<Repair[]> {
  const { notes, attachments, slices } = ports
  const repairs: Repair[] = []
  const slice = slices()
  for (const id of new Set(notes.ids())) {
    await slice()
    const note = notes.note(id)
    if (note === null || note.trashed || attachments.dataFiles.of(id) !== null) continue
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
  return repairs
}
