import {
  type KeyboardEvent,
  type ReactNode,
  useDeferredValue,
  useEffect,
  useEffectEvent,
  useState,
} from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { useNotices } from '../../../ui/announce.ts'
import { classes } from '../../../ui/button.tsx'
import { matches } from '../../../ui/keys.ts'
import { CutNotes } from '../../../workspace/cut-notes.tsx'
import { ViewBody } from '../layouts/view-body.tsx'
import { Toolbar, type ToolbarPorts } from '../toolbar/toolbar.tsx'
import { useView } from '../use-view.ts'
import { type ChoiceKeys, chosenView, rememberView, storeView } from './chosen-views.ts'
import { useViewActions } from './use-view-actions.ts'
import { Problem, problemsShownMax } from './view-problems.tsx'
import type { ViewSpecWriter } from './view-spec-writer.ts'
import './view-frame.css'

export interface ViewFrameProps extends ToolbarPorts, ChoiceKeys {
  readonly source: string
  /** Null: the view spec cannot be changed from here. */
  readonly writer: ViewSpecWriter | null
  /** The name of the view to start with. Empty: the first. */
  readonly firstView?: string
  /** The user has chosen the view with this name, or renamed it. */
  readonly onChosen?: (name: string) => void
  readonly isEmbedded: boolean
  /** Its rows are only to look at. */
  readonly isInert?: boolean
  readonly notice?: ReactNode
  /** The first rows, or the reason why there are none, are drawn. */
  readonly onSettled?: () => void
}

/** A view spec: its toolbar, what is wrong with it, and the rows of one of its views. */
export function ViewFrame(props: ViewFrameProps) {
  const { source, writer, subject, firstView, memoryKey, isEmbedded, onSettled, onShowSource } =
    props
  const { storageKey } = props
  const [chosen, setChosen] = useState(() => chosenView(props))
  useEffect(() => {
    if (storageKey !== undefined && chosen !== undefined) storeView(storageKey, chosen)
  }, [storageKey, chosen])
  const [search, setSearch] = useState('')
  const words = useDeferredValue(search.trim())
  const view = useView({
    source,
    view: chosen ?? (firstView || undefined),
    this: subject,
    search: words || undefined,
  })
  const { result, error } = view
  const notices = useNotices()
  const index = chosen ?? result?.index ?? 0
  const actions = useViewActions(view, index, writer)
  const choose = (at: number): void => {
    if (memoryKey !== undefined) rememberView(memoryKey, at)
    setChosen(at)
  }
  const isLoaded = result !== null || error !== null
  useEffect(() => void (isLoaded && onSettled?.()), [isLoaded, onSettled])
  // The chosen view was deleted, by Undo or on another device.
  const count = view.request?.source === source ? (result?.views.length ?? 0) : 0
  if (chosen !== undefined && count > 0 && chosen >= count) choose(count - 1)

  const undoOnKey = (event: KeyboardEvent): void => {
    const isTyping = (event.target as Element).matches('textarea, input:not([type="checkbox"])')
    if (isTyping || event.defaultPrevented || !matches('CmdOrCtrl+Z', event.nativeEvent)) return
    event.preventDefault()
    if (event.repeat || actions.undo()) return
    if (notices.get()?.action?.undo) void notices.undo()
    else writer?.undo()
  }
  const { name = '', type = 'table' } = result?.views[result.index] ?? {}
  const chosenName = chosen !== undefined && result?.index === chosen ? name : null
  const onChosen = useEffectEvent((name: string) => props.onChosen?.(name))
  useEffect(() => void (chosenName !== null && onChosen(chosenName)), [chosenName])
  const isSubstitute = result?.failure === null && result.layout === 'table' && type !== 'table'
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot shrink around a scrolling table
    <div
      className={classes('base', isEmbedded && 'is-embedded')}
      role="group"
      tabIndex={-1}
      data-undo
      onKeyDown={undoOnKey}
      aria-label={t('View: {name}', { name })}
      aria-busy={
        !isLoaded || (error === null && chosen !== undefined && view.request?.view !== chosen)
      }
    >
      <Toolbar
        {...props}
        result={result}
        index={index}
        search={search}
        actions={writer === null ? null : actions}
        onSearch={setSearch}
        onChoose={choose}
      />
      {props.notice}
      {error === null ? null : (
        <p className="base-notice is-failure" role="status">
          {error}
        </p>
      )}
      {result?.failure ? (
        <Problem
          problem={result.failure}
          isFailure
          hasPosition={result.index >= 0 || result.views.length === 0}
          onShowSource={onShowSource}
        />
      ) : null}
      {result?.problems.slice(0, problemsShownMax).map((problem) => (
        <Problem
          key={`${problem.line} ${problem.message}`}
          problem={problem}
          onShowSource={onShowSource}
        />
      ))}
      <CutNotes ids={result?.cutNotes} className="base-notice" />
      {isSubstitute ? (
        <p className="base-notice">
          {t('Quire has no “{type}” layout, so this view is shown as a table.', { type })}
        </p>
      ) : null}
      <ViewBody
        view={view}
        isInert={props.isInert}
        isEmbedded={isEmbedded}
        actions={writer === null ? null : actions}
      />
    </div>
  )
}
