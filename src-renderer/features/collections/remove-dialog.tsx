import { t } from '../../../src-shared/i18n/translate.ts'
import type { CollectionInfo } from '../../../src-shared/ipc/collections.ts'
import { useStatus } from '../../bridge/status.ts'
import { Confirm } from '../../ui/confirm.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { formatList } from '../../ui/number-format.ts'

interface RemoveProps extends DialogProps {
  /** This window's, or one whose folder is missing. */
  readonly collection: CollectionInfo
  remove(): void
}

export function RemoveDialog({ collection, remove, onClose }: RemoveProps) {
  const { name, dataDir, isMissing } = collection
  return (
    <Confirm
      title={t('Remove “{name}” from the list?', { name })}
      confirmLabel={t('Remove from list')}
      destroys
      onConfirm={remove}
      onClose={onClose}
    >
      <p>
        {isMissing
          ? t('The folder of this collection is missing: {folder}. Is its drive connected?', {
              folder: dataDir,
            })
          : t('Nothing is deleted. The notes stay in {folder}, and you can add it again.', {
              folder: dataDir,
            })}
      </p>
      {isMissing ? (
        <p>{t('If it was paired, its other devices still count on it.')}</p>
      ) : (
        <OtherDevices />
      )}
    </Confirm>
  )
}

function OtherDevices() {
  const status = useStatus()
  if (status === null) return null
  const others = status.members.filter(({ isSelf, removed }) => !isSelf && !removed)
  if (others.length === 0) return <p>{t('No other device has these notes.')}</p>
  return (
    <p>
      {t(
        'It stops syncing, but {devices} will still count on it for a majority. To leave for good, first remove this device in Devices.',
        { devices: formatList(others.map(({ name }) => name)) },
      )}
    </p>
  )
}
