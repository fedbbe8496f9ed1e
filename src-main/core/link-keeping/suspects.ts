/** Finds the notes whose links may have been redirected since the last round. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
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
  const fileKeys = contestedFileKeys(ports, earlier)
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
  for (const id of index.linkersWith(keys)) suspects.add(id)
  for (const id of fileKeys.size > 0 ? new Set(notes.ids()) : []) {
    const paths = filesOf(ports, id, () => notes.note(id)?.origin ?? null).flatMap(pathsOf)
    if (paths.some((path) => fileKeys.has(nameKeyOf(path)))) suspects.add(id)
    await slice()
  }
  return suspects
}

/** The earlier names of files that now find other files, or more, or fewer. */
function contestedFileKeys({ attachments }: KeepingPorts, earlier: NameView): ReadonlySet<string> {
  const keys = new Set<string>()
  const { names } = attachments
  const isSame = (one: FileRecord, other: FileRecord) =>
    fileKey(one) === fileKey(other) && (one.note ?? one.hash) === (other.note ?? other.hash)
  const paths = names === earlier.files ? [] : earlier.files.files.flatMap(pathsOf)
  for (const name of new Set(paths.map(fileNameOf))) {
    const before = earlier.files.withName(name)
    const now = names.withName(name)
    const isKept =
      before.length === now.length && now.every((file, at) => isSame(file, before[at] ?? file))
    if (!isKept) keys.add(nameKeyOf(name))
  }
  return keys
}
