import { useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { isWindowBlur, useFieldDraft } from '../../session/drafts/field-draft.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { useStore } from '../../ui/store.ts'
import { useRequest, useWorkspace } from '../../workspace/workspace.ts'
import { NoteDetails, type NoteHeadingProps } from './note-heading.tsx'
import { type SeenTitle, useRename } from './use-rename.ts'

/** The title and details in one row, which leaves the room to a drawing, a canvas or a view spec. */
export function DrawingHeading({ session, note, isWritable }: NoteHeadingProps) {
  const rename = useRename()
  const workspace = useWorkspace()
  const field = useRef<HTMLInputElement>(null)
  const seen = useRef<SeenTitle>({ shown: '', explicit: null })
  const waiting = useStore(session.title)
  const title = waiting ?? note?.title ?? ''
  useRequest('note.title', () => {
    field.current?.focus()
    field.current?.select()
  })
  const draft = useFieldDraft({
    target: () => ({ note: session.id, field: { kind: 'title', line: null } }),
    original: escapeBidi(title),
    onStart: () => {
      const isDerived = waiting === null && note?.titleDerived !== false
      seen.current = { shown: title, explicit: isDerived ? null : title || null }
    },
    save: ({ text }) => {
      // A canvas or a view spec has no first line to take a title from.
      const name = text.trim() || (note?.dataKind === undefined ? '' : title)
      return name === title || name === seen.current.shown
        ? null
        : rename(session, seen.current, name)
    },
  })
  return (
    <div className="drawing-heading">
      <input
        ref={field}
        className="drawing-title"
        aria-label={t('Title')}
        dir="auto"
        placeholder={t('Untitled')}
        {...draft.input}
        maxLength={titleLengthMax}
        readOnly={(!isWritable || note === undefined) && draft.text === null}
        onBlur={(event) => isWindowBlur(event) || draft.commit()}
        onKeyDown={({ key }) => {
          if (key === 'Escape') draft.discard()
          if (key === 'Escape' || key === 'Enter') workspace.focus()
        }}
      />
      <NoteDetails session={session} note={note} isWritable={isWritable} />
    </div>
  )
}
