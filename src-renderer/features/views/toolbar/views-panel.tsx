import {
  ArrowUpToLine,
  CalendarDays,
  Check,
  ChevronLeft,
  Code,
  Copy,
  Kanban,
  LayoutGrid,
  List,
  type LucideIcon,
  Settings2,
  Table2,
  Trash2,
} from 'lucide-react'
import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  freeName,
  insertView,
  moveView,
  removeView,
  renameView,
  setOption,
} from '../../../../src-shared/views/editing/view-changes.ts'
import type { Fields } from '../../../../src-shared/views/editing/yaml-data.ts'
import { layoutOf } from '../../../../src-shared/views/view-spec.ts'
import { undoAction, useNotices } from '../../../ui/announce.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { IconButton } from '../../../ui/button.tsx'
import { Action, Field, Setting } from './controls.tsx'
import type { PanelProps } from './panel-props.ts'
import { ViewSettings } from './view-settings.tsx'

export function iconOf(type: string | undefined): LucideIcon {
  const icons = {
    table: Table2,
    cards: LayoutGrid,
    list: List,
    board: Kanban,
    calendar: CalendarDays,
  }
  return icons[layoutOf(type ?? 'table')]
}

interface ViewsPanelProps {
  readonly views: readonly { readonly name: string; readonly type: string }[]
  readonly index: number
  /** Null: the views can only be chosen. */
  readonly editing: PanelProps | null
  /** Notes may embed the views by name. */
  readonly isFile: boolean
  readonly onChoose: (index: number) => void
  readonly onClose: () => void
  readonly onShowSource: (() => void) | undefined
}

/** The view spec's views, and the settings of one. */
export function ViewsPanel({
  views,
  index,
  editing,
  isFile,
  onChoose,
  onClose,
  onShowSource,
}: ViewsPanelProps) {
  const notices = useNotices()
  /** `new`: the settings of a view that was just added. */
  const [shown, setShown] = useState<'list' | 'settings' | 'new'>('list')
  const names = views.map(({ name }) => name)
  const add = (at: number, name: string, view: Fields): void => {
    const added = { ...view, name: freeName(name, names), formerNames: undefined }
    if (!editing?.actions.changeSpec(insertView(at, added))) return
    onChoose(at)
    setShown('new')
  }
  if (editing !== null && shown !== 'list') {
    const { view, actions } = editing
    const name = names[index] ?? ''
    const rename = (typed: string): void => {
      if (typed.trim() === '' || typed.trim() === name) return
      const to = freeName(typed.trim(), names.toSpliced(index, 1))
      actions.changeView(isFile && shown !== 'new' ? renameView(name, to) : setOption('name', to))
    }
    const remove = (): void => {
      if (!actions.changeSpec(removeView(index))) return
      onChoose(Math.max(0, index - 1))
      setShown('list')
      const restore = undoAction(() => void actions.changeSpec(insertView(index, view)))
      notices.notify(t('Deleted the view “{name}”.', { name }), restore)
    }
    return (
      <div key={index} className="base-form">
        <div className="base-actions">
          <Action label={t('Views')} icon={ChevronLeft} onClick={() => setShown('list')} />
        </div>
        <Setting label={t('Name')}>
          <Field
            label={t('Name')}
            value={name}
            isDeliberate
            autoFocus
            onFocus={({ target }) => target.select()}
            onCommit={rename}
          />
        </Setting>
        <ViewSettings {...editing} />
        <div className="base-actions is-parted">
          <Action label={t('Duplicate')} icon={Copy} onClick={() => add(index + 1, name, view)} />
          {index === 0 ? null : (
            <Action
              label={t('Show first')}
              icon={ArrowUpToLine}
              onClick={() => actions.changeSpec(moveView(index, 0)) && onChoose(0)}
            />
          )}
          {views.length < 2 ? null : <Action label={t('Delete')} icon={Trash2} onClick={remove} />}
        </div>
      </div>
    )
  }
  return (
    <>
      <ul className="base-list">
        {views.map(({ name, type }, at) => {
          const Icon = iconOf(type)
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: two views may have the same name
            <li key={at} className="base-item">
              <button
                type="button"
                className="base-choice"
                aria-current={at === index}
                // biome-ignore lint/a11y/noAutofocus: the focus returns here from the settings
                autoFocus={at === index}
                data-first={at === index ? '' : undefined}
                onKeyDown={(event) => {
                  const item = event.currentTarget.parentElement
                  const next = {
                    ArrowDown: item?.nextElementSibling,
                    ArrowUp: item?.previousElementSibling,
                  }[event.key]
                  if (next !== undefined) event.preventDefault()
                  next?.querySelector('button')?.focus()
                }}
                onClick={() => {
                  onChoose(at)
                  onClose()
                }}
              >
                <Icon size={15} aria-hidden />
                <span dir="auto">{escapeBidi(name)}</span>
                {at === index ? <Check size={14} aria-hidden /> : null}
              </button>
              {editing === null ? null : (
                <IconButton
                  label={t('Settings of “{name}”', { name })}
                  onClick={() => {
                    onChoose(at)
                    setShown('settings')
                  }}
                >
                  <Settings2 size={14} aria-hidden />
                </IconButton>
              )}
            </li>
          )
        })}
      </ul>
      {editing === null && onShowSource === undefined ? null : (
        <div className="base-actions is-parted">
          {editing === null ? null : (
            <Action
              label={t('Add view')}
              onClick={() =>
                add(views.length, t('Table'), {
                  type: 'table',
                  name: '',
                  order: editing.view.order ?? ['file.name'],
                })
              }
            />
          )}
          {onShowSource === undefined ? null : (
            <Action
              label={t('Edit YAML')}
              icon={Code}
              onClick={() => {
                onClose()
                onShowSource()
              }}
            />
          )}
        </div>
      )}
    </>
  )
}
