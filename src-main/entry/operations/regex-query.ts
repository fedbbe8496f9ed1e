import { englishOf } from '../../../src-shared/i18n/fields.ts'
import { queryLengthMax } from '../../../src-shared/notes/query.ts'
import type { SearchRegex } from '../../../src-shared/notes/search-matches.ts'
import { ProblemError } from './problem.ts'

interface Query {
  readonly query: string | null
  readonly regex?: boolean | null | undefined
}

/** The query as a regular expression; null unless that is asked for. A query that is too long is left to its own check. */
export async function regexOf({ query, regex }: Query): Promise<SearchRegex | null> {
  if (!regex || !query || query.length > queryLengthMax) return null
  const { compileRegex } = await import('../../../src-shared/notes/search-regex.ts')
  const compiled = compileRegex(query)
  if (!compiled.ok) throw new ProblemError('malformed', englishOf(compiled.error))
  return compiled.value
}
