import { useId } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NameOf } from '../../bridge/status.ts'
import { useScrollIntoView } from '../../ui/use-scroll-into-view.ts'
import { clockRange } from './merge-times.ts'
import type { OldChange } from './old-changes.ts'
import { namesOf } from './version-group-list.tsx'

interface ChangeListProps {
  readonly changes: readonly OldChange[]
  /** All of them as one. */
  readonly whole: OldChange
  readonly chosen: OldChange
  readonly nameOf: NameOf
  readonly onChoose: (change: OldChange) => void
}

/** Selects one change of a version group, or all of them. */
export function ChangeList({ changes, whole, chosen, nameOf, onChoose }: ChangeListProps) {
  const name = useId()
  const rows = [...changes, whole]
  const chosenAt = rows.findIndex(({ from, to }) => from === chosen.from && to === chosen.to)
  const chosenRow = useScrollIntoView<HTMLLabelElement>(chosenAt)
  return (
    <div className="history-list" role="radiogroup" aria-label={t('Change to undo')}>
      {rows.map((change, at) => (
        <label
          key={`${change.from} ${change.to}`}
          ref={at === chosenAt ? chosenRow : null}
          className="version old-change"
        >
          <input
            type="radio"
            name={name}
            checked={at === chosenAt}
            onChange={() => onChoose(change)}
          />
          <span className="version-when">
            {change === whole
              ? t('All {count, number} changes', { count: changes.length })
              : summaryOf(change)}
          </span>
          <span className="version-who">
            {namesOf(change, nameOf)}, {clockRange(change.since, change.until)}
          </span>
        </label>
      ))}
    </div>
  )
}

function summaryOf({ added, removed }: OldChange): string {
  const count = Math.abs(added - removed)
  // Corrections while typing do not make it a replacement.
  if (count <= Math.min(added, removed)) return t('Replaced text')
  return added > removed
    ? t('Added {count, plural, one {# character} other {# characters}}', { count })
    : t('Deleted {count, plural, one {# character} other {# characters}}', { count })
}
