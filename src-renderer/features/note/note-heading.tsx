import { Book, FilePen } from 'lucide-react'
import { useLayoutEffect, useMemo } from 'react'
import { createPortal } from 'react-dom'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { unknownAuthor } from '../../../src-shared/ipc/steps.ts'
import { useNameOf, useStatusStore } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { headOf, type NoteHead } from '../../editor/title/note-head.ts'
import { tightPath } from '../../notes/sidebar-tree.ts'
import { usePresence } from '../../session/presence-store.ts'
import type { NoteSession } from '../../session/session.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { exactTime, relativeTimePhrase, useIsBefore, useNow } from '../../ui/time.ts'
import { usePane } from '../../workspace/workspace.ts'
import { NoteIcon } from './note-icon.tsx'
import { TagsField } from './tags-field.tsx'
import { TitleField } from './title-field.tsx'
import { type SteadyNote, useWholeNote } from './use-note.ts'
import './note-heading.css'

export interface NoteHeadingProps {
  readonly session: NoteSession
  /** Undefined for a tentative note. */
  readonly note: SteadyNote | undefined
  readonly isWritable: boolean
}

/** The note's details and its title, above the text. The details come first, because the title may be the text's first line. */
export function NoteHeading({ session, note, isWritable }: NoteHeadingProps) {
  const view = useStore(usePane().editor)
  // The editor of the previous note is there for one more render.
  const head = useMemo(() => (view?.state === session.state ? headOf(view) : null), [view, session])
  useLayoutEffect(() => head?.measure(), [head])
  if (view === null || head === null) return null
  return createPortal(
    <>
      <NoteDetails session={session} note={note} isWritable={isWritable} head={head} />
      <TitleField session={session} note={note} isWritable={isWritable} view={view} head={head} />
    </>,
    head.dom,
  )
}

export function NoteDetails({
  session,
  note,
  isWritable,
  head = null,
}: NoteHeadingProps & { readonly head?: NoteHead | null }) {
  const { run } = useCommands()
  const isEarly = useSelected(session.status, (status) => status.isEarly)
  return (
    <div className="note-details">
      {isEarly ? <span className="note-edited">{t('Loading your notes…')}</span> : null}
      {note === undefined ? null : (
        <>
          <NoteIcon note={note} isWritable={isWritable} />
          <Edited id={note.id} session={session} />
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
              <Book size={13} aria-hidden /> <span>{escapeBidi(tightPath(note.notebook))}</span>
            </button>
          )}
          <TagsField note={note} isWritable={isWritable} head={head} />
        </>
      )}
    </div>
  )
}

/** How long "Being edited on …" stays after the last remote step, in ms. */
const remoteEditMs = 20_000

function Edited({ id, session }: Pick<NoteHeadingProps, 'session'> & { readonly id: NoteId }) {
  const note = useWholeNote(id)
  const nameOf = useNameOf()
  const now = useNow()
  const remoteEdit = useSelected(session.status, (status) => status.remoteEdit)
  const isRecent = useIsBefore((remoteEdit?.at ?? 0) + remoteEditMs)
  const presence = usePresence()
  const self = useSelected(useStatusStore(), (status) => status?.device.id)
  const elsewhere = useStore(presence.open).get(id) ?? null
  if (note === undefined) return null
  // Other panes, scripts and updated links change the text too, but are no news.
  const name = remoteEdit === null || remoteEdit.author === self ? null : nameOf(remoteEdit.author)
  if ((name !== null || remoteEdit?.author === unknownAuthor) && isRecent) {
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
        className="note-open-on truncated"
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
