import type { CSSProperties, ReactNode } from 'react'
import type { Line } from './lines.ts'
import type { Grid } from './use-grid.ts'

interface GridRowsProps {
  readonly grid: Grid
  readonly style: CSSProperties
  /** The cells of a line. `height` is in CSS pixels. */
  readonly children: (line: Line, index: number, height: number) => ReactNode
}

/** The lines of a grid that are in sight, each in its place. */
export function GridRows({ grid, style, children }: GridRowsProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a table's layout cannot place rows freely
    <div role="rowgroup" className="rows-window" style={{ ...style, height: grid.height }}>
      {grid.items.map(({ key, index, start, size }) => {
        const line = grid.lines[index] as Line
        const isSticky = line.kind === 'head' || line.kind === 'foot'
        return (
          // biome-ignore lint/a11y: the grid has the focus
          <div
            key={key}
            ref={grid.measure}
            role="row"
            aria-rowindex={index + 1}
            data-index={index}
            data-entry={grid.entryOf(line)}
            className={`rows-line is-${line.kind}`}
            style={isSticky ? undefined : { top: start }}
          >
            {children(line, index, size)}
          </div>
        )
      })}
    </div>
  )
}
