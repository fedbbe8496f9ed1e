import { X } from 'lucide-react'
import type { RefObject } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { linkInValue } from '../../../../src-shared/markdown/front-matter-links.ts'
import { labelOf } from '../../../markdown/link-label.ts'
import { useTextHeight } from '../../../ui/use-text-height.ts'
import { type CellDraft, itemsOf } from './cell-draft.ts'

interface CellFieldProps {
  /** The field holds the text; `draft.text` only fills it at first. */
  readonly ref: RefObject<(HTMLInputElement & HTMLTextAreaElement) | null>
  readonly label: string
  readonly draft: CellDraft
  readonly onItems: (items: readonly string[]) => void
}

/** The field for a draft's type, in the look of the properties panel. */
export function CellField(props: CellFieldProps) {
  const { ref, label, draft } = props
  useTextHeight(ref)
  const shared = { ref, className: 'property-input', 'aria-label': label, defaultValue: draft.text }
  switch (draft.type) {
    case 'list':
      return <ItemsField {...props} />
    case 'date':
      return <input {...shared} type="date" max="9999-12-31" />
    case 'datetime':
      // One field for both would not tell its date while it has no time.
      return (
        <>
          <input {...shared} type="date" max="9999-12-31" defaultValue={draft.text.slice(0, 10)} />
          <input
            type="time"
            className="property-input"
            aria-label={t('Time')}
            defaultValue={draft.text.slice(11)}
          />
        </>
      )
    default:
      return (
        <textarea
          {...shared}
          rows={1}
          dir="auto"
          inputMode={draft.type === 'number' ? 'decimal' : 'text'}
          spellCheck={draft.type === 'text'}
        />
      )
  }
}

/** Chips and a field that adds one. A double click takes a chip back into the field, and so does ← for the last. */
function ItemsField({ ref, label, draft, onItems }: CellFieldProps) {
  const { items } = draft
  const without = (item: string, all = items) => all.filter((each) => each !== item)
  const takeBack = (item: string): void => {
    if (ref.current === null) return
    onItems(without(item, itemsOf({ ...draft, text: ref.current.value })))
    ref.current.value = item
  }
  return (
    <>
      {[...new Set(items)].map((item) => {
        const link = linkInValue(item)
        return (
          // biome-ignore lint/a11y/noStaticElementInteractions: the field has a key for it
          <span key={item} className="property-chip" onDoubleClick={() => takeBack(item)}>
            <span dir="auto">{link === null ? item : labelOf(link)}</span>
            <button
              type="button"
              className="property-chip-remove"
              tabIndex={-1}
              aria-label={t('Remove {item}', { item })}
              onClick={() => onItems(without(item))}
            >
              <X size={12} aria-hidden />
            </button>
          </span>
        )
      })}
      <input
        ref={ref}
        className="property-input property-adder"
        aria-label={t('Add to {property}', { property: label })}
        defaultValue={draft.text}
        dir="auto"
        onKeyDown={(event) => {
          const last = items.at(-1)
          if (event.repeat) return
          if (event.currentTarget.value !== '' || last === undefined) return
          if (event.key === 'Backspace') onItems(without(last))
          else if (event.key === 'ArrowLeft') takeBack(last)
          else return
          event.preventDefault()
        }}
      />
    </>
  )
}
