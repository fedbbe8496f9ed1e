import { ListFilter } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import { operatorLabels } from './search-completion.ts'

const examples: Readonly<Record<string, string>> = { '[': '[key:value]', 'line:(': 'line:(a b)' }

/** In the empty search field: what can be typed there. */
export function SearchOptions({ onChoose }: { readonly onChoose: (start: string) => void }) {
  const items = () =>
    (['title:', 'tag:', 'notebook:', '[', 'line:(', 'task-todo:'] as const).map((start) => ({
      label: start === '[' ? t('With a property') : t(operatorLabels[start]),
      keys: examples[start] ?? start,
      run: () => onChoose(start),
    }))
  return (
    <MenuButton label={t('Filters')} items={items}>
      <ListFilter size={14} aria-hidden />
    </MenuButton>
  )
}
