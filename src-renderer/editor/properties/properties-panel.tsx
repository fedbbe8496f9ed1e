import type { EditorView } from '@codemirror/view'
import { ChevronRight, Plus, TextAlignStart } from 'lucide-react'
import { type KeyboardEvent, useLayoutEffect, useReducer, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import {
  addProperty,
  removeProperty,
  renameProperty,
} from '../../../src-shared/properties/property-edits.ts'
import type { Properties, Property } from '../../../src-shared/properties/property-model.ts'
import { redoWithGroups, undoWithGroups } from '../../session/undo-groups.ts'
import { matches } from '../../ui/keys.ts'
import { tryToStore } from '../../ui/storage.ts'
import { focusTextStart } from '../title/note-head.ts'
import {
  type EditError,
  editorOf,
  editProperties,
  focusRow,
  validateUniqueName,
} from './panel-actions.ts'
import { foldedKey, type PropertiesState, propertiesField, setPanel } from './properties-state.ts'
import { NameField, PropertyRow } from './property-row.tsx'

interface PanelProps {
  readonly view: EditorView
  readonly state: PropertiesState
}

/**
 * Keeps the row whose value is being typed as it was drawn, if another device has removed its property or changed its form. Otherwise
 * the next keys would go to whatever got the focus.
 */
function withTypedRow(
  list: readonly Property[],
  drawn: readonly Property[],
  panel: HTMLElement | null,
): readonly Property[] {
  const field = document.activeElement
  if (!field?.matches('[data-draft]:not(.property-name)') || !panel?.contains(field)) return list
  const name = field.closest<HTMLElement>('.property')?.dataset.name
  const typed = drawn.find((each) => each.name === name)
  const form = list.find((each) => each.name === name)?.value.kind
  const ownForm = field instanceof HTMLTextAreaElement ? 'scalar' : 'list'
  if (typed === undefined || form === typed.value.kind || form === ownForm || form === 'empty')
    return list
  return list.filter((each) => each.name !== name).toSpliced(drawn.indexOf(typed), 0, typed)
}

export function PropertiesPanel({ view, state: { properties, isFolded, isAdding } }: PanelProps) {
  const list = properties?.list ?? []
  const panel = useRef<HTMLElement>(null)
  const rows = useRef(list)
  rows.current = withTypedRow(list, rows.current, panel.current)
  const [, redraw] = useReducer((count: number) => count + 1, 0)
  const [problem, setProblem] = useState<EditError>(null)
  /** React's key of each renamed row, so that the row keeps the focus. */
  const [rowKeys] = useState(() => new Map<string, string>())
  const added = useRef<string | null>(null)
  useLayoutEffect(() => {
    const name = added.current
    const row = name === null ? null : `.property[data-name="${CSS.escape(name)}"] [data-stop]`
    const field = row === null ? null : panel.current?.querySelector<HTMLElement>(row)
    if (!field) return
    added.current = null
    field.focus()
  })
  useLayoutEffect(() => {
    // Deferred: the editor may be about to put a new panel on the page.
    const focus = () => panel.current?.querySelector<HTMLElement>('.is-new input')?.focus()
    if (isAdding) queueMicrotask(focus)
  }, [isAdding])

  const report = (error: EditError): EditError => {
    setProblem(error)
    return error
  }
  const rename = (old: string, name: string): EditError => {
    const make = (all: Properties, now: (typeof list)[number]) => {
      const conflict = validateUniqueName(all, name)
      if (conflict !== null) return conflict
      rowKeys.set(name, rowKeys.get(old) ?? old)
      rowKeys.set(old, crypto.randomUUID())
      return renameProperty(all, now, name)
    }
    return report(editorOf(view, old)(make))
  }
  const add = (name: string): EditError => {
    if (!view.state.field(propertiesField).isAdding) return null
    const make = (all: Properties) => validateUniqueName(all, name) ?? addProperty(all, name)
    const error = report(name === '' ? null : editProperties(view, make))
    if (error !== null) return error
    if (name !== '') added.current = name
    view.dispatch({ effects: setPanel.of({ isAdding: false }) })
    if (name === '' && list.length === 0) editProperties(view, (all) => removeProperty(all, null))
    return null
  }
  const fold = (): void => {
    tryToStore(localStorage, foldedKey, String(!isFolded))
    view.dispatch({ effects: setPanel.of({ isFolded: !isFolded }) })
  }
  return (
    <section
      ref={panel}
      className="properties"
      aria-label={t('Properties')}
      onKeyDown={(event) => panelKeys(view, event)}
      onBlur={() => rows.current !== list && redraw()}
    >
      <button
        type="button"
        className="properties-title"
        aria-expanded={!isFolded}
        data-stop
        onClick={fold}
      >
        <ChevronRight size={14} aria-hidden />
        {t('Properties')}
        {isFolded ? <span className="properties-count">{list.length}</span> : null}
      </button>
      {(isFolded ? [] : rows.current).map((property) => (
        <PropertyRow
          key={rowKeys.get(property.name) ?? property.name}
          view={view}
          property={property}
          report={report}
          rename={(name) => rename(property.name, name)}
        />
      ))}
      {isAdding ? (
        <div className="property is-new">
          <TextAlignStart className="property-icon" size={15} aria-hidden />
          <NameField view={view} name="" isReadOnly={false} onDone={add} />
        </div>
      ) : null}
      {isFolded || isAdding || view.state.readOnly ? null : (
        <button
          type="button"
          className="properties-add"
          data-stop
          onClick={() => view.dispatch({ effects: setPanel.of({ isAdding: true }) })}
        >
          <Plus size={15} aria-hidden /> {t('Add property')}
        </button>
      )}
      {problem === null ? null : (
        <p className="properties-problem" role="alert">
          {problem}
        </p>
      )}
    </section>
  )
}

/** Whether the arrow key has no use in the field itself. */
function leavesField(field: Element, step: 1 | -1): boolean {
  if (field instanceof HTMLInputElement) return !field.type.startsWith('date')
  if (!(field instanceof HTMLTextAreaElement)) return true
  const isOneLine = field.clientHeight < 2 * Number.parseFloat(getComputedStyle(field).lineHeight)
  return isOneLine || field.selectionStart === (step === 1 ? field.value.length : 0)
}

function panelKeys(view: EditorView, event: KeyboardEvent): void {
  const { key, target } = event
  if (event.defaultPrevented || !(target instanceof Element)) return
  const step = key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : null
  // A field has its own undo until it is written.
  const isWritten = !target.hasAttribute('data-draft')
  if (matches('CmdOrCtrl+Z', event) && isWritten) undoWithGroups(view)
  else if (matches('CmdOrCtrl+Shift+Z', event) && isWritten) redoWithGroups(view)
  else if (key === 'Escape') focusTextStart(view)
  else if (key === 'Enter' && !event.shiftKey && !(target instanceof HTMLButtonElement)) {
    focusRow(view, target, 1)
  } else if (step !== null && leavesField(target, step)) focusRow(view, target, step)
  else return
  event.preventDefault()
}
