import { ArrowDownUp } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { type Sort, sortLabels } from '../../notes/list-sort.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import { useSelected } from '../../ui/store.ts'

export function SortButton() {
  const browse = useBrowse()
  const sort = useSelected(browse, (state) => state.sort)
  const items = (Object.keys(sortLabels) as Sort[]).map((key) => {
    return { label: t(sortLabels[key]), isChecked: key === sort, run: () => browse.sortBy(key) }
  })
  return (
    <MenuButton label={t('Sort')} heading={t('Sort by')} items={items}>
      <ArrowDownUp size={16} aria-hidden />
    </MenuButton>
  )
}
