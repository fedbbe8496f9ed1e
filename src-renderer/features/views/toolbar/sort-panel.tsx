import { ArrowUp } from 'lucide-react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ValueType } from '../../../../src-shared/ipc/views.ts'
import {
  columnsIn,
  type Direction,
  groupIn,
  moveItem,
  type SortKey,
  setGroup,
  setSort,
  sortIn,
} from '../../../../src-shared/views/editing/view-changes.ts'
import { IconButton } from '../../../ui/button.tsx'
import { Action, Remove, Select } from './controls.tsx'
import type { PanelProps } from './panel-props.ts'
import { PropertySelect, useChoices } from './property-choices.tsx'

function directionsOf(type: ValueType): Readonly<Record<Direction, string>> {
  if (type === 'date' || type === 'datetime')
    return { ASC: t('Oldest first'), DESC: t('Newest first') }
  return { ASC: t('Ascending'), DESC: t('Descending') }
}

export function SortPanel(props: PanelProps) {
  const choices = useChoices(props)
  const keys = sortIn(props.view)
  const taken = keys.map(({ id }) => id)
  const set = (next: readonly SortKey[]) => props.actions.changeView(setSort(next))
  const offered = [...columnsIn(props.view, ['file.name']), ...choices.all.map(({ id }) => id)]
  const next = offered.find((id) => !taken.includes(id))
  return (
    <>
      {keys.length === 0 ? <p className="base-hint">{t('Sorted by name.')}</p> : null}
      {keys.map((key, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a row keeps the focus when its property changes
        <div key={at} className="base-row">
          <PropertySelect
            label={at === 0 ? t('Sort by') : t('Then by')}
            choices={choices}
            value={key.id}
            except={taken}
            isFocused={at === keys.length - 1}
            onChange={(id) => set(keys.with(at, { ...key, id }))}
          />
          <Select
            label={t('Direction')}
            options={directionsOf(choices.of(key.id).type)}
            value={key.direction}
            onChange={(direction) => set(keys.with(at, { ...key, direction }))}
          />
          {keys.length === 1 ? null : (
            <IconButton
              label={t('Move up')}
              disabled={at === 0}
              onClick={() => set(moveItem(keys, at, at - 1))}
            >
              <ArrowUp size={14} aria-hidden />
            </IconButton>
          )}
          <Remove label={t('Remove sort')} onClick={() => set(keys.toSpliced(at, 1))} />
        </div>
      ))}
      {next === undefined ? null : (
        <div className="base-actions">
          <Action
            label={t('Add sort')}
            onClick={() => set([...keys, { id: next, direction: 'ASC' }])}
          />
        </div>
      )}
    </>
  )
}

export function GroupPanel(props: PanelProps) {
  const choices = useChoices(props)
  const key = groupIn(props.view)
  const set = (next: SortKey | null) => props.actions.changeView(setGroup(next))
  return (
    <div className="base-row">
      <PropertySelect
        label={t('Group by')}
        choices={choices}
        value={key?.id ?? ''}
        first={{ id: '', title: t('No grouping') }}
        isFocused
        onChange={(id) => set(id === '' ? null : { direction: key?.direction ?? 'ASC', id })}
      />
      {key === null ? null : (
        <Select
          label={t('Direction')}
          options={directionsOf(choices.of(key.id).type)}
          value={key.direction}
          onChange={(direction) => set({ ...key, direction })}
        />
      )}
    </div>
  )
}
