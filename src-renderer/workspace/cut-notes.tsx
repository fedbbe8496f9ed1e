import { t } from '../../src-shared/i18n/translate.ts'

interface CutNotesProps {
  readonly ids: readonly string[] | undefined
  readonly className: string
}

/** Says that a list may lack something of very long notes. */
export function CutNotes({ ids, className }: CutNotesProps) {
  if (ids === undefined) return null
  return (
    <p className={className}>
      {t('{count, plural, one {# note is} other {# notes are}} too long to be listed in full.', {
        count: ids.length,
      })}
    </p>
  )
}

/** Says that a list lacks very long notes for now. */
export function UnreadNotes({ ids, className }: CutNotesProps) {
  if (ids === undefined) return null
  return (
    <p className={className} role="status">
      {t(
        '{count, plural, one {# long note is still being read and isn’t included yet} other {# long notes are still being read and aren’t included yet}}.',
        { count: ids.length },
      )}
    </p>
  )
}
