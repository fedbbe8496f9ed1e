/** Identifies the note of each new or changed file: by its record, and otherwise with the matcher. */

import { posix } from 'node:path'
import { pushTo } from '../../../src-shared/basics/collections.ts'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { foldCase } from '../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { matchFiles } from '../../logic/matching/match-files.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { comparedWords, differsBy, isVersion } from '../../logic/matching/resemblance.ts'
import { Evidence, type Suspect } from './evidence.ts'
import { hashesOf, type Identified, type NoteFile } from './note-files.ts'
import type { Records } from './records.ts'
import type { Difference } from './scanner.ts'
import type { Session } from './session.ts'

interface Candidate extends Suspect {
  /** Where its record expects its file. */
  readonly recordedPath: string | undefined
  /** A file at one of these does not move the note, which has left it in Quire. */
  readonly ownPaths: readonly string[]
}

/** A file that cannot be identified yet is left out. */
export async function identify(
  session: Session,
  files: readonly NoteFile[],
  differences: readonly Difference[],
): Promise<readonly Identified[]> {
  const { records } = session
  const ownerOf = (path: string) => records.contents.get(path)?.noteId ?? null
  // Whoever has renamed or trashed the note in Quire may take its name for free already.
  const isLeft = ({ path }: NoteFile) => session.layout.noteAt(path) !== ownerOf(path)
  const inodes = new Map(differences.map(({ path }) => [path, records.contents.get(path)?.inode]))
  const gone = new Set(differences.flatMap(({ path, file }) => (file === null ? [path] : [])))
  // After `mv a b`, what is being written to `a` decides whether `b` is a backup or the note.
  const undecided = new Set(
    differences.flatMap(({ path, file, isSettled }) =>
      file === null || isSettled ? [] : (inodes.get(path) ?? []),
    ),
  )
  // A file that waits may have taken the place of another, which then waits too. The loop sees what it adds.
  const pathsByInode = new Map(files.map(({ path, inode }) => [inode, path]))
  for (const inode of undecided) {
    const displaced = inodes.get(pathsByInode.get(inode) ?? '')
    if (displaced) undecided.add(displaced)
  }
  const recordedInodes = new Map(differences.map(({ path }) => [inodes.get(path) ?? '', path]))
  const formerOwners = formerOwnersOf(records, files)
  const evidence = new Evidence(session, files, differences)
  const edited: Identified[] = []
  const unknown: NoteFile[] = []
  /** Files that are most like a former note of their path, and whether they resemble its present one at all. */
  const likeFormer = new Map<NoteFile, boolean>()
  for (const file of files) {
    const { path, inode, hash } = file
    if (inode !== null && undecided.has(inode)) continue
    const noteId = ownerOf(path)
    const isKnownContent = records.contents.get(path)?.hash === hash
    const isFromElsewhere = (recordedInodes.get(inode ?? path) ?? path) !== path
    const isEmptied = file.size === 0 && inode !== null && inodes.get(path) === inode
    if (noteId === null || isFromElsewhere || (await evidence.isSuccessor(file))) {
      unknown.push(file)
      continue
    }
    const similar =
      isKnownContent || isEmptied ? [noteId] : await similarAtPath(session, file, formerOwners)
    if (similar[0] === noteId)
      edited.push({ file, noteId, movedFrom: null, isKnownContent, isGuessed: isLeft(file) })
    else {
      unknown.push(file)
      if (similar.length > 0 && !(await evidence.isUnwritten(path)))
        likeFormer.set(file, similar.includes(noteId))
    }
  }
  if (unknown.length === 0) return edited
  for (const { path } of unknown) gone.add(path)
  // A file that was overwritten in place has not moved.
  const inPlace = new Set(
    unknown.filter(({ path, inode }) => inodes.get(path) === inode).map(({ path }) => path),
  )
  const inodeOf = (path: string) => (inPlace.has(path) ? null : (inodes.get(path) ?? null))
  const candidates = await candidatesFor(session, unknown, gone, inodeOf, formerOwners)
  const placed = new Set<NoteId>()
  const match = async (some: readonly NoteFile[], isFromOtherMirror: boolean) => {
    const notes = candidates.filter((note) => note.isFromOtherMirror === isFromOtherMirror)
    return [...(await matchByKind(some, notes, evidence))].map(([file, note]): Identified => {
      const movedFrom = placed.has(note.id) ? null : movedFromOf(session, file, note)
      placed.add(note.id)
      const isKnownContent = file.hashes.some((hash) => note.hashes.includes(hash))
      const isSure =
        isKnownContent || (file.inode !== null && file.inode === note.inode) || !note.stamp
      const isGuessed = ownerOf(file.path) === note.id ? likeFormer.has(file) : !isSure
      return { file, noteId: note.id, movedFrom, isKnownContent, isGuessed }
    })
  }
  // [I10] A file stays with its own note, also if another mirror's note of it has arrived. Those two are then folded.
  const matched = await match(unknown, false)
  const moved = new Set(
    matched.flatMap(({ noteId, movedFrom }) => (movedFrom === null ? [] : noteId)),
  )
  const lastingOwnerOf = (file: NoteFile) =>
    moved.has(ownerOf(file.path)) || likeFormer.get(file) === false ? null : ownerOf(file.path)
  const ownerless = without(unknown, matched).filter((file) => lastingOwnerOf(file) === null)
  const found = [...matched, ...(await match(ownerless, true))]
  const others = without(unknown, found).map((file) => {
    const noteId = lastingOwnerOf(file)
    const isRewritten = noteId !== null
    const isGuessed = likeFormer.has(file) || isLeft(file)
    return { file, noteId, movedFrom: null, isKnownContent: false, isRewritten, isGuessed }
  })
  return [...edited, ...found, ...others]
}

function without(files: readonly NoteFile[], found: readonly Identified[]): readonly NoteFile[] {
  const identified = new Set(found.map(({ file }) => file))
  return files.filter((file) => !identified.has(file))
}

/** A note never changes its kind, so a file that gets another ending is another note. */
async function matchByKind(
  files: readonly NoteFile[],
  notes: readonly Candidate[],
  evidence: Evidence,
): Promise<ReadonlyMap<NoteFile, Candidate>> {
  const matches = new Map<NoteFile, Candidate>()
  for (const kind of new Set(files.map(({ path }) => dataKindOfPath(path)))) {
    const matched = await matchFiles(
      files.filter(({ path }) => dataKindOfPath(path) === kind),
      notes.filter(({ paths: [path = ''] }) => dataKindOfPath(path) === kind),
      (file, note) => evidence.mayBe(file, note),
    )
    for (const [file, note] of matched) matches.set(file, note)
  }
  return matches
}

/** The notes that once had each file's path, in any spelling: many disks ignore case. */
type FormerOwners = ReadonlyMap<string, ReadonlySet<NoteId>>

function formerOwnersOf({ pasts }: Records, files: readonly NoteFile[]): FormerOwners {
  const byKey = new Map(files.map(({ path }) => [foldCase(path), new Set<NoteId>()]))
  for (const [path, past] of files.length === 0 ? [] : pasts)
    for (const { noteId } of past) if (noteId !== null) byKey.get(foldCase(path))?.add(noteId)
  return new Map(files.map(({ path }) => [path, byKey.get(foldCase(path)) ?? new Set()]))
}

/** The notes that have or had the file's path, and a version that it resembles. The closest comes first. */
async function similarAtPath(
  { records }: Session,
  file: NoteFile,
  formerOwners: FormerOwners,
): Promise<readonly NoteId[]> {
  const words = comparedWords(await file.text())
  const ids = new Set(
    [records.contents.get(file.path)?.noteId ?? [], ...(formerOwners.get(file.path) ?? [])].flat(),
  )
  const distances = new Map<NoteId, number>()
  for (const id of ids) {
    for (const { base } of (await records.entriesOf(id)).toReversed()) {
      const version = comparedWords(base?.text ?? '')
      if (!isVersion(version, words)) continue
      if (ids.size === 1) return [id]
      distances.set(id, Math.min(distances.get(id) ?? 1, differsBy(version, words)))
    }
  }
  return [...distances].sort(([, a], [, b]) => a - b).map(([id]) => id)
}

/** The notes whose file is gone, that have none yet, or that had one of these paths. */
async function candidatesFor(
  session: Session,
  files: readonly NoteFile[],
  gone: ReadonlySet<string>,
  inodeOf: (path: string) => string | null,
  formerOwners: FormerOwners,
): Promise<readonly Candidate[]> {
  const { records, layout, notes } = session
  const recorded = new Map<NoteId, string>()
  for (const [path, { noteId }] of records.contents)
    if (noteId !== null && (!recorded.has(noteId) || layout.notePaths.get(noteId) === path))
      recorded.set(noteId, path)
  // Of a note's copies, the one that is gone may have moved.
  for (const path of gone) {
    const id = layout.noteAt(path)
    if (id !== undefined && records.contents.get(path)?.noteId === id) recorded.set(id, path)
  }
  const formerPaths = new Map<NoteId, string[]>()
  for (const { path } of files)
    for (const id of formerOwners.get(path) ?? []) pushTo(formerPaths, id, path)
  const ids = new Set([
    ...[...gone].flatMap((path) => records.contents.get(path)?.noteId ?? []),
    ...formerPaths.keys(),
    ...[...layout.notePaths.keys()].filter((id) => !recorded.has(id)),
  ])
  const sources = layout.sourcesAmong(
    new Set([...records.contents.keys(), ...files.map(({ path }) => path)]),
  )
  const candidates: Candidate[] = []
  for (const id of [...ids].filter(notes.exists)) {
    await session.pause()
    const recordedPath = recorded.get(id)
    const path = layout.notePaths.get(id)
    const note = await notes.read(id)
    const entries = records
      .pathsOf(id)
      .flatMap((at) => [records.contents.get(at), ...(records.pasts.get(at) ?? [])])
    const paths = [
      ...new Set(
        [recordedPath ?? path ?? [], records.pathsOf(id), formerPaths.get(id) ?? []].flat(),
      ),
    ]
    // An imported note's first file is known by its origin.
    const origin = entries.length === 0 ? (note?.origin ?? null) : null
    const texts = note === null ? [] : [note.body, layout.textOf(path ?? '', note).text]
    const hadFile = entries.length > 0 || (origin !== null && sources.has(origin.imported.source))
    // Between the two steps of a rename in Quire, a similar file elsewhere is still a copy.
    const pasts = records.pathsOf(id).flatMap((at) => records.pasts.get(at) ?? [])
    const latest = pasts.filter(({ noteId }) => noteId === id).sort((a, b) => b.until - a.until)[0]
    const isGone =
      recordedPath === undefined ? path !== undefined && !latest?.isRemoved : gone.has(recordedPath)
    const last = records.contents.get(recordedPath ?? '') ?? latest
    const isImported = origin !== null && origin.imported.source !== mirrorSource
    const originHashes = origin === null ? [] : [origin.imported.text]
    const latestHashes = [
      ...(last === undefined ? [] : [last.hash]),
      ...texts.flatMap((text) => hashesOf(text, [...paths, origin?.path ?? ''])),
      ...(isImported ? originHashes : []),
    ]
    candidates.push({
      id,
      recordedPath,
      paths,
      ownPaths: note && origin && !notes.isInDestination(note) ? [...paths, origin.path] : paths,
      originPath: origin?.path ?? null,
      inode: inodeOf(recordedPath ?? ''),
      file: !isGone ? 'present' : hadFile ? 'gone' : 'none',
      stamp: last?.stamp,
      isImported,
      isFromOtherMirror: origin !== null && !isImported && !notes.folding.isFoundHere(id),
      latestHashes,
      hashes: [
        ...entries.flatMap((entry) => (entry?.noteId === id ? entry.hash : [])),
        ...latestHashes,
        ...originHashes,
      ],
      versions: async () => [
        ...(await records.entriesOf(id)).flatMap(({ base }) => base?.text ?? []),
        ...[
          (await notes.read(id))?.body ?? [],
          (origin && (await notes.importedText(id, origin))) ?? [],
        ].flat(),
      ],
    })
  }
  return candidates
}

/** Null if the file does not move its note: it is at the note's path, or at an old one. */
function movedFromOf(session: Session, { path, title }: NoteFile, note: Candidate): string | null {
  if (note.file === 'present') return null
  if (note.recordedPath !== undefined) return note.recordedPath === path ? null : note.recordedPath
  const [from = path] = note.paths
  if (note.ownPaths.some((own) => own.normalize() === path.normalize())) return null
  // A file keeps its name when its first line changes, so that name is no new title.
  return session.layout.isNamedBy(note.id, title)
    ? posix.join(folderOf(from), fileNameOf(path))
    : from
}
