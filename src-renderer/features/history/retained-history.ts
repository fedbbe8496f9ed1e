/** The sentences about which versions of a note are kept, and which "Delete older versions" (`forget` in the API) would delete. */

import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { NoteVersion, RetainedHistory } from '../../../src-shared/ipc/history.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { calendarDate, clockTime } from '../../ui/time.ts'

/** Says which versions are kept; empty while that is unknown. */
export function retentionSentence(retained: RetainedHistory | null, hasPending = false): string {
  if (retained === null) return ''
  if (hasPending)
    return t(
      'Versions that are not safe yet are saved here, and reach your other devices when they sync.',
    )
  if (retained.policy === 'everything') return t('All versions are kept on all your devices.')
  if (retained.at === null) return t('Older versions were deleted from all your devices.')
  return t('All versions since {date} are kept on all your devices.', {
    date: dateAndTime(retained.at),
  })
}

/** Why the versions before the chosen one cannot be deleted now, or null if they can. */
export function forgetDisabledReason(
  version: NoteVersion | undefined,
  retained: RetainedHistory | null,
  readOnlyReason: string | null,
): string | null {
  if (readOnlyReason !== null) return readOnlyReason
  if (version === undefined || retained === null) return t('Select a version first.')
  return version.rev <= retained.from ? t('There are no older versions.') : null
}

/** The confirmation text: which versions will be deleted. */
export function lossSentence(
  note: Pick<NoteSummary, 'title'>,
  { version, kept }: { readonly version: NoteVersion; readonly kept: RetainedHistory },
): string {
  const count = version.rev - kept.from
  const title = note.title === '' ? t('Empty note') : escapeBidi(note.title)
  const before = dateAndTime(version.at)
  return kept.at === null
    ? t(
        '{count, plural, one {# version} other {# versions}} of “{title}” saved before {before} will be deleted from all your devices.',
        { count, title, before },
      )
    : t(
        '{count, plural, one {# version} other {# versions}} of “{title}” saved between {since} and {before} will be deleted from all your devices.',
        { count, title, before, since: dateAndTime(kept.at) },
      )
}

export function forgottenSentence({ at }: NoteVersion): string {
  return t(
    'Deleted the versions from before {date}. Your other devices will delete them when they sync.',
    { date: dateAndTime(at) },
  )
}

function dateAndTime(iso: string): string {
  return `${calendarDate(iso)}, ${clockTime(iso)}`
}
