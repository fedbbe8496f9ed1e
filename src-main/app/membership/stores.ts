/** The one list of what a membership stores, on a member and on a phone. Starting, closing, erasing, a change of groups and the doctor read it. */
import { pendingJsonFiles } from '../../core/attachments/pending/formats.ts'
import { chosenFile } from '../../core/cluster/chosen-voters.ts'
import { lastingAddressesFile } from '../../core/cluster/discovery/lasting-addresses.ts'
import { lostFile } from '../../core/cluster/lost-file.ts'
import { peerRecordsFile } from '../../core/cluster/peer-records.ts'
import { unconfirmedFile } from '../../core/cluster/unconfirmed-members.ts'
import { informedFile } from '../../core/cluster/unmet-members.ts'
import { parentFile } from '../../core/data-dir/parent-file.ts'
import { markUnsent, unsentMarkFile } from '../../core/data-dir/unsent-mark.ts'
import { meaningsFile } from '../../core/link-keeping/meanings-file.ts'
import { keptNotesFile } from '../../core/notes/documents/kept-notes.ts'
import { overwrittenFile } from '../../core/notes/overwritten/overwritten-file.ts'
import {
  earlierEntriesFile,
  earlierRequestsFile,
  renameFiles,
} from '../../core/notes/renaming/rename-log.ts'
import { upgradeNoticeFile } from '../../features/upgrade/upgrade-notice.ts'
import type { JsonFile } from '../../storage/disk/json-file.ts'
import type { FeatureParts } from './feature-parts.ts'
import type { GroupParts } from './group-parts.ts'

/** A phone lacks the group's parts. */
export type StoreParts = FeatureParts & Partial<GroupParts>

/** The parts that `handOver` may use. */
type Successive = Pick<FeatureParts, 'keptNotes' | 'machine'>

interface Store {
  /** For the diagnostic log. */
  readonly name: string
  /** Its files that hold what exists nowhere else. A device does not start if a later release has written one. */
  readonly required?: readonly JsonFile<unknown, never>[]
  /** Runs when the log is replayed, in the list's order. What Raft needs before that is opened by core/data-dir/recover.ts. */
  open?(parts: StoreParts): unknown
  /** Runs instead of `open` if the log is lost. It reads what a recovery or a join takes along, and starts no work. */
  read?(parts: StoreParts): unknown
  /** Runs beside that of all other stores. */
  close?(parts: StoreParts): Promise<unknown> | undefined
  /** [ER1] Removes what was deleted permanently. False: not now. */
  erase?(parts: StoreParts): Promise<unknown> | undefined
  /** For a store that erases by itself: waits for that. False: not now. `isSoleUser`: no other membership can name a content. */
  whenErased?(parts: StoreParts, isSoleUser: () => Promise<boolean>): Promise<unknown>
  /** Gives the next membership what it takes unchanged. What depends on the other log goes along with the notes. */
  handOver?(from: Successive, to: Successive): Promise<unknown>
}

/** How long a close writes notes to their files; what is left is rebuilt at the next start. */
const storeCloseMs = 300
/** The same for the state, which saves the next start seconds. */
const stateCloseMs = 2_000

export const stores: readonly Store[] = [
  { name: 'journal', close: ({ files }) => files.journal.close() },
  {
    name: 'outbox',
    required: [unsentMarkFile],
    close: ({ files: { outbox }, options }) =>
      outbox.close().finally(() => markUnsent(options.disk, outbox.sizes().commands)),
    whenErased: ({ documents, files }) => documents.flush().then(() => files.outbox.scrubNow()),
  },
  {
    name: 'notes',
    close: ({ files }) => files.store.close(storeCloseMs),
    whenErased: ({ files }) => files.store.flush(),
  },
  {
    name: 'search cache',
    open: ({ derived }) => derived.start(),
    close: ({ derived }) => derived.close(),
    whenErased: ({ derived }) => derived.eraseDeleted(),
  },
  {
    name: 'text of PDFs',
    open: ({ pdfs }) => pdfs.start(),
    close: ({ pdfs }) => pdfs.close(),
    whenErased: ({ pdfs }) => pdfs.eraseDeleted(),
  },
  {
    name: 'history and state',
    open: ({ saver }) => saver.start(),
    // The state may be stored only as far as the history is durable.
    close: ({ history, saver }) =>
      history.close(storeCloseMs).finally(() => saver.close(stateCloseMs)),
    whenErased: ({ saver }) => saver.whenErased(),
  },
  {
    name: 'attachments',
    required: pendingJsonFiles,
    open: ({ attachments }) => attachments.start(),
    read: ({ attachments }) => attachments.pending.open(),
    whenErased: ({ attachments }, isSoleUser) => attachments.purges.eraseDeleted(isSoleUser),
  },
  {
    name: 'kept notes',
    required: [keptNotesFile],
    open: ({ keptNotes }) => keptNotes.open(),
    read: ({ keptNotes }) => keptNotes.open(),
    close: ({ keptNotes }) => keptNotes.settled(),
    erase: ({ keptNotes, machine }) => keptNotes.eraseDeleted(machine.state),
    handOver: (from, to) => to.keptNotes.adopt(from.keptNotes, from.machine.state),
  },
  {
    name: 'renames',
    required: [renameFiles, earlierEntriesFile, earlierRequestsFile],
    open: ({ renames }) => renames.open(),
    read: ({ renames }) => renames.log.read(),
    close: ({ renames }) => renames.log.settled(),
  },
  {
    name: 'meanings of links',
    required: [meaningsFile],
    open: ({ links }) => links.keeper.open(),
    read: ({ links }) => links.keeper.read(),
    close: ({ links }) => links.keeper.settled(),
    erase: ({ links }) => links.keeper.eraseDeleted(),
  },
  {
    name: 'overwritten edits',
    required: [overwrittenFile],
    close: ({ overwritten }) => overwritten?.settled(),
    erase: ({ overwritten }) => overwritten?.eraseDeleted(),
  },
  { name: 'peers', required: [peerRecordsFile], close: ({ files }) => files.peerRecords.close() },
  {
    name: 'addresses',
    required: [lastingAddressesFile],
    close: ({ files }) => files.hints.close(),
  },
  { name: 'voters', required: [chosenFile], close: ({ chosenVoters }) => chosenVoters.close() },
  { name: 'unmet members', required: [informedFile], close: ({ unmet }) => unmet.close() },
  { name: 'uptime', close: ({ files }) => files.hours.close() },
  { name: 'confirmations', close: ({ files }) => files.confirmedFile.close() },
  { name: 'reports', close: ({ memberReports }) => memberReports.close() },
  { name: 'log samples', close: ({ logSamples }) => logSamples?.close() },
  { name: 'deletion times', close: ({ deletionTimes }) => deletionTimes.close() },
  { name: 'notices', required: [lostFile, unconfirmedFile, parentFile, upgradeNoticeFile] },
]

/** A failure of one store does not stop the others from closing. */
export async function closeStores(parts: StoreParts): Promise<void> {
  const logFailure = (name: string, error: unknown): void =>
    parts.options.log.error(
      `app: closing the ${name}: ${error instanceof Error ? error.message : error}`,
    )
  await Promise.all(
    stores.map(({ name, close }) =>
      close?.(parts)?.catch((error: unknown) => logFailure(name, error)),
    ),
  )
}

/** False: a store is busy, or its disk refuses. Rejects as the disk does. */
export async function eraseStores(parts: StoreParts): Promise<boolean> {
  return !(await Promise.all(stores.map(({ erase }) => erase?.(parts)))).includes(false)
}

export async function handOverStores(from: Successive, to: Successive): Promise<void> {
  for (const { handOver } of stores) await handOver?.(from, to)
}
