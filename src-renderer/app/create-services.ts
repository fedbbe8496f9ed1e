import { provideBridge, type WindowBridge } from '../bridge/bridge.ts'
import { createStatus, provideStatus } from '../bridge/status.ts'
import { createBrowseStore, provideBrowse } from '../notes/browse-store.ts'
import { createNotesStore, type NotesStore, provideNoteStore } from '../notes/notes-store.ts'
import { createOrganize, provideOrganize } from '../notes/organize.ts'
import { createSelection, provideSelection } from '../notes/selection.ts'
import { createAdditions } from '../session/additions.ts'
import { createDrafts } from '../session/drafts/drafts.ts'
import { provideFieldDrafts } from '../session/drafts/field-draft.ts'
import { preserveUnsentEdits } from '../session/edit-recovery.ts'
import { createPresence, providePresence } from '../session/presence-store.ts'
import { createSessions, provideSessions } from '../session/sessions.ts'
import { editStorageIn } from '../session/stored-edits.ts'
import { followUnconfirmed, provideUnconfirmed, whenAllDurable } from '../session/unconfirmed.ts'
import { createNotices, provideNotices } from '../ui/announce.ts'
import { createDialogs, provideDialogs } from '../ui/dialogs.tsx'
import type { Provider } from '../ui/service.ts'
import { createLayout, provideLayout } from '../workspace/layout-store.ts'
import { createRouter, provideRouter } from '../workspace/router.ts'
import type { Services } from '../workspace/services.ts'
import { createTrail, provideTrail } from '../workspace/trail.ts'
import { createTrash, provideTrash } from '../workspace/trash.ts'
import { followWidePages } from '../workspace/wide-pages.ts'
import { createWorkspace, providePane, provideWorkspace } from '../workspace/workspace.ts'
import { firstScreenDrawn } from './first-screen.ts'

export function createServices(bridge: WindowBridge): Services {
  const status = createStatus(bridge)
  const notices = createNotices()
  const additions = createAdditions()
  const sessions = createSessions(bridge, (session) =>
    additions.get().some(({ note }) => note === session),
  )
  const store: NotesStore = createNotesStore(bridge, sessions.purged, () =>
    firstScreenDrawn(workspace),
  )
  const browse = createBrowseStore(bridge)
  const selection = createSelection(store, browse, notices)
  const workspace = createWorkspace({
    sessions,
    notices,
    hasTabs: bridge.shell !== 'phone',
    exists: (id) => store.get().phase === 'loading' || store.get().byId.has(id),
    latest: store.latest,
    file: (id, filing) => void store.edit({ id, ...filing }).then(notices.report),
  })
  const layout = createLayout()
  const router = createRouter(workspace, store, browse, layout)
  followWidePages({ workspace, store, browse, layout })
  // A phone ends the app without asking, and its sessionStorage with it.
  const backup = bridge.shell === 'phone' ? localStorage : sessionStorage
  const editStorage = editStorageIn(backup)
  const drafts = createDrafts({
    bridge,
    backup,
    whenSaved: (note) => {
      const edited = sessions.unconfirmed().filter(({ id }) => note === null || id === note)
      return Promise.all(edited.map(whenAllDurable))
    },
  })
  const core = { bridge, status, notices, sessions, drafts, additions, store, browse, selection }
  return {
    ...core,
    workspace,
    router,
    dialogs: createDialogs(),
    unconfirmed: followUnconfirmed(core),
    editRecovery: preserveUnsentEdits({ ...core, editStorage, open: router.open }),
    presence: createPresence(bridge),
    organize: createOrganize(store, browse, notices),
    layout,
    trail: createTrail(workspace, layout),
    trash: createTrash({ ...core, workspace, router, layout }),
  }
}

/** The context providers for the services that components get through hooks. */
export function providersOf(services: Services): readonly Provider[] {
  const { workspace } = services
  return [
    provideBridge(services.bridge),
    provideStatus(services.status),
    provideNotices(services.notices),
    provideDialogs(services.dialogs),
    provideSessions(services.sessions),
    provideFieldDrafts(services.drafts),
    provideUnconfirmed(services.unconfirmed),
    providePresence(services.presence),
    provideNoteStore(services.store),
    provideBrowse(services.browse),
    provideSelection(services.selection),
    provideOrganize(services.organize),
    provideLayout(services.layout),
    provideTrail(services.trail),
    provideWorkspace(workspace),
    providePane({ ...workspace.editors, request: workspace.request }),
    provideRouter(services.router),
    provideTrash(services.trash),
  ]
}
