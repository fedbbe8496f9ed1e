import { t } from '../../../../src-shared/i18n/translate.ts'
import { isGoneForGood, type PastFileChange } from '../../../../src-shared/ipc/past.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { classes } from '../../../ui/button.tsx'

const effects: Readonly<Record<PastFileChange['kind'], string>> = {
  deleted: t('Comes back from Deleted'),
  replaced: t('Gets its earlier content back'),
  gone: t('Deleted permanently, so it can’t come back'),
  'content-gone': t('Its earlier content was deleted permanently'),
}

/** The attachments in the preview of a restoration, with those first that cannot come back. */
export function FileChanges({ changes }: { readonly changes: readonly PastFileChange[] }) {
  if (changes.length === 0) return null
  const sorted = changes.toSorted((a, b) => Number(isGoneForGood(b)) - Number(isGoneForGood(a)))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls, also by keyboard.
    <ul className="past-files" aria-label={t('Attachments that differ')} tabIndex={0}>
      {sorted.map((change) => (
        <li key={change.path}>
          <span dir="auto">{escapeBidi(change.path)}</span>
          <small className={classes(isGoneForGood(change) && 'attention')}>
            {effects[change.kind]}
          </small>
        </li>
      ))}
    </ul>
  )
}
