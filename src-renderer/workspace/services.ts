import type { WindowBridge } from '../bridge/bridge.ts'
import type { StatusStore } from '../bridge/status.ts'
import type { BrowseStore } from '../notes/browse-store.ts'
import type { NotesStore } from '../notes/notes-store.ts'
import type { Organize } from '../notes/organize.ts'
import type { NoteSelection } from '../notes/selection.ts'
import type { Additions } from '../session/additions.ts'
import type { Drafts } from '../session/drafts/drafts.ts'
import type { EditRecovery } from '../session/edit-recovery.ts'
import type { PresenceStore } from '../session/presence-store.ts'
import type { Sessions } from '../session/sessions.ts'
import type { UnconfirmedEdits } from '../session/unconfirmed.ts'
import type { Notices } from '../ui/announce.ts'
import type { Dialogs } from '../ui/dialogs.tsx'
import type { Layout } from './layout-store.ts'
import type { Router } from './router.ts'
import type { Trail } from './trail.ts'
import type { Trash } from './trash.ts'
import type { Workspace } from './workspace.ts'

/**
 * The services that the lower layers offer to a feature. Only its entry points get the whole object, and their parameter types name
 * what they use. A component gets each service through its hook.
 */
export interface Services {
  readonly bridge: WindowBridge
  readonly status: StatusStore
  readonly notices: Notices
  readonly dialogs: Dialogs
  readonly sessions: Sessions
  readonly additions: Additions
  readonly drafts: Drafts
  readonly unconfirmed: UnconfirmedEdits
  readonly editRecovery: EditRecovery
  readonly presence: PresenceStore
  readonly store: NotesStore
  readonly browse: BrowseStore
  readonly selection: NoteSelection
  readonly organize: Organize
  readonly layout: Layout
  readonly trail: Trail
  readonly workspace: Workspace
  readonly router: Router
  readonly trash: Trash
}
