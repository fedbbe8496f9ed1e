import { useState } from 'react'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import { changesDisabledReason } from './devices-store.ts'
import { RemoveDialog } from './remove-dialog.tsx'

/** The user has canceled after the invitation was sent. `id` is the new member: the other device, or this one if it has joined. */
export function TooLate({ id, onClose }: DialogProps & { readonly id: DeviceId }) {
  const status = useStatus()
  const [isRemoving, setRemoving] = useState(false)
  const member = status?.members.find((each) => each.id === id && !each.removed)
  if (isRemoving && member !== undefined)
    return (
      <RemoveDialog member={member} blocked={changesDisabledReason(status)} onClose={onClose} />
    )
  return (
    <Dialog title={t('It is too late to cancel')} onClose={onClose}>
      <div className="dialog-body" role="status">
        <p>
          {member === undefined
            ? t('The pairing is under way. If it finishes, you can undo it here or under Devices.')
            : member.isSelf
              ? t('This device has already joined the group, and shares its notes with it.')
              : t(
                  '{name} was already added, and may have your notes. Removing it stops the syncing, but doesn’t erase them.',
                  { name: member.name },
                )}
        </p>
      </div>
      <DialogActions>
        <Button {...first} onClick={onClose}>
          {t('Close')}
        </Button>
        {member === undefined ? null : (
          <Button variant="danger" onClick={() => setRemoving(true)}>
            {member.isSelf ? t('Leave the group…') : t('Remove {name}…', { name: member.name })}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  )
}
