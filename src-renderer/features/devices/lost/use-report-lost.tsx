import type { MemberStatus } from '../../../../src-shared/ipc/status.ts'
import { defer } from '../../../ui/deferred.tsx'
import { useDialogs } from '../../../ui/dialogs.tsx'

const LostDialog = defer(async () => (await import('./lost-dialog.tsx')).LostDialog, {
  isPreloaded: false,
})

/** Opens "This device is lost". The dialog outlasts the member's card. */
export function useReportLost({ id, name }: MemberStatus): () => void {
  const dialogs = useDialogs()
  return () => dialogs.open(({ onClose }) => <LostDialog id={id} name={name} onClose={onClose} />)
}
