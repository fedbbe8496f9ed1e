import { useEffect, useMemo, useState } from 'react'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary, NoteVersion, RetainedHistory } from '../../../src-shared/ipc/contract.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions } from '../../ui/dialog.tsx'
import { createStore, type Readable, useSelected, useStore } from '../../ui/store.ts'
import { relativeTimePhrase, useNow } from '../../ui/time.ts'
import { asUndoGroup } from '../editor/undo-groups.ts'
import { type Notes, useNotes } from '../notes.ts'
import { difference, textOf } from '../session/difference.ts'
import type { NoteSession } from '../session/session.ts'
import { ChosenVersion } from './chosen-version.tsx'
import { ForgetDialog } from './forget-dialog.tsx'
import { forgettingBlocked, retentionSentence } from './retained-history.ts'
import { VersionGroupList } from './version-group-list.tsx'
import { groupVersions } from './version-groups.ts'
import './history.css'

interface HistoryDialogProps {
  readonly note: NoteSummary
  readonly closed: string | null
  readonly nameOf: (device: string) => string | null
  readonly onClose: () => void
}

/** Shows the version groups on the left, the chosen version on the right, and the restore button below. */
export function HistoryDialog({ note, closed, nameOf: memberName, onClose }: HistoryDialogProps) {
  const notes = useNotes()
  const { versions, isComplete, kept, cursor, problem, more } = useVersions(notes, note.id)
  const versionGroups = useMemo(() => groupVersions(versions ?? []), [versions])
  const nameOf = (device: string): string | null =>
    memberName(device) ?? versions?.find(({ deviceId }) => deviceId === device)?.deviceName ?? null
  const [chosen, choose] = useState(0)
  const [slid, slide] = useState<NoteVersion | null>(null)
  const versionGroup = versionGroups[Math.min(chosen, versionGroups.length - 1)]
  const version =
    versionGroup?.versions.find(({ rev }) => rev === slid?.rev) ?? versionGroup?.newest
  // The oldest version group that is loaded may go on in the next page.
  const isCutOff = cursor !== null && problem === null && versionGroup === versionGroups.at(-1)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each cursor is asked for once.
  useEffect(() => {
    if (isCutOff) more()
  }, [isCutOff, cursor])
  const session = useStore(notes.session)
  const isOpen = useIsOpen(session, note)
  const blocked = isOpen ? blockedBy(note, closed) : t('Open the note to restore a version.')
  const [isForgetting, setForgetting] = useState(false)
  const now = useNow()
  return (
    <>
      <Dialog title={t('Version history')} placement="wide" onClose={onClose}>
        <div className="history">
          <div className="history-list">
            <VersionGroupList
              {...{ versionGroups, nameOf, now }}
              chosen={Math.min(chosen, versionGroups.length - 1)}
              newest={note.rev}
              onChoose={choose}
            />
            {cursor === null || isCutOff ? null : (
              <Button variant="quiet" onClick={more}>
                {t('Show older versions')}
              </Button>
            )}
            {isComplete ? null : (
              <p className="history-aside">
                {t('Older versions are on devices that are offline.')}
              </p>
            )}
          </div>
          <div className="history-text">
            {problem === null ? null : <p className="history-aside">{problem}</p>}
            {session === null || versionGroup === undefined || version === undefined ? null : (
              <ChosenVersion
                {...{ session, versionGroup, version, blocked, nameOf }}
                note={note.id}
                onChoose={slide}
              />
            )}
          </div>
        </div>
        <DialogActions>
          <p className="history-kept">{retentionSentence(kept)}</p>
          <Button
            variant="quiet"
            blocked={forgettingBlocked(versionGroup, kept, closed)}
            onClick={() => setForgetting(true)}
          >
            {t('Delete older versions…')}
          </Button>
          <Button
            variant="main"
            blocked={
              blocked ?? (version?.rev === note.rev ? t('This is the current version.') : null)
            }
            onClick={() => {
              if (session !== null && version !== undefined) {
                void restoreVersion(notes, session, { note: note.id, version })
              }
              onClose()
            }}
          >
            {t('Restore this version')}
          </Button>
        </DialogActions>
      </Dialog>
      {!isForgetting || versionGroup === undefined || kept === null ? null : (
        <ForgetDialog
          {...{ note, versionGroup, kept }}
          onClose={() => setForgetting(false)}
          onForgotten={onClose}
        />
      )}
    </>
  )
}

function blockedBy(note: NoteSummary, closed: string | null): string | null {
  return closed ?? (note.trashed ? t('This note is in Trash.') : null)
}

function useIsOpen(session: NoteSession | null, note: NoteSummary): boolean {
  const phase = useSelected<{ phase: string } | null, string | undefined>(
    session?.status ?? nothingOpen,
    (status) => status?.phase,
  )
  return session?.id === note.id && phase === 'open'
}

const nothingOpen: Readable<{ phase: string } | null> = createStore(null)

/** Restores the version as one undo step of this window. */
async function restoreVersion(
  { history, notices }: Notes,
  session: NoteSession,
  { note, version }: { readonly note: string; readonly version: NoteVersion },
): Promise<void> {
  const found = await history.version(note, version.rev)
  if (!found.ok) return notices.notify(errorText(found.error))
  const text = textOf(found.value.text)
  session.change((state) => asUndoGroup(state, difference(state.doc, text)))
  notices.notify(
    t('Restored the version saved {time}.', { time: relativeTimePhrase(version.at, Date.now()) }),
  )
}

interface Loaded {
  readonly versions: readonly NoteVersion[] | null
  readonly cursor: string | null
  readonly isComplete: boolean
  readonly kept: RetainedHistory | null
  readonly problem: string | null
}

function useVersions(notes: Notes, id: string): Loaded & { more(): void } {
  const [loaded, setLoaded] = useState<Loaded>(nothingYet)
  const load = async (before: Loaded): Promise<void> => {
    const page = await notes.history.history(id, before.cursor)
    if (!page.ok) return setLoaded({ ...before, problem: errorText(page.error) })
    const { versions, cursor, isComplete, kept } = page.value
    setLoaded({
      versions: [...(before.versions ?? []), ...versions],
      cursor,
      isComplete,
      kept,
      problem: null,
    })
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: a dialogue is of one note, and asks once.
  useEffect(() => void load(nothingYet), [id])
  return { ...loaded, more: () => void load(loaded) }
}

const nothingYet: Loaded = {
  versions: null,
  cursor: null,
  isComplete: true,
  kept: null,
  problem: null,
}
