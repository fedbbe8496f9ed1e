/** Describes a burst, a run of changes without a long pause, in the list of recent changes of "Go back in time". */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ActionKind, Burst } from '../../../../src-shared/ipc/past.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { calendarDate, clockTimeWithSeconds } from '../../../ui/time.ts'

/** Gives only the burst's start, because choosing it leads to the moment just before that. */
export function burstTime({ from }: Pick<Burst, 'from'>): string {
  return `${calendarDate(from)}, ${clockTimeWithSeconds(from)}`
}

/**
 * The list is in the order in which the changes synced, because only those moments can be shown. A burst that was made before one
 * that stands `below` it says why it is out of order. A date after `now` comes from a wrong clock.
 */
export function listedBurstTime(
  burst: Pick<Burst, 'from'>,
  below: readonly Pick<Burst, 'from'>[],
  now: string,
): string {
  const time = burstTime(burst)
  const isLate = below.some(({ from }) => burst.from < from && from <= now)
  return isLate ? t('{time}, synced later', { time }) : time
}

/** `notes` is a title in quotes, or a number of notes. */
const sentences: Readonly<Record<ActionKind, (notes: string) => string>> = {
  imported: (notes) => t('Imported {notes}', { notes }),
  trashed: (notes) => t('Moved {notes} to Trash', { notes }),
  created: (notes) => t('Created {notes}', { notes }),
  restored: (notes) => t('Restored {notes}', { notes }),
  renamed: (notes) => t('Renamed {notes}', { notes }),
  moved: (notes) => t('Moved {notes}', { notes }),
  archived: (notes) => t('Archived {notes}', { notes }),
  edited: (notes) => t('Edited {notes}', { notes }),
  tagged: (notes) => t('Changed the tags of {notes}', { notes }),
  changed: (notes) => t('Changed {notes}', { notes }),
}

/** `titleOf` gives nothing for a note that was deleted. */
export function burstSummary(
  { actions, renames, merges }: Pick<Burst, 'actions' | 'renames' | 'merges'>,
  titleOf: (id: NoteId) => string | undefined,
): string {
  const ofNames = renames.map(({ what, from, to }) => {
    const mark = what === 'tag' ? '#' : ''
    return escapeBidi(t('Renamed “{from}” to “{to}”', { from: mark + from, to: mark + to }))
  })
  // Renaming a tag or a notebook also retags or moves its notes, which is not listed again.
  const implied = new Set<ActionKind>(
    renames.map(({ what }) => (what === 'tag' ? 'tagged' : 'moved')),
  )
  const describe = (count: number, first: NoteId): string => {
    const title = count === 1 ? titleOf(first) : undefined
    return title === undefined
      ? t('{count, plural, one {# note} other {# notes}}', { count })
      : t('“{title}”', { title })
  }
  const ofMerges = merges
    .filter(({ into }, at) => merges.findIndex((other) => other.into === into) === at)
    .map(({ id, into }) => {
      const count = merges.filter((other) => other.into === into).length
      return t('Merged {notes} into {note}', {
        notes: describe(count, id),
        note: describe(1, into),
      })
    })
  const ofNotes = actions
    .filter(({ kind }) => !implied.has(kind))
    .map(({ kind, notes, firstNote }) => sentences[kind](describe(notes, firstNote)))
  return [...ofNames, ...ofMerges, ...ofNotes].join(' · ')
}
