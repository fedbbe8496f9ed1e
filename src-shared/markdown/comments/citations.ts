/** Finds the footnotes and link definitions that are there only for comments. */
import type { Tree } from '@lezer/common'
import { type Label, labelsOf } from '../labels.ts'
import type { Span } from '../span.ts'
import { isCovered } from '../span-search.ts'
import { labelKey } from '../syntax/whole-text.ts'

/** The text of an HTML comment is not parsed, so any brackets count that are neither a definition nor a link with an address. */
const citation = /\[((?:[^[\]\\]|\\.){1,999})\](?!\(|:(?<=(?:^|%%|<!--)[ \t>]{0,8}\[\1\]:))/gms

/**
 * The definitions that the comments cite, directly or through others, and that nothing else does. `labels` are those outside the
 * comments. A definition that nobody cites is none of them, and neither are those that it cites.
 */
export function citedOnlyBy(
  comments: readonly string[],
  labels: readonly Label[],
): readonly Label[] {
  const definitions = labels.filter(({ isDefinition }) => isDefinition)
  const byKey = Map.groupBy(definitions, ({ key }) => key)
  const withFurther = (keys: readonly string[]): ReadonlySet<string> => {
    const reached = new Set(keys)
    for (const key of reached) {
      const inner = byKey.get(key)?.flatMap((definition) => definition.inner) ?? []
      for (const label of inner) if (!label.isDefinition) reached.add(label.key)
    }
    return reached
  }
  const cited = withFurther(
    comments.flatMap((comment) =>
      Array.from(comment.matchAll(citation), ([, name = '']) => labelKey(name)),
    ),
  )
  const doubtful = definitions.filter(({ key }) => cited.has(key))
  const theirs = new Set(doubtful.flatMap(({ inner }) => inner))
  const uses = labels.filter((label) => !label.isDefinition && !theirs.has(label))
  const needed = withFurther(uses.map(({ key }) => key))
  // One that stands within another goes with it.
  const unneeded = doubtful.filter(({ key }) => !needed.has(key))
  const nested = new Set(unneeded.flatMap(({ inner }) => inner))
  return unneeded.filter((definition) => !nested.has(definition))
}

/** The definitions of the footnotes that only these comments cite, in a text that still has the comments. */
export function footnotesOfComments(
  text: string,
  tree: Tree,
  comments: readonly Span[],
): readonly Label[] {
  const citing = comments
    .map(({ from, to }) => text.slice(from, to))
    .filter((each) => each.includes('[^'))
  if (citing.length === 0) return []
  const outside = labelsOf(text, tree).filter(({ from }) => !isCovered(comments, from))
  return citedOnlyBy(citing, outside).filter(({ name }) => name.startsWith('^'))
}
