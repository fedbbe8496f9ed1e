/**
 * Notes that have one path, as when each was made on a device that did not know of the other. Links with that name open only one of
 * them. Which one a link was written for is not stored, so the user is told, and no link is rewritten.
 */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { SharedName } from '../../../src-shared/ipc/links.ts'
import { spellPath } from '../../../src-shared/links/link-spelling.ts'
import { pathOf } from '../../../src-shared/links/note-names.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import { linkingNotes, resolveTarget, wikiTargetOf } from '../../core/link-index/link-queries.ts'

const withDataNotes = { dataNotes: true }

/** Null: the note has its path alone, or nothing links to the note that this path opens. */
export async function findSharedName(index: LinkIndex, id: NoteId): Promise<SharedName | null> {
  await index.waitForNames()
  const note = index.names.get(id)
  if (note === undefined || note.name === '') return null
  // The links of each import find its own notes first.
  const sharing = index.names.at(note, note.ending).filter(({ source }) => source === note.source)
  if (sharing.length < 2) return null
  const path = `/${spellPath('wiki', pathOf(note))}${note.ending}`
  const opened = resolveTarget(index, note, { form: 'wiki', name: path }, withDataNotes)
  if (opened === undefined) return null
  const link = wikiTargetOf(index, note, note)
  await index.read()
  if (linkingNotes(index, opened, withDataNotes).length === 0) return null
  const other = opened === id ? sharing.find((each) => each.id !== id)?.id : opened
  return other === undefined ? null : { opened, other, link }
}
