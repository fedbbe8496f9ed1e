import { Book, FilePen, History, Pin, RotateCcw, Trash2 } from 'lucide-react'
import type { ReactNode } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { escapeBidi } from '../ui/number-format.ts'
import { useSelected, useStore } from '../ui/store.ts'
import { exactTime, relativeTimePhrase, useNow } from '../ui/time.ts'
import { NotSavedBadge, useNotSaved } from './badge.tsx'
import { ModeButton } from './editor/mode-button.tsx'
import { NoteEditor } from './editor/note-editor.tsx'
import { HistoryDialog } from './history/history-dialog.tsx'
import { ReviewStrip } from './history/review-strip.tsx'
import { NoteFooter } from './note-footer.tsx'
import { NoteIcon } from './note-icon.tsx'
import { NoteSide } from './note-side.tsx'
import { useNotes } from './notes.ts'
import { SavedButton } from './saved-button.tsx'
import type { NoteSession } from './session/session.ts'
import { TagsField } from './tags-field.tsx'
import { TitleField } from './title-field.tsx'
import './note-pane.css'

export interface NotePaneProps {
  /** Layout buttons shown before the title. */
  readonly before: ReactNode
  /** Why the note is read-only; null if it is editable. */
  readonly closed: string | null
  /** The device name for the author of a step; null if the author is not a member. */
  readonly nameOf: (author: string) => string | null
  readonly keysOf: (command: CommandId) => string | null
}

/** A pane's open note, or an empty state. */
export function NotePane(props: NotePaneProps) {
  const notes = useNotes()
  const session = useStore(notes.session)
  if (session === null) {
    return (
      <NoNote
        message={t('No note selected')}
        before={props.before}
        keys={props.keysOf('note.new')}
      />
    )
  }
  return <OpenNote {...props} session={session} />
}

function OpenNote(props: NotePaneProps & { readonly session: NoteSession }) {
  const { session, before, closed, nameOf, keysOf } = props
  const notes = useNotes()
  const current = useSelected(notes.workspace, () => session.id)
  const note = useSelected(notes.store, ({ byId }) => byId.get(current ?? ''))
  const phase = useSelected(session.status, (status) => status.phase)
  const isEarly = useSelected(session.status, (status) => status.isEarly)
  if (phase === 'missing') {
    const message = t('This note was deleted on another device.')
    return <NoNote message={message} before={before} keys={keysOf('note.new')} />
  }
  const isWritable = closed === null && note?.trashed !== true && phase !== 'gone' && !isEarly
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
                <Edited note={note} session={session} nameOf={nameOf} />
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
        {note === undefined ? (
          <Unlisted session={session} />
        ) : (
          <NoteActions note={note} closed={closed} keysOf={keysOf} />
        )}
      </header>
      <NoteStrip session={session} note={note} />
      {note === undefined ? null : <HistoryOf {...{ note, closed, nameOf }} />}
      <div className="note-body">
        <NoteEditor session={session} isWritable={isWritable} />
        <NoteSide session={session} />
      </div>
      {note === undefined ? null : <ReviewStrip key={note.id} {...{ note, closed, nameOf }} />}
      <NoteFooter note={note} />
    </>
  )
}

/** How long "Being edited on …" stays after the last remote step, in ms: about one update of `useNow`. */
const foreignMs = 20_000

interface EditedProps {
  readonly note: NoteSummary
  readonly session: NoteSession
  readonly nameOf: (author: string) => string | null
}

function Edited({ note, session, nameOf }: EditedProps) {
  const now = useNow()
  const foreign = useSelected(session.status, (status) => status.foreign)
  const { presence, workspace } = useNotes()
  const elsewhere = useStore(presence.open).get(note.id) ?? null
  const isOtherPane = workspace
    .get()
    .panes.some(({ key }) => workspace.editors.of(key).session.get()?.author === foreign?.author)
  if (foreign !== null && !isOtherPane && now - foreign.at < foreignMs) {
    const name = nameOf(foreign.author)
    return (
      <span className="note-foreign">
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

interface NoteActionsProps extends Pick<NotePaneProps, 'closed' | 'keysOf'> {
  readonly note: NoteSummary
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

function NoteActions({ note, closed, keysOf }: NoteActionsProps) {
  const notes = useNotes()
  return (
    <div className="note-actions">
      <SavedButton key={note.id} note={note} keys={keysOf('note.saved')} />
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
            blocked={closed}
            onClick={() => void notes.organise.pin([note.id])}
          >
            <Pin size={17} aria-hidden fill={note.pinned ? 'currentColor' : 'none'} />
          </IconButton>
          <IconButton
            label={t('Move to Trash')}
            blocked={closed}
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

function HistoryOf(props: {
  readonly note: NoteSummary
  readonly closed: string | null
  readonly nameOf: (device: string) => string | null
}) {
  const { openDialog } = useNotes()
  if (useStore(openDialog) !== 'history') return null
  return <HistoryDialog key={props.note.id} {...props} onClose={() => openDialog.set(null)} />
}

/** A banner above the text if the note is in the trash, was deleted, or an edit was refused. */
function NoteStrip({
  session,
  note,
}: {
  readonly session: NoteSession
  readonly note: NoteSummary | undefined
}) {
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

async function saveCopy(notes: ReturnType<typeof useNotes>, text: string): Promise<void> {
  const error = await notes.store.create(text)
  if (typeof error === 'string') notes.notices.notify(error)
  else notes.open(error.id, 'text')
}

interface NoNoteProps {
  readonly message: string
  readonly before: ReactNode
  readonly keys: string | null
}

function NoNote({ message, before, keys }: NoNoteProps) {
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
