import { useMemo } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FirstRow } from '../../../src-shared/ipc/contract.ts'
import { pathRank, searchForm } from '../../../src-shared/links/name-ranking.ts'
import { useCall } from '../../bridge/use-call.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { notesNamed } from '../../notes/browse.ts'
import { type RankedNote, rankNotes } from '../../notes/note-ranking.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'
import { relativeTime, useNow } from '../../ui/time.ts'
import { useLayout } from '../../workspace/layout-store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import { type Where, whereFor } from '../../workspace/open-options.ts'
import { useRouter } from '../../workspace/router.ts'
import type { Services } from '../../workspace/services.ts'

const visibleMax = 50

type Aliases = ReadonlyMap<NoteId, readonly string[]>

const kept = { gcTime: Number.POSITIVE_INFINITY }

/** Whether a note or a file that has the typed name may be yet to come. */
export function useIsLoading(): boolean {
  const aliases = useCall('links/aliases', { dataNotes: true }, kept)
  const files = useCall('files/openable', { dataNotes: true }, kept)
  const { phase } = useStore(useNoteStore())
  return phase === 'loading' || !aliases.isAnswered || !files.isAnswered
}

/** Those of the last time that a picker opened stand in until the current ones arrive. */
function useAliases(): Aliases {
  const { data } = useCall('links/aliases', { dataNotes: true }, kept)
  return useMemo(() => new Map(data?.map(({ id, names }) => [id, names])), [data])
}

/** The notes that match the typed text, best first. `files` follow the notes whose name holds the words. */
export function useNoteChoices(
  max = visibleMax,
  where: Where = 'here',
): (typed: string, files?: readonly PickerItem[]) => readonly PickerItem[] {
  const { phase, first, byId: all } = useStore(useNoteStore())
  const byId = phase === 'loading' ? new Map(first.map((note) => [note.id, note])) : all
  const layout = useLayout()
  const router = useRouter()
  const aliases = useAliases()
  const now = useNow()
  return (typed, files = []) => {
    const { found, closeCount } = matches(byId, aliases, typed, max)
    const notes = found.map(({ note, alias }): PickerItem => {
      const title = displayTitle(note.title) + (note.dataKind ? `.${note.dataKind}` : '')
      const details = [
        ...(note.archived ? [t('Archived')] : []),
        ...(note.notebook === null ? [] : [escapeBidi(note.notebook)]),
        relativeTime(note.updatedAt, now),
      ]
      return {
        key: note.id,
        label: alias === null ? title : `${escapeBidi(alias)} → ${title}`,
        hint: details.join(' · '),
        run: (event) => {
          layout.showNotes('main')
          router.openAt(note.id, { where: whereFor(event, where) })
        },
      }
    })
    return notes.toSpliced(closeCount, 0, ...files)
  }
}

/** Notes that match by a tag or a notebook come after those whose name holds the words, and before looser matches. */
function matches(
  byId: ReadonlyMap<NoteId, FirstRow>,
  aliases: Aliases,
  typed: string,
  max: number,
): { readonly found: readonly Omit<RankedNote, 'rank'>[]; readonly closeCount: number } {
  const ranked = typed.trim() === '' ? [] : rankNotes(byId.values(), aliases, typed, max)
  const close = ranked.filter(({ rank }) => rank < pathRank)
  if (close.length === max) return { found: close, closeCount: max }
  const filed = notesNamed(byId, typed, max).map((note) => ({ note, alias: null }))
  const all = [...close, ...filed, ...ranked.slice(close.length)]
  const found = all
    .filter(({ note }, at) => all.findIndex((each) => each.note === note) === at)
    .slice(0, max)
  return { found, closeCount: close.length }
}

const filesMax = 8

/** The attachments that open in a tab and whose name has the typed words, the shortest name first. */
function useFileChoices(where: Where): (typed: string) => readonly PickerItem[] {
  const layout = useLayout()
  const router = useRouter()
  const { data } = useCall('files/openable', { dataNotes: true }, kept)
  const files = useMemo(
    () =>
      (data ?? [])
        .map((path) => ({ path, name: searchForm(nameOf({ path })) }))
        .sort((a, b) => a.name.length - b.name.length),
    [data],
  )
  return (typed) => {
    if (typed.trim() === '') return []
    // A name may have got a number or a suffix before its ending.
    const words = searchForm(typed.trim()).split(/\s+|(?=\.)/)
    const found = files.filter(({ name }) => words.every((word) => name.includes(word)))
    return found.slice(0, filesMax).map(({ path }) => ({
      key: path,
      label: nameOf({ path }),
      hint: escapeBidi(path.slice(0, Math.max(0, path.lastIndexOf('/')))),
      run: (event) => {
        layout.showNotes('main')
        router.openFile(path, { where: whereFor(event, where) })
      },
    }))
  }
}

export function commands({ dialogs }: Services): CommandTable {
  return {
    'note.switch': () => dialogs.open((props) => <Switcher {...props} where="here" />),
    'tab.new': () => dialogs.open((props) => <Switcher {...props} where="tab" />),
  }
}

/** Opens a note by part of its title or of an alias, or creates a note with that title. */
function Switcher({ where, onClose }: DialogProps & { readonly where: Where }) {
  const layout = useLayout()
  const router = useRouter()
  const named = useNoteChoices(visibleMax, where)
  const files = useFileChoices(where)
  const isLoading = useIsLoading()
  const create =
    (text: string): PickerItem['run'] =>
    (event) => {
      layout.showNotes('main')
      router.newNote(text, whereFor(event, where))
    }
  const choices = (typed: string): readonly PickerItem[] => {
    const found = named(typed, files(typed))
    if (typed.trim() === '' && where === 'tab')
      return [{ key: 'blank', label: t('New note'), hint: t('Create'), run: create('') }, ...found]
    // Until all notes are known, a new note might duplicate one of them.
    if (typed.trim() === '' || isLoading) return found
    const label = t('New note “{title}”', { title: typed.trim() })
    const run = create(`# ${typed.trim()}\n\n`)
    return [...found, { key: 'new', label, hint: t('Create'), run }]
  }
  return (
    <Picker
      title={where === 'tab' ? t('New tab') : t('Go to note')}
      placeholder={where === 'tab' ? t('Open a note in a new tab…') : t('Go to note…')}
      choices={choices}
      isLoading={isLoading}
      nothing={() => (isLoading ? t('Loading notes…') : t('No notes yet'))}
      onClose={onClose}
    />
  )
}
