import { Trash2 } from 'lucide-react'
import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  columnsIn,
  displayNameIn,
  removeFormula,
  setDisplayName,
  setFormula,
} from '../../../../src-shared/views/editing/view-changes.ts'
import { fieldOf, fieldsIn, inlineText } from '../../../../src-shared/views/editing/yaml-data.ts'
import { Button } from '../../../ui/button.tsx'
import { Form } from '../../../ui/form.tsx'
import { bareName, usualTitle } from '../column-titles.ts'
import { Action } from './controls.tsx'
import { ExpressionCheck } from './expression-check.tsx'
import type { PanelProps } from './panel-props.ts'

interface ColumnFormProps extends PanelProps {
  /** Empty: a new formula. */
  readonly id: string
  readonly onDone: () => void
}

/** A column's heading, and its expression if it is a formula. Expressions keep using a formula's first name. */
export function ColumnForm({ id, spec, view, subject, actions, onDone }: ColumnFormProps) {
  const isNew = id === ''
  const isFormula = id === '' || id.startsWith('formula.')
  const formulas = fieldsIn(spec.formulas)
  const stored = isNew ? '' : (fieldOf(formulas, bareName(id)) ?? '')
  const written = typeof stored === 'string' ? stored : inlineText(stored)
  const [typed, setTyped] = useState(isNew ? '' : displayNameIn(spec, id))
  const [expression, setExpression] = useState(written)
  const title = typed.trim()
  const name = isNew ? title : bareName(id)
  const isTaken = isNew && fieldOf(formulas, name) !== undefined
  const isIncomplete = isFormula && (name === '' || expression.trim() === '')
  const blocked = isTaken
    ? t('A formula with this name already exists.')
    : isIncomplete
      ? t('A formula needs a name and an expression.')
      : null
  const save = (): void => {
    if (blocked !== null) return
    const isSaved = actions.changeSpec((before) => {
      const next =
        isFormula && expression !== written ? setFormula(name, expression.trim())(before) : before
      return isNew || title === displayNameIn(next, id) ? next : setDisplayName(id, title)(next)
    })
    const column = `formula.${name}`
    if (isSaved && isNew && !columnsIn(view, []).includes(column))
      actions.changeColumns((ids) => [...ids, column])
    if (isSaved) onDone()
  }
  return (
    <Form
      className="base-form"
      onSubmit={save}
      onKeyDown={(event) => {
        if (event.shiftKey) return
        const isEntered = event.key === 'Enter' && event.target instanceof HTMLTextAreaElement
        if (event.key !== 'Escape' && !isEntered) return
        event.preventDefault()
        event.stopPropagation()
        if (isEntered) save()
        else onDone()
      }}
    >
      <label>
        {isNew ? t('Name') : t('Heading')}
        <input
          className="base-field"
          // biome-ignore lint/a11y/noAutofocus: the user has just opened this form
          autoFocus
          placeholder={isNew ? '' : usualTitle(id)}
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
        />
      </label>
      {isTaken ? <p className="base-fault">{blocked}</p> : null}
      {isFormula ? (
        <>
          <label>
            {t('Formula')}
            <textarea
              className="base-field is-code"
              rows={3}
              spellCheck={false}
              placeholder="price * quantity"
              value={expression}
              onChange={({ target }) => setExpression(target.value)}
            />
          </label>
          <ExpressionCheck
            spec={spec}
            subject={subject}
            text={expression}
            name={name || undefined}
          />
        </>
      ) : null}
      <div className="base-actions is-closing">
        {isFormula && !isNew ? (
          <Action
            label={t('Delete')}
            icon={Trash2}
            onClick={() => actions.changeSpec(removeFormula(name)) && onDone()}
          />
        ) : null}
        <Button onClick={onDone}>{t('Cancel')}</Button>
        <Button variant="main" type="submit" blocked={blocked}>
          {t('Save')}
        </Button>
      </div>
    </Form>
  )
}
