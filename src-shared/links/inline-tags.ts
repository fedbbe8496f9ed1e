/** Renames the tags in a text: `#tags`, and those of the `tags` property. */

import type { Edit } from '../markdown/edits.ts'
import { tagsOf } from '../markdown/tags.ts'
import { isUnderTag } from '../notes/scope.ts'
import { tagsPropertyEdits } from '../notes/tags-property-edits.ts'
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
  return tagSitesOf(text).flatMap(({ written: before, around }): LinkRewrite | [] => {
    const [, name] = before
    const isRenamed = isUnderTag(name, from)
    if (!isRenamed && !isUnderTag(name, to)) return []
    const after = renameInlineTag(name, from, to)
    return { before, after: ['tag', after, null], target: null, around }
  })
}

/** Renames the tags of the `tags` property, and with `withInline` those in the text. */
export function retaggingEdits(
  text: string,
  renamed: (tag: string) => string,
  withInline: boolean,
): readonly Edit[] {
  const inline = (withInline ? tagsOf(text) : []).filter(({ name }) => renamed(name) !== name)
  return [
    ...tagsPropertyEdits(text, renamed),
    ...inline.map(({ name, from, to }) => ({ from: from + 1, to, insert: renamed(name) })),
  ]
}

export function renameInlineTag(tag: string, from: string, to: string): string {
  const nested = tag.split('/').slice(from.split('/').length)
  return isUnderTag(tag, from) ? [to, ...nested].join('/') : tag
}

/** Applies each rewrite to one tag, in order. Tags beyond those that the plan lists stay. */
export function tagEdits(text: string, plan: readonly LinkRewrite[]): readonly Edit[] {
  const waiting = [...plan]
  return tagsOf(text).flatMap(({ name, from, to }) => {
    const at = waiting.findIndex(({ before }) => before[1] === name)
    const after = at < 0 ? name : (waiting.splice(at, 1)[0]?.after[1] ?? name)
    return after === name ? [] : { from: from + 1, to, insert: after }
  })
}
