import { ListFilter } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { MenuButton } from '../../ui/menu-button.tsx'

/** In the empty search field: what can be typed there. */
export function SearchOptions({ onChoose }: { readonly onChoose: (start: string) => void }) {
  const options = (): readonly (readonly [start: string, label: string])[] => [
    ['title:', t('In the title')],
    ['tag:', t('With a tag')],
    ['notebook:', t('In a notebook')],
    ['[', t('With a property')],
    ['line:(', t('Words on one line')],
    ['task-todo:', t('In an open task')],
  ]
  const examples: Readonly<Record<string, string>> = { '[': '[key:value]', 'line:(': 'line:(a b)' }
  const items = () =>
    options().map(([start, label]) => {
      return { label, keys: examples[start] ?? start, run: () => onChoose(start) }
    })
  return (
    <MenuButton label={t('Filters')} items={items}>
      <ListFilter size={14} aria-hidden />
    </MenuButton>
  )
}
