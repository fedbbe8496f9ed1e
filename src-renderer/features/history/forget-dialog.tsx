import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type {
  ForgetPreview,
  NoteVersion,
  RetainedHistory,
} from '../../../src-shared/ipc/history.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { useNotices } from '../../ui/announce.ts'
import { Confirm } from '../../ui/confirm.tsx'
import {
  forgottenSentence,
  lossSentence,
  recordSentences,
  remainingSentence,
} from './retained-history.ts'
import { useSeenVersion } from './use-versions.ts'

interface ForgetDialogProps {
  readonly note: NoteSummary
  /** The oldest one to keep. It may be within a group, where a slip and its removal usually are. */
  readonly version: NoteVersion
  readonly kept: RetainedHistory
  /** Null: the version is not the current one. Undefined: it is being loaded. */
  readonly preview: ForgetPreview | null | undefined
  readonly onClose: () => void
  readonly onForgotten: () => void
}

/** Confirms "Delete older versions" (`forget` in the API), and says which versions will be lost. */
export function ForgetDialog(props: ForgetDialogProps) {
  const { note, version, kept, preview, onClose, onForgotten } = props
  const isLoading = preview === undefined
  const bridge = useBridge()
  const notices = useNotices()
  const seenVersion = useSeenVersion(note.id, version)
  const forget = async (): Promise<void> => {
    onForgotten()
    const found = await seenVersion()
    if (!found.ok) return notices.notify(found.error, null, [note.id])
    const request = { id: note.id, before: found.value.rev, hash: found.value.hash, pending: true }
    const remains = await attempt(bridge.call('notes/forget', request))
    if (!remains.ok) return notices.notify(remains.error, null, [note.id])
    const { formerNames } = remains.value
    // More stay than the dialog said if an edit has arrived since.
    const stays =
      preview !== null && formerNames.length > 0 ? [remainingSentence(formerNames, false)] : []
    notices.notify([forgottenSentence(version), ...stays].join(' '), null, [note.id])
  }
  return (
    <Confirm
      title={t('Delete older versions?')}
      confirmLabel={t('Delete permanently')}
      destroys
      blocked={isLoading ? t('Loading…') : null}
      onClose={onClose}
      onConfirm={() => void forget()}
    >
      {version.rev > kept.from ? <p>{lossSentence(note, { version, kept })}</p> : null}
      {(isLoading ? [] : recordSentences(preview)).map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <p>{t('Newer versions and the current text are kept. This can’t be undone.')}</p>
    </Confirm>
  )
}
