/** What this module needs of the two memberships. */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Replica } from '../../../consensus/replica/replica.ts'
import type { Attachments } from '../../../core/attachments/attachments.ts'
import type { IntakeGroup } from '../../../core/attachments/data-notes/data-intake.ts'
import type { LogSamples } from '../../../core/cluster/forks/log-samples.ts'
import type { LocalMember } from '../../../core/cluster/local-member.ts'
import type { LinkKeeper } from '../../../core/link-keeping/link-keeper.ts'
import type { Documents } from '../../../core/notes/documents/documents.ts'
import type { BulkRenames } from '../../../core/notes/renaming/bulk-renames.ts'
import type { StateMachine } from '../../../core/state/machine.ts'
import type { TextEviction } from '../../../core/state/text-eviction.ts'
import type { Identity } from '../../../network/identity/identity.ts'
import type { History } from '../../../storage/history-files/history.ts'

interface Group {
  readonly selfId: DeviceId
  readonly identity: Pick<Identity, 'clusterId'>
  readonly history: Pick<History, 'frames'>
  readonly logSamples: Pick<LogSamples, 'upTo'>
}

/** The membership that is being replaced. */
export interface OldGroup extends Group {
  readonly self: Pick<LocalMember, 'failure'>
  readonly machine: Pick<StateMachine, 'state' | 'index' | 'isWaiting'>
  readonly replica: Pick<Replica, 'logEnd' | 'logAfter'>
  readonly documents: Pick<Documents, 'withPending'>
  readonly renames: Pick<BulkRenames, 'unsent'>
  readonly texts: Pick<TextEviction, 'loadAll'>
  readonly attachments: Pick<Attachments, 'pending'>
  readonly links: { readonly keeper: LinkKeeper }
  isAlone(): boolean
}

/** The membership that receives the notes. */
export interface NewGroup extends Group {
  readonly clock: Clock
  readonly machine: Pick<StateMachine, 'state'>
  readonly documents: Documents
  readonly renames: Pick<BulkRenames, 'adopt'>
  readonly texts: Pick<TextEviction, 'note' | 'load' | 'loadAll'>
  readonly attachments: IntakeGroup['attachments']
  readonly links: { readonly keeper: Pick<LinkKeeper, 'takeOver'> }
  /** Fetches a note's history from the other devices. True: it is complete. */
  readonly fetcher: { readonly isAnyPeerOnline: boolean; fetch(id: NoteId): Promise<boolean> }
}
