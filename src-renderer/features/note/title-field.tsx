import { type KeyboardEvent, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { announceRename } from '../../notes/rename-notice.ts'
import type { NoteSession } from '../../session/session.ts'
import { useNotices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/number-format.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { useRouter } from '../../workspace/router.ts'
import { usePane } from '../../workspace/workspace.ts'

interface TitleFieldProps {
  readonly session: NoteSession
  /** Undefined for a draft. */
  readonly note: NoteSummary | undefined
  readonly isWritable: boolean
}

function untitled(session: NoteSession, note: NoteSummary | undefined): string {
  if (note !== undefined) return t('Empty note')
  return session.status.get().phase === 'gone' ? t('Deleted note') : t('New note')
}

/**
 * An explicit title is the field's value. A title derived from the text or the file name is its placeholder, and its value while
 * it has the focus. Changing it renames the note; clearing the field returns to the derived title.
 */
export function TitleField({ session, note, isWritable }: TitleFieldProps) {
  const bridge = useBridge()
  const notices = useNotices()
  const router = useRouter()
  const { request } = usePane()
  const isRequested = useStore(request) === 'note.title'
  const field = useRef<HTMLInputElement>(null)
  /** Escape moves the focus before the field is drawn again. */
  const isCancelled = useRef(false)
  const [typed, setTyped] = useState<string | null>(null)
  const [isFocused, setFocused] = useState(false)
  const waiting = useStore(session.title)
  // Until the list arrives, only the rows of the previous run have a title.
  const cached = useSelected(useNoteStore(), ({ phase, first }) =>
    phase === 'loading' && session.id !== null
      ? (first.find(({ id }) => id === session.id)?.title ?? '')
      : null,
  )
  const given = waiting ?? (note === undefined || note.titleDerived ? '' : note.title)
  const derived = note?.titleDerived === true ? note.title : ''
  const isDerived = given === ''
  // Typing replaces a derived title, which has just appeared in the field.
  useLayoutEffect(() => {
    if (isFocused && isDerived) field.current?.select()
  }, [isFocused, isDerived])
  useEffect(() => {
    if (!isRequested) return
    field.current?.focus()
    field.current?.select()
    request.set(null)
  }, [isRequested, request])

  const save = async (): Promise<void> => {
    setFocused(false)
    setTyped(null)
    const requested = isCancelled.current ? given : (typed ?? given).trim()
    isCancelled.current = false
    if (requested === given || (given === '' && requested === derived)) return
    // A note's first title is no news, unless it changed links.
    const isNews = (note?.title ?? '') !== ''
    try {
      const error = await session.retitle(requested, (renamed) => {
        if (!isNews && renamed.updated.length === 0) return
        announceRename(
          bridge,
          notices,
          requested === '' ? t('Title removed.') : t('Renamed to “{title}”.', { title: requested }),
          renamed,
        )
      })
      if (error === null) return
      notices.notify(errorText(error))
      setTyped((since) => since ?? requested) // so that the user can shorten it or retry
    } catch (error) {
      notices.notify(errorMessage(error))
    }
  }
  const keys = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && !event.nativeEvent.isComposing) {
      event.preventDefault()
      router.focusText()
    } else if (event.key === 'Escape') {
      setTyped(given)
      isCancelled.current = true
      router.focusText()
    }
  }
  const placeholder = cached ?? (derived === '' ? untitled(session, note) : derived)
  return (
    <input
      ref={field}
      className="title-field"
      aria-label={t('Title')}
      dir="auto"
      title={
        given === ''
          ? t('The title comes from the first line or the file name. Type to change it.')
          : escapeBidi(given)
      }
      placeholder={escapeBidi(placeholder)}
      // While it is edited it holds the marks themselves, or the signs would be saved in their place.
      value={typed ?? (isFocused ? given || derived : escapeBidi(given))}
      maxLength={titleLengthMax}
      readOnly={!isWritable}
      onChange={(event) => setTyped(event.target.value)}
      onFocus={() => setFocused(true)}
      onBlur={() => void save()}
      onKeyDown={keys}
    />
  )
}
