/** What the entries of the log mean for links, before they are applied. */
import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { Entry } from '../../consensus/raft/entry.ts'
import { type Decoded, decodeEntry } from '../../logic/replicated/command-codec.ts'

/** The notes that other devices' entries may move to Trash. A bundle does not show its commands until it is whole. */
export function maybeTrashedBy(entries: readonly Entry[], selfId: DeviceId): ReadonlySet<NoteId> {
  const ids = new Set<NoteId>()
  for (const decoded of entries.map(contentOf)) {
    if (decoded?.kind === 'bundle-part' && decoded.part.client !== selfId)
      ids.add(decoded.part.noteId)
    if (decoded?.kind === 'command' && decoded.command.kind === 'note.trash')
      ids.add(decoded.command.noteId)
  }
  return ids
}

function contentOf({ data }: Entry): Decoded | null {
  const decoded = data === null || data.length === 0 ? null : decodeEntry(data)
  return decoded?.ok ? decoded.value : null
}
