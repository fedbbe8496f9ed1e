import type { TextInfo } from '../../../src-shared/links/note-links.ts'

const none: readonly never[] = []
const noInfo: TextInfo = {
  links: none,
  tags: none,
  propertyTags: none,
  propertyNames: none,
  hasOpenTasks: false,
  hasBase: false,
  cut: none,
}

/** The part of a `TextInfo` that the index keeps for every note. Empty values are shared, to save memory. */
export function infoIn(facts: TextInfo | null): TextInfo {
  if (facts === null) return noInfo
  const { links, tags, propertyTags, propertyNames, hasOpenTasks, hasBase, cut } = facts
  if (
    links.length + tags.length + propertyNames.length + cut.length === 0 &&
    !hasOpenTasks &&
    !hasBase
  )
    return noInfo
  const orNone = <T>(list: readonly T[]) => (list.length === 0 ? none : list)
  return {
    links: orNone(links),
    tags: orNone(tags),
    propertyTags: orNone(propertyTags),
    propertyNames: orNone(propertyNames),
    hasOpenTasks,
    hasBase,
    cut: orNone(cut),
  }
}
