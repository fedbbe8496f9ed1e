import { Code } from 'lucide-react'
import { useEffect } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { IconButton } from '../../../ui/button.tsx'
import { CutNotes } from '../../../workspace/cut-notes.tsx'
import { ViewBody } from '../layouts/view-body.tsx'
import { countText, keepFocus } from '../toolbar/toolbar.tsx'
import { useView } from '../use-view.ts'
import type { ViewFrameProps } from './view-frame.tsx'
import { Problem, problemsShownMax } from './view-problems.tsx'

type QueryFrameProps = Pick<ViewFrameProps, 'source' | 'subject' | 'onSettled' | 'onShowSource'> & {
  readonly language: 'dataview' | 'tasks'
}

/** A query: its rows, and what is wrong with it. Only its text changes it. */
export function QueryFrame({
  source,
  language,
  subject,
  onSettled,
  onShowSource,
}: QueryFrameProps) {
  const view = useView({ source, language, this: subject })
  const { result, error } = view
  const isLoaded = result !== null || error !== null
  useEffect(() => void (isLoaded && onSettled?.()), [isLoaded, onSettled])
  const label = language === 'tasks' ? t('Tasks query') : t('Dataview query')
  const editLabel = t('Edit query')
  const failure = result?.failure ?? null
  const problems = failure === null ? (result?.problems ?? []) : [failure]
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot shrink around a scrolling table
    <div
      className="base is-embedded is-query"
      role="group"
      tabIndex={-1}
      data-undo
      aria-label={label}
      aria-busy={!isLoaded}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it only follows the events of its button */}
      <div className="base-toolbar" onMouseDown={keepFocus}>
        <div className="base-toolbar-start">
          <span className="base-count truncated" role="status">
            {result === null || failure !== null
              ? label
              : result.counts === null
                ? null
                : countText({ ...result, ...result.counts })}
          </span>
        </div>
        {onShowSource === undefined ? null : (
          <IconButton label={editLabel} onClick={() => onShowSource()}>
            <Code size={15} aria-hidden />
          </IconButton>
        )}
      </div>
      {error === null ? null : (
        <p className="base-notice is-failure" role="status">
          {error}
        </p>
      )}
      {problems.slice(0, problemsShownMax).map((problem) => (
        <Problem
          key={`${problem.line} ${problem.column} ${problem.message}`}
          problem={problem}
          isFailure={problem === failure}
          editLabel={editLabel}
          onShowSource={onShowSource}
        />
      ))}
      <CutNotes ids={result?.cutNotes} className="base-notice" />
      <ViewBody view={view} isEmbedded actions={null} />
    </div>
  )
}
