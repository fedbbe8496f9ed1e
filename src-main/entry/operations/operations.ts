/** All tables, and the types that the window and the HTTP client take from them. */

import { activityOperations } from './tables/activity.ts'
import { assistantOperations } from './tables/assistants.ts'
import { attachmentLimitOperations } from './tables/attachment-limit.ts'
import { backupOperations } from './tables/backups.ts'
import { clipOperations } from './tables/clips.ts'
import { dailyOperations } from './tables/daily.ts'
import { deletedDataOperations } from './tables/deleted-data.ts'
import { deviceOperations } from './tables/devices.ts'
import { draftOperations } from './tables/drafts.ts'
import { encryptionOperations } from './tables/encryption.ts'
import { fileOperations } from './tables/files.ts'
import { historyOperations } from './tables/history.ts'
import { historySearchOperations } from './tables/history-search.ts'
import { importOperations } from './tables/imports.ts'
import { linkOperations } from './tables/links.ts'
import { moveOperations } from './tables/moves.ts'
import { nameOperations } from './tables/names.ts'
import { noteOperations } from './tables/notes.ts'
import { openNoteOperations } from './tables/open-notes.ts'
import { pairingOperations } from './tables/pairing.ts'
import { pastOperations } from './tables/past.ts'
import { periodicOperations } from './tables/periodic.ts'
import { phoneOperations } from './tables/phones.ts'
import { pictureOperations } from './tables/pictures.ts'
import { propertyOperations } from './tables/properties.ts'
import { replaceOperations } from './tables/replace.ts'
import { restoringOperations } from './tables/restoring.ts'
import { searchOperations } from './tables/search.ts'
import { statusOperations } from './tables/status.ts'
import { taskOperations } from './tables/tasks.ts'
import { viewOperations } from './tables/views.ts'

export const operations = [
  ...noteOperations,
  ...nameOperations,
  ...openNoteOperations,
  ...draftOperations,
  ...propertyOperations,
  ...searchOperations,
  ...replaceOperations,
  ...linkOperations,
  ...historyOperations,
  ...historySearchOperations,
  ...pastOperations,
  ...dailyOperations,
  ...periodicOperations,
  ...taskOperations,
  ...viewOperations,
  ...fileOperations,
  ...importOperations,
  ...clipOperations,
  ...moveOperations,
  ...backupOperations,
  ...restoringOperations,
  ...deletedDataOperations,
  ...encryptionOperations,
  ...statusOperations,
  ...activityOperations,
  ...pictureOperations,
  ...attachmentLimitOperations,
  ...assistantOperations,
  ...pairingOperations,
  ...deviceOperations,
  ...phoneOperations,
] as const

type Part<Key extends string> = Extract<
  (typeof operations)[number],
  Record<Key, { name: string; types?: unknown }>
>[Key]
type TypesByName<Rows extends { name: string; types?: unknown }> = {
  readonly [Row in Rows as Row['name']]: NonNullable<Row['types']>
}

export type Routes = TypesByName<Part<'http'>>

declare module '../../../src-shared/ipc/calls.ts' {
  interface Calls extends TypesByName<Part<'call'>> {}
}
