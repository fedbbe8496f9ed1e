/** Hides the notes outside some notebooks from a catalog, so that no link, count or error of a view can reach them. */

import type { NoteId } from '../../../src-shared/base/ids.ts'
import { allowsNote } from '../../core/requests/notebook-limit.ts'
import type { CatalogPorts } from './catalog.ts'

/** Attachments are in no notebook, so only the files of canvases and bases stay. */
export function limitedPorts(ports: CatalogPorts, notebooks: readonly string[]): CatalogPorts {
  const { notes, attachments } = ports
  const note = (id: NoteId) => {
    const found = notes.note(id)
    return allowsNote(notebooks, found) ? found : null
  }
  const ids = () => [...notes.ids()].filter((id) => note(id) !== null)
  return {
    ...ports,
    isTemporary: true,
    notes: { ...notes, note, ids },
    attachments: {
      names: attachments.names,
      dataFiles: attachments.dataFiles,
      records: () => ids().flatMap((id) => attachments.dataFiles.of(id) ?? []),
    },
  }
}
