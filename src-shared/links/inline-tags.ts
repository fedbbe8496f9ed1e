/** Renames the `#tags` in a text. */

import type { Edit } from '../markdown/edits.ts'
import { tagsOf } from '../markdown/tags.ts'
import { isUnderTag } from '../notes/scope.ts'

/** Whether `#name` is a tag, all of it. */
export function isInlineTag(name: string): boolean {
  return tagsOf(`#${name}`)[0]?.name === name
}

/** A tag as it was written, and what became of it. */
export type TagRewrite = readonly [before: string, after: string]

/**
 * Renames the tag `from` and those nested in it. Also lists the tags that read like a renamed one already, so that an undo can
 * tell them apart.
 */
export function planTagRename(text: string, from: string, to: string): readonly TagRewrite[] {
  const depth = from.split('/').length
  return tagsOf(text).flatMap(({ name }): TagRewrite[] => {
    if (isUnderTag(name, from)) return [[name, [to, ...name.split('/').slice(depth)].join('/')]]
    return isUnderTag(name, to) ? [[name, name]] : []
  })
}

export function tagEdits(text: string, plan: readonly TagRewrite[]): readonly Edit[] {
  const waiting = [...plan]
  return tagsOf(text).flatMap(({ name, from, to }) => {
    const at = waiting.findIndex(([before]) => before === name)
    const after = at < 0 ? name : (waiting.splice(at, 1)[0]?.[1] ?? name)
    return after === name ? [] : { from: from + 1, to, insert: after }
  })
}
