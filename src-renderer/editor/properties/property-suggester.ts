import { searchForm } from '../../../src-shared/links/name-ranking.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import { type Suggester, suggestionsMax } from './suggestions.tsx'

/** Notes, tags, and the names and values that other properties have. */
export function propertySuggester(bridge: Pick<WindowBridge, 'call'>): Suggester {
  return {
    notes: async (query, from) => {
      const request = { query, limit: suggestionsMax, ...(from === null ? {} : { from }) }
      const found = (await bridge.call('links/names', request)).filter(({ link }) => link !== '')
      const byLink = new Map(
        found.map(({ title, link }) => [link, { label: title, text: `[[${link}]]` }]),
      )
      return [...byLink.values()]
    },
    names: () => bridge.call('links/property-names', null),
    values: (name, except) => bridge.call('links/property-values', { name, except }),
    tags: async (query) => {
      const requested = searchForm(query.replace(/^#/, ''))
      return (await bridge.call('links/tags', { dataNotes: true }))
        .filter(({ tag }) => searchForm(tag).includes(requested))
        .toSorted((a, b) => b.count - a.count)
        .slice(0, suggestionsMax)
        .map(({ tag }) => ({ label: tag, text: tag }))
    },
  }
}
