import { Ellipsis } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useSelection } from '../../notes/selection.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { useMenuItems } from './context-menu.tsx'
import { useSearches } from './saved-searches.ts'

/** For touch screens, which have no Ctrl-click and no right click: selecting notes, and the menu of the list's sidebar row. */
export function ListMenu() {
  const browse = useBrowse()
  const searches = useSearches()
  const { isSelecting } = useSelection()
  const itemsAbout = useMenuItems()
  const items = (): readonly MenuItem[] => {
    const kind = searches.active() === undefined ? browse.get().filter.kind : 'search'
    const hasMenu = kind === 'notebook' || kind === 'tag' || kind === 'search'
    return [
      { label: t('Select notes'), run: () => isSelecting.set(true) },
      ...(hasMenu ? itemsAbout(kind) : []).map((item, at) =>
        at === 0 ? { ...item, startsGroup: true } : item,
      ),
    ]
  }
  return (
    <span className="list-menu">
      <MenuButton label={t('List actions')} items={items}>
        <Ellipsis size={17} aria-hidden />
      </MenuButton>
    </span>
  )
}
