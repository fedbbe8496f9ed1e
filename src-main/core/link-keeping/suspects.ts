/** Finds the notes whose links may have been redirected since the last round. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import { filesOf } from '../attachments/linked-files.ts'
import {
  indexedNames,
  isMove,
  isNameChange,
  keysOfNotes,
  mayRedirect,
  nameKeyOf,
} from './name-changes.ts'
import type { NameView } from './name-view.ts'
import type { KeepingPorts } from './ports.ts'
import { pathsOf } from './targets.ts'

/** `earlier`: the names before. The present ones must be current. It waits for the link index only if a name is shared or lost. */
export async function findSuspects(ports: KeepingPorts, earlier: NameView): Promise<Set<NoteId>> {
  const { index, notes } = ports
  const suspects = new Set<NoteId>()
  const fileKeys = contestedFileKeys(earlier.files, ports.attachments.names)
  const keys = new Set(fileKeys)
  const slice = ports.slices()
  for (const [id, before] of earlier.notes) {
    const now = indexedNames(index, id)
    await slice()
    if (!isNameChange(before, now)) continue
    if (before?.trashed || isMove(before, now)) suspects.add(id)
    if (mayRedirect(index, before, now)) for (const key of keysOfNotes(before, now)) keys.add(key)
  }
  if (keys.size > 0) await index.read()
  for (const id of index.namersWith(keys)) suspects.add(id)
  for (const id of fileKeys.size > 0 ? new Set(notes.ids()) : []) {
    const paths = filesOf(ports, id, () => notes.note(id)?.origin ?? null).flatMap(pathsOf)
    if (paths.some((path) => fileKeys.has(nameKeyOf(path)))) suspects.add(id)
    await slice()
  }
  return suspects
}

/** The earlier names of files that now find other files, or more, or fewer. */
function contestedFileKeys(earlier: FileNames, names: FileNames): ReadonlySet<string> {
  if (names === earlier) return new Set()
  const before = claimsIn(earlier)
  const now = claimsIn(names)
  const changed = [...before, ...now].filter(([claim]) => !before.has(claim) || !now.has(claim))
  const known = new Set(before.values())
  return new Set(changed.map(([, key]) => key).filter((key) => known.has(key)))
}

/** Each present and former path with the file that it finds, and its key. */
function claimsIn({ files }: FileNames): ReadonlyMap<string, string> {
  const claimOf = (file: FileRecord, path: string) =>
    `${addressOf(file)} ${file.note ?? file.hash} ${path}`
  return new Map(
    files.flatMap((file) => pathsOf(file).map((path) => [claimOf(file, path), nameKeyOf(path)])),
  )
}
