import { ArrowDownUp } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useCommands } from '../../commands/commands.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { type Sort, sortLabels } from '../../notes/list-sort.ts'
import { isSearching } from '../../notes/search-state.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { compactRows } from './virtual-rows.ts'

/** Search results have an order of their own, which the menu shows during a search. */
export function SortButton() {
  const { menuItem } = useCommands()
  const browse = useBrowse()
  const isSearch = useSelected(browse, isSearching)
  const sort = useSelected(browse, (state) => (isSearching(state) ? state.searchSort : state.sort))
  const isReversed = useSelected(browse, (state) =>
    isSearching(state) ? state.isSearchReversed : state.isReversed,
  )
  const isCompact = useStore(compactRows)
  const isByRelevance = sort === 'relevance'
  const relevance = {
    ...menuItem('sort.relevance'),
    label: t('Relevance'),
    isChecked: isByRelevance,
  }
  const items: readonly MenuItem[] = [
    ...(isSearch ? [relevance] : []),
    ...(Object.keys(sortLabels) as Sort[]).map((key) => {
      return { label: t(sortLabels[key]), isChecked: key === sort, run: () => browse.sortBy(key) }
    }),
    {
      ...menuItem('sort.reverse'),
      label: t('Reverse order'),
      isOn: isReversed && !isByRelevance,
      isDisabled: isByRelevance,
      startsGroup: true,
    },
    { ...menuItem('view.compact'), label: t('Compact rows'), isOn: isCompact },
  ]
  return (
    <MenuButton label={t('Sort')} heading={t('Sort by')} items={items}>
      <ArrowDownUp size={16} aria-hidden />
    </MenuButton>
  )
}
