import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import type { FileInfo } from '../../src-shared/ipc/files.ts'
import { markFound } from '../editor/found-marks.ts'
import { type Filter, shownHitOf } from '../notes/browse.ts'
import type { BrowseStore } from '../notes/browse-store.ts'
import type { NotesStore } from '../notes/notes-store.ts'
import { createService } from '../ui/service.ts'
import { isListDisplaced, type Layout } from './layout-store.ts'
import type { OpenOptions, Where } from './open-options.ts'
import { activePage, type FileLocation } from './tabs.ts'
import type { Filing, Workspace } from './workspace.ts'

/** Opens notes, tentative notes and attachments in the workspace. */
export interface Router {
  /** The note in the active pane; undefined for a tentative note or another page. */
  current(): NoteSummary | undefined
  open(id: NoteId, focus?: 'text' | undefined): void
  /** Opens a note at a heading, block or offset: here, in a new tab or beside. */
  openAt(id: NoteId, options?: OpenOptions): void
  /** Opens an attachment, such as a PDF, at a page and with words highlighted. A file that is a note opens as that; at once, if `note` is given. */
  openFile(
    path: FileInfo['path'],
    options?: FileLocation & Omit<OpenOptions, 'at'> & { readonly note?: NoteId | undefined },
  ): void
  /** Opens a tentative note, with the cursor after `text`. */
  newNote(text?: string, where?: Where): void
  focusText(): void
}

/** Also keeps `browse` informed of the open note. */
export function createRouter(
  workspace: Workspace,
  store: NotesStore,
  browse: BrowseStore,
  layout: Layout,
): Router {
  const { session, editor } = workspace.editors
  const followPage = (): void => {
    const page = activePage(workspace.get())
    const current = page.kind === 'note' ? page.id : null
    browse.follow({ current, tentative: page.kind === 'tentative' ? page.tentative : 0 })
  }
  workspace.subscribe(followPage)
  followPage()
  const openAt: Router['openAt'] = (id, options) => workspace.open({ kind: 'note', id }, options)
  return {
    current: () => store.get().byId.get(session.get()?.id ?? ''),
    openAt,
    openFile: (path, { where, focus, note, ...place } = {}) =>
      workspace.open(
        note === undefined
          ? { kind: 'file', path, ...place }
          : { kind: 'note', id: note, ...place },
        { where, focus },
      ),
    open: (id, focus) => {
      const { current, highlights, found } = browse.get()
      const view = editor.get()
      const keepsList = focus === undefined && !isListDisplaced(layout.get())
      openAt(id, { focus: focus === 'text' })
      // Stepping through the list may pass a canvas.
      if (keepsList) layout.setListKept(true)
      // Choosing the open note again scrolls to what the current search has found.
      if (id === current && view !== null)
        markFound(view, highlights, true, shownHitOf(store.get().byId, found, id))
    },
    newNote: (text = '', where = 'here') => {
      const { filter } = browse.get()
      if (filter.kind === 'trash' || filter.kind === 'archive') browse.show({ kind: 'all' })
      browse.search('')
      workspace.openTentative(filingIn(filter), where)
      if (text === '') return
      const typed = { changes: { from: 0, insert: text }, selection: { anchor: text.length } }
      session.get()?.change((state) => state.update(typed))
    },
    focusText: workspace.focus,
  }
}

/** What a new note needs to appear in that list. */
function filingIn(filter: Filter): Filing | null {
  if (filter.kind === 'notebook') return { notebook: filter.notebook }
  if (filter.kind === 'tag') return { tags: { add: [filter.tag], remove: [] } }
  return filter.kind === 'pinned' ? { pinned: true } : null
}

export const [useRouter, provideRouter] = createService<Router>()
