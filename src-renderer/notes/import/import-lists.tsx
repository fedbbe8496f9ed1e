import type { ReportLine } from '../../../src-shared/ipc/imports.ts'
import { inFigures, plainly } from '../../ui/number-format.ts'

/** Limits the size of the DOM; users do not read longer lists. */
const listedMax = 500

interface FileListProps {
  readonly lines: readonly (string | ReportLine)[]
  /** The words after the number. */
  readonly one: string
  readonly many: string
  readonly isOpen?: boolean
}

/** A count that unfolds to its files. Nothing if there are none. */
export function FileList({ lines, one, many, isOpen = false }: FileListProps) {
  if (lines.length === 0) return null
  const words = lines.length === 1 ? one : many
  const shown = lines.slice(0, listedMax).map((line, at) => ({
    at,
    ...(typeof line === 'string' ? { path: line, reason: null } : line),
  }))
  return (
    <details className="import-files" open={isOpen}>
      <summary>
        <b>{inFigures(lines.length)}</b> {words}
      </summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls, also by keyboard */}
      <ul aria-label={words} tabIndex={0}>
        {shown.map(({ at, path, reason }) => (
          <li key={at}>
            <code>{plainly(path)}</code> {reason === null ? null : <span>{plainly(reason)}</span>}
          </li>
        ))}
        {lines.length > listedMax ? <li>and {inFigures(lines.length - listedMax)} more</li> : null}
      </ul>
    </details>
  )
}

export function counted(number: number, one: string, many = `${one}s`): string {
  return `${inFigures(number)} ${number === 1 ? one : many}`
}
