/** Renames the `#tags` in a text. */

import { tagsOf } from '../markdown/tags.ts'
import { isUnderTag } from '../notes/scope.ts'
import { type LinkRewrite, tagSitesOf } from './link-repair.ts'

/** Whether `#name` is a tag, all of it. */
export function isInlineTag(name: string): boolean {
  return tagsOf(`#${name}`)[0]?.name === name
}

/**
 * Renames the tag `from` and those nested in it. Also lists the tags that read like a renamed one already, so that an undo can
 * tell them apart.
 */
export function planTagRename(text: string, from: string, to: string): readonly LinkRewrite[] {
  const depth = from.split('/').length
  return tagSitesOf(text).flatMap(({ written: before, around }): LinkRewrite | [] => {
    const [, name] = before
    const isRenamed = isUnderTag(name, from)
    if (!isRenamed && !isUnderTag(name, to)) return []
    const after = isRenamed ? [to, ...name.split('/').slice(depth)].join('/') : name
    return { before, after: ['tag', after, null], target: null, around }
  })
}
