import { dataKindOf } from '../../../src-shared/base/data-kind.ts'
import type { ClusterId } from '../../../src-shared/base/ids.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  validatePath,
} from '../../../src-shared/files/file.ts'
import {
  FileNames,
  linksByTarget,
  linkTo,
  targetEdit,
  targetOf,
} from '../../../src-shared/files/links.ts'
import type { Replacement } from '../../../src-shared/files/replacing.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { nameOf } from '../../../src-shared/notes/file-path.ts'
import type { NoteDraft } from '../../logic/edits/draft.ts'
import { MirrorTwins } from '../../logic/matching/mirror-twins.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import { filesLinkedFrom } from '../note-files/export-files.ts'
import { homeOfNote } from '../notes/note-home.ts'
import type { Attachments } from './attachments.ts'
import type { Addition } from './carried/addition.ts'
import { FormerPaths, shownFiles } from './former-paths.ts'

/** Rewrites a note's links to files that got a different name in the new group. */
export type Relink = (note: Pick<NoteDraft, 'text' | 'origin' | 'fields'>) => string

/** The canvases and bases, which are migrated first. */
export interface MigratedData {
  /** The data notes of the old side, for its links. */
  readonly records: readonly FileRecord[]
  /** By the old address: the group's file for each that has been taken in. */
  readonly arrived: ReadonlyMap<string, NamedFile>
  /** Whether nothing is left to do for this attachment. */
  isDone(file: NamedFile): boolean
}

interface FilesTo {
  readonly identity: { readonly clusterId: ClusterId }
  readonly machine: { readonly state: NotesState }
  readonly attachments: Pick<Attachments, 'naming' | 'records' | 'at'>
}

interface FilesFrom {
  readonly clusterId: ClusterId
  readonly state: NotesState
  /** Files that had no name in the group yet, and that no other device knew of. */
  readonly pendingFiles: readonly NamedFile[]
  /** Those that other devices may hold too. */
  readonly carriedFiles?: readonly Addition[]
  /** New contents that the group had not committed. */
  readonly replacements?: readonly Replacement[]
}

/** Both groups have the same log up to `index`; `notes` were written here after it. */
interface Since {
  readonly index: number
  readonly notes: Parameters<typeof filesLinkedFrom>[0]
  /** Those of them that the new group lacks; absent if that is unknown. */
  readonly newNotes?: Parameters<typeof filesLinkedFrom>[0]
}

/**
 * Names the old membership's files in the new group; the bytes are already on this device. On a name collision our file gets the
 * next free name, and the returned function updates the links.
 */
export async function migrateFiles(
  last: FilesFrom,
  to: FilesTo,
  since: Since,
  migrateData: (files: readonly NamedFile[]) => Promise<MigratedData>,
): Promise<Relink> {
  const { naming } = to.attachments
  const from = await migrateCarried(last, to, since)
  const all = filesOf(from, to, since)
  // Before their former contents, which would otherwise pass for versions that the group has had.
  const data = await migrateData(all)
  const isFound = (address: string, file: NamedFile): boolean => {
    const found = to.attachments.at(address)
    return found !== null && fileKey(found) === fileKey(file)
  }
  const renamed = new Map([...data.arrived].filter(([address, file]) => !isFound(address, file)))
  const free: NamedFile[] = []
  const replaced = new Set(from.replacements?.map(({ file }) => fileKey(file)))
  const isTwin = twinTest(from, to, since)
  const files = all
    .filter((file) => !data.isDone(file))
    .filter(
      (file) => replaced.has(fileKey(file)) || naming.statusOf(file) !== 'free' || !isTwin(file),
    )
  for (const file of files) {
    const status = naming.statusOf(file)
    if (status === 'free') free.push(file)
    if (status === 'taken' || status === 'trashed') {
      renamed.set(addressOf(file), await naming.name(file))
    }
  }
  await naming.assignAll(free)
  await naming.assignAll(markersFor(free, from, to))
  // Such as the former contents of replaced files. A name that is about to be replaced comes back anyway.
  const wasTrashed = (file: NamedFile) =>
    from.state.files.get(fileKey(file))?.state === 'trashed' && !replaced.has(fileKey(file))
  const brought = files.filter(
    (file) => wasTrashed(file) && from.clusterId !== to.identity.clusterId,
  )
  await naming.broughtTrash.add(brought.map((file) => renamed.get(addressOf(file)) ?? file))
  await naming.replacements.adopt(
    (from.replacements ?? []).map((each) => {
      const { source, path } = renamed.get(addressOf(each.file)) ?? each.file
      return { ...each, file: { ...each.file, source, path } }
    }),
  )
  if (renamed.size === 0) return ({ text }) => text
  const names = new FileNames([...data.records, ...shownFiles(from.state.files)])
  return ({ text, origin, fields }) => {
    const kind = dataKindOf(fields)
    const edits = linksByTarget(asMarkdown(kind, text)).flatMap((link) => {
      const file = names.resolve(link, homeOfNote(origin))
      const now = file === null ? undefined : renamed.get(addressOf(file))
      if (now === undefined || nameOf(now.path) === nameOf(file?.path ?? '')) return []
      return targetEdit(link, withName(targetOf(link).text, link.kind === 'wiki', now))
    })
    return applyEdits(text, sourceEdits(kind, text, edits))
  }
}

/**
 * In a group with the same history, carried additions stay what they are, because another holder may bring them too, or has done so.
 * For any other group they are this device's own pending files. Returns what is left to migrate.
 */
async function migrateCarried(from: FilesFrom, to: FilesTo, since: Since): Promise<FilesFrom> {
  const { carriedFiles = [] } = from
  if (from.clusterId !== to.identity.clusterId && since.index === 0) {
    return {
      ...from,
      pendingFiles: [...from.pendingFiles, ...carriedFiles.map(({ file }) => file)],
    }
  }
  await to.attachments.naming.carried.adopt(carriedFiles)
  return from
}

/** Whether the group has the file already, because one side has mirrored the vault that the other has imported. */
function twinTest(from: FilesFrom, to: FilesTo, { newNotes }: Since): (file: NamedFile) => boolean {
  const twins = new MirrorTwins(to.attachments.records())
  let linked: ReadonlySet<string> | undefined
  return (file) => {
    if (twins.has(file)) return true
    // One side's paths may begin with the top folder of a zip. Only the notes that the group has then find its file.
    if (newNotes === undefined || !twins.hasApartFromTop(file)) return false
    const pending = from.pendingFiles.map((each) => ({ ...each, ...unnamed }))
    linked ??= new Set(
      filesLinkedFrom(newNotes, [...shownFiles(from.state.files), ...pending]).map(fileKey),
    )
    return !linked.has(fileKey(file))
  }
}

/** Brings the files' former paths along, except those that other files have in the new group. */
function markersFor(
  files: readonly NamedFile[],
  from: FilesFrom,
  to: FilesTo,
): readonly NamedFile[] {
  const before = new FormerPaths(from.state.files)
  const after = new FormerPaths(to.machine.state.files)
  return files.flatMap((file) =>
    before
      .pathsOf(fileKey(file))
      .filter((path) => before.targetOf(fileKey({ ...file, path })) !== null)
      .filter((path) => to.attachments.naming.statusOf({ ...file, path }) !== 'taken')
      .map((path) => after.markerFor(path, file))
      .filter(({ path }) => validatePath(path) === null),
  )
}

/** Makes a record of a file that is in no table. */
export const unnamed = { state: 'active', client: '', at: '', changedAt: 0 } as const

/** Replaces the file name in a link and keeps its folder as written. */
function withName(target: string, isWiki: boolean, { path }: NamedFile): string {
  const name = path.slice(path.lastIndexOf('/') + 1)
  const isLiteral = isWiki && !/[[\]|#]/.test(name)
  return target.slice(0, target.lastIndexOf('/') + 1) + (isLiteral ? name : linkTo(name))
}

/** When rejoining the same group, only pending files: the group has the others, and files deleted since must stay deleted. */
function filesOf(
  { clusterId, state, pendingFiles }: FilesFrom,
  to: FilesTo,
  since: Since,
): readonly NamedFile[] {
  if (clusterId === to.identity.clusterId) return pendingFiles
  const shown = shownFiles(state.files)
  const linked = new Set(filesLinkedFrom(since.notes, shown))
  const isKnown = (file: FileRecord): boolean => {
    const theirs = to.machine.state.files.get(fileKey(file))
    if (theirs?.hash !== file.hash || (theirs.state === 'purged' && linked.has(file))) return false
    return file.changedAt <= since.index || file.state === theirs.state
  }
  const committed = shown.filter((file) => !isKnown(file))
  return [...committed.map(nameIn), ...pendingFiles]
}

export function nameIn({ source, path, hash, size, type }: NamedFile): NamedFile {
  return { source, path, hash, size, type }
}
