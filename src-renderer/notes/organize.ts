import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteEdit, NoteSummary, TagsEdit } from '../../src-shared/ipc/contract.ts'
import type { NameChange } from '../../src-shared/notes/replicated/renaming.ts'
import {
  isInNotebook,
  isListed,
  isSameName,
  isUnderTag,
  type Scope,
} from '../../src-shared/notes/scope.ts'
import { type Notices, undoAction } from '../ui/announce.ts'
import { createService } from '../ui/service.ts'
import { storedArray } from '../ui/storage.ts'
import { type Readable, useStore } from '../ui/store.ts'
import { createStored } from '../ui/stored.ts'
import { notebookRows, sameFilter, sidebarCountsOf, titleOf } from './browse.ts'
import type { BrowseStore } from './browse-store.ts'
import { createRename, isVisibleMerge, type NameFollower } from './name-changes.ts'
import { type NotesStore, useNoteStore } from './notes-store.ts'
import {
  broughtText,
  movedText,
  pinnedText,
  putBackText,
  unarchivedText,
  untaggedText,
} from './organize-texts.ts'
import type { TreeRow } from './sidebar-tree.ts'
import { undoEdits, undoOfAdding } from './undo-edits.ts'

/** A row of the sidebar that notes can be moved to. */
export type Destination = Extract<Scope, { kind: 'all' | 'pinned' | 'archive' | 'notebook' }>

/** Bulk actions on notes. Each is one operation with one Undo. */
export interface Organize {
  /** Notebooks that were made here and hold nothing yet. */
  readonly empty: Readable<readonly string[]>
  pin(ids: readonly NoteId[]): Promise<void>
  unarchive(ids: readonly NoteId[]): Promise<void>
  file(ids: readonly NoteId[], notebook: string | null): Promise<void>
  /** Makes the notes appear in that list, taking them out of Trash and Archive as needed. */
  bring(ids: readonly NoteId[], to: Destination): Promise<void>
  setIcon(id: NoteId, icon: string | null): Promise<void>
  /** Adds the tag to all the notes. With `toggles`, removes it instead if all of them have it. */
  tag(ids: readonly NoteId[], tag: string, toggles?: 'toggles'): Promise<void>
  addNotebook(name: string): void
  renameNotebook(from: string, to: string): Promise<void>
  /** Moves its notes to the parent notebook, or to no notebook. */
  removeNotebook(name: string): Promise<void>
  renameTag(from: string, to: string): Promise<void>
  /** Removes it and the tags nested in it. Texts are not rewritten. */
  removeTag(tag: string): Promise<void>
  /** How many notes outside Trash have the tag, or one nested in it, in their text. */
  countInTexts(tag: string): number
  /** Whether `removeTag` has nothing to remove, because only texts have the tag. */
  isOnlyInTexts(tag: string): boolean
  /** Whether the rename would join two notebooks or tags. */
  merges(change: NameChange): boolean
  /** Adds a follower of renames. */
  onRename(follower: NameFollower): void
  /** Calls all followers. */
  readonly follow: NameFollower
  /** Sends this window's renames through `send`, so that they can be told from those of others. */
  renameWith(send: NotesStore['renameAll']): void
}

export const [useOrganize, provideOrganize] = createService<Organize>()

/** Every notebook, in the order of the sidebar. */
export function useNotebookRows(): readonly TreeRow[] {
  const { byId } = useStore(useNoteStore())
  return notebookRows(sidebarCountsOf(byId), useStore(useOrganize().empty))
}

const key = 'quire.notebooks'

/** What an action does besides its edits. */
interface More {
  /** The filter to show afterwards, if the edits remove the current notebook or tag. */
  readonly scope?: Scope
  /** What becomes of the names of notebooks. */
  readonly renamed?: (name: string) => string
  /** Notes to take out of Trash first. */
  readonly restores?: readonly NoteId[]
  /** What to say after Undo, if the notice has several sentences. */
  readonly undone?: string | undefined
}

export function createOrganize(store: NotesStore, browse: BrowseStore, notices: Notices): Organize {
  const empty = createStored(key, { read: storedNames, isShared: true })
  const notesOf = (ids: readonly NoteId[]): readonly NoteSummary[] =>
    ids.flatMap((id) => store.get().byId.get(id) ?? [])
  const every = (): readonly NoteSummary[] => [...store.get().byId.values()]
  const save = (names: readonly string[]): void => empty.set([...new Set(names)])

  const followers: NameFollower[] = [
    (what, renamed) => {
      if (what === 'tag') return () => undefined
      const before = empty.get()
      const after = before.map(renamed).filter((name) => name !== '')
      save(after)
      return () =>
        save([
          ...empty.get().filter((name) => before.includes(name) || !after.includes(name)),
          ...before.filter((name) => renamed(name) !== name),
        ])
    },
  ]
  const follow: NameFollower = (...request) => {
    const undos = followers.map((follower) => follower(...request))
    return () => {
      for (const undo of undos) undo()
    }
  }
  let sendRename = store.renameAll
  const renameAll: NotesStore['renameAll'] = (...request) => sendRename(...request)
  const rename = createRename({ store, browse, notices, empty, follow, renameAll })
  const countInTexts = (tag: string): number =>
    every().filter(
      ({ trashed, inlineTags = [] }) =>
        !trashed && inlineTags.some((each) => isUnderTag(each, tag)),
    ).length

  const action = async (
    edits: readonly NoteEdit[],
    done: string,
    more: More = {},
  ): Promise<void> => {
    const { scope, renamed, restores = [] } = more
    const made = edits.flatMap((edit) => notesOf([edit.id]).map((before) => ({ edit, before })))
    const was = browse.get().filter
    // An action with a scope is about a notebook or a tag.
    const about = scope === undefined ? edits.map(({ id }) => id) : []
    if (restores.length > 0 && !notices.report(await store.restore(restores), about)) return
    if (edits.length > 0 && !notices.report(await store.editAll(edits), about)) return
    const trashAgain = await undoOfAdding(store, restores)
    const unfollow = renamed && follow('notebook', renamed)
    if (scope !== undefined) browse.show(scope)
    notices.notify(
      done,
      undoAction(async () => {
        unfollow?.()
        if (scope !== undefined && sameFilter(browse.get().filter, scope)) browse.show(was)
        return (await undoEdits(store, made)) ?? trashAgain()
      }, more.undone),
      about,
    )
  }

  return {
    empty,
    pin: (ids) => {
      const notes = notesOf(ids)
      const pinned = !notes.every((note) => note.pinned)
      return action(
        notes.map(({ id }) => ({ id, pinned })),
        pinnedText(notes.length, pinned),
      )
    },
    unarchive: (ids) =>
      action(
        ids.map((id) => ({ id, archived: false })),
        unarchivedText(ids.length),
      ),
    file: (ids, notebook) =>
      action(
        ids.map((id) => ({ id, notebook })),
        movedText(ids.length, notebook),
      ),
    bring: async (ids, to) => {
      const notes = notesOf(ids).filter(
        (note) => !isListed(note, to) || (to.kind === 'notebook' && note.notebook !== to.notebook),
      )
      if (notes.length === 0)
        return notices.notify(t('Already in “{name}”.', { name: titleOf(to) }), null, ids)
      const fields = {
        archived: to.kind === 'archive',
        ...(to.kind === 'pinned' ? { pinned: true } : {}),
        ...(to.kind === 'notebook' ? { notebook: to.notebook } : {}),
      }
      const restores = notes.filter(({ trashed }) => trashed).map(({ id }) => id)
      const edits = notes.map(({ id }) => ({ id, ...fields }))
      const wasAway = notes.some(({ trashed, archived }) => trashed || archived)
      const undone = wasAway ? putBackText(notes.length) : undefined
      await action(edits, broughtText(notes, to), { restores, undone })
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
      if (count === 0)
        return Promise.resolve(notices.notify(t('Already tagged “{tag}”.', { tag }), null, ids))
      return action(
        edits,
        isOff
          ? untaggedText(count, tag)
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
      const moveToParent = (each: string): string =>
        isInNotebook(each, name)
          ? `${above ?? ''}${each.slice(name.length)}`.replace(/^\//, '')
          : each
      const edits = every()
        .filter(({ notebook }) => isInNotebook(notebook, name))
        .map(({ id, notebook }) => ({ id, notebook: moveToParent(notebook ?? '') || null }))
      const scope: Scope = above === null ? { kind: 'all' } : { kind: 'notebook', notebook: above }
      const done = t('Removed the notebook “{name}”. Its notes were kept.', { name })
      const undone = t('The notebook “{name}” is back.', { name })
      return action(edits, done, { scope, renamed: moveToParent, undone })
    },
    renameTag: (from, to) => rename({ what: 'tag', from, to }),
    removeTag: async (tag) => {
      const edits = every().flatMap(({ id, tags }) => {
        const remove = tags.filter((each) => isUnderTag(each, tag))
        return remove.length === 0 ? [] : { id, tags: { add: [], remove } }
      })
      const count = countInTexts(tag)
      if (count === 0) {
        return action(edits, t('Removed the tag “{tag}”.', { tag }), { scope: { kind: 'all' } })
      }
      // The list stays on the tag, and so shows the notes that are left to edit.
      const stays = t(
        '“#{tag}” stays in the text of {count, plural, one {# note} other {# notes}}.',
        { tag, count },
      )
      if (edits.length === 0) return notices.notify(`${t('Nothing was removed.')} ${stays}`)
      const untagged = untaggedText(edits.length, tag)
      await action(edits, `${untagged} ${stays}`, { undone: untagged })
    },
    countInTexts,
    isOnlyInTexts: (tag) =>
      countInTexts(tag) > 0 &&
      !every().some(({ tags }) => tags.some((each) => isUnderTag(each, tag))),
    merges: (change) => isVisibleMerge(every(), empty.get(), change),
    onRename: (follower) => void followers.push(follower),
    follow,
    renameWith: (send) => {
      sendRename = send
    },
  }
}

/** Replaces the tag `from`, ignoring case, with `to`. Null removes the tag. */
function retagging(tags: readonly string[], from: string, to: string | null): TagsEdit {
  const remove = tags.filter((tag) => isSameName(tag, from) && tag !== to)
  return { add: to === null ? [] : [to], remove }
}

function storedNames(): readonly string[] {
  return storedArray(globalThis.localStorage, key).filter((name) => typeof name === 'string')
}
