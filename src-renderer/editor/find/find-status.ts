/** What the find bar says about its query. */
import type { SearchQuery } from '@codemirror/search'
import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { patternMatchesMax } from './pattern-matches.ts'
import { isPatternMode, isSelected, patternResultOf } from './pattern-search.ts'
import { replacedCount } from './replaced-count.ts'

/** Counting stops here: users do not step through more matches. */
const countedMatchesMax = 999

export function patternProblem(view: EditorView): string | null {
  const result = patternResultOf(view)
  switch (result?.kind) {
    case 'invalid':
      return t('This isn’t a valid regular expression: {reason}', { reason: result.reason })
    case 'too-slow':
      return t('This pattern takes too long to match. Try a simpler one.')
    case 'too-many':
      return t('This pattern has more than {count, number} matches. Try a narrower one.', {
        count: patternMatchesMax,
      })
    case 'failed':
      return t('The search couldn’t be run.')
    default:
      return null
  }
}

/** "2 of 5"; without a match at the cursor "5 found". */
export function matchCountLabel(view: EditorView, query: SearchQuery): string {
  if (query.search === '' || !query.valid) return ''
  const replaced = view.state.field(replacedCount)
  if (replaced !== null) return t('{count, number} replaced', { count: replaced })
  const result = patternResultOf(view)
  const matches = result?.kind === 'matches' ? result.matches.values() : null
  const cursor = isPatternMode(view.state) ? matches : query.getCursor(view.state)
  if (cursor === null) return ''
  let total = 0
  let current = 0
  for (let match = cursor.next(); match.done !== true; match = cursor.next()) {
    total += 1
    if (isSelected(view.state, match.value)) current = total
    if (total > countedMatchesMax) return t('{count}+ matches', { count: countedMatchesMax })
  }
  if (total === 0) return t('No matches')
  return current === 0
    ? t('{count, plural, one {# match} other {# matches}}', { count: total })
    : t('{current} of {total}', { current, total })
}
