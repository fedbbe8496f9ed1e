/** Renames the tags in a text: `#tags`, and those of the `tags` property. */

import type { Edit } from '../markdown/edits.ts'
import { noteLinksMax } from '../markdown/limits.ts'
import { eachTag, tagsOf } from '../markdown/tags.ts'
import { isUnderTag } from '../notes/scope.ts'
import { tagsPropertyEdits } from '../notes/tags-property-edits.ts'
import { eachTagSite, type LinkRewrite } from './link-repair.ts'

/** Whether `#name` is a tag, all of it. */
export function isInlineTag(name: string): boolean {
  return tagsOf(`#${name}`)[0]?.name === name
}

/**
 * Renames the tag `from` and those nested in it. Also lists the tags that read like a renamed one already, so that an undo can
 * tell them apart. It lists the first `noteLinksMax`, so an undo leaves any further ones renamed.
 */
export function planTagRename(text: string, from: string, to: string): readonly LinkRewrite[] {
  const plan: LinkRewrite[] = []
  for (const { written: before, around } of eachTagSite(text)) {
    const [, name] = before
    const isRenamed = isUnderTag(name, from)
    if (!isRenamed && !isUnderTag(name, to)) continue
    const after = renameInlineTag(name, from, to)
    plan.push({ before, after: ['tag', after, null], target: null, around })
    if (plan.length === noteLinksMax) break
  }
  return plan
}

/** Renames the tags of the `tags` property, and with `withInline` those in the text. */
export function retaggingEdits(
  text: string,
  renamed: (tag: string) => string,
  withInline: boolean,
): readonly Edit[] {
  const inline = eachTag(withInline ? text : '')
    .filter(({ name }) => renamed(name) !== name)
    .map(({ name, from, to }) => ({ from: from + 1, to, insert: renamed(name) }))
    .toArray()
  return [...tagsPropertyEdits(text, renamed), ...inline]
}

export function renameInlineTag(tag: string, from: string, to: string): string {
  const nested = tag.split('/').slice(from.split('/').length)
  return isUnderTag(tag, from) ? [to, ...nested].join('/') : tag
}

/** Applies each rewrite to one tag, in order. Tags beyond those that the plan lists stay. */
export function tagEdits(text: string, plan: readonly LinkRewrite[]): readonly Edit[] {
  const waiting = [...plan]
  return eachTag(text)
    .flatMap(({ name, from, to }) => {
      const at = waiting.findIndex(({ before }) => before[1] === name)
      const after = at < 0 ? name : (waiting.splice(at, 1)[0]?.after[1] ?? name)
      return after === name ? [] : [{ from: from + 1, to, insert: after }]
    })
    .toArray()
}
