import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { escapeBidi } from '../../ui/number-format.ts'
import { useStore } from '../../ui/store.ts'
import { usePane, useWorkspace } from '../../workspace/workspace.ts'
import { NoteDetails, type NoteHeadingProps } from './note-heading.tsx'
import { useRename } from './use-rename.ts'

/** A drawing's title and details in one row, which leaves the room to the drawing. */
export function DrawingHeading({ session, note, isWritable }: NoteHeadingProps) {
  const rename = useRename()
  const workspace = useWorkspace()
  const { request } = usePane()
  const isRequested = useStore(request) === 'note.title'
  const field = useRef<HTMLInputElement>(null)
  const [typed, setTyped] = useState<string | null>(null)
  const title = useStore(session.title) ?? note?.title ?? ''
  useEffect(() => {
    if (!isRequested) return
    request.set(null)
    field.current?.focus()
    field.current?.select()
  }, [isRequested, request])
  const save = async (): Promise<void> => {
    setTyped(null)
    if (typed === null || typed.trim() === title) return
    if (await rename(session, title, typed.trim())) setTyped((since) => since ?? typed)
  }
  // A removed field gets no blur.
  const saveAtEnd = useEffectEvent(save)
  useEffect(() => () => void saveAtEnd(), [])
  return (
    <div className="drawing-heading">
      <input
        ref={field}
        className="drawing-title"
        aria-label={t('Title')}
        dir="auto"
        placeholder={t('Untitled')}
        value={typed ?? escapeBidi(title)}
        maxLength={titleLengthMax}
        readOnly={!isWritable || note === undefined}
        onChange={(event) => setTyped(event.target.value)}
        onBlur={() => void save()}
        onKeyDown={({ key, nativeEvent }) => {
          if (nativeEvent.isComposing) return
          if (key === 'Escape') setTyped(null)
          if (key === 'Escape' || key === 'Enter') workspace.focus()
        }}
      />
      <NoteDetails session={session} note={note} isWritable={isWritable} />
    </div>
  )
}
