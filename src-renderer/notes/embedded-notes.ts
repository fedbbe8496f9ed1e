/** Reads the notes that a note embeds, for its page and for its word count. */

import type { NoteId } from '../../src-shared/basics/ids.ts'
import { embeddedText } from '../../src-shared/links/embedded-text.ts'
import type { MarkdownLink } from '../../src-shared/markdown/links.ts'
import type { WindowBridge } from '../bridge/bridge.ts'
import { meansDrawing } from '../editor/preview/drawings.ts'

/** Deeper embeds, and those beyond the count, are shown as links. */
export const embedDepthMax = 4
export const embeddedNotesMax = 200

/** The note, or the part of it, that a link refers to. */
export async function findNote(
  bridge: Pick<WindowBridge, 'call'>,
  from: NoteId,
  { kind, path, heading, block }: MarkdownLink,
): Promise<{ readonly id: NoteId; readonly text: string; readonly title: string } | null> {
  const links = [{ form: kind === 'wiki' ? 'wiki' : 'markdown', name: path }] as const
  const [found] =
    path === '' ? [{ id: from, title: '' }] : await bridge.call('links/resolve', { from, links })
  if (!found) return null
  const { id, title } = found
  const text = await bridge.call('links/text', { id })
  if (text === null) return null
  const part = meansDrawing(text, { heading, block })
    ? text
    : embeddedText(text, { heading, block })
  return part === null ? null : { id, text: part, title }
}
