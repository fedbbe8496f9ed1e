import type { NoteId } from '../../src-shared/base/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteEdit, NoteSummary, TagsEdit } from '../../src-shared/ipc/contract.ts'
import { type FieldName, fieldsIn } from '../../src-shared/notes/fields.ts'
import { type NameChange, renamedName } from '../../src-shared/notes/replicated/renaming.ts'
import { isInNotebook, isSameName, type Scope, tagsOf } from '../../src-shared/notes/scope.ts'
import { type Notices, undoAction } from '../ui/announce.ts'
import { createService } from '../ui/service.ts'
import { storedArray } from '../ui/storage.ts'
import type { Readable } from '../ui/store.ts'
import { createStored } from '../ui/stored.ts'
import type { BrowseStore } from './browse-store.ts'
import type { NotesStore } from './notes-store.ts'

/** Bulk actions on notes. Each is one operation with one Undo. */
export interface Organise {
  /** Notebooks that were made here and hold nothing yet. */
  readonly empty: Readable<readonly string[]>
  pin(ids: readonly NoteId[]): Promise<void>
  unarchive(ids: readonly NoteId[]): Promise<void>
  file(ids: readonly NoteId[], notebook: string | null): Promise<void>
  setIcon(id: NoteId, icon: string | null): Promise<void>
  /** Adds the tag to all the notes. With `toggles`, removes it instead if all of them have it. */
  tag(ids: readonly NoteId[], tag: string, toggles?: 'toggles'): Promise<void>
  addNotebook(name: string): void
  renameNotebook(from: string, to: string): Promise<void>
  /** Moves its notes to the parent notebook, or to no notebook. */
  removeNotebook(name: string): Promise<void>
  renameTag(from: string, to: string): Promise<void>
  removeTag(tag: string): Promise<void>
}

export const [useOrganise, provideOrganise] = createService<Organise>()

const key = 'quire.notebooks'

export function createOrganise(store: NotesStore, browse: BrowseStore, notices: Notices): Organise {
  const empty = createStored(key, { read: storedNames })
  const notesOf = (ids: readonly NoteId[]): readonly NoteSummary[] =>
    ids.flatMap((id) => store.get().byId.get(id) ?? [])
  const every = (): readonly NoteSummary[] => [...store.get().byId.values()]
  const save = (names: readonly string[]): void => empty.set([...new Set(names)])

  /** `scope`: the filter to show afterwards, if the edits remove the current notebook or tag. */
  const action = async (edits: readonly NoteEdit[], done: string, scope?: Scope): Promise<void> => {
    const before = edits.map((edit) => undoing(edit, store.get().byId.get(edit.id)))
    const [was, names] = [browse.get().filter, empty.get()]
    if (edits.length > 0 && !notices.report(await store.editAll(edits))) return
    if (scope !== undefined) browse.show(scope)
    notices.notify(
      done,
      undoAction(() => {
        save(names)
        if (scope !== undefined) browse.show(was)
        if (before.length === 0) return
        void store.editAll(before).then(notices.report)
      }),
    )
  }

  const rename = async (change: NameChange): Promise<void> => {
    const { what, from, to } = change
    const renamed = (name: string) => renamedName(name, change, isSameName)
    const [was, names, notes] = [browse.get().filter, empty.get(), every()]
    if (!notices.report(await store.renameAll(change))) return
    if (what === 'notebook') save(names.map(renamed))
    browse.show(what === 'tag' ? { kind: 'tag', tag: to } : { kind: 'notebook', notebook: to })
    const undo = async (): Promise<void> => {
      save(names)
      browse.show(was)
      if (what === 'tag' && !notices.report(await store.restoreInlineTags())) return
      const again = isMerge(notes, change)
        ? await store.editAll(notes.flatMap((note) => unrenaming(note, what, renamed)))
        : await store.renameAll({ what, from: to, to: from })
      notices.report(again)
    }
    notices.notify(
      t('Renamed “{from}” to “{to}”.', { from, to }),
      undoAction(() => void undo()),
    )
  }

  const moveNotebook = (from: string, to: string | null, done: string): Promise<void> => {
    const inIt = every().filter(({ notebook }) => isInNotebook(notebook, from))
    const moved = (name: string) => `${to ?? ''}${name.slice(from.length)}`.replace(/^\//, '')
    const edits = inIt.map(({ id, notebook }) => ({ id, notebook: moved(notebook ?? '') || null }))
    const acting = action(
      edits,
      done,
      to === null ? { kind: 'all' } : { kind: 'notebook', notebook: to },
    )
    const names = empty.get().map((name) => (isInNotebook(name, from) ? moved(name) : name))
    save(names.filter((name) => name !== ''))
    return acting
  }

  return {
    empty,
    pin: (ids) => {
      const notes = notesOf(ids)
      const pinned = !notes.every((note) => note.pinned)
      const message = pinned ? t('Pinned to the top.') : t('Unpinned.')
      return action(
        notes.map(({ id }) => ({ id, pinned })),
        message,
      )
    },
    unarchive: (ids) =>
      action(
        ids.map((id) => ({ id, archived: false })),
        t('{count, plural, =1 {Unarchived.} other {Unarchived # notes.}}', { count: ids.length }),
      ),
    file: (ids, notebook) => {
      const count = ids.length
      const done =
        notebook === null
          ? t(
              '{count, plural, =1 {Moved out of the notebook.} other {Moved # notes out of the notebook.}}',
              { count },
            )
          : t(
              '{count, plural, =1 {Moved to “{notebook}”.} other {Moved # notes to “{notebook}”.}}',
              { count, notebook },
            )
      return action(
        ids.map((id) => ({ id, notebook })),
        done,
      )
    },
    setIcon: (id, icon) =>
      action(
        [{ id, icon }],
        icon === null ? t('Removed the icon.') : t('Changed the icon to {icon}.', { icon }),
      ),
    tag: (ids, tag, toggles) => {
      const notes = notesOf(ids)
      const has = (note: NoteSummary) => note.tags.some((other) => isSameName(other, tag))
      const isOff = toggles !== undefined && notes.every(has)
      const edits = notes
        .filter((note) => isOff || !has(note))
        .map(({ id, tags }) => ({ id, tags: retagging(tags, tag, isOff ? null : tag) }))
      const count = edits.length
      if (count === 0) return Promise.resolve(notices.notify(t('Already tagged “{tag}”.', { tag })))
      return action(
        edits,
        isOff
          ? t('Removed “{tag}” from {count, plural, one {# note} other {# notes}}.', { tag, count })
          : t('Tagged {count, plural, one {# note} other {# notes}} with “{tag}”.', { tag, count }),
      )
    },
    addNotebook: (name) => {
      save([...empty.get(), name])
      browse.show({ kind: 'notebook', notebook: name })
    },
    renameNotebook: (from, to) => rename({ what: 'notebook', from, to }),
    removeNotebook: (name) => {
      const above = name.includes('/') ? name.slice(0, name.lastIndexOf('/')) : null
      return moveNotebook(
        name,
        above,
        t('Removed the notebook “{name}”. Its notes were kept.', { name }),
      )
    },
    renameTag: (from, to) => rename({ what: 'tag', from, to }),
    removeTag: (tag) => {
      const inText = every().filter(
        ({ trashed, inlineTags = [] }) =>
          !trashed && inlineTags.some((each) => isSameName(each, tag)),
      )
      const done =
        inText.length === 0
          ? t('Removed the tag “{tag}”.', { tag })
          : t('“#{tag}” stays in the text of {count, plural, one {# note} other {# notes}}.', {
              tag,
              count: inText.length,
            })
      return action(untagged(every(), tag), done, { kind: 'all' })
    },
  }
}

/** Whether the new name was in use. Renaming it back would then also move notes that were there before. */
function isMerge(notes: readonly NoteSummary[], { what, from, to }: NameChange): boolean {
  const isOther = (name: string | null) => isInNotebook(name, to) && !isInNotebook(name, from)
  return notes.some((note) => (what === 'tag' ? tagsOf(note) : [note.notebook]).some(isOther))
}

/** The edit, if any, that gives a renamed note the names that `note` shows. */
function unrenaming(
  { id, notebook, tags }: NoteSummary,
  what: NameChange['what'],
  renamed: (name: string) => string,
): NoteEdit[] {
  if (what === 'notebook') {
    return notebook === null || renamed(notebook) === notebook ? [] : [{ id, notebook }]
  }
  const add = tags.filter((tag) => renamed(tag) !== tag)
  const remove = add.map(renamed).filter((tag) => !tags.includes(tag))
  return add.length === 0 ? [] : [{ id, tags: { add, remove } }]
}

function untagged(notes: readonly NoteSummary[], from: string): NoteEdit[] {
  return notes
    .filter(({ tags }) => tags.some((tag) => isSameName(tag, from)))
    .map(({ id, tags }) => ({ id, tags: retagging(tags, from, null) }))
}

/** Replaces the tag `from`, ignoring case, with `to`. Null removes the tag. */
function retagging(tags: readonly string[], from: string, to: string | null): TagsEdit {
  const remove = tags.filter((tag) => isSameName(tag, from) && tag !== to)
  return { add: to === null ? [] : [to], remove }
}

/** The inverse of `edit`. */
function undoing(edit: NoteEdit, note: NoteSummary | undefined): NoteEdit {
  const { id, tags } = edit
  if (note === undefined) return { id }
  const before = Object.keys(fieldsIn(edit)).map((name) => [name, note[name as FieldName]])
  return {
    id,
    ...(tags === undefined ? {} : { tags: untagging(tags, note.tags) }),
    ...Object.fromEntries(before),
  }
}

function untagging({ add, remove }: TagsEdit, before: readonly string[]): TagsEdit {
  return {
    add: remove.filter((tag) => before.includes(tag)),
    remove: add.filter((tag) => !before.includes(tag)),
  }
}

function storedNames(): readonly string[] {
  return storedArray(globalThis.localStorage, key).filter((name) => typeof name === 'string')
}
