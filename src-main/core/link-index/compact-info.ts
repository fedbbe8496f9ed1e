import type { TextInfo } from '../../../src-shared/links/note-links.ts'
import type { TextFacts } from '../derived/derive-text.ts'

export interface IndexedText extends TextInfo, Pick<TextFacts, 'viewLinks'> {}

const none: readonly never[] = []
const noInfo: IndexedText = {
  viewLinks: none,
  links: none,
  tags: none,
  propertyTags: none,
  propertyNames: none,
  hasOpenTasks: false,
  hasBase: false,
  cut: none,
}

/** The part of a `TextInfo` that the index keeps for every note. Empty values are shared, to save memory. */
export function infoIn(facts: IndexedText | null): IndexedText {
  if (facts === null) return noInfo
  const { links, viewLinks, tags, propertyTags, propertyNames, hasOpenTasks, hasBase, cut } = facts
  if (
    links.length + viewLinks.length + tags.length + propertyNames.length + cut.length === 0 &&
    !hasOpenTasks &&
    !hasBase
  )
    return noInfo
  const orNone = <T>(list: readonly T[]) => (list.length === 0 ? none : list)
  return {
    links: orNone(links),
    viewLinks: orNone(viewLinks),
    tags: orNone(tags),
    propertyTags: orNone(propertyTags),
    propertyNames: orNone(propertyNames),
    hasOpenTasks,
    hasBase,
    cut: orNone(cut),
  }
}

/** Also compares what was cut. Null: a text that is not read yet. */
export function hasSameTags(one: TextInfo | null, other: TextInfo): boolean {
  const tagsIn = ({ tags, propertyTags, cut }: TextInfo) =>
    JSON.stringify([tags, propertyTags, cut])
  return tagsIn(one ?? noInfo) === tagsIn(other)
}
