/**
 * Adds the attachments of a former membership or of a backup (`from`) to the current group (`to`). Only names are brought, because the
 * bytes are on this device already.
 */

import { splitDataEnding } from '../../../src-shared/basics/data-kind.ts'
import type { ClusterId } from '../../../src-shared/basics/ids.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
  toNamedFile,
  validatePath,
} from '../../../src-shared/files/file.ts'
import { originalPathOf } from '../../../src-shared/files/replacing.ts'
import { MirrorCounterparts } from '../../logic/matching/mirrored-files.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import { filesLinkedFrom } from '../note-files/export-files.ts'
import type { Attachments } from './attachments.ts'
import type { FileChange } from './changes/change.ts'
import { isFormerData } from './data-notes/file-versions.ts'
import { FormerPaths, shownFiles } from './former-paths.ts'
import type { PendingItems } from './pending/pending-changes.ts'
import { findReplacedFiles, type ReplacedFile } from './replaced-apart.ts'

/** The result of bringing the canvases and view specs, which happens before the other files. */
export interface BroughtData {
  /** Maps the old address of each brought canvas or view spec to its file in the new group. */
  readonly arrived: ReadonlyMap<string, NamedFile>
  /** Whether nothing is left to do for this attachment. */
  isDone(file: NamedFile): boolean
}

interface FilesTo {
  readonly identity: { readonly clusterId: ClusterId }
  readonly machine: { readonly state: NotesState }
  readonly attachments: Pick<Attachments, 'naming' | 'pending' | 'records' | 'at'>
}

interface FilesFrom extends Partial<PendingItems> {
  readonly clusterId: ClusterId
  readonly state: NotesState
  readonly pendingFiles: readonly NamedFile[]
}

/** Both groups have the same log up to `index`; `notes` were written here after it. */
interface Divergence {
  readonly index: number
  /** They differ after this one; absent: after `index`. */
  readonly indexMax?: number
  readonly notes: Parameters<typeof filesLinkedFrom>[0]
  /** The `notes` that the new group lacks; absent if that is unknown. */
  readonly newNotes?: Parameters<typeof filesLinkedFrom>[0]
  /** For an import source of the `notes`: the sources under which the new group has some of them. */
  readonly groupSources?: ReadonlyMap<string, ReadonlySet<string>>
}

/** A file whose name is taken gets its fallback name. Resolves to the files that have another address now, by their former one. */
export async function bringFiles(
  last: FilesFrom,
  to: FilesTo,
  since: Divergence,
  bringData: (files: readonly NamedFile[]) => Promise<BroughtData>,
): Promise<ReadonlyMap<string, NamedFile>> {
  const { naming, pending } = to.attachments
  const from = await bringCarried(last, to, since)
  const replacedApart = selectReplaced(from, to, since)
  const settled = new Set(
    replacedApart.flatMap(({ ours, replacedBy, repeatedCopies }) =>
      [ours, ...(replacedBy === 'us' ? repeatedCopies : [])].map(fileKey),
    ),
  )
  const all = selectFiles(from, to, since, settled)
  // Canvases and view specs go first. Once their former contents are added, those would look like versions that the new group has had.
  const data = await bringData(all)
  const isFound = (address: string, file: NamedFile): boolean => {
    const found = to.attachments.at(address)
    return found !== null && fileKey(found) === fileKey(file)
  }
  const renamed = new Map([...data.arrived].filter(([address, file]) => !isFound(address, file)))
  const free: NamedFile[] = []
  const replaced = new Set(from.replacements?.map(({ file }) => fileKey(file)))
  const hasCounterpart = createCounterpartTest(from, to, since)
  const files = all
    .filter((file) => !data.isDone(file))
    .filter(
      (file) =>
        replaced.has(fileKey(file)) || naming.statusOf(file) !== 'free' || !hasCounterpart(file),
    )
  for (const file of files.toSorted((a, b) => Number(isFormerData(a)) - Number(isFormerData(b)))) {
    const wanted = besideOriginal(file, renamed)
    const status = naming.statusOf(wanted)
    if (status === 'free') free.push(wanted)
    const isTaken = status === 'taken' || status === 'trashed'
    const named = isTaken ? naming.fallbackFor(wanted) : wanted
    if (isTaken && naming.statusOf(named) === 'free') await naming.assignAll([named])
    if (named !== file) renamed.set(addressOf(file), named)
  }
  await naming.assignAll(free)
  await naming.assignAll(markersFor(free, from, to))
  // Trashed files go back to the trash, unless a pending replacement is about to restore them anyway.
  const wasTrashed = (file: NamedFile) =>
    from.state.files.get(fileKey(file))?.state === 'trashed' && !replaced.has(fileKey(file))
  const isSameGroup = from.clusterId === to.identity.clusterId
  const pendingCopies = new Set(from.pendingFiles.filter(isFormerData))
  const toTrash = files.filter(
    (file) =>
      pendingCopies.has(file) ||
      (wasTrashed(file) && !(isSameGroup && from.pendingFiles.includes(file))),
  )
  await pending.trash.add(toTrash.map((file) => renamed.get(addressOf(file)) ?? file))
  for (const file of replacedApart) await repeatReplacement(file, to)
  const inGroup = new Map(replacedApart.map(({ ours, theirs }) => [addressOf(ours), theirs]))
  await pending.replacements.adopt(
    (from.replacements ?? []).map((each) => {
      const address = addressOf(each.file)
      const { source, path } = renamed.get(address) ?? inGroup.get(address) ?? each.file
      return { ...each, file: { ...each.file, source, path } }
    }),
  )
  for (const file of replacedApart) await repeatChanges(file, from, to)
  await pending.changes.adopt((from.fileChanges ?? []).map((each) => followNames(each, renamed)))
  return renamed
}

/** The files that stay one file, although their contents differ. The others are brought under a name of their own. */
function selectReplaced(
  from: FilesFrom,
  to: FilesTo,
  { index }: Divergence,
): readonly ReplacedFile[] {
  if (index === 0) return []
  return findReplacedFiles(from.state.files, to.machine.state.files, index).filter(
    // A content that we have deleted must not displace the group's replacement.
    ({ ours, replacedBy }) => replacedBy !== 'both' || ours.state === 'active',
  )
}

/** Gives the group's file our content, as a replacement that was made offline would. */
async function repeatReplacement(
  { ours, theirs, replacedBy }: ReplacedFile,
  to: FilesTo,
): Promise<void> {
  const { replacements } = to.attachments.pending
  // An attempt before a crash may have queued it.
  if (replacedBy === 'them' || replacements.latestAt(fileKey(theirs)) !== null) return
  // Any base but the group's content keeps that content as a conflict copy.
  const baseHash = replacedBy === 'us' ? theirs.hash : ours.hash
  await replacements.add({ ...toNamedFile(ours), path: theirs.path }, baseHash)
}

/** Repeats our rename of a replaced file, and our trashing unless the group has replaced the file. */
async function repeatChanges(
  { ours, theirs, replacedBy, isRenamed }: ReplacedFile,
  from: FilesFrom,
  to: FilesTo,
): Promise<void> {
  const { changes } = to.attachments.pending
  const shown = to.attachments.at(addressOf(theirs))
  if (shown?.state !== 'active') return
  const subject = { source: shown.source, paths: [shown.path], hashes: [shown.hash] }
  if (isRenamed && shown.path !== ours.path)
    await changes.add({ ...subject, action: { kind: 'rename', to: ours.path } })
  const isRestored = from.replacements?.some(({ file }) => fileKey(file) === fileKey(ours))
  if (replacedBy === 'us' && ours.state === 'trashed' && !isRestored)
    await changes.add({ ...subject, action: { kind: 'trash' } })
}

/** A former content follows its canvas or view spec to a new name. Under the old one it would pass for a version of another file. */
function besideOriginal(copy: NamedFile, renamed: ReadonlyMap<string, NamedFile>): NamedFile {
  const original = isFormerData(copy) ? originalPathOf(copy.path) : null
  const now = original === null ? undefined : renamed.get(addressOf({ ...copy, path: original }))
  if (original === null || now === undefined) return copy
  const label = copy.path.slice(splitDataEnding(original).stem.length)
  const path = splitDataEnding(now.path).stem + label
  return validatePath(path) === null ? { ...copy, source: now.source, path } : copy
}

/** Also looks for the change's file under the name that it got in the new group. */
function followNames(change: FileChange, renamed: ReadonlyMap<string, NamedFile>): FileChange {
  const { source, paths } = change
  const given = paths.flatMap((path) => renamed.get(addressOf({ source, path }))?.path ?? [])
  return { ...change, paths: [...paths, ...given] }
}

/**
 * In a group with the same history, carried additions keep their identity, because another holder may commit them too. For any other group
 * they become this device's own pending files. Returns what is left to bring.
 */
async function bringCarried(from: FilesFrom, to: FilesTo, since: Divergence): Promise<FilesFrom> {
  const { carriedFiles = [] } = from
  if (from.clusterId !== to.identity.clusterId && since.index === 0) {
    return {
      ...from,
      pendingFiles: [...from.pendingFiles, ...carriedFiles.map(({ file }) => file)],
    }
  }
  await to.attachments.pending.carried.adopt(carriedFiles)
  return from
}

/**
 * Returns a test for whether the group has a file under another source, because one side has mirrored a vault that the other has imported,
 * or both have imported it from folders with different names.
 */
function createCounterpartTest(
  from: FilesFrom,
  to: FilesTo,
  { newNotes, groupSources }: Divergence,
): (file: NamedFile) => boolean {
  const counterparts = new MirrorCounterparts(to.attachments.records())
  let linked: ReadonlySet<string> | undefined
  const isInSameVault = (file: NamedFile): boolean =>
    [...(groupSources?.get(file.source) ?? [])].some((source) => {
      const theirs = to.machine.state.files.get(fileKey({ ...file, source }))
      return theirs?.state === 'active' && theirs.hash === file.hash
    })
  return (file) => {
    if (counterparts.has(file)) return true
    if (newNotes === undefined) return false
    // One side's paths may begin with the top folder of a zip, or its vault has another name. Links in new notes might not find such a
    // file, so the files that they link to are brought anyway.
    if (!counterparts.hasApartFromTop(file) && !isInSameVault(file)) return false
    const pending = from.pendingFiles.map((each) => ({ ...each, ...placeholderMetadata }))
    linked ??= new Set(
      filesLinkedFrom(newNotes, [...shownFiles(from.state.files), ...pending]).map(fileKey),
    )
    return !linked.has(fileKey(file))
  }
}

/** Makes rename markers that preserve the files' former paths, except for paths that other files have in the new group. */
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

/** Spread this over a `NamedFile` that is in no table to get a `FileRecord`. */
export const placeholderMetadata = { state: 'active', client: '', at: '', changedAt: 0 } as const

/** The files that the group may lack. Those that it has deleted or renamed since the split are not among them, nor those with `settled` keys. */
function selectFiles(
  { clusterId, state, pendingFiles, replacements = [] }: FilesFrom,
  to: FilesTo,
  { index, indexMax = index, notes }: Divergence,
  settled: ReadonlySet<string>,
): readonly NamedFile[] {
  const isSameGroup = clusterId === to.identity.clusterId
  if (isSameGroup && index === 0) return pendingFiles
  const shown = shownFiles(state.files)
  const linked = new Set(isSameGroup ? [] : filesLinkedFrom(notes, shown))
  const replaced = new Set(isSameGroup ? [] : replacements.map(({ file }) => fileKey(file)))
  const { files, members } = to.machine.state
  const isKnown = (file: FileRecord): boolean => {
    const theirs = files.get(fileKey(file))
    const isNeeded = linked.has(file) || replaced.has(fileKey(file))
    if (theirs === undefined) return false
    // A restore gives the index of its backup to files that were pending, but their author is a new member.
    const wasShared = file.changedAt <= index && members.has(file.client)
    if (theirs.hash !== file.hash) return wasShared && !isNeeded
    if (theirs.state === 'purged' && linked.has(file)) return false
    const isSameAddition = theirs.client === file.client && theirs.at === file.at
    // A record changes with each command, so a later one than ours may follow from it.
    const isFollowed = isSameAddition && file.changedAt <= Math.min(indexMax, theirs.changedAt)
    const isDeleted = isSameAddition && theirs.state === 'purged'
    return file.changedAt <= index || file.state === theirs.state || isFollowed || isDeleted
  }
  const committed = shown.filter((file) => !settled.has(fileKey(file)) && !isKnown(file))
  return [...committed.map(toNamedFile), ...pendingFiles]
}
