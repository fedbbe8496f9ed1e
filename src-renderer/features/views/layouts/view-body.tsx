import type { View } from '../use-view.ts'
import type { ViewActions } from './view-actions.ts'

export type { ViewActions }

export interface ViewBodyProps {
  readonly view: View
  /** In a note, it grows with its rows up to a maximum. Otherwise it fills its parent, a flex column. */
  readonly isEmbedded: boolean
  /** Null: the base cannot be changed. Cells still edit their notes. */
  readonly actions: ViewActions | null
}

/**
 * A view's rows in its layout, or its empty state; nothing while it loads or has failed. It takes the window's services and the
 * features' providers by their hooks, so a widget renders it through a portal of the window's React tree.
 */
export function ViewBody({ view: { result } }: ViewBodyProps) {
  if (result === null || result.failure !== null) return null
  return (
    <table>
      <thead>
        <tr>
          {result.columns.map(({ id, title }) => (
            <th key={id}>{title}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {result.rows.map(({ path, cells }) => (
          <tr key={path}>
            {result.columns.map(({ id }, at) => (
              <td key={id}>{JSON.stringify(cells[at])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
