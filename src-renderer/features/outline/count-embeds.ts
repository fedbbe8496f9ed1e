/** Counts the words of the notes that a note embeds: the same that its printed page includes. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import { foundLink } from '../../markdown/file-links.ts'
import { embedDepthMax, embeddedNotesMax, findNote } from '../../notes/embedded-notes.ts'
import { textOf } from '../../session/difference.ts'
import { countDocument } from './count-words.ts'

export interface EmbeddedCount {
  readonly words: number
  /** The notes that were read. */
  readonly notes: ReadonlySet<NoteId>
}

/** `embeds` are those of the note's `text`. The count is incomplete once `signal` is aborted. */
export async function countEmbeds(
  bridge: Pick<WindowBridge, 'call'>,
  note: { readonly id: NoteId; readonly text: string; readonly embeds: readonly MarkdownLink[] },
  signal: AbortSignal,
): Promise<EmbeddedCount> {
  const notes = new Set<NoteId>()
  let words = 0
  let embedded = 0
  // The loop also visits what it adds. `chain` has the note's text, and those that embed it.
  const queue = [{ id: note.id, embeds: note.embeds, chain: [note.text] }]
  for (const { id, embeds, chain } of queue) {
    if (chain.length > embedDepthMax) break
    for (const link of embeds) {
      if (signal.aborted || embedded >= embeddedNotesMax) break
      const [file] = await bridge.call('files/look', { note: id, links: [foundLink(link).link] })
      if (file) continue
      embedded++
      const other = await findNote(bridge, id, link)
      if (other === null || isDrawing(other.text) || chain.includes(other.text)) continue
      notes.add(other.id)
      const counts = await countDocument(textOf(other.text), signal)
      words += counts?.words ?? 0
      queue.push({ id: other.id, embeds: counts?.embeds ?? [], chain: [...chain, other.text] })
    }
  }
  return { words, notes }
}
