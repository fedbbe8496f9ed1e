import { Book, FilePen, History, Pin, RotateCcw, Trash2 } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import { useNameOf, useReadOnlyReason } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { NotSavedBadge, useNotSaved } from '../../notes/badge.tsx'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useOrganise } from '../../notes/organise.ts'
import { usePresence } from '../../session/presence-store.ts'
import type { NoteSession } from '../../session/session.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { escapeBidi } from '../../ui/number-format.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { exactTime, relativeTimePhrase, useIsBefore, useNow } from '../../ui/time.ts'
import { type PageProps, Slot } from '../../workspace/feature.tsx'
import { useRouter } from '../../workspace/router.ts'
import { useTrash } from '../../workspace/trash.ts'
import { usePane, useWorkspace } from '../../workspace/workspace.ts'
import { ModeButton } from './mode-button.tsx'
import { NoteEditor } from './note-editor.tsx'
import { NoteIcon } from './note-icon.tsx'
import { SavedButton } from './saved-button.tsx'
import { TagsField } from './tags-field.tsx'
import { TitleField } from './title-field.tsx'
import './note-pane.css'

type NotePaneProps = Pick<PageProps, 'before'>

/** A pane's open note, or an empty state. */
export function NotePane({ before }: NotePaneProps) {
  const session = useStore(usePane().session)
  if (session === null) return <NoNote message={t('No note selected')} before={before} />
  return <OpenNote before={before} session={session} />
}

function OpenNote({ before, session }: NotePaneProps & { readonly session: NoteSession }) {
  const readOnlyReason = useReadOnlyReason()
  const { run } = useCommands()
  const current = useSelected(useWorkspace(), () => session.id)
  const note = useSelected(useNoteStore(), ({ byId }) => byId.get(current ?? ''))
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
                    onClick={() => run('note.notebook')}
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
      <div className="note-body">
        <NoteEditor session={session} isWritable={isWritable} />
        <Slot name="besideText" />
      </div>
      {note === undefined ? null : <Slot key={note.id} name="belowText" note={note} />}
      <div className="note-footer">
        <div className="note-footer-start">
          {note === undefined ? null : <Slot key={note.id} name="footerStart" note={note} />}
        </div>
        <div className="note-footer-end">
          <Slot name="footerEnd" />
        </div>
      </div>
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
  const presence = usePresence()
  const workspace = useWorkspace()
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
  const { button, keysOf, run } = useCommands()
  const blocked = useReadOnlyReason()
  const organise = useOrganise()
  return (
    <div className="note-actions">
      <SavedButton key={note.id} note={note} />
      <ModeButton keys={keysOf('view.reading')} />
      <IconButton label={t('Version history')} {...button('note.history')}>
        <History size={17} aria-hidden />
      </IconButton>
      {note.trashed ? null : (
        <>
          <IconButton
            label={note.pinned ? t('Unpin') : t('Pin note')}
            keys={keysOf('note.pin')}
            pressed={note.pinned}
            blocked={blocked}
            onClick={() => void organise.pin([note.id])}
          >
            <Pin size={17} aria-hidden fill={note.pinned ? 'currentColor' : 'none'} />
          </IconButton>
          <IconButton
            label={t('Move to Trash')}
            blocked={blocked}
            keys={keysOf('note.trash')}
            onClick={() => run('note.trash')}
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
  const bridge = useBridge()
  const router = useRouter()
  const notices = useNotices()
  const trash = useTrash()
  const phase = useSelected(session.status, (status) => status.phase)
  const problem = useSelected(session.status, (status) => status.problem)
  const { run } = useCommands()
  const saveCopy = async (): Promise<void> => {
    const created = await attempt(bridge.call('notes/create', { body: session.text }))
    if (created.ok) router.open(created.value.id, 'text')
    else notices.notify(created.error)
  }
  if (phase === 'gone') {
    return (
      <div className="note-strip" role="status">
        <p>{t('This note was permanently deleted. You can still save its text.')}</p>
        <Button onClick={() => void saveCopy()}>{t('Save as a new note')}</Button>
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
      <Button onClick={() => void trash.restore([note.id])}>
        <RotateCcw size={14} aria-hidden /> {t('Restore')}
      </Button>
      <Button variant="quiet" onClick={() => run('note.purge')}>
        {t('Delete permanently…')}
      </Button>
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
