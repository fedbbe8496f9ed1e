import { RotateCcw } from 'lucide-react'
import { Fragment, Suspense } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { NotSavedBadge, useNotSaved } from '../../notes/badge.tsx'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useOrganize } from '../../notes/organize.ts'
import { copyOfSession } from '../../session/edit-recovery.ts'
import type { NoteSession } from '../../session/session.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button, classes } from '../../ui/button.tsx'
import { Contained } from '../../ui/contained.tsx'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { useDrawingMode } from '../../workspace/drawing-mode.ts'
import { type PageProps, Slot } from '../../workspace/feature.tsx'
import { useRouter } from '../../workspace/router.ts'
import { useTrash } from '../../workspace/trash.ts'
import { usePane, useWorkspace } from '../../workspace/workspace.ts'
import { CutStrip } from './cut-strip.tsx'
import { DrawingHeading } from './drawing-heading.tsx'
import { NoteActions } from './note-actions.tsx'
import { NoteEditor } from './note-editor.tsx'
import { NoteHeading } from './note-heading.tsx'
import { type SteadyNote, useSteadyNote, useWholeNote } from './use-note.ts'
import './note-pane.css'

type NotePaneProps = Pick<PageProps, 'before'>

/** A pane's open note, or an empty state. */
export function NotePane({ before, page }: PageProps) {
  const session = useStore(usePane().session)
  if (session === null) return <NoNote message={t('No note selected')} before={before} />
  return <OpenNote page={page} before={before} session={session} />
}

function OpenNote({ before, page, session }: PageProps & { readonly session: NoteSession }) {
  const readOnlyReason = useReadOnlyReason()
  const current = useSelected(useWorkspace(), () => session.id)
  const note = useSteadyNote(current)
  const phase = useSelected(session.status, (status) => status.phase)
  const isEarly = useSelected(session.status, (status) => status.isEarly)
  const isDrawing = useDrawingMode(session) === 'drawing'
  const opened = useStore(session.summary)
  // At the start, only the rows of the previous run know it.
  const earlyKind = useSelected(
    useNoteStore(),
    ({ first }) => first.find(({ id }) => id === current)?.dataKind,
  )
  const kind = (note ?? opened)?.dataKind ?? earlyKind
  if (phase === 'missing') {
    return <NoNote message={t('This note was deleted on another device.')} before={before} />
  }
  const isWritable =
    readOnlyReason === null && note?.trashed !== true && phase !== 'gone' && !isEarly
  return (
    <>
      <header className="pane-bar note-bar">
        {before}
        {note === undefined ? <Unlisted session={session} /> : <NoteActions note={note} />}
      </header>
      <NoteStrip session={session} note={note} />
      {kind !== undefined ? (
        <Fragment key={session.author}>
          <DrawingHeading session={session} note={note} isWritable={isWritable} />
          <div className="data-pane" data-session={session.author}>
            <Contained
              fallback={
                <p className="no-note" tabIndex={-1} data-page-focus>
                  {t('This view couldn’t be shown.')}
                </p>
              }
            >
              <Suspense>
                {phase === 'opening' || isEarly || page.kind !== 'note' ? null : (
                  <Slot
                    name="dataNote"
                    kind={kind}
                    session={session}
                    page={page}
                    isWritable={isWritable}
                  />
                )}
              </Suspense>
            </Contained>
          </div>
        </Fragment>
      ) : isDrawing ? (
        <Fragment key={session.author}>
          <DrawingHeading session={session} note={note} isWritable={isWritable} />
          <Slot name="drawing" session={session} isWritable={isWritable} />
        </Fragment>
      ) : (
        <div className="note-body">
          <NoteEditor session={session} isWritable={isWritable} />
          <NoteHeading session={session} note={note} isWritable={isWritable} />
          <Slot name="besideText" />
        </div>
      )}
      {note?.cut === undefined ? null : <CutStrip cut={note.cut} />}
      {note === undefined ? null : <BelowText key={note.id} id={note.id} />}
      <div className="note-footer">
        <div className="note-footer-start">
          {note === undefined ? null : <Slot key={note.id} name="footerStart" note={note} />}
        </div>
        <div className="note-footer-end">
          {kind === undefined ? <Slot name="footerEnd" /> : null}
        </div>
      </div>
      <Slot name="belowFooter" />
    </>
  )
}

function BelowText({ id }: { readonly id: NoteId }) {
  const note = useWholeNote(id)
  return note === undefined ? null : <Slot name="belowText" note={note} />
}

/** A tentative note needs a badge too: its first edits may not have reached the device. */
function Unlisted({ session }: { readonly session: NoteSession }) {
  const notSaved = useNotSaved(session.id)
  return (
    <div className="note-actions saved-button" role="status">
      {notSaved === null ? null : <NotSavedBadge notSaved={notSaved} full />}
    </div>
  )
}

interface SessionProps {
  readonly session: NoteSession
  readonly note: SteadyNote | undefined
}

/** A banner above the text if the note is in the trash, was deleted, or an edit was rejected. */
function NoteStrip({ session, note }: SessionProps) {
  const bridge = useBridge()
  const router = useRouter()
  const notices = useNotices()
  const trash = useTrash()
  const organize = useOrganize()
  const phase = useSelected(session.status, (status) => status.phase)
  const problem = useSelected(session.status, (status) => status.problem)
  const { has, run } = useCommands()
  const saveCopy = async (): Promise<boolean> => {
    const created = await attempt(bridge.call('notes/create', copyOfSession(session)))
    if (created.ok) router.open(created.value.id, 'text')
    else notices.notify(created.error)
    return created.ok
  }
  if (phase === 'gone') {
    return (
      <div className="note-strip" role="status">
        <p>{t('This note was permanently deleted. You can still save its text.')}</p>
        <Button onClick={() => keysWaitFor(saveCopy())}>{t('Save as a new note')}</Button>
      </div>
    )
  }
  if (problem !== null) {
    return (
      <div className="note-strip is-waiting" role="status">
        <p>
          {problem} {t('Your changes are kept in this window while Quire tries again.')}
        </p>
      </div>
    )
  }
  if (note?.archived && !note.trashed) {
    return (
      <div className="note-strip" role="status">
        <p>{t('This note is archived.')}</p>
        <Button onClick={() => void organize.unarchive([note.id])}>{t('Unarchive')}</Button>
      </div>
    )
  }
  if (note?.trashed !== true) return null
  return (
    <div className={classes('note-strip', note.editedInTrash && 'is-waiting')} role="status">
      <p>
        {note.editedInTrash
          ? t('This note is in Trash. It was edited on one device and moved there on another.')
          : t('This note is in Trash.')}
      </p>
      <Button onClick={() => void trash.restore([note.id])}>
        <RotateCcw size={14} aria-hidden /> {t('Restore')}
      </Button>
      {has('note.purge') ? (
        <Button variant="quiet" onClick={() => run('note.purge')}>
          {t('Delete permanently…')}
        </Button>
      ) : null}
    </div>
  )
}

function NoNote({ message, before }: NotePaneProps & { readonly message: string }) {
  const keys = useCommands().keysOf('note.new')
  const router = useRouter()
  const { phase } = useStore(useNoteStore())
  return (
    <>
      <header className="pane-bar note-bar">{before}</header>
      {phase === 'loading' ? null : (
        <div className="no-note">
          <p>{message}</p>
          <Button onClick={() => router.newNote()} title={keys ?? undefined}>
            {t('New note')}
          </Button>
        </div>
      )}
    </>
  )
}
