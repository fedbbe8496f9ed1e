import { t } from '../../../src-shared/i18n/translate.ts'
import { useCall } from '../../bridge/use-call.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { Button } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'

/** Under a search without results: the nearest one that has some. */
export function SearchSuggestion() {
  const browse = useBrowse()
  const { resultQuery: query, filter: within } = useStore(browse)
  const { data: near } = useCall('notes/suggest', { query, within, dataNotes: true })
  return near === null ? null : (
    <Button variant="quiet" onClick={() => browse.search(near)}>
      {t('Did you mean “{query}”?', { query: near })}
    </Button>
  )
}
