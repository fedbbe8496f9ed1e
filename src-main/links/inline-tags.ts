/** The `#tags` in texts, for lists and searches. */
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import type { LinkIndex } from './link-index.ts'
import type { NoteReader } from './note-reader.ts'

interface Ports {
  readonly index: LinkIndex
  readonly notes: NoteReader
}

/** Whether a search may ask for a tag, and so must wait for the index. */
export function namesTag(query: string): boolean {
  return /tags?:|#/i.test(query)
}

/** The summaries with their current inline tags. It waits for these notes only, and parses no text that cannot hold a tag. */
export async function withInlineTags(
  { index, notes }: Ports,
  summaries: readonly NoteSummary[],
): Promise<readonly NoteSummary[]> {
  const mayHaveTags = ({ id }: NoteSummary): boolean => {
    const text = notes.note(id)?.text ?? null
    return text === null || /#[^\s#]/.test(text)
  }
  const requested = new Set(summaries.filter(mayHaveTags).map(({ id }) => id))
  if (requested.size > 0) await index.read([...requested])
  return summaries.map(({ inlineTags: _known, ...summary }) => {
    const inlineTags = (requested.has(summary.id) && index.get(summary.id)?.text?.tags) || []
    return inlineTags.length === 0 ? summary : { ...summary, inlineTags }
  })
}
