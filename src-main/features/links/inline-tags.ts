/** The `#tags` in texts, for lists and searches. */

import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { uncutLengthMax } from '../../../src-shared/markdown/limits.ts'
import { tagUnion } from '../../../src-shared/notes/scope.ts'
import type { LinkIndex } from '../../core/link-index/link-index.ts'
import type { NoteReader } from '../../core/link-index/note-reader.ts'

interface Ports {
  readonly index: LinkIndex
  readonly notes: NoteReader
}

/** Whether a search may ask for a tag, and so must wait for the index. */
export function namesTag(query: string): boolean {
  return /tags?:|#/i.test(query)
}

/** The summaries with the current tags and `cut` of their texts. It waits for these notes only, and parses no text that can have neither. */
export async function withInlineTags(
  { index, notes }: Ports,
  summaries: readonly NoteSummary[],
): Promise<readonly NoteSummary[]> {
  const mayHaveTags = ({ id }: NoteSummary): boolean => {
    const text = notes.note(id)?.text ?? null
    return text === null || text.length > uncutLengthMax || /#[^\s#]/.test(text)
  }
  const requested = new Set(summaries.filter(mayHaveTags).map(({ id }) => id))
  if (requested.size > 0) await index.read([...requested])
  return summaries.map(({ inlineTags: _known, cut: _cut, ...known }) => {
    const text = requested.has(known.id) ? index.get(known.id)?.text : null
    const summary = { ...known, tags: tagUnion(known.tags, text?.propertyTags ?? []) }
    const inlineTags = text?.tags ?? []
    const cut = text?.cut ?? []
    return {
      ...summary,
      ...(inlineTags.length > 0 && { inlineTags }),
      ...(cut.length > 0 && { cut }),
    }
  })
}
