import { errorText } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewProblem } from '../../../../src-shared/ipc/views.ts'
import { Button, classes } from '../../../ui/button.tsx'

export const problemsShownMax = 3

/** How much of an expression is shown on each side of its fault, in UTF-16 units. */
const contextMax = 120

export function MarkedExpression({ text, at }: { readonly text: string; readonly at: number }) {
  const [word = ''] = /^(?:[\p{L}\p{N}_]{1,40}|.)/su.exec(text.slice(at)) ?? []
  const end = at + word.length
  return (
    <code className="base-expression" dir="ltr">
      {at > contextMax ? '…' : ''}
      {text.slice(Math.max(0, at - contextMax), at)}
      <mark>{word.trim() === '' ? '\u00a0' : word}</mark>
      {text.slice(end, end + contextMax)}
      {text.length > end + contextMax ? '…' : ''}
    </code>
  )
}

interface ProblemProps {
  readonly problem: ViewProblem
  /** The view has no rows because of it. */
  readonly isFailure?: boolean
  /** False: it lies nowhere in the YAML, like the name of a view that the view spec lacks. */
  readonly hasPosition?: boolean
  /** What `onShowSource` does. */
  readonly editLabel?: string
  readonly onShowSource: ((line: number, column: number) => void) | undefined
}

export function Problem(props: ProblemProps) {
  const { problem, isFailure, hasPosition = true, editLabel = t('Edit YAML'), onShowSource } = props
  const { line, column, expression, path } = problem
  const place = t('Line {line}, column {column}', { line, column })
  return (
    <div className={classes('base-notice', isFailure ? 'is-failure' : 'is-problem')} role="status">
      <p>
        {path === null || isFailure
          ? errorText(problem)
          : t('In “{name}”: {reason}', {
              name: path.replace(/.*\/|\.md$/g, ''),
              reason: errorText(problem),
            })}
        {expression === null ? null : <MarkedExpression {...expression} />}
      </p>
      {!hasPosition ? null : onShowSource === undefined ? (
        <span>{place}</span>
      ) : (
        <Button variant="quiet" title={editLabel} onClick={() => onShowSource(line, column)}>
          {place}
        </Button>
      )}
    </div>
  )
}
