import { useMemo } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ValueType, ViewRequest } from '../../../../src-shared/ipc/views.ts'
import { displayNameIn } from '../../../../src-shared/views/editing/view-changes.ts'
import { fieldsIn, keysOf } from '../../../../src-shared/views/editing/yaml-data.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { Options } from '../../../ui/form.tsx'
import { type Choice, fileChoices, usualTitle } from '../column-titles.ts'
import type { PanelProps } from './panel-props.ts'

export interface Choices {
  readonly all: readonly Choice[]
  /** Also for an id that no note uses. */
  of(id: string): Choice
}

/**
 * A file's fields, the view spec's formulas, and the properties that notes use, the most frequent first: in the rows of `request`, if
 * given.
 */
export function useChoices(
  { spec, result }: Pick<PanelProps, 'spec' | 'result'>,
  request: ViewRequest | null = null,
): Choices {
  const caching = request === null ? { gcTime: Number.POSITIVE_INFINITY } : {}
  const { data: used } = useCall('views/properties', request, caching)
  const columns = result?.columns
  return useMemo(() => {
    const choice = (id: string, type?: ValueType): Choice => ({
      id,
      title: escapeBidi(displayNameIn(spec, id) || usualTitle(id)),
      type: type ?? columns?.find((column) => column.id === id)?.type ?? 'text',
    })
    const all = [
      ...keysOf(fieldsIn(spec.formulas)).map((name) => choice(`formula.${name}`)),
      ...(used ?? []).map(({ name, type }) => choice(`note.${name}`, type)),
      ...fileChoices.map(({ id, type }) => choice(id, type)),
    ]
    const byId = new Map(all.map((each) => [each.id, each]))
    return { all, of: (id) => byId.get(id) ?? choice(id) }
  }, [spec, used, columns])
}

interface PropertySelectProps {
  readonly label: string
  readonly choices: Choices
  readonly value: string
  /** An option before the properties. */
  readonly first?: { readonly id: string; readonly title: string }
  readonly except?: readonly string[]
  /** Takes the focus when it appears. */
  readonly isFocused?: boolean
  readonly onChange: (id: string) => void
}

export function PropertySelect(props: PropertySelectProps) {
  const { label, choices, value, first, except = [], isFocused, onChange } = props
  const isListed = value === first?.id || choices.all.some(({ id }) => id === value)
  const all = isListed ? choices.all : [...choices.all, choices.of(value)]
  const groups = { 'file.': t('File'), 'formula.': t('Formulas'), 'note.': t('Properties') }
  return (
    <select
      className="base-field"
      aria-label={label}
      // biome-ignore lint/a11y/noAutofocus: the user has just added this row
      autoFocus={isFocused}
      data-first={isFocused ? '' : undefined}
      value={value}
      onChange={({ target }) => onChange(target.value)}
    >
      {first === undefined ? null : <option value={first.id}>{first.title}</option>}
      {Object.entries(groups).map(([prefix, title]) => {
        const options = all
          .filter(({ id }) => id.startsWith(prefix) && (id === value || !except.includes(id)))
          .sort((a, b) => (prefix === 'file.' ? 0 : a.title.localeCompare(b.title)))
        return options.length === 0 ? null : (
          <optgroup key={prefix} label={title}>
            <Options of={options.map(({ id, title }) => [id, title])} />
          </optgroup>
        )
      })}
    </select>
  )
}
