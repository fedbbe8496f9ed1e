import { frontMatterOf, listUnder, textUnder } from '../../../src-shared/notes/front-matter.ts'
import { sortedTags } from '../../../src-shared/notes/replicated/apply.ts'
import { tagFault } from '../../../src-shared/notes/replicated/command-check.ts'
import { tagLengthMax, tagsMax } from '../../../src-shared/notes/replicated/limits.ts'

/** Metadata from a file's front matter. Read only once, at import. */
export interface FrontMatterFacts {
  readonly tags: readonly string[]
  /** ISO 8601 UTC; null if absent or ambiguous. */
  readonly createdAt: string | null
  readonly updatedAt: string | null
}

const createdKeys = ['created', 'createdat', 'created_at', 'date created', 'creation date', 'date']
const updatedKeys = [
  'updated',
  'updatedat',
  'updated_at',
  'modified',
  'date modified',
  'last modified',
  'last_modified',
  'lastmod',
]

export function factsIn(text: string): FrontMatterFacts {
  const matter = frontMatterOf(text)
  if (matter === null) return { tags: [], createdAt: null, updatedAt: null }
  const timeUnder = (keys: readonly string[]) => wallTimeOf(textUnder(matter, ...keys) ?? '')
  return {
    tags: asTags(listUnder(matter, 'tags', 'tag')),
    createdAt: timeUnder(createdKeys),
    updatedAt: timeUnder(updatedKeys),
  }
}

/** Zips without timestamps contain a date before this one. */
const earliestTime = '1980-01-02'

/**
 * A note's creation and edit times: from the front matter, else from the file's modification time, else absent. A file time
 * after `now` is ignored.
 */
export function datesOf(
  { createdAt, updatedAt }: FrontMatterFacts,
  { modifiedAt = '' }: { readonly modifiedAt?: string | undefined },
  now: string,
): { readonly createdAt?: string; readonly updatedAt?: string } {
  const fileTime = modifiedAt > earliestTime && modifiedAt <= now ? modifiedAt : null
  // Take the later time: a file's time may precede the creation date in its front matter, but an edit cannot.
  const edited =
    updatedAt ??
    [createdAt, fileTime]
      .filter((time) => time !== null)
      .sort()
      .at(-1)
  return edited === undefined ? {} : { createdAt: createdAt ?? edited, updatedAt: edited }
}

function asTags(written: readonly string[]): readonly string[] {
  const tags = written.map((tag) =>
    tag
      .replace(/^#+/, '')
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .trim()
      .slice(0, tagLengthMax)
      .trimEnd(),
  )
  return sortedTags(tags.filter((tag) => tagFault(tag) === null)).slice(0, tagsMax)
}

const timePattern =
  /^(\d{4}-\d{2}-\d{2})(?:(?:T|\s+)(\d{2}:\d{2})(:\d{2})?(\.\d+)?)?\s*(Z|UTC|[+-]\d{2}:?\d{2})?(?:\s+#.*)?$/i

/** Accepts only year-month-day (ISO 8601); other orders are ambiguous between countries. */
export function wallTimeOf(written: string): string | null {
  const [, day, minutes = '00:00', seconds = ':00', part = '', zone = ''] =
    timePattern.exec(written.trim()) ?? []
  if (day === undefined || !isDay(day)) return null
  const offset = zone.replace(/^(?:z|utc)$/i, 'Z').replace(/^([+-]\d{2})(\d{2})$/, '$1:$2')
  // A time without a zone is read as local time, as its author most likely meant it.
  const time = Date.parse(`${day}T${minutes}${seconds}${part.slice(0, 4)}${offset}`)
  return Number.isNaN(time) ? null : new Date(time).toISOString()
}

/** Needs a round trip, because Date.parse reads 30 February as a day in March. */
function isDay(written: string): boolean {
  const time = Date.parse(`${written}T00:00Z`)
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(written)
}
