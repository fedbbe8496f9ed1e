import { t } from '../../src-shared/i18n/translate.ts'
import { escapeBidi } from './bidi.ts'
import './suggestion-list.css'

interface SuggestionListProps<Option> {
  /** An option's id is this and its index. */
  readonly id: string
  readonly options: readonly Option[]
  readonly active: number
  readonly detailOf?: (option: Option) => string | undefined
  readonly onChoose: (option: Option) => void
}

/** The list under a field, which keeps the focus and handles the keys. */
export function SuggestionList<Option extends { readonly label: string }>(
  props: SuggestionListProps<Option>,
) {
  const { id, options, active, detailOf, onChoose } = props
  return (
    <div id={id} className="suggestions" role="listbox" aria-label={t('Suggestions')}>
      {options.map((option, index) => (
        <div
          // biome-ignore lint/suspicious/noArrayIndexKey: labels may repeat, and a row has no state.
          key={index}
          id={id + index}
          role="option"
          tabIndex={-1}
          aria-selected={index === active}
          onMouseDown={(event) => {
            event.preventDefault()
            onChoose(option)
          }}
        >
          {escapeBidi(option.label)}
          {detailOf?.(option) ? (
            <span className="suggestion-detail"> {detailOf(option)}</span>
          ) : null}
        </div>
      ))}
    </div>
  )
}
