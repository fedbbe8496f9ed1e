import { ArrowDownUp } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { isSort, sortLabels } from '../../notes/list-sort.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import { useSelected } from '../../ui/store.ts'

export function SortButton() {
  const browse = useBrowse()
  const sort = useSelected(browse, (state) => state.sort)
  const items = Object.entries(sortLabels).map(([key, label]) => {
    return { key, label: t(label), keys: null, isChecked: key === sort }
  })
  return (
    <MenuButton
      label={t('Sort')}
      heading={t('Sort by')}
      items={items}
      onChoose={(key) => isSort(key) && browse.sortBy(key)}
    >
      <ArrowDownUp size={16} aria-hidden />
    </MenuButton>
  )
}
