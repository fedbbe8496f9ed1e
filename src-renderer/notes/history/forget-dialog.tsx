import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary, RetainedHistory } from '../../../src-shared/ipc/contract.ts'
import { Confirm } from '../../ui/confirm.tsx'
import { useNotes } from '../notes.ts'
import { forgottenSentence, lossSentence } from './retained-history.ts'
import type { VersionGroup } from './version-groups.ts'

interface ForgetDialogProps {
  readonly note: NoteSummary
  /** The oldest version group to keep. */
  readonly versionGroup: VersionGroup
  readonly kept: RetainedHistory
  readonly onClose: () => void
  readonly onForgotten: () => void
}

/** Asks before older versions are forgotten, and names what is lost. */
export function ForgetDialog({
  note,
  versionGroup,
  kept,
  onClose,
  onForgotten,
}: ForgetDialogProps) {
  const notes = useNotes()
  const forget = async (): Promise<void> => {
    const forgotten = await notes.history.forget(note.id, versionGroup.oldest.rev)
    notes.notices.notify(
      forgotten.ok ? forgottenSentence(versionGroup) : errorText(forgotten.error),
    )
  }
  return (
    <Confirm
      title={t('Delete older versions?')}
      confirmLabel={t('Delete permanently')}
      destroys
      onClose={onClose}
      onConfirm={() => {
        void forget()
        onForgotten()
      }}
    >
      <p>{lossSentence(note, { versionGroup, kept })}</p>
      <p>{t('Newer versions and the current text are kept. This can’t be undone.')}</p>
    </Confirm>
  )
}
