import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useCall } from '../../bridge/use-call.ts'
import type { NoteSession } from '../../session/session.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import { useStore } from '../../ui/store.ts'
import { useNow } from '../../ui/time.ts'
import { timePhrase } from './merge-times.ts'
import type { OldChange } from './version-groups.ts'
import { VersionText } from './version-text.tsx'

interface RevertDialogProps extends DialogProps {
  readonly note: NoteSummary
  readonly session: NoteSession
  readonly change: OldChange
  /** The names of the devices that made the change. */
  readonly devices: string
  readonly onReverted: () => void
}

/** Shows what undoing an old change would do to the current text, and does it on request. */
export function RevertDialog(props: RevertDialogProps) {
  const { note, session, change, devices, onClose, onReverted } = props
  const bridge = useBridge()
  const notices = useNotices()
  const request = { id: note.id, from: change.from, to: change.to }
  const version = [note.rev, useStore(session.edits)]
  const { data, error } = useCall('notes/revert-preview', request, { version, gcTime: 0 })
  const preview = error === null && data?.ok ? data.value : null
  const problem = error ?? (data === null || data.ok ? null : errorText(data.error))
  const isIdle = preview !== null && preview.text === preview.current
  const hint = isIdle
    ? t('There is nothing to undo: later edits have already removed or replaced this change.')
    : preview === null
      ? (problem ?? t('Preparing the preview…'))
      : null
  const time = timePhrase(change.at, useNow())
  const revert = async (): Promise<void> => {
    onReverted()
    const failure = await errorMessageOf(bridge.call('notes/revert', request))
    notices.notify(failure ?? t('Undid the change made {time}. Later edits were kept.', { time }))
  }
  return (
    <Dialog title={t('Undo this change?')} placement="wide" onClose={onClose}>
      <div className="dialog-body revert-summary">
        <p>
          {t(
            'This takes back what {devices} changed {time} and keeps all later edits. The current text would change as shown below.',
            { devices, time },
          )}
        </p>
        {preview?.isOverlapping && !isIdle ? (
          <p className="revert-overlap" role="alert">
            {t(
              'Later edits changed the same text. They are kept, so part of the change may remain, or the older text may appear beside them. Check the result.',
            )}
          </p>
        ) : null}
      </div>
      <div className="history-text revert-preview">
        {hint === null ? null : (
          <p className="history-hint" role="status">
            {hint}
          </p>
        )}
        {preview === null || isIdle ? null : (
          <VersionText before={preview.current} after={preview.text} />
        )}
      </div>
      <DialogActions>
        <Button {...first} onClick={onClose}>
          {t('Cancel')}
        </Button>
        <Button variant="main" blocked={hint} onClick={() => void revert()}>
          {t('Undo change')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
