import { type ComponentProps, useId } from 'react'
import { classes } from '../../ui/button.tsx'
import { first } from '../../ui/dialog.tsx'
import { rowForKey } from '../../ui/keys.ts'
import { useScrollIntoView } from '../../ui/use-scroll-into-view.ts'

type Props = ComponentProps<'div'>

/** The props of the list beside a version's text, and of its rows. The list keeps the focus and has the keys. */
export function useListbox(
  label: string,
  count: number,
  chosen: number,
  choose: (at: number) => void,
) {
  const id = useId()
  const chosenRow = useScrollIntoView<HTMLDivElement>(chosen)
  const list: Props = {
    ...first,
    role: 'listbox',
    'aria-label': label,
    'aria-activedescendant': count === 0 ? undefined : `${id}-${chosen}`,
    tabIndex: 0,
    className: 'versions',
    onKeyDown: (event) => {
      const next = rowForKey(event.key, chosen, count)
      if (next === undefined) return
      event.preventDefault()
      choose(next)
    },
  }
  const option = (at: number): Props => ({
    ref: at === chosen ? chosenRow : null,
    id: `${id}-${at}`,
    role: 'option',
    'aria-selected': at === chosen,
    className: classes('version', at === chosen && 'is-chosen'),
    onClick: () => choose(at),
  })
  return { list, option }
}
