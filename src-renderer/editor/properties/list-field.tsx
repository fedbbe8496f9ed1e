import { X } from 'lucide-react'
import { type KeyboardEvent, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { addItem, removeItem, setItem } from '../../../src-shared/properties/property-edits.ts'
import type { Property, Scalar } from '../../../src-shared/properties/property-model.ts'
import { isWindowBlur } from '../../session/drafts/field-draft.ts'
import type { EditError } from './panel-actions.ts'
import type { FieldProps } from './scalar-fields.tsx'
import { usePropertyDraft } from './use-property-draft.ts'
import { ValueLink } from './value-link.tsx'

function itemsOf({ value }: Property): readonly Scalar[] {
  return value.kind === 'list' ? value.items : []
}

/** A list's items as chips, and a field that adds one. A double click on a chip edits it, and so does F2. */
export function ListField({ view, property, edit }: FieldProps) {
  const items = itemsOf(property)
  const { readOnly } = view.state
  const adder = useRef<HTMLInputElement>(null)
  const [edited, setEdited] = useState<{ index: number; text: string } | null>(null)

  /** The item is sought by its text: another device may have moved it. */
  const change = (index: number, old: string, text: string): EditError =>
    edit((all, now) => {
      const item = [itemsOf(now)[index], ...itemsOf(now)].find((each) => each?.text === old)
      if (item === undefined)
        return text === '' ? t('“{name}” was removed.', { name: old }) : addItem(all, now, text)
      return text === '' ? removeItem(all, now, item) : setItem(all, now, item, text)
    })
  const list = { kind: 'property-items', name: property.name } as const
  const added = usePropertyDraft(view, { ...list, replaced: [] }, '', (text) =>
    text === '' ? null : edit((all, now) => addItem(all, now, text)),
  )
  const old = edited?.text ?? ''
  const changed = usePropertyDraft(view, { ...list, replaced: [old] }, old, (text) => {
    const error = change(edited?.index ?? 0, old, text)
    if (error === null) setEdited(null)
    return error
  })
  const adderKeys = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key, currentTarget: field } = event
    const last = items.at(-1)
    if (key === 'Enter' && field.value.trim() !== '') void added.commit()
    else if (key === 'Escape') return added.discard()
    else if (field.value !== '' || last === undefined) return
    else if (key === 'Backspace' && !event.repeat) change(items.length - 1, last.text, '')
    else if (key === 'ArrowLeft') setEdited(edited ?? { index: items.length - 1, text: last.text })
    else return
    event.preventDefault()
  }
  const editor = edited && (
    <input
      key="edited"
      className="property-input property-item-input"
      aria-label={t('Item in {property}', { property: property.name })}
      {...changed.input}
      // biome-ignore lint/a11y/noAutofocus: the user has just asked for the field
      autoFocus
      onBlur={(event) => {
        if (!isWindowBlur(event) && changed.commit() === null) setEdited(null)
      }}
      onKeyDown={(event) => {
        if (!['Enter', 'Escape'].includes(event.key)) return
        if (event.key === 'Escape') changed.discard()
        event.preventDefault()
        adder.current?.focus()
      }}
    />
  )
  const chips = items.map(({ text }, index) => (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the chip's buttons
    <span
      // biome-ignore lint/suspicious/noArrayIndexKey: items may be equal, and hold no state
      key={index}
      className="property-chip"
      onDoubleClick={() => readOnly || setEdited(edited ?? { index, text })}
      onKeyDown={(event) => {
        if (event.key !== 'F2') return
        event.preventDefault() // or the note would be renamed
        setEdited(edited ?? { index, text })
      }}
    >
      <ValueLink view={view} text={text} isTag={property.name.toLowerCase() === 'tags'} />
      {readOnly ? null : (
        <button
          type="button"
          className="property-chip-remove"
          aria-label={t('Remove {item}', { item: text })}
          onClick={() => {
            adder.current?.focus()
            change(index, text, '')
          }}
        >
          <X size={12} aria-hidden />
        </button>
      )}
    </span>
  ))
  return (
    <>
      {edited === null ? chips : chips.toSpliced(edited.index, 1, editor ?? <span />)}
      {readOnly && added.text === null ? null : (
        <input
          ref={adder}
          className="property-input property-adder"
          aria-label={t('Add to {property}', { property: property.name })}
          placeholder={items.length === 0 ? t('Empty') : undefined}
          dir="auto"
          enterKeyHint="done"
          data-stop
          onKeyDown={adderKeys}
          {...added.input}
          onBlur={(event) => isWindowBlur(event) || added.commit()}
        />
      )}
    </>
  )
}
