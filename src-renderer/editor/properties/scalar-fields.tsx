/** The fields for single values. Each key goes to the note at once; a field holds no text that the note lacks. */

import type { EditorView } from '@codemirror/view'
import { Pencil } from 'lucide-react'
import { useLayoutEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import {
  isNumeral,
  type Style,
  setText,
  styleOf,
} from '../../../src-shared/properties/property-edits.ts'
import {
  type Property,
  type PropertyType,
  typeOf,
} from '../../../src-shared/properties/property-model.ts'
import { calendarDate, clockTime } from '../../ui/time.ts'
import { editedNumber, isAmbiguousNumber, withPoint } from '../../ui/typed-number.ts'
import type { EditProperty } from './panel-actions.ts'
import { isLink, ValueLink } from './value-link.tsx'

export interface FieldProps {
  readonly view: EditorView
  readonly property: Property
  readonly type: PropertyType
  readonly edit: EditProperty
}

function textOf({ value }: Property): string {
  return value.kind === 'scalar' ? value.scalar.text : ''
}

/** Shows what undo or another device has made of the value, and keeps the caret beside its words. */
function showText(field: HTMLTextAreaElement, text: string): void {
  const { value, selectionStart, selectionEnd } = field
  if (value.trim() === text.trim()) return
  let same = 0
  while (same < value.length && value[same] === text[same]) same++
  const move = (at: number) => (at <= same ? at : Math.max(same, at + text.length - value.length))
  field.value = text
  if (document.activeElement === field) {
    field.setSelectionRange(move(selectionStart), move(selectionEnd))
  }
}

/** A field for numbers takes the decimal mark of the window's language. */
function writtenFor(typed: string, type: PropertyType): string {
  const text = typed.trim()
  return type === 'number' && isNumeral(withPoint(text)) ? withPoint(text) : text
}

/** A number that has become a text because of its separators, such as `1,200`. */
function isMistypedNumber(text: string): boolean {
  const isGrouped = /^[-+]?[1-9]\d{0,2}(?:[.,]\d{3})+(?:[.,]\d+)?$/.test(text)
  return isGrouped && (isAmbiguousNumber(text) || !isNumeral(text))
}

export function TextField({ view, property, type: usual, edit }: FieldProps) {
  const text = textOf(property)
  const [isCorrecting, setCorrecting] = useState(false)
  const type = isCorrecting ? 'number' : usual
  const isNumber = type === 'number' && typeOf(property) === 'number'
  const field = useRef<HTMLTextAreaElement>(null)
  /** As it was when the field got the focus, so that quotes which a half-typed text needs do not stay. */
  const style = useRef<Style>('plain')
  const isComposing = useRef(false)
  const [isEditing, setEditing] = useState(false)
  useLayoutEffect(() => {
    const { current } = field
    const isAsTyped = isEditing && writtenFor(current?.value ?? '', type) === text
    if (current !== null && !isComposing.current && !isAsTyped)
      showText(current, isNumber ? editedNumber(text) : text)
    if (isEditing) current?.focus()
  }, [text, type, isNumber, isEditing])
  const { readOnly } = view.state
  if (!isEditing && isLink(text)) {
    return (
      <>
        <ValueLink view={view} text={text} />
        {readOnly ? null : (
          <button
            type="button"
            className="property-edit"
            aria-label={t('Edit {property}', { property: property.name })}
            data-stop
            onClick={() => setEditing(true)}
          >
            <Pencil size={13} aria-hidden />
          </button>
        )}
      </>
    )
  }
  const write = (typed: string): void => {
    // As a number, `01234` would lose its zero, and `1.200` might be another than was meant.
    const staysText = /^0\d+$/.test(typed.trim()) || isAmbiguousNumber(typed.trim())
    const how = staysText && style.current === 'loose' ? 'plain' : style.current
    edit((all, now) => setText(all, now, writtenFor(typed, type), how), true)
  }
  return (
    <textarea
      ref={field}
      className="property-input"
      aria-label={property.name}
      placeholder={t('Empty')}
      inputMode={type === 'number' ? 'decimal' : 'text'}
      rows={1}
      dir="auto"
      spellCheck={isEditing && type === 'text'}
      readOnly={readOnly}
      data-stop
      onFocus={() => {
        style.current = isMistypedNumber(text) ? 'loose' : styleOf(property)
        setCorrecting(isMistypedNumber(text))
        setEditing(true)
      }}
      onBlur={() => {
        setEditing(false)
        setCorrecting(false)
      }}
      onCompositionStart={() => {
        isComposing.current = true
      }}
      onCompositionEnd={() => {
        isComposing.current = false
      }}
      onInput={({ currentTarget }) => write(currentTarget.value)}
    />
  )
}

export function DateField({ view, property, type, edit }: FieldProps) {
  const text = textOf(property)
  const field = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => {
    if (field.current !== null && field.current.value !== text) field.current.value = text
  }, [text])
  const write = ({ value, validity }: HTMLInputElement): void => {
    // A date that is half typed is not written, and does not clear the old one.
    if (!validity.badInput) edit((all, now) => setText(all, now, value, styleOf(now)), true)
  }
  // The browser's field follows the system's language, in which 09/12 may be another day. It is shown only for editing.
  const local = type === 'date' ? `${text}T00:00` : text
  const written = `${calendarDate(local)} ${type === 'date' ? '' : clockTime(local)}`.trim()
  return (
    <>
      <input
        ref={field}
        type={type === 'date' ? 'date' : 'datetime-local'}
        max={type === 'date' ? '9999-12-31' : '9999-12-31T23:59'}
        className="property-input"
        aria-label={property.name}
        readOnly={view.state.readOnly}
        data-stop
        onInput={({ currentTarget }) => write(currentTarget)}
        onBlur={({ currentTarget }) => {
          currentTarget.value = text
        }}
      />
      {written === '' ? null : (
        <span className="property-date" aria-hidden>
          {written}
        </span>
      )}
    </>
  )
}

export function CheckboxField({ view, property, edit }: FieldProps) {
  const isChecked = textOf(property).toLowerCase() === 'true'
  return (
    <input
      type="checkbox"
      className="md-checkbox"
      aria-label={property.name}
      checked={isChecked}
      disabled={view.state.readOnly}
      data-stop
      onChange={() => edit((all, now) => setText(all, now, String(!isChecked), 'loose'))}
    />
  )
}
