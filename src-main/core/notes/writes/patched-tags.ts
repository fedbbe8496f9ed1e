/**
 * Remembers which tags a script's PATCH wrote into the `tags` property. The script may hold the text from before, and its PUT must not
 * take them off again. The record is a note field, which every release replicates without knowing it. It holds a short hash of each
 * name, because the names of `tagsMax` tags would not fit into a field.
 */

import type { FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { folded } from '../../../../src-shared/notes/scope.ts'
import type { NoteDraft } from '../../../logic/edits/draft.ts'

const field = 'patchedTags'
const hashLength = 8

function hashOf(tag: string): string {
  return textHash(folded(tag)).slice(0, hashLength)
}

/** Those of the note's own tags that a PATCH added. */
export function patchedTags({ tags, fields }: NoteDraft): readonly string[] {
  const recorded = fields[field]
  if (typeof recorded !== 'string') return []
  const hashes = recorded.split(' ')
  return tags.filter((tag) => hashes.includes(hashOf(tag)))
}

export function patchedTagsRecord(tags: readonly string[]): FieldSetting {
  return { field, value: [...new Set(tags.map(hashOf))].join(' ') || null }
}
