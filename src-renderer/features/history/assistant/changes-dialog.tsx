import { useState } from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  type AssistantConnection,
  type ConnectionChanges,
  isReplacement,
} from '../../../../src-shared/ipc/assistants.ts'
import { attempt, useBridge } from '../../../bridge/bridge.ts'
import { useCall, useQueries } from '../../../bridge/use-call.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { Button } from '../../../ui/button.tsx'
import { Confirm } from '../../../ui/confirm.tsx'
import { Dialog, DialogActions, type DialogProps } from '../../../ui/dialog.tsx'
import { useKeysWait } from '../../../ui/held-keys/use-keys-wait.ts'
import { useRouter } from '../../../workspace/router.ts'
import { ChangedNoteList } from './changed-note-list.tsx'
import { followsChanges, NoteChanges } from './note-changes.tsx'
import { undoSummary } from './wording.ts'
import '../history.css'
import './changes.css'

interface ChangesDialogProps extends DialogProps {
  readonly connection: AssistantConnection
}

/** Shows what one connection of an assistant has changed, and takes back one note or all. */
export function ChangesDialog({ connection, onClose }: ChangesDialogProps) {
  const { data, error } = useCall('assistants/list', null, { follows: followsChanges })
  // The dialog opens only once its list has loaded, because the list takes the focus.
  const isLoading = data === null && error === null
  useKeysWait(isLoading ? 'waiting' : 'over')
  if (isLoading) return null
  const changes = data?.connections.find(({ id }) => id === connection.id)
  const title = titleOf(connection)
  return (
    <Dialog title={title} placement={changes ? 'wide' : 'middle'} onClose={onClose}>
      {changes ? (
        <Review changes={changes} onClose={onClose} />
      ) : (
        <div className="dialog-body">
          <p>
            {error ??
              t(
                'The record of these changes is no longer kept. Look in each note’s version history.',
              )}
          </p>
        </div>
      )}
    </Dialog>
  )
}

function titleOf(connection: AssistantConnection): string {
  if (isReplacement(connection)) return t('Replaced text')
  return connection.client === ''
    ? t('Changes by an assistant')
    : t('Changes by {client}', { client: escapeBidi(connection.client) })
}

function Review({ changes, onClose }: DialogProps & { readonly changes: ConnectionChanges }) {
  const { id: connection, notes } = changes
  const bridge = useBridge()
  const queries = useQueries()
  const router = useRouter()
  const [chosenId, choose] = useState<NoteId | null>(null)
  const [isConfirming, setConfirming] = useState(false)
  const [isUndoing, setUndoing] = useState(false)
  const [failure, setFailure] = useState<string | null>(null)
  const chosen = notes.find(({ id }) => id === chosenId) ?? notes[0]
  if (chosen === undefined) return null
  const notUndone = notes.filter((note) => note.undo === null)
  /** Undoes the changes to one note, or to all if none is given. */
  const undo = async (only?: NoteId): Promise<void> => {
    setUndoing(true)
    const request = only === undefined ? { connection } : { connection, notes: [only] }
    const undone = await attempt(bridge.call('assistants/undo', request))
    await queries.refresh('assistants/list')
    setUndoing(false)
    setFailure(undone.ok ? null : undone.error)
    const conflict = undone.ok && undone.value.notes.find((note) => note.undo === 'conflict')
    if (conflict) choose(conflict.id)
  }
  const blockedUnless = (isPossible: boolean): string | null => {
    if (isUndoing) return t('Undoing…')
    return isPossible ? null : t('Already undone.')
  }
  const open = (): void => {
    onClose()
    router.openAt(chosen.id)
  }
  return (
    <>
      <div className="dialog-body revert-summary">
        <p role="status">{isUndoing ? t('Undoing…') : undoSummary(changes, notes)}</p>
        {failure === null ? null : (
          <p className="revert-overlap" role="alert">
            {failure}
          </p>
        )}
      </div>
      <div className="history assistant-changes">
        <div className="history-list">
          <ChangedNoteList
            notes={notes}
            chosen={notes.indexOf(chosen)}
            onChoose={(at) => choose(notes[at]?.id ?? null)}
          />
        </div>
        <NoteChanges key={chosen.id} connection={connection} note={chosen} />
      </div>
      <DialogActions>
        <Button className="assistant-open" onClick={open}>
          {t('Open note')}
        </Button>
        <Button blocked={blockedUnless(chosen.undo === null)} onClick={() => void undo(chosen.id)}>
          {t('Undo for this note')}
        </Button>
        {notes.length === 1 ? null : (
          <Button blocked={blockedUnless(notUndone.length > 0)} onClick={() => setConfirming(true)}>
            {t('Undo all…')}
          </Button>
        )}
      </DialogActions>
      {isConfirming ? (
        <Confirm
          title={t('Undo the changes to {count, plural, one {# note} other {# notes}}?', {
            count: notUndone.length,
          })}
          confirmLabel={t('Undo all')}
          onConfirm={() => void undo()}
          onClose={() => setConfirming(false)}
        >
          <p>{undoSummary(changes, notUndone)}</p>
        </Confirm>
      ) : null}
    </>
  )
}
