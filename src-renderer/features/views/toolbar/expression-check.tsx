import { useDeferredValue } from 'react'
import { errorText } from '../../../../src-shared/i18n/fields.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import { blockText, fieldsIn } from '../../../../src-shared/views/editing/yaml-data.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { MarkedExpression } from '../hosts/view-problems.tsx'
import type { PanelProps } from './panel-props.ts'

interface ExpressionCheckProps extends Pick<PanelProps, 'spec' | 'subject'> {
  readonly text: string
  /** The formula that it is meant for, so that a cycle is found. */
  readonly name?: string
}

/** The rows on which an expression is tried. */
const rowsTried = 5

/** Tries an expression on the device while it is typed, and shows its fault. */
export function ExpressionCheck({ spec, subject, text: typed, name = '?' }: ExpressionCheckProps) {
  const text = useDeferredValue(typed.trim())
  const formulas = { ...fieldsIn(spec.formulas), [name]: text }
  const views = [{ type: 'table', name, order: [`formula.${name}`] }]
  const source = blockText({ filters: spec.filters, formulas, views }, '\n')
  const enabled = text !== '' && source.length <= baseLengthMax
  const { data } = useCall(
    'views/query',
    { source, this: subject, offset: 0, limit: rowsTried },
    { enabled },
  )
  const problem = enabled
    ? [data?.failure, ...(data?.problems ?? [])].find((each) => each?.expression?.text === text)
    : null
  return (
    <p className="base-fault" role="status">
      {problem ? errorText(problem) : null}
      {problem?.expression ? <MarkedExpression {...problem.expression} /> : null}
    </p>
  )
}
