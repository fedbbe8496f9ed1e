import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { IntakeGroup } from '../../../core/attachments/data-notes/data-intake.ts'
import type { LogSamples } from '../../../core/cluster/forks/log-samples.ts'
import type { LinkKeeper } from '../../../core/link-keeping/link-keeper.ts'
import type { Documents } from '../../../core/notes/documents/documents.ts'
import type { BulkRenames } from '../../../core/notes/renaming/bulk-renames.ts'
import type { StateMachine } from '../../../core/state/machine.ts'
import type { TextEviction } from '../../../core/state/text-eviction.ts'
import type { Identity } from '../../../network/identity/identity.ts'
import type { History } from '../../../storage/history-files/history.ts'

/** What a migration needs of the membership that receives the notes. */
export interface NewGroup {
  readonly selfId: DeviceId
  readonly identity: Pick<Identity, 'clusterId'>
  readonly clock: Clock
  readonly machine: Pick<StateMachine, 'state'>
  readonly documents: Documents
  readonly renames: Pick<BulkRenames, 'adopt'>
  readonly texts: Pick<TextEviction, 'note' | 'load' | 'loadAll'>
  readonly attachments: IntakeGroup['attachments']
  readonly links: { readonly keeper: Pick<LinkKeeper, 'takeOver'> }
  readonly history: Pick<History, 'frames'>
  readonly logSamples: Pick<LogSamples, 'upTo'>
  /** Fetches a note's history from the other devices. True: it is complete. */
  readonly fetcher: { readonly isAnyPeerOnline: boolean; fetch(id: NoteId): Promise<boolean> }
}
