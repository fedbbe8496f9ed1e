import { ArrowDownUp } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { hasQuery } from '../../../src-shared/notes/query.ts'
import { useCommands } from '../../commands/commands.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { type Sort, sortLabels } from '../../notes/list-sort.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { compactRows } from './virtual-rows.ts'

export function SortButton() {
  const { menuItem } = useCommands()
  const browse = useBrowse()
  const sort = useSelected(browse, (state) => state.sort)
  const isReversed = useSelected(browse, (state) => state.isReversed)
  const isCompact = useStore(compactRows)
  // Search results have an order of their own.
  const isSearch = useSelected(browse, (state) => hasQuery(state.query))
  const items: readonly MenuItem[] = [
    ...(isSearch ? [{ label: t('Relevance'), isChecked: true, run: () => undefined }] : []),
    ...(Object.keys(sortLabels) as Sort[]).map((key) => {
      return {
        label: t(sortLabels[key]),
        isChecked: !isSearch && key === sort,
        isDisabled: isSearch,
        run: () => browse.sortBy(key),
      }
    }),
    {
      ...menuItem('sort.reverse'),
      label: t('Reverse order'),
      isOn: !isSearch && isReversed,
      isDisabled: isSearch,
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
