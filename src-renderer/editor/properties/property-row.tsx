import type { EditorView } from '@codemirror/view'
import {
  Braces,
  Calendar,
  Clock,
  Hash,
  Link,
  List,
  type LucideIcon,
  SquareCheck,
  Tags,
  TextAlignStart,
} from 'lucide-react'
import { type KeyboardEvent, type MouseEvent, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { convert, removeProperty, textsOf } from '../../../src-shared/properties/property-edits.ts'
import {
  type Property,
  type PropertyType,
  typeOf,
} from '../../../src-shared/properties/property-model.ts'
import { isWindowBlur } from '../../session/drafts/field-draft.ts'
import { showMenu } from '../../ui/show-menu.tsx'
import { focusTextStart } from '../title/note-head.ts'
import { ListField } from './list-field.tsx'
import { type EditError, type EditProperty, editorOf } from './panel-actions.ts'
import { setPanel } from './properties-state.ts'
import { CheckboxField, DateField, type FieldProps, TextField } from './scalar-fields.tsx'
import { SuggestingBox, suggestingIn } from './suggestions.tsx'
import { usePropertyDraft } from './use-property-draft.ts'
import { isLink } from './value-link.tsx'

interface TypeEntry {
  readonly label: string
  readonly Icon: LucideIcon
  readonly Field: (props: FieldProps) => React.ReactNode
}

const types: Readonly<Record<PropertyType, TypeEntry>> = {
  text: { label: t('Text'), Icon: TextAlignStart, Field: TextField },
  list: { label: t('List'), Icon: List, Field: ListField },
  number: { label: t('Number'), Icon: Hash, Field: TextField },
  checkbox: { label: t('Checkbox'), Icon: SquareCheck, Field: CheckboxField },
  date: { label: t('Date'), Icon: Calendar, Field: DateField },
  datetime: { label: t('Date and time'), Icon: Clock, Field: DateField },
}

function iconOf(property: Property, type: PropertyType | null): LucideIcon {
  if (type === null) return Braces
  if (type === 'list' && property.name.toLowerCase() === 'tags') return Tags
  return type === 'text' && isLink(textsOf(property)[0] ?? '') ? Link : types[type].Icon
}

interface PropertyRowProps {
  readonly view: EditorView
  readonly property: Property
  readonly rename: (name: string) => EditError
  readonly report: (error: EditError) => EditError
}

export function PropertyRow({ view, property, rename, report }: PropertyRowProps) {
  const { name, value, valueSpan } = property
  /** YAML has no type for an empty value, so the row remembers it. */
  const [emptyType, setEmptyType] = useState<PropertyType | null>(null)
  /** A field is not exchanged under the hand when its text comes to look like another type. */
  const [typingIn, setTypingIn] = useState<PropertyType | null>(null)
  const written = value.kind === 'empty' ? (emptyType ?? typeOf(property)) : typeOf(property)
  const type = value.kind === 'scalar' && typingIn !== 'list' ? (typingIn ?? written) : written
  const edit: EditProperty = (make) => {
    setEmptyType(type)
    return report(editorOf(view, name)(make))
  }
  const showSource = (): void => {
    view.dispatch({ selection: { anchor: valueSpan.to }, effects: setPanel.of({ isSource: true }) })
    view.focus()
  }
  const remove = (): void => {
    focusTextStart(view)
    edit(removeProperty)
  }
  const choose = (requested: PropertyType): void => {
    const error = t('This value can’t be converted to “{type}”. Clear it first.', {
      type: types[requested].label,
    })
    if (requested !== type && edit((all, now) => convert(all, now, requested) ?? error) === null) {
      setEmptyType(requested)
    }
  }
  const openMenu = ({ currentTarget }: MouseEvent): void => {
    const { left, bottom } = currentTarget.getBoundingClientRect()
    const choices = Object.entries(type === null ? {} : types).map(([key, { label }]) => ({
      label,
      keys: key === type ? '✓' : null,
      run: () => choose(key as PropertyType),
    }))
    const more = [
      { label: t('Edit as YAML'), run: showSource, startsGroup: type !== null },
      { label: t('Remove property'), run: remove },
    ]
    showMenu(view.dom, { x: left, y: bottom }, [...choices, ...more])
  }
  const Icon = iconOf(property, type)
  const Field = type === null ? null : types[type].Field
  return (
    <div className="property" data-name={name}>
      <button
        type="button"
        className="property-icon"
        aria-label={t('Options for {property}', { property: name })}
        aria-haspopup="menu"
        title={type === null ? 'YAML' : types[type].label}
        disabled={view.state.readOnly}
        onClick={openMenu}
      >
        <Icon size={15} aria-hidden />
      </button>
      <NameField
        key={name}
        view={view}
        name={name}
        isReadOnly={view.state.readOnly}
        onDone={rename}
      />
      <SuggestingBox
        {...suggestingIn(view, name)}
        onFocusChange={(hasFocus) => setTypingIn(hasFocus ? type : null)}
      >
        {Field === null || type === null ? (
          <button
            type="button"
            className="property-source"
            title={t('Edit as YAML')}
            disabled={view.state.readOnly}
            data-stop
            onClick={showSource}
          >
            {outdent(view.state.sliceDoc(property.colon, valueSpan.to))}
          </button>
        ) : (
          <Field view={view} property={property} type={type} edit={edit} report={report} />
        )}
      </SuggestingBox>
    </div>
  )
}

function outdent(source: string): string {
  const indent = /^[ \t]*\r?\n( *)/.exec(source)?.[1] ?? ''
  return source.replaceAll(`\n${indent}`, '\n').trim() || '…'
}

interface NameFieldProps {
  readonly view: EditorView
  /** Empty for a new property. */
  readonly name: string
  readonly isReadOnly: boolean
  readonly onDone: (name: string) => EditError
}

/** A property's name is written only when editing ends, because a half-typed name may be that of another property. */
export function NameField({ view, name, isReadOnly, onDone }: NameFieldProps) {
  const save = (typed: string): EditError =>
    name !== '' && (typed === name || typed === '') ? null : onDone(typed)
  const draft = usePropertyDraft(view, { kind: 'property-name', name }, name, save)
  // The row of a new property closes if it has no name.
  const finish = (): void => void (draft.current() === undefined ? save(name) : draft.commit())
  const keys = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key, currentTarget: field } = event
    if (key === 'Escape') draft.discard()
    if (key !== 'Enter' && (key !== 'Tab' || event.shiftKey || name !== '')) return
    event.preventDefault()
    if (name === '') finish()
    else field.closest('.property')?.querySelector<HTMLElement>('[data-stop]')?.focus()
  }
  return (
    <SuggestingBox {...suggestingIn(view, null)}>
      <input
        className="property-input property-name"
        aria-label={
          name === '' ? t('Name of the new property') : t('Name of {property}', { property: name })
        }
        placeholder={t('Name')}
        {...draft.input}
        dir="auto"
        spellCheck={false}
        readOnly={isReadOnly}
        onKeyDown={keys}
        onBlur={(event) => isWindowBlur(event) || finish()}
      />
    </SuggestingBox>
  )
}
