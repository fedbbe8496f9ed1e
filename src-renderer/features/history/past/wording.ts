/** The labels of "Go back in time": for the chosen moment, for what has changed in a note since, and for what restoring would do. */

import { t } from '../../../../src-shared/i18n/translate.ts'
import type {
  Aspect,
  HistoryMark,
  MissingCause,
  PastChange,
} from '../../../../src-shared/ipc/past.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { formatList } from '../../../ui/number-format.ts'
import { exactTime } from '../../../ui/time.ts'

export interface ChosenMoment {
  readonly index: number
  readonly time: string
  /** True if the user picked a change from the list. The moment then lies just before `time`. */
  readonly isBefore: boolean
}

export function momentSentence({ time, isBefore }: ChosenMoment): string {
  const params = { time: exactTime(time) }
  return isBefore
    ? t('Your notes just before {time}', params)
    : t('Your notes as they were on {time}', params)
}

const markLabels: Readonly<Record<HistoryMark, string>> = {
  missing: t('History is not on this device'),
  deleted: t('This version was deleted'),
  partial: t('Title, tags or notebook may be today’s'),
}

export function markLabel(mark: HistoryMark, cause: MissingCause = {}): string {
  if (cause.wasAttachment) return t('No history from that time')
  return cause.arrivedLater ? t('Paired or synced later') : markLabels[mark]
}

const aspectLabels: Readonly<Record<Aspect, string>> = {
  text: t('Text'),
  title: t('Title'),
  tags: t('Tags'),
  notebook: t('Notebook'),
  pinned: t('Pin'),
  icon: t('Icon'),
  archived: t('Archive'),
}

/** What has happened to the note since the moment. */
export function changeLabel(change: PastChange): string {
  const { kind, aspects } = change
  switch (kind) {
    case 'edited':
      return t('Changed: {what}', { what: aspectsLabel(aspects) })
    case 'trashed':
      return change.mergedInto === undefined
        ? t('Moved to Trash since')
        : t('Merged into “{title}” since', { title: escapeBidi(change.mergedInto) })
    case 'added':
      return t('Added since')
    case 'recovered':
      return t('Restored from Trash since')
    default:
      return markLabel(kind, change)
  }
}

/** What restoring does to the note. */
export function effectLabel(change: PastChange): string {
  const { kind, aspects } = change
  switch (kind) {
    case 'edited':
      return t('Set back: {what}', { what: aspectsLabel(aspects) })
    case 'trashed':
      return t('Comes back from Trash')
    case 'added':
    case 'recovered':
      return t('Goes to Trash')
    default:
      return markLabel(kind, change)
  }
}

function aspectsLabel(aspects: readonly Aspect[]): string {
  return formatList(aspects.map((aspect) => aspectLabels[aspect]))
}
