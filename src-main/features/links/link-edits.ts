/** Edits that create a link, or the block id that a link needs. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { paragraphsOf } from '../../../src-shared/links/anchors.ts'
import {
  markdownOfDocument,
  withMarkdownEdits,
  withTextEdits,
} from '../../core/notes/writes/replacements.ts'
import { notNow, type Result } from '../../core/requests/errors.ts'
import { dataKindOfDocument } from '../../logic/edits/document.ts'
import { linkableAmong, type Mention, mentionEdits } from './backlinks.ts'
import type { Links } from './links.ts'

/** Turns a mention into a link. */
export async function linkMention({ index, write }: Links, mention: Mention): Result<unknown> {
  await index.waitForNames()
  return write(mention.note, (document, at) => {
    const all = mentionEdits(index, markdownOfDocument(document), mention)
    const edits = linkableAmong(all, dataKindOfDocument(document), document.text)
    return edits.length === 0 ? fail(mentionChanged) : withMarkdownEdits(document, edits, at)
  })
}

/** Gives the paragraph with this source text a block id, so that a link can lead to it. */
export function nameBlock(
  { write }: Links,
  id: NoteId,
  paragraph: string,
  block: string,
): Result<unknown> {
  return write(id, (document, at) => {
    const found = paragraphsOf(document.text).find(({ source }) => source === paragraph)
    if (found === undefined || dataKindOfDocument(document) !== null) return fail(mentionChanged)
    return withTextEdits(document, [{ from: found.to, to: found.to, insert: ` ^${block}` }], at)
  })
}

const mentionChanged = notNow(
  message('link.text-gone', 'The note has changed, and this text is no longer in it.'),
)
