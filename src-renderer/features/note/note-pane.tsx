import { Book, FilePen, History, Pin, RotateCcw, Trash2 } from 'lucide-react'
import type { ReactNode } from 'react'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { attempt } from '../../bridge/bridge.ts'
import { NotSavedBadge, useNotSaved } from '../../notes/badge.tsx'
import type { Notes } from '../../notes/notes.ts'
import { useNotes } from '../../notes/notes.ts'
import { useCommands, useNameOf, useReadOnlyReason } from '../../notes/window-context.ts'
import type { NoteSession } from '../../session/session.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { escapeBidi } from '../../ui/number-format.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { exactTime, relativeTimePhrase, useIsBefore, useNow } from '../../ui/time.ts'
import { HistoryDialog } from '../history/history-dialog.tsx'
import { ReviewStrip } from '../history/review-strip.tsx'
import { BacklinksButtons, BacklinksPanel } from '../links/backlinks.tsx'
import { Outline } from '../outline/outline.tsx'
import { TextStats } from '../outline/text-stats.tsx'
import { ModeButton } from './mode-button.tsx'
import { NoteEditor } from './note-editor.tsx'
import { NoteIcon } from './note-icon.tsx'
import { SavedButton } from './saved-button.tsx'
import { TagsField } from './tags-field.tsx'
import { TitleField } from './title-field.tsx'
import './note-pane.css'

export interface NotePaneProps {
  /** Layout buttons shown before the title. */
  readonly before: ReactNode
}

/** A pane's open note, or an empty state. */
export function NotePane({ before }: NotePaneProps) {
  const session = useStore(useNotes().session)
  if (session === null) return <NoNote message={t('No note selected')} before={before} />
  return <OpenNote before={before} session={session} />
}

function OpenNote({ before, session }: NotePaneProps & { readonly session: NoteSession }) {
  const notes = useNotes()
  const readOnlyReason = useReadOnlyReason()
  const showsHistory = useSelected(notes.openDialog, (dialog) => dialog === 'history')
  const current = useSelected(notes.workspace, () => session.id)
  const note = useSelected(notes.store, ({ byId }) => byId.get(current ?? ''))
  const phase = useSelected(session.status, (status) => status.phase)
  const isEarly = useSelected(session.status, (status) => status.isEarly)
  if (phase === 'missing') {
    return <NoNote message={t('This note was deleted on another device.')} before={before} />
  }
  const isWritable =
    readOnlyReason === null && note?.trashed !== true && phase !== 'gone' && !isEarly
  return (
    <>
      <header className="pane-bar note-bar">
        {before}
        {note === undefined ? null : <NoteIcon key={note.id} note={note} isWritable={isWritable} />}
        <div className="note-head">
          <TitleField key={current} session={session} note={note} isWritable={isWritable} />
          <div className="note-under">
            {isEarly ? <span className="note-edited">{t('Loading your notes…')}</span> : null}
            {note === undefined ? null : (
              <>
                <Edited note={note} session={session} />
                {note.notebook === null ? null : (
                  <button
                    type="button"
                    className="note-notebook"
                    disabled={!isWritable}
                    title={t('In {notebook}. Click to move to another notebook.', {
                      notebook: escapeBidi(note.notebook),
                    })}
                    onClick={() => notes.openDialog.set('notebook')}
                  >
                    <Book size={13} aria-hidden /> <span>{escapeBidi(note.notebook)}</span>
                  </button>
                )}
                <TagsField note={note} isWritable={isWritable} />
              </>
            )}
          </div>
        </div>
        {note === undefined ? <Unlisted session={session} /> : <NoteActions note={note} />}
      </header>
      <NoteStrip session={session} note={note} />
      {note !== undefined && showsHistory ? (
        <HistoryDialog
          key={`history-${note.id}`}
          {...{ note, session }}
          onClose={() => notes.openDialog.set(null)}
        />
      ) : null}
      <div className="note-body">
        <NoteEditor session={session} isWritable={isWritable} />
        <NoteOutline />
      </div>
      {note === undefined ? null : <ReviewStrip key={note.id} note={note} />}
      <NoteFooter id={note === undefined || note.trashed ? null : note.id} />
    </>
  )
}

/** How long "Being edited on …" stays after the last remote step, in ms. */
const remoteEditMs = 20_000

interface SessionProps {
  readonly session: NoteSession
  readonly note: NoteSummary | undefined
}

function Edited({ note, session }: SessionProps & { readonly note: NoteSummary }) {
  const nameOf = useNameOf()
  const now = useNow()
  const remoteEdit = useSelected(session.status, (status) => status.remoteEdit)
  const isRecent = useIsBefore((remoteEdit?.at ?? 0) + remoteEditMs)
  const { presence, workspace } = useNotes()
  const elsewhere = useStore(presence.open).get(note.id) ?? null
  const isOtherPane = workspace
    .get()
    .panes.some(({ key }) => workspace.editors.of(key).session.get()?.author === remoteEdit?.author)
  if (remoteEdit !== null && !isOtherPane && isRecent) {
    const name = nameOf(remoteEdit.author)
    return (
      <span className="note-remote-edit">
        <FilePen size={13} aria-hidden />
        {name === null
          ? t('Being edited elsewhere')
          : t('Being edited on {device}', { device: name })}
      </span>
    )
  }
  if (elsewhere !== null) {
    return (
      <span
        className="note-open-on"
        title={t('Last edited: {time}', { time: exactTime(note.updatedAt) })}
      >
        {t('Open on {devices}', { devices: elsewhere })}
      </span>
    )
  }
  return (
    <time className="note-edited" dateTime={note.updatedAt} title={exactTime(note.updatedAt)}>
      {t('Edited {time}', { time: relativeTimePhrase(note.updatedAt, now) })}
    </time>
  )
}

/** A draft needs a badge too: its first edits may not have reached the device. */
function Unlisted({ session }: { readonly session: NoteSession }) {
  const notSaved = useNotSaved(session.id)
  return (
    <div className="note-actions saved-button" role="status">
      {notSaved === null ? null : <NotSavedBadge notSaved={notSaved} full />}
    </div>
  )
}

function NoteActions({ note }: { readonly note: NoteSummary }) {
  const { keysOf } = useCommands()
  const blocked = useReadOnlyReason()
  const notes = useNotes()
  return (
    <div className="note-actions">
      <SavedButton key={note.id} note={note} />
      <ModeButton keys={keysOf('view.reading')} />
      <IconButton
        label={t('Version history')}
        keys={keysOf('note.history')}
        onClick={() => notes.openDialog.set('history')}
      >
        <History size={17} aria-hidden />
      </IconButton>
      {note.trashed ? null : (
        <>
          <IconButton
            label={note.pinned ? t('Unpin') : t('Pin note')}
            keys={keysOf('note.pin')}
            pressed={note.pinned}
            blocked={blocked}
            onClick={() => void notes.organise.pin([note.id])}
          >
            <Pin size={17} aria-hidden fill={note.pinned ? 'currentColor' : 'none'} />
          </IconButton>
          <IconButton
            label={t('Move to Trash')}
            blocked={blocked}
            keys={keysOf('note.trash')}
            onClick={() => void notes.trash(note.id)}
          >
            <Trash2 size={17} aria-hidden />
          </IconButton>
        </>
      )}
    </div>
  )
}

/** A banner above the text if the note is in the trash, was deleted, or an edit was rejected. */
function NoteStrip({ session, note }: SessionProps) {
  const notes = useNotes()
  const phase = useSelected(session.status, (status) => status.phase)
  const problem = useSelected(session.status, (status) => status.problem)
  if (phase === 'gone') {
    return (
      <div className="note-strip" role="status">
        <p>{t('This note was permanently deleted. You can still save its text.')}</p>
        <Button onClick={() => void saveCopy(notes, session.text)}>
          {t('Save as a new note')}
        </Button>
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
  if (note?.trashed !== true) return null
  return (
    <div className="note-strip" role="status">
      <p>{t('This note is in Trash.')}</p>
      <Button onClick={() => void notes.restore([note.id])}>
        <RotateCcw size={14} aria-hidden /> {t('Restore')}
      </Button>
      <Button variant="quiet" onClick={() => notes.openDialog.set('purge')}>
        {t('Delete permanently…')}
      </Button>
    </div>
  )
}

async function saveCopy(notes: Notes, body: string): Promise<void> {
  const created = await attempt(notes.device.call('notes/create', { body }))
  if (created.ok) notes.open(created.value.id, 'text')
  else notes.notices.notify(created.error)
}

function NoteOutline() {
  const { editor, showsOutline } = useNotes()
  const view = useStore(editor)
  if (!useStore(showsOutline)) return null
  return <Outline view={view} onClose={() => showsOutline.set(false)} />
}

/** `id` is null for a draft or a trashed note, which have no backlinks. */
function NoteFooter({ id }: { readonly id: NoteId | null }) {
  const isOpen = useStore(useNotes().backlinks) === 'open'
  return (
    <>
      {id !== null && isOpen ? <BacklinksPanel key={id} id={id} /> : null}
      <div className="note-footer">
        <div className="note-footer-start">
          {id === null ? null : <BacklinksButtons key={id} id={id} />}
        </div>
        <div className="note-footer-end">
          <TextStats />
        </div>
      </div>
    </>
  )
}

function NoNote({ message, before }: NotePaneProps & { readonly message: string }) {
  const keys = useCommands().keysOf('note.new')
  const notes = useNotes()
  const { phase } = useStore(notes.store)
  return (
    <>
      <header className="pane-bar note-bar">{before}</header>
      {phase === 'loading' ? null : (
        <div className="no-note">
          <p>{message}</p>
          <Button onClick={() => notes.newNote()} title={keys ?? undefined}>
            {t('New note')}
          </Button>
        </div>
      )}
    </>
  )
}
