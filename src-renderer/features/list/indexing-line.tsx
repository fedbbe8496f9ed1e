import { t } from '../../../src-shared/i18n/translate.ts'
import { useStatusStore } from '../../bridge/status.ts'
import { useSelected } from '../../ui/store.ts'

/** Below the list while the device indexes many notes, as after an import or a first sync. */
export function IndexingLine() {
  const count = useSelected(useStatusStore(), (status) => status?.unindexedNotes)
  if (count === undefined) return null
  return (
    <p className="indexing-line">
      {t(
        'Catching up on about {count, number} notes. Search is slower for now, and tags are still being collected.',
        { count },
      )}
    </p>
  )
}
