/** The version history of the open note, where the user restores a version, undoes an old change or deletes older versions. */

import { useEffect, useMemo, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { NoteVersion } from '../../../src-shared/ipc/history.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { nameInHistory, useNameOf, useReadOnlyReason } from '../../bridge/status.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { textOf } from '../../session/difference.ts'
import type { NoteSession } from '../../session/session.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps } from '../../ui/dialog.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { relativeTimePhrase, useNow } from '../../ui/time.ts'
import { Slot } from '../../workspace/feature.tsx'
import { usePane, useWorkspace } from '../../workspace/workspace.ts'
import { ChosenVersion } from './chosen-version.tsx'
import { ForgetDialog } from './forget-dialog.tsx'
import { changesOf, wholeChange } from './old-changes.ts'
import { forgetDisabledReason, retentionSentence } from './retained-history.ts'
import { RevertDialog } from './revert-dialog.tsx'
import { undoTextAction } from './undo-text-action.ts'
import { useForgetPreview, useSeenVersion, useVersions } from './use-versions.ts'
import { VersionGroupList } from './version-group-list.tsx'
import { type Choice, findVersion, groupVersions, revOfChoice } from './version-groups.ts'
import './history.css'

interface OpenNoteProps extends DialogProps {
  /** The revision that is selected at first; absent: the newest. */
  readonly rev?: number | undefined
}

export function HistoryOfOpenNote({ rev, onClose }: OpenNoteProps) {
  const session = useStore(usePane().session)
  const note = useSelected(useNoteStore(), ({ byId }) => byId.get(session?.id ?? ''))
  if (session === null || note === undefined) return null
  return <HistoryDialog key={note.id} note={note} session={session} rev={rev} onClose={onClose} />
}

interface HistoryDialogProps extends OpenNoteProps {
  readonly note: NoteSummary
  readonly session: NoteSession
}

/** Shows the version groups on the left, the chosen version on the right, and the restore button below. */
function HistoryDialog({ note, session, rev, onClose }: HistoryDialogProps) {
  const readOnlyReason = useReadOnlyReason()
  const memberName = useNameOf()
  const bridge = useBridge()
  const notices = useNotices()
  const { sessions } = useWorkspace()
  const { versions, hasPending, isComplete, loss, kept, cursor, problem, loadMore } =
    useVersions(note)
  const currentRev = hasPending ? (versions?.[0]?.rev ?? null) : note.rev
  const versionGroups = useMemo(() => groupVersions(versions ?? []), [versions])
  const nameOf = nameInHistory(versions ?? [], memberName)
  const [choice, choose] = useState<Choice>({ rev: rev ?? Number.POSITIVE_INFINITY })
  const chosenRev = revOfChoice(versions ?? [], choice)
  const { chosen, versionGroup, version } = findVersion(versionGroups, chosenRev)
  // The next page is loaded while the last group is selected: that group may continue there, or the requested revision be older.
  const isCutOff = cursor !== null && problem === null && versionGroup === versionGroups.at(-1)
  const isSeeking = isCutOff && version !== undefined && version.rev > chosenRev
  // biome-ignore lint/correctness/useExhaustiveDependencies: each cursor is asked for once.
  useEffect(() => {
    if (isCutOff) loadMore()
  }, [isCutOff, cursor])
  const isOpen = useSelected(session.status, ({ phase }) => phase === 'open')
  const unwritable = readOnlyReason ?? (note.trashed ? t('This note is in Trash.') : null)
  const blocked = isOpen ? unwritable : t('Open the note to restore a version.')
  /** The oldest version to keep, as it was when the user was asked. */
  const [forgetting, setForgetting] = useState<NoteVersion | null>(null)
  const preview = useForgetPreview(note)
  const hasRecords = version?.rev === currentRev && preview?.hasRecords === true
  const [isReverting, setReverting] = useState(false)
  const oldestKept = kept?.from ?? 1
  // An incomplete history may lack only the times of its undated versions.
  const isAllListed = isComplete || versions?.length === (currentRev ?? 0) - oldestKept + 1
  const whole = versionGroup ? wholeChange(versionGroup, oldestKept) : null
  const undoDisabledReason =
    version === undefined || isCutOff
      ? t('Select a version first.')
      : whole === null
        ? t('There are no older versions.')
        : version.isUndated
          ? t('Older versions are on devices that are offline.')
          : null
  const restoreDisabledReason =
    version?.rev === currentRev ? t('This is the current version.') : null
  const seenVersion = useSeenVersion(note.id, version)
  const now = useNow()
  /** Restores the version as one undo step of this window. */
  const restore = async (): Promise<void> => {
    const found = await seenVersion()
    if (!found.ok) return notices.notify(found.error, null, [note.id])
    const { rev, at, hash, isUndated } = found.value
    const text = textOf(found.value.text)
    const before = session.state.doc
    const request = { id: note.id, rev, hash, pending: true }
    const failure = await errorMessageOf(bridge.call('notes/restore-version', request))
    if (failure !== null) return notices.notify(failure, null, [note.id])
    const time = relativeTimePhrase(at, Date.now())
    notices.notify(
      isUndated
        ? t('Restored the earlier version.')
        : t('Restored the version saved {time}.', { time }),
      undoTextAction(sessions, session, before, text),
      [note.id],
    )
  }
  return (
    <>
      <Dialog title={t('Version history')} placement="wide" fillsPhone onClose={onClose}>
        <Slot name="aboveVersions" />
        <div className="history">
          <div className="history-list">
            <VersionGroupList
              versionGroups={versionGroups}
              nameOf={nameOf}
              now={now}
              chosen={chosen}
              newest={currentRev}
              onChoose={(at) => choose(versionGroups[at]?.newest ?? choice)}
            />
            {cursor === null || isCutOff ? null : (
              <Button variant="quiet" onClick={loadMore}>
                {t('Show older versions')}
              </Button>
            )}
            {isAllListed ? null : (
              <p className="history-hint">
                {loss ?? t('Older versions are on devices that are offline.')}
              </p>
            )}
          </div>
          <div className="history-text">
            {problem === null ? null : <p className="history-hint">{problem}</p>}
            {problem === null && versions === undefined ? (
              <p className="history-hint">{t('Loading…')}</p>
            ) : null}
            {versionGroup === undefined || version === undefined || isSeeking ? null : (
              <ChosenVersion
                session={session}
                versionGroup={versionGroup}
                version={version}
                blocked={blocked}
                nameOf={nameOf}
                note={note.id}
                onChoose={choose}
              />
            )}
          </div>
        </div>
        <DialogActions>
          {/* Only a member of the group can delete versions, and has them all. */}
          {bridge.shell === 'phone' ? null : (
            <>
              <p className="history-retention">
                {loss === null ? retentionSentence(kept, hasPending) : null}
              </p>
              <Button
                variant="quiet"
                blocked={forgetDisabledReason(version, kept, readOnlyReason, hasRecords)}
                onClick={() => setForgetting(version ?? null)}
              >
                {t('Delete older versions…')}
              </Button>
            </>
          )}
          <Button blocked={blocked ?? undoDisabledReason} onClick={() => setReverting(true)}>
            {t('Undo this change…')}
          </Button>
          <Button
            variant="main"
            blocked={blocked ?? restoreDisabledReason}
            onClick={() => {
              if (version !== undefined) void restore()
              onClose()
            }}
          >
            {t('Restore this version')}
          </Button>
        </DialogActions>
      </Dialog>
      {!isReverting || whole === null || versionGroup === undefined ? null : (
        <RevertDialog
          // The changes that it offers are ranges of revisions, which a merge shifts.
          key={`${whole.from} ${whole.since}`}
          note={note}
          session={session}
          whole={whole}
          nameOf={nameOf}
          changes={changesOf(versionGroup, oldestKept)}
          rev={version?.rev ?? whole.to}
          onClose={() => setReverting(false)}
          onReverted={onClose}
        />
      )}
      {forgetting === null || kept === null ? null : (
        <ForgetDialog
          note={note}
          version={forgetting}
          kept={kept}
          preview={forgetting.rev === currentRev ? preview : null}
          onClose={() => setForgetting(null)}
          onForgotten={onClose}
        />
      )}
    </>
  )
}
