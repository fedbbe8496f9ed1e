/** A target is a link's meaning in a form that outlasts changes of names, and holds no name. */
import { pushTo } from '../../../src-shared/basics/collections.ts'
import { dataKindOfPath, splitDataEnding } from '../../../src-shared/basics/data-kind.ts'
import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { withoutHashSuffix } from '../../../src-shared/files/choosing.ts'
import { type FileRecord, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import { type FormerName, isSamePath } from '../../../src-shared/links/note-names.ts'
import { notebookOfPath, splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { mirrorSource, originalField } from '../../logic/matching/mirrored-files.ts'
import type { Destination, Meaning } from './meanings.ts'
import type { KeepingPorts } from './ports.ts'

/** A note's id, or the first digits of the hashes of an attachment's address and of its content, with a dot between them. */
export type Target = string

const hashDigits = 12

export function targetOf(meaning: Meaning | undefined): Target | null {
  if (typeof meaning !== 'object') return meaning ?? null
  // A pending rename may yet be dropped.
  return fileTarget(meaning.beforeChanges ?? meaning)
}

export function fileTarget(file: Pick<NamedFile, 'source' | 'path' | 'hash'>): Target {
  return `${hashOfAddress(file)}.${file.hash.slice(0, hashDigits)}`
}

function hashOfAddress(file: Pick<NamedFile, 'source' | 'path'>): string {
  return textHash(fileKey(file)).slice(0, hashDigits)
}

function hasContentOf({ hash }: FileRecord, target: Target): boolean {
  return isSameContent(hash.slice(0, hashDigits), target)
}

export function isSameContent(one: Target, other: Target): boolean {
  return one.slice(-hashDigits) === other.slice(-hashDigits)
}

/** Whether a rewritten link's meaning `now` describes its file better: that has another address, or its content was replaced. */
export function isOutdated(target: Target, now: Target, { files }: FileNames): boolean {
  const isIt = (file: FileRecord) => file.state === 'active' && hasContentOf(file, target)
  return !isNoteId(target) && (isSameContent(now, target) || !files.some(isIt))
}

/** Whether a link with this meaning opens the target. */
export function opens(ports: KeepingPorts, meaning: Meaning | undefined, target: Target): boolean {
  if (meaning === undefined) return false
  if (isNoteId(target)) return meaning === target
  // The attachment may have become a canvas or a view spec that is a note.
  const file = typeof meaning === 'string' ? ports.attachments.dataFiles.of(meaning) : meaning
  if (file === null) return false
  if (hasContentOf(file, target)) return true
  const present = findFile(ports, target)
  return present !== undefined && fileKey(present) === fileKey(file)
}

/** Undefined: the target is a note in Trash, is gone, or has not arrived. */
export function destinationOf(ports: KeepingPorts, target: Target): Destination | undefined {
  if (!isNoteId(target)) return findFile(ports, target)
  const { index, notes, attachments } = ports
  // A mirror's duplicate is succeeded by the note that it was folded into.
  const chain = new Set([presentId(target, (id) => index.get(id) !== undefined)])
  for (const id of chain) {
    const names = index.names.get(id)
    if (names !== undefined) return attachments.dataFiles.of(id) ?? names
    const original = notes.note(id)?.fields[originalField]
    if (typeof original === 'string') chain.add(original)
  }
  return undefined
}

/** Of a target without a destination: it is a note in Trash or a deleted file, and not one that has yet to arrive. */
export function isDeleted({ notes, machine }: KeepingPorts, target: Target): boolean {
  if (isNoteId(target)) return notes.note(target) !== null
  return [...machine.state.files.values()].some((file) => hasContentOf(file, target))
}

/** Whether the user has merged the target into the note that the link opens now. That note then has all its paths, with their times, as former ones. */
export function isMergedInto(
  { index }: KeepingPorts,
  target: Target,
  now: Meaning | undefined,
): boolean {
  const merged = index.trashedNames.get(target)
  const into = typeof now === 'string' ? index.names.get(now) : undefined
  // Namesakes that one rename has moved share their last path and its time too, but not the times before.
  if (merged === undefined || into === undefined || isSamePath(into, merged)) return false
  const isRecorded = (path: FormerName) =>
    into.formerNames.some((former) => former.since === path.since && isSamePath(former, path))
  return [merged, ...merged.formerNames].every((path) => isSamePath(path, into) || isRecorded(path))
}

/** The newest note that a mirror has made of a file at this path. */
export function mirroredAt({ index, notes }: KeepingPorts, path: string): NoteId | undefined {
  const split = dataKindOfPath(path) === null ? splitNoteEnding : splitDataEnding
  const { stem, ending } = split(fileNameOf(path))
  const sharing = index.names.at({ folder: notebookOfPath(path) ?? '', name: stem }, ending)
  return sharing.findLast(
    ({ id, source }) => source === mirrorSource && notes.note(id)?.origin?.path === path,
  )?.id
}

/** The attachment today. Its own content counts first: another at its address is a replacement only if the content has no other name. */
function findFile(ports: KeepingPorts, target: Target): FileRecord | undefined {
  const [address = ''] = target.split('.')
  const files = filesByAddress(ports).get(address) ?? []
  const addressesOf = (file: FileRecord) =>
    committedPaths(file).map((path) => hashOfAddress({ ...file, path }))
  return (
    files.find((file) => hasContentOf(file, target)) ??
    files.find((file) => addressesOf(file)[0] === address) ??
    files.find((file) => addressesOf(file).includes(address))
  )
}

const committedPaths = (file: FileRecord): readonly string[] => pathsOf(file.beforeChanges ?? file)
const knownAddresses = new WeakMap<FileNames, ReadonlyMap<string, readonly FileRecord[]>>()

/** By the hash of each address that they have had, or have asked for: of two files that claim one, the later gets a suffix. */
function filesByAddress({ attachments }: KeepingPorts): ReadonlyMap<string, readonly FileRecord[]> {
  const known = knownAddresses.get(attachments.names)
  if (known !== undefined) return known
  const files = new Map<string, FileRecord[]>()
  for (const file of attachments.records()) {
    const paths = committedPaths(file).flatMap((path) => [path, withoutHashSuffix(path, file.hash)])
    for (const path of new Set(paths)) pushTo(files, hashOfAddress({ ...file, path }), file)
  }
  knownAddresses.set(attachments.names, files)
  return files
}

export function pathsOf({ path, formerPaths = [] }: FileRecord): readonly string[] {
  return [path, ...formerPaths]
}
