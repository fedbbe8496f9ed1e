import { t } from '../../../src-shared/i18n/translate.ts'
import { useStatusStore } from '../../bridge/status.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { useSelected } from '../../ui/store.ts'

/** Shown while the device renames a large notebook or a much used tag, whoever has asked for it. */
export function RenameProgress() {
  const renaming = useSelected(useStatusStore(), (status) => status?.renaming)
  if (renaming === undefined) return null
  const { from, to, percent } = renaming
  const text = escapeBidi(t('Renaming “{from}” to “{to}”…', { from, to }))
  return (
    <div className="notice-progress">
      <span className="notice-text">{text}</span>
      <progress aria-label={text} aria-live="off" value={percent} max={100} />
    </div>
  )
}
