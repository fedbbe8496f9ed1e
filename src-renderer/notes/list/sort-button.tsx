import { ArrowDownUp } from 'lucide-react'
import { useCallback, useState } from 'react'
import { IconButton } from '../../ui/button.tsx'
import { Menu } from '../../ui/menu.tsx'
import { useSelected } from '../../ui/store.ts'
import { useNotes } from '../notes.ts'
import { isSort, sortLabels } from './list-sort.ts'

export function SortButton() {
  const { browse } = useNotes()
  const sort = useSelected(browse, (state) => state.sort)
  const [at, setAt] = useState<{ readonly x: number; readonly y: number } | null>(null)
  const close = useCallback(() => setAt(null), [])
  const items = Object.entries(sortLabels).map(([key, label]) => {
    return { key, label, keys: null, isChecked: key === sort }
  })
  return (
    <>
      <IconButton
        label="Sort"
        aria-haspopup="menu"
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect()
          setAt({ x: left, y: bottom + 4 })
        }}
      >
        <ArrowDownUp size={16} aria-hidden />
      </IconButton>
      {at === null ? null : (
        <Menu
          label="Sort by"
          at={at}
          items={items}
          onChoose={(key) => isSort(key) && browse.sortBy(key)}
          onClose={close}
        />
      )}
    </>
  )
}
