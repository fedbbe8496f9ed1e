import type { ClusterId } from '../../../src-shared/base/ids.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../src-shared/files/file.ts'
import { FileNames, linkTo, relinked } from '../../../src-shared/files/links.ts'
import type { Replacement } from '../../../src-shared/files/replacing.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'
import { MirrorTwins } from '../../logic/matching/mirror-twins.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import { filesLinkedFrom } from '../note-files/export-files.ts'
import { homeOfNote } from '../notes/note-home.ts'
import type { Attachments } from './attachments.ts'
import type { Addition } from './carried/addition.ts'

/** Rewrites a note's links to files that got a different name in the new group. */
export type Relink = (text: string, origin: Origin | null) => string

interface FilesTo {
  readonly identity: { readonly clusterId: ClusterId }
  readonly machine: { readonly state: NotesState }
  readonly attachments: Pick<Attachments, 'naming' | 'records'>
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
export async function migrateFiles(last: FilesFrom, to: FilesTo, since: Since): Promise<Relink> {
  const { naming } = to.attachments
  const from = await migrateCarried(last, to, since)
  const renamed = new Map<string, NamedFile>()
  const free: NamedFile[] = []
  const replaced = new Set(from.replacements?.map(({ file }) => fileKey(file)))
  const isTwin = twinTest(from, to, since)
  const files = filesOf(from, to, since).filter(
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
  // Such as the former contents of replaced files. A name that is about to be replaced comes back anyway.
  const wasTrashed = (file: NamedFile) =>
    from.state.files.get(fileKey(file))?.state === 'trashed' && !replaced.has(fileKey(file))
  const brought = files.filter(
    (file) => wasTrashed(file) && from.clusterId !== to.identity.clusterId,
  )
  await naming.broughtTrash.add(brought.map((file) => renamed.get(addressOf(file)) ?? file))
  await naming.replacements.adopt(
    (from.replacements ?? []).map((each) => {
      const { path } = renamed.get(addressOf(each.file)) ?? each.file
      return { ...each, file: { ...each.file, path } }
    }),
  )
  if (renamed.size === 0) return (text) => text
  const names = new FileNames(from.state.files.values())
  return (text, origin) =>
    relinked(text, (target, link) => {
      const file = names.resolve(link, homeOfNote(origin))
      const now = file === null ? undefined : renamed.get(addressOf(file))
      return now === undefined ? null : withName(target, link.kind === 'wiki', now)
    })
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
      filesLinkedFrom(newNotes, [...from.state.files.values(), ...pending]).map(fileKey),
    )
    return !linked.has(fileKey(file))
  }
}

const unnamed = { state: 'active', client: '', at: '', changedAt: 0 } as const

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
  const linked = new Set(filesLinkedFrom(since.notes, state.files.values()))
  const isKnown = (file: FileRecord): boolean => {
    const theirs = to.machine.state.files.get(fileKey(file))
    if (theirs?.hash !== file.hash || (theirs.state === 'purged' && linked.has(file))) return false
    return file.changedAt <= since.index || file.state === theirs.state
  }
  const committed = [...state.files.values()].filter(
    (file) => file.state !== 'purged' && !isKnown(file),
  )
  return [...committed.map(nameIn), ...pendingFiles]
}

function nameIn({ source, path, hash, size, type }: FileRecord): NamedFile {
  return { source, path, hash, size, type }
}
