import type { EditorView } from '@codemirror/view'
import { type KeyboardEvent, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { derivedTitle, onOneLine } from '../../../src-shared/notes/title.ts'
import {
  focusTextStart,
  type NoteHead,
  showOwnTitle,
  writeBelowTitle,
} from '../../editor/title/note-head.ts'
import { titleDisplayOf, titleLineWords } from '../../editor/title/title-display.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { isWindowBlur, type SaveResult, useFieldDraft } from '../../session/drafts/field-draft.ts'
import type { NoteSession } from '../../session/session.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { classes } from '../../ui/button.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { usePane } from '../../workspace/workspace.ts'
import { useIsReading } from './mode-button.tsx'
import type { SteadyNote } from './use-note.ts'
import { type SeenTitle, useRename } from './use-rename.ts'

interface TitleFieldProps {
  readonly session: NoteSession
  /** Undefined for a tentative note. */
  readonly note: SteadyNote | undefined
  readonly isWritable: boolean
  readonly view: EditorView
  readonly head: NoteHead
}

interface Seen extends SeenTitle {
  /** The words in the text that the field stood in for. */
  readonly line: string | null
}

/** Whether the caret is in the last row of a title that may wrap. */
function isInLastRow(field: HTMLTextAreaElement): boolean {
  const isOneRow = field.clientHeight < 2 * Number.parseFloat(getComputedStyle(field).lineHeight)
  return isOneRow || field.selectionEnd === field.value.length
}

/**
 * Changing the field renames the note, and clearing it returns to the derived title. Where it stands in for the first line that the
 * note takes its title from, it edits that line.
 */
export function TitleField({ session, note: listed, isWritable, view, head }: TitleFieldProps) {
  const rename = useRename()
  const { request } = usePane()
  const isRequested = useStore(request) === 'note.title'
  const field = useRef<HTMLTextAreaElement>(null)
  const seen = useRef<Seen>({ shown: '', explicit: null, line: null })
  const isClicked = useRef(false)
  /** Unlike the draft, it stays when the typed text equals the title. */
  const isTyped = useRef(false)
  const isReading = useIsReading()
  /** The Rename command works in the reading view too. */
  const [isRenaming, setRenaming] = useState(false)
  const [isFocused, setFocused] = useState(false)
  const waiting = useStore(session.title)
  // Until the list arrives, only the rows of the previous run have a title.
  const cached = useSelected(useNoteStore(), ({ phase, first }) =>
    phase === 'loading' && session.id !== null
      ? (first.find(({ id }) => id === session.id)?.title ?? '')
      : null,
  )
  const opened = useStore(session.summary)
  const note = listed ?? (cached === null ? undefined : opened)
  const [wasTentative] = useState(session.id === null)
  // Typing would replace a title that is not shown yet.
  const isKnown = wasTentative || cached === null || note !== undefined
  const isEditable = isWritable && isKnown && (!isReading || isRenaming)
  const given = waiting ?? (note === undefined || note.titleDerived ? '' : note.title)
  const derived = note?.titleDerived === true ? note.title : ''
  const isDerived = given === ''
  const fileTitle = note?.hasFileName === true ? derived : ''
  const early =
    note === undefined && cached !== null && cached !== derivedTitle(session.text) ? cached : ''
  const own = given || fileTitle || early || null
  useLayoutEffect(() => showOwnTitle(view, own), [view, own])
  const shown = useStore(head.title)
  // Rename replaces the line's words, so the field must have their marks and addresses too.
  const source = isReading || isRequested || isRenaming ? titleLineWords(session.state) : null
  const written = source && session.state.sliceDoc(source.from, source.to)
  const title = given || (shown ?? written ?? derived)
  useEffect(() => {
    if (!isRequested) return
    request.set(null)
    setRenaming(true)
    field.current?.focus()
    field.current?.select()
  }, [isRequested, request])

  /** The words in the text that the field stands in for. */
  const lineWords = (): Span | null => {
    const display = titleDisplayOf(session.state)
    if ('words' in display) return display.words
    return isRenaming ? titleLineWords(session.state) : null
  }
  const lineText = (): string | null => {
    const words = lineWords()
    return words && session.state.sliceDoc(words.from, words.to)
  }
  const save = (requested: string): SaveResult => {
    const { line, ...before } = seen.current
    const isUnchanged = requested === before.shown || (before.explicit === null && requested === '')
    if (isUnchanged || requested === title) return null
    // A line that was changed elsewhere meanwhile keeps its words, and the title is set apart from it.
    const words = line === lineText() ? lineWords() : null
    if (words === null) return rename(session, before, requested)
    const changes = { ...words, insert: onOneLine(requested) }
    session.change((state) => state.update({ changes, userEvent: 'input.replace.title' }))
    return null
  }
  const draft = useFieldDraft({
    target: () => {
      const { line } = seen.current
      return { note: session.id, shownIn: session.id, field: { kind: 'title', line } }
    },
    original: title,
    onStart: () => {
      isTyped.current = true
      // A note that was just created may not be listed yet.
      const unlisted = note === undefined && opened?.titleDerived === false ? opened.title : null
      seen.current = { shown: title, explicit: given || unlisted, line: lineText() }
    },
    save: ({ text }) => save(text.trim()),
  })
  // Rename may come before the note's text, and so before the title that typing is to replace.
  const hasTitleToReplace = isRenaming && title !== ''
  useLayoutEffect(() => {
    if (hasTitleToReplace && !isTyped.current && document.activeElement === field.current)
      field.current?.select()
  }, [hasTitleToReplace])
  const finish = (): void => {
    void draft.commit()
    setFocused(false)
    setRenaming(false)
    isClicked.current = false
    isTyped.current = false
  }
  const keys = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const hasModifier = event.shiftKey || event.altKey || event.ctrlKey || event.metaKey
    const isDown = event.key === 'ArrowDown' && !hasModifier && isInLastRow(event.currentTarget)
    if (event.key === 'Enter' || isDown) {
      event.preventDefault()
      // Saving may move the start of the text.
      event.currentTarget.blur()
      if (isDown) focusTextStart(view)
      else writeBelowTitle(view)
    } else if (event.key === 'Escape') {
      draft.discard()
      view.focus()
    }
  }
  const isSpare = shown === null && !isFocused && draft.text === null
  const placeholder = escapeBidi(cached ?? (isEditable ? t('Add a title') : t('Untitled')))
  // While it is edited it holds the marks themselves, or the signs would be saved in their place.
  const value = draft.text ?? (isFocused ? title : escapeBidi(title))
  return (
    <div
      className={classes(
        'title-box',
        isSpare && 'is-spare',
        isRenaming && source !== null && 'is-for-line',
      )}
      data-text={value || placeholder}
    >
      <textarea
        ref={field}
        className="title-field"
        aria-label={t('Title')}
        dir="auto"
        rows={1}
        tabIndex={isSpare ? -1 : 0}
        placeholder={placeholder}
        value={value}
        maxLength={titleLengthMax}
        // Another device may move the note to Trash in the middle of a word.
        readOnly={!isEditable && draft.text === null}
        onChange={(event) => draft.type(event.target.value.replace(/[\r\n]+/g, ' '))}
        onMouseDown={() => {
          isClicked.current = true
        }}
        onFocus={({ target }) => {
          setFocused(true)
          // Typing replaces a derived title that was reached by keyboard.
          if (isDerived && isEditable && !isFocused && !isClicked.current) target.select()
        }}
        onBlur={(event) => isWindowBlur(event) || finish()}
        onKeyDown={keys}
      />
    </div>
  )
}
