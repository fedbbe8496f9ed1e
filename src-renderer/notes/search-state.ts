/** What the search field asks for. */
import { hasQuery } from '../../src-shared/notes/query.ts'

export interface Search {
  readonly query: string
  /** The query is one regular expression. */
  readonly isRegex?: boolean | undefined
}

/** The query as it is sent. In a regular expression, the spaces at the ends count. */
export function soughtIn({ query, isRegex }: Search): string {
  return isRegex ? query : query.trim()
}

/** False for an empty or incomplete query. */
export function isSearching({ query, isRegex }: Search): boolean {
  return isRegex ? query !== '' : hasQuery(query)
}
