import type { EditorView } from '@codemirror/view'
import { createContext } from 'react'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import type { Status } from '../../src-shared/ipc/status.ts'
import type { ErrorMessage, WindowBridge } from '../bridge/bridge.ts'
import { editorExtensions } from '../editor/editor-setup.ts'
import { markFound } from '../editor/found-marks.ts'
import { writingTools } from '../editor/writing-tools.ts'
import { createNoteFiles, type NoteFiles } from '../features/attachments/note-files.ts'
import { createImports, type Imports } from '../features/import/imports.ts'
import { createNoteLinks, type NoteLinks } from '../features/links/note-links.ts'
import { createSavedSearches, type SavedSearches } from '../features/list/saved-searches.ts'
import { type EditRecovery, preserveUnsentEdits } from '../session/edit-recovery.ts'
import { createPresence, type PresenceStore } from '../session/presence-store.ts'
import type { NoteSession } from '../session/session.ts'
import { createSessions, type Sessions } from '../session/sessions.ts'
import { editStorageIn } from '../session/stored-edits.ts'
import { followUnconfirmed, type UnconfirmedEdits } from '../session/unconfirmed.ts'
import { type Notices, undoAction } from '../ui/announce.ts'
import { createMapOf, createStore, type Readable, type Store, useProvided } from '../ui/store.ts'
import { createStoredChoice, createStoredFlag } from '../ui/stored.ts'
import { idsInList, neighbour, openSomething } from '../workspace/open-note.ts'
import type { OpenOptions, Where } from '../workspace/open-options.ts'
import { activePage, emptyPage } from '../workspace/tabs.ts'
import { createWorkspace, type Workspace } from '../workspace/workspace.ts'
import { type BrowseStore, createBrowseStore } from './browse-store.ts'
import { createNotesStore, type NotesStore } from './notes-store.ts'
import { createOrganise, type Organise } from './organise.ts'

/** The dialog or field that the user has asked to open. */
export type NoteDialog =
  | 'purge'
  | 'empty-trash'
  | 'trash-shown'
  | 'new-notebook'
  | 'rename-notebook'
  | 'rename-tag'
  | 'save-search'
  | 'template'
  | 'from-template'
  | 'template-title'
  | 'notebook'
  | 'title'
  | 'tags'
  | 'saved'
  | 'history'
  | 'review'
  | 'files'
  | null

export interface MenuRequest {
  readonly about: 'note' | 'notebook' | 'tag' | 'search'
  readonly x: number
  readonly y: number
}

/** All stores and actions of the notes feature. */
export interface Notes {
  readonly store: NotesStore
  readonly browse: BrowseStore
  readonly sessions: Sessions
  readonly unconfirmed: UnconfirmedEdits
  readonly editRecovery: EditRecovery
  readonly imports: Imports
  readonly presence: PresenceStore
  readonly files: NoteFiles
  readonly links: NoteLinks
  /** Null until the first status arrives. */
  readonly status: Readable<Status | null>
  /** By device id. */
  readonly deviceNames: Readable<ReadonlyMap<string, string>>
  /** For the style sheets of editors, under the strict content security policy. */
  readonly nonce: string
  readonly notices: Notices
  readonly usesVimKeys: Store<boolean>
  readonly showsOutline: Store<boolean>
  /** For views that request their own data. */
  readonly device: Pick<WindowBridge, 'call' | 'subscribe' | 'connection'>
  readonly workspace: Workspace
  /** Whether the backlinks are shown under each note. */
  readonly backlinks: Store<'closed' | 'open'>
  /** The note or draft in the active pane; for a component inside a pane, in that pane. */
  readonly session: Readable<NoteSession | null>
  /** That pane's editor while it is on the screen. */
  readonly editor: Store<EditorView | null>
  /** A clicked address that waits for the user's confirmation. */
  readonly link: Store<string | null>
  readonly openDialog: Store<NoteDialog>
  readonly organise: Organise
  readonly searches: SavedSearches
  /** Position and target of the open context menu. */
  readonly menu: Store<MenuRequest | null>
  openLink(url: URL): void
  open(id: NoteId, focus?: 'text' | undefined): void
  /** Opens a note at a heading, block or offset: here, in a new tab or beside. */
  openAt(id: NoteId, options?: OpenOptions): void
  /** Opens a draft, with the cursor after `text`. */
  newNote(text?: string, where?: Where): void
  focusText(): void
  trash(id: NoteId): Promise<void>
  /** Call before acting on the whole list. Loads all hits of a search; if that fails, it says so and resolves to false. */
  ensureWholeList(): Promise<boolean>
  /** The selected notes, or all notes in the list if none is selected. */
  listed(): readonly NoteId[]
  /** `listed`, without trashed notes. */
  visibleIds(): readonly NoteId[]
  /** Trashes the notes with a single Undo. */
  trashAll(ids: readonly NoteId[]): Promise<void>
  restore(ids: readonly NoteId[]): Promise<void>
  /** False: it failed, and the user was told why. */
  purge(ids: readonly NoteId[]): Promise<boolean>
}

export function createNotes(
  bridge: WindowBridge,
  { notices, nonce, status }: Pick<Notes, 'notices' | 'nonce' | 'status'>,
): Notes {
  const link = createStore<string | null>(null)
  const links = createNoteLinks(bridge, {
    notices,
    sessions: () => sessions,
    summary: (id) => store.get().byId.get(id),
    openAt: (id, options) => notes.openAt(id, options),
    openOutside: link.set,
    showTag: (tag) => {
      browse.search('')
      browse.show({ kind: 'tag', tag })
    },
  })
  const files = createNoteFiles(bridge, { open: () => session.get(), notices })
  const usesVimKeys = createStoredFlag('quire.vim')
  const extensions = editorExtensions({ nonce, openLink: links.openAddress, files: files.inText })
  const tools = writingTools({ usesVimKeys, attach: (some, at) => void files.attach(some, at) })
  const sessions = createSessions(bridge, [extensions, tools, links.inText])
  const store = createNotesStore(bridge, (ids) => sessions.purged(ids))
  const browse = createBrowseStore(bridge)

  const workspace = createWorkspace({
    sessions,
    notices,
    exists: (id) => store.get().phase === 'loading' || store.get().byId.has(id),
    file: (id, notebook) => void store.edit({ id, notebook }).then(notices.report),
  })
  const { session, editor } = workspace.editors
  const followPage = (): void => {
    const page = activePage(workspace.get())
    const current = page.kind === 'note' ? page.id : null
    browse.follow({ current, draft: page.kind === 'draft' ? page.draft : 0 })
  }
  workspace.subscribe(followPage)
  followPage()

  /** Summaries of notes that are being removed but are still in the list. */
  const leaving = new WeakSet<NoteSummary>()

  /** Opens a neighbouring note before removing these, so that the keyboard focus is kept. */
  const removeNotes = async (
    ids: readonly NoteId[],
    action: (ids: readonly NoteId[]) => Promise<ErrorMessage>,
  ): Promise<boolean> => {
    const { current } = browse.get()
    const isOpen = current !== null && ids.includes(current)
    const removed = ids.flatMap((id) => store.get().byId.get(id) ?? [])
    for (const note of removed) leaving.add(note)
    const next = isOpen ? neighbour(notes, ids, leaving) : null
    const isInText = editor.get()?.hasFocus === true
    if (next !== null) notes.open(next, isInText ? 'text' : undefined)
    else if (isOpen) workspace.open(emptyPage, { focus: false })
    const isDone = notices.report(await action(ids))
    if (!isDone) for (const note of removed) leaving.delete(note)
    if (isOpen && !isDone) notes.open(current)
    return isDone
  }
  const organise = createOrganise(store, browse, notices)
  const notes: Notes = {
    store,
    browse,
    sessions,
    notices,
    device: bridge,
    workspace,
    backlinks: createStoredChoice('quire.backlinks', ['closed', 'open']),
    session,
    unconfirmed: followUnconfirmed({ bridge, sessions, status, additions: files.additions }),
    editRecovery: preserveUnsentEdits({
      bridge,
      sessions,
      status,
      notices,
      editStorage: editStorageIn(sessionStorage),
      open: (id) => notes.open(id),
    }),
    editor,
    link,
    imports: createImports(bridge),
    presence: createPresence(bridge),
    status,
    deviceNames: createMapOf(
      status,
      (now) => new Map(now?.members.map(({ id, name }) => [id, name])),
    ),
    files,
    links,
    nonce,
    usesVimKeys,
    showsOutline: createStoredFlag('quire.outline'),
    openDialog: createStore<NoteDialog>(null),
    organise,
    searches: createSavedSearches(browse, notices),
    menu: createStore<MenuRequest | null>(null),
    openLink: (url) => bridge.openLink(url),
    open: (id, focus) => {
      const { current, query } = browse.get()
      const view = editor.get()
      notes.openAt(id, { focus: focus === 'text' })
      // Choosing the open note again scrolls to the first match of the current search.
      if (id === current && view !== null) markFound(view, query, true)
    },
    openAt: (id, options) => workspace.open({ kind: 'note', id }, options),
    newNote: (text = '', where = 'here') => {
      const { filter } = browse.get()
      if (filter.kind === 'trash') browse.show({ kind: 'all' })
      browse.search('')
      workspace.openDraft(filter.kind === 'notebook' ? filter.notebook : null, where)
      if (text === '') return
      const typed = { changes: { from: 0, insert: text }, selection: { anchor: text.length } }
      session.get()?.change((state) => state.update(typed))
    },
    focusText: workspace.focus,
    trash: async (id) => {
      if (!(await removeNotes([id], store.trash))) return
      notices.notify(
        t('Moved to Trash.'),
        undoAction(() => {
          void store.restore([id]).then((error) => notices.report(error) && notes.open(id))
        }),
      )
    },
    ensureWholeList: async () => {
      const isWhole = await browse.whole()
      if (!isWhole)
        notices.notify(t('The search was interrupted, so nothing was changed. Try again.'))
      return isWhole
    },
    listed: () => {
      const picked = organise.picked.get()
      return idsInList(store, browse).filter((id) => picked.size === 0 || picked.has(id))
    },
    visibleIds: () => notes.listed().filter((id) => store.get().byId.get(id)?.trashed === false),
    trashAll: async (ids) => {
      if (!(await removeNotes(ids, store.trash))) return
      organise.picked.set(new Set())
      notices.notify(
        t('Moved {count, plural, one {# note} other {# notes}} to Trash.', { count: ids.length }),
        undoAction(() => void store.restore(ids).then(notices.report)),
      )
    },
    restore: async (ids) => {
      if (!notices.report(await store.restore(ids))) return
      notices.notify(
        t('{count, plural, one {Restored.} other {Restored # notes.}}', { count: ids.length }),
      )
    },
    purge: (ids) => removeNotes(ids, store.purge),
  }
  // Opening another note clears the selection. Notes that leave the list are deselected, so commands affect no hidden note.
  let viewed = browse.get().current
  const prune = (): void => {
    const { current } = browse.get()
    const isElsewhere = current !== viewed
    viewed = current
    const picked = organise.picked.get()
    if (picked.size === 0) return
    if (isElsewhere) return organise.picked.set(new Set())
    const left = idsInList(store, browse).filter((id) => picked.has(id))
    if (left.length < picked.size) organise.picked.set(new Set(left))
  }
  browse.subscribe(prune)
  store.subscribe(prune)
  let isFirst = true
  store.subscribe(() => {
    if (store.get().phase === 'loading') return
    openSomething(notes, isFirst, leaving)
    isFirst = false
  })
  return notes
}

export const NotesContext = createContext<Notes | null>(null)

export function useNotes(): Notes {
  return useProvided(NotesContext)
}
