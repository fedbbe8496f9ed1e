/** Which of the sidebar's fixed entries this device shows. "All notes" and "Conflicts" cannot be hidden. */

import { t } from '../../../src-shared/i18n/translate.ts'
import { titleOf } from '../../notes/browse.ts'
import { undoAction, useNotices } from '../../ui/announce.ts'
import { Dialog, type DialogProps } from '../../ui/dialog.tsx'
import { Checkbox } from '../../ui/form.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { useStore } from '../../ui/store.ts'
import { createStoredList } from '../../ui/stored.ts'
import { pageRows } from './sidebar-pages.tsx'

interface Entry {
  /** Stored, so it never changes. */
  readonly id: string
  readonly label: string
}

const listEntry = (kind: 'pinned' | 'archive' | 'trash'): Entry => ({
  id: kind,
  label: titleOf({ kind }),
})

const entries: readonly Entry[] = [
  listEntry('pinned'),
  ...pageRows.map(({ command, label }) => ({ id: command, label })),
  listEntry('archive'),
  listEntry('trash'),
]

export const hiddenEntries = createStoredList(
  'quire.sidebar-hidden',
  (value) => typeof value === 'string',
)

function setHidden(id: string, isHidden: boolean): void {
  const others = hiddenEntries.get().filter((each) => each !== id)
  hiddenEntries.set(isHidden ? [...others, id] : others)
}

/** Returns a function that gives the menu item which hides an entry; none if it cannot be hidden. */
export function useHideItems(): (id: string) => readonly MenuItem[] {
  const notices = useNotices()
  const hide = ({ id, label }: Entry): void => {
    setHidden(id, true)
    notices.notify(
      t('“{name}” is hidden from the sidebar.', { name: label }),
      undoAction(() => setHidden(id, false)),
    )
  }
  return (id) =>
    entries
      .filter((entry) => entry.id === id)
      .map((entry) => ({ label: t('Hide from the sidebar'), run: () => hide(entry) }))
}

export function SidebarEntriesDialog({ onClose }: DialogProps) {
  const hidden = useStore(hiddenEntries)
  return (
    <Dialog title={t('Show in the sidebar')} onClose={onClose}>
      <div className="dialog-body sidebar-entries">
        {entries.map(({ id, label }) => (
          <Checkbox
            key={id}
            checked={!hidden.includes(id)}
            onChange={(isChecked) => setHidden(id, !isChecked)}
          >
            {label}
          </Checkbox>
        ))}
      </div>
    </Dialog>
  )
}
