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
