/** The fields for single values. A typed value goes to the note when the field is left, so that `1` never stands for `15`. */

import type { EditorView } from '@codemirror/view'
import { Pencil } from 'lucide-react'
import { useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isNumeral, type Style } from '../../../src-shared/markdown/yaml/scalar-source.ts'
import { setText, styleOf } from '../../../src-shared/properties/property-edits.ts'
import {
  type Property,
  type PropertyType,
  typeOf,
} from '../../../src-shared/properties/property-model.ts'
import { isWindowBlur } from '../../session/drafts/field-draft.ts'
import { calendarDate, clockTime } from '../../ui/time.ts'
import { editedNumber, isAmbiguousNumber, withPoint } from '../../ui/typed-number.ts'
import { useTextHeight } from '../../ui/use-text-height.ts'
import type { EditError, EditProperty } from './panel-actions.ts'
import { usePropertyDraft, withBothChanges } from './use-property-draft.ts'
import { isLink, ValueLink } from './value-link.tsx'

export interface FieldProps {
  readonly view: EditorView
  readonly property: Property
  readonly type: PropertyType
  readonly edit: EditProperty
  /** Shows a message below the panel. */
  readonly report: (message: string) => void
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
function toWrittenForm(typed: string, type: PropertyType): string {
  const text = typed.trim()
  return type === 'number' && isNumeral(withPoint(text)) ? withPoint(text) : text
}

/** A number that has become a text because of its separators, such as `1,200`. */
function isMistypedNumber(text: string): boolean {
  const isGrouped = /^[-+]?[1-9]\d{0,2}(?:[.,]\d{3})+(?:[.,]\d+)?$/.test(text)
  return isGrouped && (isAmbiguousNumber(text) || !isNumeral(text))
}

/** Refuses if another device has made a list or a map of the value meanwhile. */
function writeScalar(edit: EditProperty, text: string, style: Style): EditError {
  return edit((all, now) =>
    now.value.kind === 'scalar' || now.value.kind === 'empty'
      ? setText(all, now, text, style)
      : t('“{property}” has changed since, so it was kept.', { property: now.name }),
  )
}

export function TextField({ view, property, type: usual, edit, report }: FieldProps) {
  const text = textOf(property)
  const [isCorrecting, setCorrecting] = useState(false)
  const type = isCorrecting ? 'number' : usual
  const isNumber = type === 'number' && typeOf(property) === 'number'
  const field = useRef<HTMLTextAreaElement>(null)
  const [isComposing, setComposing] = useState(false)
  const [isEditing, setEditing] = useState(false)
  const { name } = property
  const shown = isNumber ? editedNumber(text) : text
  /** The value that the draft was typed on. */
  const base = useRef(shown)
  const write = (typed: string): EditError => {
    const style = isMistypedNumber(text) ? 'loose' : styleOf(property)
    // As a number, `01234` would lose its zero, and `1.200` might be another than was meant.
    const staysText = /^0\d+$/.test(typed) || isAmbiguousNumber(typed)
    const how = staysText && style === 'loose' ? 'plain' : style
    const error = writeScalar(edit, toWrittenForm(typed, type), how)
    if (error === null && base.current !== shown) {
      report(
        t('“{property}” was changed to “{text}” meanwhile. Your edit has replaced that.', {
          property: name,
          text: shown,
        }),
      )
    }
    return error
  }
  const draft = usePropertyDraft(
    view,
    { kind: 'property-value', name, type: type === 'number' || text === '' ? 'number' : 'text' },
    shown,
    write,
  )
  const follow = useEffectEvent((value: string, typed: string | null): void => {
    if (field.current === null || (typed !== null && value === base.current)) return
    const next = typed === null ? value : withBothChanges(base.current, value, typed)
    if (next === null) return
    base.current = value
    showText(field.current, next)
    if (typed !== null) draft.type(next)
  })
  useLayoutEffect(() => {
    if (!isComposing) follow(shown, draft.text)
    if (isEditing) field.current?.focus()
  }, [shown, draft.text, isComposing, isEditing])
  useTextHeight(field)
  const { readOnly } = view.state
  if (!isEditing && draft.text === null && isLink(text)) {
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
      readOnly={readOnly && draft.text === null}
      data-stop
      onFocus={() => {
        setCorrecting(isMistypedNumber(text))
        setEditing(true)
      }}
      data-draft={draft.input['data-draft']}
      onKeyDown={({ key }) => {
        if (key === 'Escape') draft.discard()
      }}
      onBlur={(event) => {
        if (isWindowBlur(event)) return
        void draft.commit()
        setEditing(false)
        setCorrecting(false)
      }}
      onCompositionStart={() => setComposing(true)}
      onCompositionEnd={() => setComposing(false)}
      onInput={draft.input.onInput}
    />
  )
}

export function DateField({ view, property, type, edit }: FieldProps) {
  const text = textOf(property)
  const field = useRef<HTMLInputElement>(null)
  const target = { kind: 'property-value', name: property.name, type: 'text' } as const
  const draft = usePropertyDraft(view, target, text, (typed) =>
    // The field makes 0024 of a year that is half typed.
    typed.startsWith('00')
      ? t('The date is incomplete.')
      : writeScalar(edit, typed, styleOf(property)),
  )
  const { value } = draft.input
  useLayoutEffect(() => {
    if (field.current !== null && field.current.value !== value) field.current.value = value
  }, [value])
  /** A day that is picked from the calendar is complete, unlike one that is being typed. */
  const isTyping = useRef(false)
  const change = ({ value, validity }: HTMLInputElement): void => {
    // A date with an empty part has no value, and does not clear the old one.
    if (validity.badInput) return
    draft.type(value)
    if (!isTyping.current) void draft.commit()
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
        onPointerDown={() => {
          isTyping.current = false
        }}
        onKeyDown={({ key }) => {
          isTyping.current = true
          if (key === 'Escape') draft.discard()
        }}
        onInput={({ currentTarget }) => change(currentTarget)}
        onBlur={(event) => {
          if (isWindowBlur(event)) return
          event.currentTarget.value = value
          void draft.commit()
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
