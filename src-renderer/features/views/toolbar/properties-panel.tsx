import { ArrowDown, ArrowUp, GripVertical, Pencil, SquareFunction } from 'lucide-react'
import { type DragEvent, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRequest } from '../../../../src-shared/ipc/views.ts'
import { columnsIn } from '../../../../src-shared/views/editing/view-changes.ts'
import { classes, IconButton } from '../../../ui/button.tsx'
import { Checkbox } from '../../../ui/form.tsx'
import { bareName, type Choice } from '../column-titles.ts'
import { ColumnForm } from './column-form.tsx'
import { Action } from './controls.tsx'
import type { PanelProps } from './panel-props.ts'
import { useChoices } from './property-choices.tsx'

/** More are found by the search. */
const listedMax = 100

/** Chooses, orders and renames the columns. */
export function PropertiesPanel(props: PanelProps & { readonly request: ViewRequest | null }) {
  const { view, result, actions } = props
  // Asked once, so that the list keeps its order while columns are ticked.
  const [request] = useState(props.request)
  const choices = useChoices(props, request)
  const [query, setQuery] = useState('')
  /** The id of the column that is edited. Empty: a new formula. */
  const [edited, setEdited] = useState<string | null>(null)
  const [drag, setDrag] = useState<{ readonly id: string; readonly to: number } | null>(null)
  if (edited !== null) return <ColumnForm {...props} id={edited} onDone={() => setEdited(null)} />

  const shown = columnsIn(view, result?.columns.map(({ id }) => id) ?? [])
  const name = query.trim()
  const isMeant = ({ id, title }: Choice) =>
    `${title}\n${bareName(id)}`.toLowerCase().includes(name.toLowerCase())
  const all = [...shown.map(choices.of), ...choices.all.filter(({ id }) => !shown.includes(id))]
  const toggle = (id: string, isShown: boolean) =>
    isShown ? actions.changeColumns((ids) => [...ids, id]) : actions.hideColumn(id)
  const row = ({ id, title }: Choice) => {
    const at = shown.indexOf(id)
    const side =
      drag?.to !== at || drag.id === id
        ? ''
        : at < shown.indexOf(drag.id)
          ? 'is-before'
          : 'is-after'
    const move = (step: number) => actions.moveColumn(id, at + step)
    const over = (event: DragEvent): void => {
      if (drag === null || at < 0) return
      event.preventDefault()
      if (drag.to !== at) setDrag({ ...drag, to: at })
    }
    return (
      <li
        key={id}
        className={classes('base-item', side)}
        draggable={at >= 0}
        onDragStart={(event) => {
          event.stopPropagation()
          event.dataTransfer.setData('application/x-quire-column', id)
          setDrag({ id, to: at })
        }}
        onDragEnter={over}
        onDragOver={over}
        onDrop={(event) => {
          event.preventDefault()
          if (drag !== null) actions.moveColumn(drag.id, at)
        }}
        onDragEnd={() => setDrag(null)}
      >
        <GripVertical size={14} aria-hidden className={classes('base-grip', at < 0 && 'is-idle')} />
        <Checkbox
          checked={at >= 0}
          disabled={at >= 0 && shown.length === 1 && !(view.type === 'cards' && view.image)}
          onChange={(isChecked) => toggle(id, isChecked)}
        >
          <span dir="auto">{title}</span>
          {id.startsWith('note.') ? null : (
            <small>{id.startsWith('file.') ? t('File') : t('Formula')}</small>
          )}
        </Checkbox>
        {at < 0 ? null : (
          <>
            <IconButton
              label={t('Move “{name}” up', { name: title })}
              aria-disabled={at === 0}
              onClick={() => at > 0 && move(-1)}
            >
              <ArrowUp size={14} aria-hidden />
            </IconButton>
            <IconButton
              label={t('Move “{name}” down', { name: title })}
              aria-disabled={at === shown.length - 1}
              onClick={() => move(1)}
            >
              <ArrowDown size={14} aria-hidden />
            </IconButton>
          </>
        )}
        {at < 0 && !id.startsWith('formula.') ? null : (
          <IconButton label={t('Edit “{name}”', { name: title })} onClick={() => setEdited(id)}>
            <Pencil size={13} aria-hidden />
          </IconButton>
        )}
      </li>
    )
  }
  const isNew = name !== '' && !all.some(({ id }) => id === `note.${name}`)
  return (
    <>
      <input
        className="base-field"
        type="search"
        // biome-ignore lint/a11y/noAutofocus: the focus returns here from a column's form
        autoFocus
        data-first
        aria-label={t('Find or add a property')}
        placeholder={t('Find or add a property')}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
      />
      <ul className="base-list">
        {all
          .filter(isMeant)
          .slice(0, shown.length + listedMax)
          .map(row)}
      </ul>
      <div className="base-actions">
        {isNew ? (
          <Action
            label={t('Add the property “{name}”', { name })}
            onClick={() => {
              toggle(`note.${name}`, true)
              setQuery('')
            }}
          />
        ) : null}
        <Action label={t('Add formula')} icon={SquareFunction} onClick={() => setEdited('')} />
      </div>
    </>
  )
}
