import type { Status } from '../../../src-shared/ipc/status.ts'
import type { RenameFeed } from '../../core/notes/renaming/rename-feed.ts'
import type { StoredDrafts } from '../../features/drafts/stored-drafts.ts'
import type { FileApi } from '../../features/files/file-api.ts'
import type { NotesApi } from '../api/notes-api.ts'
import type { WindowsApi } from '../api/windows-api.ts'
import type { NoticeName } from '../device/notices.ts'
import type { FeatureParts } from '../membership/feature-parts.ts'
import type { Membership } from '../membership/membership.ts'

/** What a device and a guest both offer to a window's calls. */
export interface NotesDevice {
  readonly install: string
  readonly notes: NotesApi
  readonly windows: WindowsApi
  readonly drafts: StoredDrafts
  readonly files: FileApi
  /** Only a guest has it. */
  readonly renameFeed?: RenameFeed
  member(): Promise<Pick<FeatureParts, keyof FeatureParts & keyof Membership>>
  status(): Promise<Status>
  dismiss(notice: NoticeName): void
}
