/**
 * Two offline devices may create one note, such as today's, from a template. Their texts can differ (in the time, or because the
 * template was edited), but neither holds the user's words, so the later creation is dropped.
 *
 * The mark is a hash of the text and not a flag: the field stays on the note, and when that note is created again in another
 * group, its text has words in it that must be kept.
 */
import type { CreateNote } from '../../../src-shared/notes/replicated/command.ts'
import type { FieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'

/** The fields that mark a creation whose text is nothing but a template. */
export function templateMark(body: string): FieldMap {
  return { template: sha256Hex(body).slice(0, 32) }
}

export function isBareTemplate({ fields, body }: CreateNote): boolean {
  return fields.template !== undefined && fields.template === templateMark(body).template
}
