/** "Extract to a new note…" and "Merge into another note…". The device makes the edits. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FirstRow } from '../../../src-shared/ipc/contract.ts'
import { composedLengthMax } from '../../../src-shared/ipc/links.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { derivedTitle, onOneLine } from '../../../src-shared/notes/title.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import { notesNamed } from '../../notes/browse.ts'
import { nameDialog } from '../../notes/name-dialog.tsx'
import { rankNotes } from '../../notes/note-ranking.ts'
import { noteOf } from '../../session/note-of.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { relativeTime } from '../../ui/time.ts'
import { isTouch } from '../../ui/touch.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { Services } from '../../workspace/services.ts'
import { prepareUndo } from './compose-undo.ts'
import { waitUntilSent } from './note-links.ts'

const choicesMax = 50
const suggestedWordsMax = 10

/** False: no dialog has opened. */
export function askToExtract(services: Services): boolean {
  const { bridge, dialogs, notices, router, store, workspace } = services
  const view = workspace.editors.editor.get()
  const note = router.current()
  if (view === null || note === undefined) return false
  const readSelection = () => {
    const { from, to } = view.state.selection.main
    // More is refused in any case.
    return { from, text: view.state.sliceDoc(from, Math.min(to, from + composedLengthMax)) }
  }
  if (readSelection().text.trim() === '') return notices.report(t('Select some text first.'))
  const extract = async (title: string): Promise<boolean> => {
    // Read again, because another device may have typed while the dialog was open.
    const selection = readSelection()
    // The next key must not replace the words.
    view.dispatch({ selection: { anchor: view.state.selection.main.to } })
    const announce = await prepareUndo(services, note.id)
    const result = await bridge.call('links/extract', { id: note.id, title, ...selection })
    if (!result.ok) return notices.report(errorText(result.error))
    await catchUp(services, note.id)
    if (noteOf(view.state) === note.id) {
      const anchor = linkEndNear(view.state.doc.toString(), result.value.linkEnd)
      view.dispatch({ selection: { anchor }, scrollIntoView: true })
    }
    announce(t('Extracted to “{title}”.', { title }), result.value)
    return true
  }
  const validate = (title: string): string | null => {
    if (title.length > titleLengthMax)
      return t('Use {max, number} characters or fewer.', { max: titleLengthMax })
    const isTaken = [...store.get().byId.values()].some(
      (each) => !each.trashed && each.notebook === note.notebook && isSameName(each.title, title),
    )
    return isTaken ? t('There is already a note with this title.') : null
  }
  const dialog = nameDialog({
    title: t('Extract to a new note'),
    label: t('Title'),
    name: derivedTitle(readSelection().text)
      .split(' ', suggestedWordsMax)
      .join(' ')
      .replace(/[.,:;]$/, ''),
    confirmLabel: 'create',
    clean: onOneLine,
    validate,
    done: (title) =>
      keysWaitFor(extract(title).catch((error: unknown) => notices.report(errorMessage(error)))),
  })
  dialogs.open(dialog)
  return true
}

/** In Electron, a response can overtake the event that brings the device's edit. */
function catchUp({ sessions }: Services, id: NoteId): Promise<void> {
  return sessions.open(id).resume()
}

/** The link has moved if another device typed above it meanwhile. */
function linkEndNear(text: string, planned: number): number {
  const ends = [...text.matchAll(/\]\]/g)].map(({ index }) => index + ']]'.length)
  const [nearest] = ends.sort((a, b) => Math.abs(a - planned) - Math.abs(b - planned))
  return nearest ?? Math.min(planned, text.length)
}

/** False: no dialog has opened. */
export function askToMerge(services: Services): boolean {
  const { dialogs, notices, router, store } = services
  const original = router.current()
  if (original === undefined) return false
  const others = new Map(
    [...store.get().byId].filter(([id, note]) => id !== original.id && !note.dataKind),
  )
  const matches = (typed: string): readonly FirstRow[] =>
    typed.trim() === ''
      ? notesNamed(others, '', choicesMax)
      : rankNotes(others.values(), new Map(), typed, choicesMax).map(({ note }) => note)
  const choices = (typed: string): readonly PickerItem[] =>
    matches(typed).map((note) => ({
      key: note.id,
      label: displayTitle(note.title),
      hint: [note.notebook ?? [], relativeTime(note.updatedAt, Date.now())]
        .flat()
        .map(escapeBidi)
        .join(' · '),
      run: () =>
        keysWaitFor(
          merge(services, original, note.id).catch((error: unknown) =>
            notices.report(errorMessage(error)),
          ),
        ),
    }))
  dialogs.open((props) => (
    <Picker
      {...props}
      title={t('Merge into another note')}
      placeholder={t('Merge “{title}” into…', { title: displayTitle(original.title) })}
      choices={choices}
      nothing={() => t('No matching notes')}
    />
  ))
  return true
}

async function merge(services: Services, original: FirstRow, into: NoteId): Promise<boolean> {
  const { bridge, layout, notices, router, sessions, store } = services
  await waitUntilSent(sessions, original.id)
  const announce = await prepareUndo(services, into)
  const result = await bridge.call('links/merge', { id: original.id, into })
  if (!result.ok) return notices.report(errorText(result.error))
  await catchUp(services, into)
  layout.showNotes('main')
  router.open(into, isTouch() ? undefined : 'text')
  const done = t('Merged “{source}” into “{target}”.', {
    source: displayTitle(original.title),
    target: displayTitle(store.get().byId.get(into)?.title ?? ''),
  })
  announce(done, result.value)
  return true
}
