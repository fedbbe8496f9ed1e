/** Puts the link index and the renames together, on one membership's notes. */

import type { Clock } from '../../../src-shared/base/clock.ts'
import { type NoteId, newNoteId } from '../../../src-shared/base/ids.ts'
import type { Random } from '../../../src-shared/base/random.ts'
import { timeSlices } from '../../../src-shared/base/time-slices.ts'
import type { LinksChanged } from '../../../src-shared/ipc/links.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { NotesByIndex } from '../../core/cluster/replication/notes-by-index.ts'
import type { DerivedCache } from '../../core/derived/derived-cache.ts'
import { LinkIndex } from '../../core/link-index/link-index.ts'
import { createNoteReader } from '../../core/link-index/note-reader.ts'
import { sliceMs } from '../../core/link-index/work-queue.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { BulkRenames } from '../../core/notes/renaming/bulk-renames.ts'
import type { Created, Writes } from '../../core/notes/writes/writes.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import type { BacklinkPorts } from './backlinks.ts'
import { HeadingRenames } from './renaming/heading-renames.ts'
import { NoteRenames } from './renaming/note-renames.ts'
import { RenameJournal } from './renaming/rename-journal.ts'
import { RenameRunner, type RenamesPorts } from './renaming/rename-runner.ts'
import { watchCreation } from './renaming/reused-names.ts'
import { TagRenames } from './renaming/tag-renames.ts'
import { TypedTitles } from './renaming/typed-titles.ts'

export interface Links extends BacklinkPorts, Pick<RenamesPorts, 'write' | 'isFile'> {
  readonly renames: NoteRenames
  readonly titles: TypedTitles
  readonly tags: TagRenames
  readonly headings: HeadingRenames
  /** For `Writes`, which every local creation goes through: a new note may take a former name that links still use. */
  watchCreation(): Created
  /** Resolves when the rename in progress is saved or refused. */
  settled(): Promise<void>
  /** Starts the background work, once the membership is the device's own. */
  start(emit: (event: LinksChanged) => void): void
}

export interface LinksPorts extends Pick<RenamesPorts, 'renamed' | 'headingRenamed'> {
  readonly disk: Disk
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly offload: Offload
  readonly self: Pick<LocalMember, 'isClosed' | 'writeBlocker'>
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly documents: Documents
  readonly derived: DerivedCache
  readonly byIndex: Pick<NotesByIndex, 'indexOf'>
  readonly attachments: Pick<Attachments, 'names'>
  readonly renames: Pick<BulkRenames, 'rename' | 'requests'>
  readonly conditions: ConditionWaiter
  writes(): Writes
  /** The inline tags of a note have changed. */
  retagged(id: NoteId): void
}

/** How long one wait for the group lasts before it is renewed, in ms. */
const commitWaitMs = 3_600_000

export function createLinks(member: LinksPorts): Links {
  const { clock, offload, log, disk, random, retagged } = member
  const { machine, documents, derived, conditions } = member
  const warn = (error: unknown) => log.warn(`app: links: ${String(error)}`)
  const notes = createNoteReader({
    state: () => machine.state,
    documents,
    derived,
  })
  const index = new LinkIndex({ notes, clock, offload, retagged, failed: warn })
  const isCommitted = (id: NoteId) => documents.pending(id) === null
  const ports: RenamesPorts = {
    index,
    notes,
    warn,
    isCommitted,
    renamed: member.renamed,
    headingRenamed: member.headingRenamed,
    appliedIndex: () => machine.index,
    journal: new RenameJournal(disk),
    slices: () => timeSlices(clock, sliceMs, () => offload.pause()),
    now: () => clock.wall(),
    newToken: () => newNoteId(random),
    writeBlocker: () => member.self.writeBlocker(),
    indexOf: (id) => member.byIndex.indexOf(id),
    isFile: (link, origin) =>
      splitNoteEnding(link.path).ending === '' &&
      member.attachments.names.resolve(link, homeOfNote(origin)) !== null,
    write: (id, edit) => member.writes().change(id, edit, { ms: 0 }),
    retag: (change) => member.renames.rename({ what: 'tag', ...change }, { ms: 0 }),
    isLeftAsRequest: ({ from, to }) =>
      member.renames.requests.all.some(
        (request) => request.what === 'tag' && request.from === from && request.to === to,
      ),
    committed: async (ids) => {
      while (!member.self.isClosed) {
        if (await conditions.until(() => ids.every(isCommitted), commitWaitMs)) return true
      }
      return false
    },
  }
  const runner = new RenameRunner(ports)
  const renames = new NoteRenames(ports, runner)
  const { slices, write, isFile } = ports
  return {
    index,
    notes,
    offload,
    slices,
    write,
    isFile,
    renames,
    tags: new TagRenames(ports, runner),
    headings: new HeadingRenames(ports, runner, renames),
    titles: new TypedTitles(ports, renames),
    watchCreation: () => watchCreation(ports, runner),
    settled: () => runner.settled(),
    start: (emit) => {
      index.start(emit)
      runner.resume()
    },
  }
}
