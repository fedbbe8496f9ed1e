import { useState } from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  isGoneForGood,
  type PastChange,
  type PastFileChange,
  type Restored,
  type RestoreScope,
} from '../../../../src-shared/ipc/past.ts'
import { attempt, errorMessage, errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { useBrowse } from '../../../notes/browse-store.ts'
import { undoAction, useNotices } from '../../../ui/announce.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../../ui/dialog.tsx'
import { Checkbox } from '../../../ui/form.tsx'
import { useRouter } from '../../../workspace/router.ts'
import { VersionText } from '../version-text.tsx'
import { FileChanges } from './file-changes.tsx'
import { Comparison } from './past-note.tsx'
import { PastRows } from './past-rows.tsx'
import { type Restoring, useChanges, useFileChanges, useTodaysText } from './use-past.ts'
import { type ChosenMoment, effectLabel, momentSentence } from './wording.ts'

interface RestoreDialogProps extends DialogProps {
  readonly moment: ChosenMoment
  readonly scope: RestoreScope
  readonly onRestored: () => void
}

const rowHeight = 60
const goesToTrash = ({ kind }: PastChange): boolean => kind === 'added' || kind === 'recovered'
const isKnown = ({ kind }: PastChange): boolean => kind !== 'missing' && kind !== 'deleted'

/**
 * Previews what restoring a note, a notebook or everything to a past moment would do, and then restores only the listed notes. A note
 * with pending text (`isWaiting`) is skipped unless the user includes it.
 */
export function RestoreDialog({ moment, scope, onClose, onRestored }: RestoreDialogProps) {
  const { index } = moment
  const bridge = useBridge()
  const notices = useNotices()
  const router = useRouter()
  const browse = useBrowse()
  const { value: changes, problem } = useChanges(index, scope, 'preview')
  const { value: fileChanges, problem: fileProblem } = useFileChanges(index, scope)
  const files = (fileChanges ?? []).filter((each) => !isGoneForGood(each)).map(({ path }) => path)
  const [picked, setPicked] = useState<NoteId | null>(null)
  const [replacesWaiting, setReplacesWaiting] = useState(false)
  const [isRunning, setRunning] = useState(false)
  const [failure, setFailure] = useState<string | null>(null)
  const all = changes ?? []
  const isSkipped = (change: PastChange): boolean => change.isWaiting && !replacesWaiting
  const included = all.filter((change) => isKnown(change) && !isSkipped(change))
  const ids = included.map(({ id }) => id)
  const waiting = all.filter((change) => isKnown(change) && change.isWaiting).length
  const chosen = all.find(({ id }) => id === picked) ?? all[0]
  const restore = async (): Promise<void> => {
    setRunning(true)
    const result = await attempt(
      bridge.call('past/restore', { index, scope, ids, files, replacesWaiting }),
    )
    setRunning(false)
    if (!result.ok) return setFailure(result.error)
    const { undo } = result.value
    onRestored()
    if (scope.kind === 'note' && !included.some(goesToTrash)) router.open(scope.id)
    // The notebook or tag that the list showed may be gone now.
    if (scope.kind === 'all') browse.show({ kind: 'all' })
    const runUndo = () => errorMessageOf(bridge.call('past/undo', { undo }))
    notices.notify(resultSentence(result.value), undoAction(runUndo))
  }
  const isRead = changes !== null && fileChanges !== null
  const summary = isRead
    ? summaryOf(all, included, fileChanges)
    : (problem ?? fileProblem ?? t('Reading the history…'))
  const disabledReason = !isRead || included.length + files.length === 0 ? summary : null
  return (
    <Dialog title={headingOf(scope)} placement="wide" onClose={() => isRunning || onClose()}>
      <div className="dialog-body revert-summary">
        <p>{momentSentence(moment)}</p>
        <p role="status" className="past-summary">
          {summary}
        </p>
        <FileChanges changes={fileChanges ?? []} />
        {waiting === 0 ? null : (
          <Checkbox
            className="revert-overlap past-waiting"
            checked={replacesWaiting}
            onChange={setReplacesWaiting}
          >
            {t(
              'Include {count, plural, one {# note} other {# notes}} with edits that haven’t synced yet. Those edits stay in the version history.',
              { count: waiting },
            )}
          </Checkbox>
        )}
        {failure === null ? null : (
          <p role="alert" className="revert-overlap">
            {failure}
          </p>
        )}
      </div>
      {chosen === undefined ? null : (
        <div className="history revert-preview past-preview">
          <PastRows
            label={t('Notes that differ')}
            rows={all.map((change) => {
              const label = isSkipped(change) ? t('Stays as it is') : effectLabel(change)
              return { id: change.id, title: change.title, preview: '', label }
            })}
            chosen={chosen.id}
            rowHeight={rowHeight}
            onChoose={setPicked}
          />
          <div key={chosen.id} className="history-text">
            <Effect
              index={index}
              restoring={{ scope, ids }}
              change={chosen}
              isSkipped={isSkipped(chosen)}
            />
          </div>
        </div>
      )}
      <DialogActions>
        <p className="history-retention">
          {t('Nothing is deleted permanently, and one Undo takes it all back.')}
        </p>
        <Button {...first} blocked={isRunning ? t('Restoring…') : null} onClick={onClose}>
          {t('Cancel')}
        </Button>
        <Button
          variant="main"
          blocked={isRunning ? t('Restoring…') : disabledReason}
          onClick={() => void restore()}
        >
          {isRunning ? t('Restoring…') : t('Restore')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}

interface EffectProps {
  readonly index: number
  readonly restoring: Restoring
  readonly change: PastChange
  readonly isSkipped: boolean
}

function Effect({ index, restoring, change, isSkipped }: EffectProps) {
  const { id } = change
  if (goesToTrash(change) || change.onlyMovesTo !== undefined)
    return <KeptText change={change} isSkipped={isSkipped} />
  return <Comparison index={index} id={id} isNew={false} restoring={restoring} />
}

function KeptText({ change, isSkipped }: Omit<EffectProps, 'index' | 'restoring'>) {
  const text = useTodaysText(change.id)
  const notebook = escapeBidi(change.onlyMovesTo ?? '')
  const otherEffect =
    notebook === ''
      ? t('This note only leaves the notebook, and keeps its text.')
      : t('This note only moves back to “{notebook}”, and keeps its text.', { notebook })
  const effect = goesToTrash(change) ? t('This note goes to Trash with today’s text.') : otherEffect
  return (
    <>
      <p className="history-hint">{isSkipped ? t('Stays as it is') : effect}</p>
      {text === null ? null : <VersionText before={null} after={text} />}
    </>
  )
}

function headingOf(scope: RestoreScope): string {
  if (scope.kind === 'all') return t('Restore everything')
  if (scope.kind === 'note') return t('Restore this note')
  return t('Restore “{notebook}”', { notebook: escapeBidi(scope.notebook) })
}

function summaryOf(
  all: readonly PastChange[],
  included: readonly PastChange[],
  files: readonly PastFileChange[],
): string {
  if (all.length + files.length === 0) return t('Nothing has changed since.')
  const trashed = included.filter(goesToTrash).length
  const restored = included.length - trashed
  const gone = files.filter(isGoneForGood).length
  const left = all.length - included.length
  return [
    restored > 0 &&
      t('{count, plural, one {# note is} other {# notes are}} set back.', { count: restored }),
    trashed > 0 &&
      t('{count, plural, one {# note goes} other {# notes go}} to Trash.', { count: trashed }),
    left > 0 &&
      t('{count, plural, one {# note stays as it is} other {# notes stay as they are}}.', {
        count: left,
      }),
    files.length > gone &&
      t('{count, plural, one {# attachment comes} other {# attachments come}} back.', {
        count: files.length - gone,
      }),
    gone > 0 &&
      t('{count, plural, one {# attachment} other {# attachments}} can’t come back.', {
        count: gone,
      }),
  ]
    .filter((sentence) => sentence !== false)
    .join(' ')
}

function resultSentence({ restored, files, failed, error }: Restored): string {
  if (error === null && files > 0 && restored === 0) {
    return t('Took {files, plural, one {# attachment} other {# attachments}} back in time.', {
      files,
    })
  }
  if (error === null && files > 0) {
    return t(
      'Took {count, plural, one {# note} other {# notes}} and {files, plural, one {# attachment} other {# attachments}} back in time.',
      { count: restored, files },
    )
  }
  if (error === null) {
    return t('Took {count, plural, one {# note} other {# notes}} back in time.', {
      count: restored,
    })
  }
  return t(
    'Took {count, plural, one {# note} other {# notes}} back in time; {failed, number} couldn’t be restored. {reason}',
    { count: restored, failed, reason: errorMessage(error) },
  )
}
