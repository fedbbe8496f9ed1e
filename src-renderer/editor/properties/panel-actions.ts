import { isolateHistory } from '@codemirror/commands'
import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { frontMatterLengthMax } from '../../../src-shared/markdown/front-matter.ts'
import {
  type Properties,
  type Property,
  readProperties,
} from '../../../src-shared/properties/property-model.ts'
import { focusTextStart, focusTitle } from '../title/note-head.ts'
import { panelEdit, propertiesField } from './properties-state.ts'

/** Why an edit was not made; null if it was. */
export type EditError = string | null

export function validateUniqueName(all: Properties, name: string): EditError {
  return all.list.some((each) => each.name === name)
    ? t('A property named “{name}” already exists.', { name })
    : null
}

export function validateEdit({ source }: Properties, { from, to, insert }: Edit): EditError {
  const after = source.slice(0, from) + insert + source.slice(to)
  if (after.length > frontMatterLengthMax)
    return t('This note’s properties have reached their size limit.')
  const isValid = after === '' || readProperties(after)?.problem === null
  return isValid ? null : t('This can’t be saved as a property.')
}

/**
 * Makes an edit of the front matter as it is now, not as it was drawn. `make` returns a string to reject it. Each edit is a step
 * of its own in the undo history.
 */
export function editProperties(
  view: EditorView,
  make: (all: Properties) => Edit | string,
): EditError {
  const all = view.state.field(propertiesField).properties
  if (all === null || view.state.readOnly) return t('This note can’t be edited right now.')
  const change = make(all)
  if (typeof change === 'string') return change
  if (all.source.slice(change.from, change.to) === change.insert) return null
  const error = validateEdit(all, change)
  if (error !== null) return error
  const annotations = isolateHistory.of('full')
  view.dispatch({ changes: change, userEvent: panelEdit, annotations })
  return null
}

export type EditProperty = (
  make: (all: Properties, property: Property) => Edit | string,
) => EditError

/** `editProperties` for the property of this name. */
export function editorOf(view: EditorView, name: string): EditProperty {
  return (make) =>
    editProperties(view, (all) => {
      const property = all.list.find((each) => each.name === name)
      return property === undefined ? t('“{name}” was removed.', { name }) : make(all, property)
    })
}

/** Moves the focus to the value of the next or previous row; beyond the last into the text, before the first to the title. */
export function focusRow(view: EditorView, from: Element, step: 1 | -1): void {
  const stops = [
    ...(from.closest('.properties')?.querySelectorAll<HTMLElement>('[data-stop]') ?? []),
  ]
  const row = from.closest('.property') ?? from
  const next = stops[stops.findIndex((stop) => row.contains(stop)) + step]
  if (next !== undefined) next.focus()
  else if (step === 1) focusTextStart(view)
  else focusTitle(view)
}
