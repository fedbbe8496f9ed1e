/** The sentences about which versions of a note are kept, and which "Delete older versions" (`forget` in the API) would delete. */

import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type {
  ForgetPreview,
  NoteVersion,
  RetainedHistory,
} from '../../../src-shared/ipc/history.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { formatList } from '../../ui/number-format.ts'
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

/** Why the versions before the chosen one cannot be deleted now, or null if they can. `hasRecords`: there is more to erase than versions. */
export function forgetDisabledReason(
  version: NoteVersion | undefined,
  retained: RetainedHistory | null,
  readOnlyReason: string | null,
  hasRecords = false,
): string | null {
  if (readOnlyReason !== null) return readOnlyReason
  if (version === undefined || retained === null) return t('Select a version first.')
  return version.rev <= retained.from && !hasRecords ? t('There are no older versions.') : null
}

/** The confirmation text: which versions will be deleted. */
export function lossSentence(
  note: Pick<NoteSummary, 'title'>,
  { version, kept }: { readonly version: NoteVersion; readonly kept: RetainedHistory },
): string {
  const count = version.rev - kept.from
  const title = note.title === '' ? t('Untitled') : escapeBidi(note.title)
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

/** What goes and what stays beside the versions. `preview` is null for a version before the current one. */
export function recordSentences(preview: ForgetPreview | null): readonly string[] {
  if (preview === null)
    return [t('The note’s former names stay. To erase them too, do this on the current version.')]
  const { hasRecords, erasedNames, neededNames, linkers, importedFrom } = preview
  const sentences = [
    erasedNames.length > 0 && t('These former names are erased: {names}.', listed(erasedNames)),
    hasRecords &&
      erasedNames.length === 0 &&
      t('What the note remembers of earlier titles and imports is erased.'),
    neededNames.length > 0 && remainingSentence(neededNames, true),
    linkers.length > 0 &&
      t(
        'Older versions of these notes may have a former name in a link: {names}. To erase it there, delete their older versions too.',
        listed(linkers),
      ),
    importedFrom !== null &&
      t('The name of the imported file stays: {names}.', listed([importedFrom])),
  ]
  return sentences.filter((each) => each !== false)
}

export function remainingSentence(names: readonly string[], areNeeded: boolean): string {
  return areNeeded
    ? t('These former names stay, because links use them: {names}.', listed(names))
    : t('These former names stay: {names}.', listed(names))
}

/** A longer list ends with the count of the rest. */
export const listedNamesMax = 8

function listed(names: readonly string[]): { readonly names: string } {
  const quoted = names.map((name) => t('“{name}”', { name: escapeBidi(name) }))
  return { names: formatList(quoted, listedNamesMax) }
}

function dateAndTime(iso: string): string {
  return `${calendarDate(iso)}, ${clockTime(iso)}`
}
