import { fieldText, readField } from '../../../src-shared/i18n/fields.ts'
import { remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { msg, t } from '../../../src-shared/i18n/translate.ts'
import type { ReportLine } from '../../../src-shared/ipc/imports.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { ManualLink } from '../../workspace/manual-link.tsx'

/** Limits the size of the DOM; users do not read longer lists. */
const listedMax = 500

interface FileListProps {
  readonly lines: readonly (string | ReportLine)[]
  /** A message with the parameter `count`. */
  readonly summary: string
  readonly isOpen?: boolean
}

/** A sentence about a number of notes, which is its parameter `count`. Nothing if there are none. */
export function Counted({ count, text }: { readonly count: number; readonly text: string }) {
  return count > 0 ? <p>{t(text, { count })}</p> : null
}

/** The warnings, with what will not work in Quire as a list of its own, by note. */
export function Warnings({ lines }: { readonly lines: readonly ReportLine[] }) {
  const isUnsupported = (line: ReportLine) => line.reasonI18n?.code.startsWith('import.unsupported')
  const byNote = Map.groupBy(lines.filter(isUnsupported), ({ path }) => path)
  return (
    <>
      <FileList
        lines={Array.from(byNote, ([path, parts]) => ({
          path,
          reason: parts.map((part) => fieldText(part, 'reason')).join(' '),
        }))}
        summary={msg(
          '{count, plural, one {# note has} other {# notes have}} parts that won’t work in Quire',
        )}
      />
      <FileList
        lines={lines.filter((line) => !isUnsupported(line))}
        summary={msg('{count, plural, one {# warning} other {# warnings}}')}
      />
    </>
  )
}

/** A count that unfolds to its files. Nothing if there are none. */
export function FileList({ lines, summary, isOpen = false }: FileListProps) {
  if (lines.length === 0) return null
  const label = t(summary, { count: lines.length })
  const visible = lines.slice(0, listedMax).map((line, at) => ({
    at,
    ...(typeof line === 'string'
      ? { path: line, reason: null, remedy: null }
      : {
          path: line.path,
          reason: fieldText(line, 'reason'),
          remedy: remedyOf(readField(line, 'reason')),
        }),
  }))
  return (
    <details className="import-files" open={isOpen}>
      <summary>{label}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls, also by keyboard */}
      <ul aria-label={label} tabIndex={0}>
        {visible.map(({ at, path, reason, remedy }) => (
          <li key={at}>
            <code>{escapeBidi(path)}</code>{' '}
            {reason === null ? null : <span>{escapeBidi(reason)}</span>}{' '}
            <ManualLink section={remedy} />
          </li>
        ))}
        {lines.length > listedMax ? (
          <li>{t('and {count, number} more', { count: lines.length - listedMax })}</li>
        ) : null}
      </ul>
    </details>
  )
}
