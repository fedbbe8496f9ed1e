import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { NoteVersion, RetainedHistory } from '../../../src-shared/ipc/history.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useNotices } from '../../ui/announce.ts'
import { Confirm } from '../../ui/confirm.tsx'
import { forgottenSentence, lossSentence } from './retained-history.ts'
import { useSeenVersion } from './use-versions.ts'

interface ForgetDialogProps {
  readonly note: NoteSummary
  /** The oldest one to keep. It may be within a group, where a slip and its removal usually are. */
  readonly version: NoteVersion
  readonly kept: RetainedHistory
  readonly onClose: () => void
  readonly onForgotten: () => void
}

/** Confirms "Delete older versions" (`forget` in the API), and says which versions will be lost. */
export function ForgetDialog(props: ForgetDialogProps) {
  const { note, version, kept, onClose, onForgotten } = props
  const bridge = useBridge()
  const notices = useNotices()
  const seenVersion = useSeenVersion(note.id, version)
  const forget = async (): Promise<void> => {
    onForgotten()
    const found = await seenVersion()
    if (!found.ok) return notices.notify(found.error, null, [note.id])
    const request = { id: note.id, before: found.value.rev, hash: found.value.hash, pending: true }
    const error = await errorMessageOf(bridge.call('notes/forget', request))
    notices.notify(error ?? forgottenSentence(version), null, [note.id])
  }
  return (
    <Confirm
      title={t('Delete older versions?')}
      confirmLabel={t('Delete permanently')}
      destroys
      onClose={onClose}
      onConfirm={() => void forget()}
    >
      <p>{lossSentence(note, { version, kept })}</p>
      <p>{t('Newer versions and the current text are kept. This can’t be undone.')}</p>
      <p>
        {t(
          'The note still remembers its earlier titles. To erase those too, copy its text into a new note, and delete this one permanently.',
        )}
      </p>
    </Confirm>
  )
}
