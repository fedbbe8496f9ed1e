/** Puts the link index and the renames together, on one membership's notes. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import { type DeviceId, type NoteId, newEpoch, newNoteId } from '../../../src-shared/basics/ids.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { timeSlices } from '../../../src-shared/basics/time-slices.ts'
import type { AssistantConnection } from '../../../src-shared/ipc/assistants.ts'
import type { LinksChanged } from '../../../src-shared/ipc/links.ts'
import type { RenameProgress } from '../../../src-shared/ipc/status.ts'
import { splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { replaceText } from '../../core/attachments/text-files.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { DerivedCache } from '../../core/derived/derived-cache.ts'
import { LinkIndex } from '../../core/link-index/link-index.ts'
import type { NameRequest } from '../../core/link-index/name-changes.ts'
import { createNoteReader } from '../../core/link-index/note-reader.ts'
import { sliceMs } from '../../core/link-index/work-queue.ts'
import { LinkKeeper } from '../../core/link-keeping/link-keeper.ts'
import type { KeepingPorts } from '../../core/link-keeping/ports.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { BulkRenames } from '../../core/notes/renaming/bulk-renames.ts'
import { emptyPlan, type RenamePlan, type Subject } from '../../core/notes/renaming/rename-job.ts'
import type { Writes, WritesPorts } from '../../core/notes/writes/writes.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import type { BacklinkPorts } from './backlinks.ts'
import type { Composer } from './composing/composer.ts'
import { checkOuterLinks } from './outer-links.ts'
import { AttachmentRenames } from './renaming/attachment-renames.ts'
import { type FilePlanPorts, fileMovesOf } from './renaming/file-plan.ts'
import { withHeadingLinks } from './renaming/heading-links.ts'
import { HeadingRenames } from './renaming/heading-renames.ts'
import { LateHeadings } from './renaming/late-headings.ts'
import { type Namer, planAll } from './renaming/namers.ts'
import { NoteRenames } from './renaming/note-renames.ts'
import { AllRenames, type AllRenamesPorts } from './renaming/rename-all.ts'
import { type RenameKind, RenameRunner, type RenamesPorts } from './renaming/rename-runner.ts'
import { withFormerName } from './renaming/text-edits.ts'
import { TypedTitles } from './renaming/typed-titles.ts'

export interface Links
  extends BacklinkPorts,
    Pick<RenamesPorts, 'write' | 'isFile'>,
    Required<Pick<WritesPorts, 'checkWithin'>> {
  readonly keeper: LinkKeeper
  readonly renames: NoteRenames
  readonly titles: TypedTitles
  readonly allRenames: AllRenames
  readonly headings: HeadingRenames
  readonly lateHeadings: LateHeadings
  readonly fileRenames: AttachmentRenames
  /** Loads on first use. */
  composer(): Promise<Composer>
  /** All that these renames would write. Changes nothing. */
  planRenames(requests: readonly NameRequest[]): Promise<RenamePlan>
  progress(): RenameProgress | undefined
  /** Resolves when the rename in progress is saved or refused. */
  settled(): Promise<void>
  /** Starts the background work, once the membership is the device's own. */
  start(emit: (event: LinksChanged) => void): void
}

export interface LinksPorts
  extends Pick<RenamesPorts, 'progressed'>,
    Pick<KeepingPorts, 'disk' | 'outbox' | 'frames' | 'report' | 'isBehind'> {
  readonly selfId: DeviceId
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly offload: Offload
  readonly self: Pick<
    LocalMember,
    'isClosed' | 'isGuest' | 'mayPropose' | 'writeBlocker' | 'proposalBlocker'
  >
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly documents: Documents
  readonly derived: DerivedCache
  readonly attachments: Attachments
  readonly renames: BulkRenames
  readonly conditions: ConditionWaiter
  writes(window?: undefined, by?: AssistantConnection): Writes
  namers(ports: FilePlanPorts): readonly Namer[]
  /** The inline tags of a note have changed. */
  retagged(id: NoteId): void
}

/** How long one wait for the group lasts before it is renewed, in ms. */
const commitWaitMs = 3_600_000

export function createLinks(member: LinksPorts): Links {
  const { clock, offload, log, random, retagged } = member
  const { machine, documents, derived, conditions } = member
  const warn = (error: unknown) => log.warn(`app: links: ${String(error)}`)
  const notes = createNoteReader({
    state: () => machine.state,
    documents,
    derived,
  })
  const index = new LinkIndex({
    notes,
    clock,
    offload,
    retagged,
    failed: warn,
    fileNames: () => member.attachments.names,
    fileOf: (id) => member.attachments.dataFiles.of(id),
  })
  const isCommitted = (id: NoteId) => documents.pending(id) === null
  const until = async (isMet: () => boolean): Promise<boolean> => {
    while (!member.self.isClosed) {
      if (await conditions.until(isMet, commitWaitMs)) return true
    }
    return false
  }
  const ports: AllRenamesPorts = {
    index,
    notes,
    attachments: member.attachments,
    warn,
    clock,
    progressed: member.progressed,
    bulk: member.renames,
    slices: () => timeSlices(clock, sliceMs, () => offload.pause()),
    now: () => clock.wall(),
    newToken: () => newEpoch(random),
    writeBlocker: () => member.self.writeBlocker(),
    isFile: (link, origin) =>
      splitNoteEnding(link.path).ending === '' &&
      member.attachments.names.resolve(link, homeOfNote(origin)) !== null,
    write: (id, edit, by) => member.writes(undefined, by).change(id, edit, { ms: 0 }),
    writeFile: (file) => replaceText(member, file),
    hashOf: (path) => member.attachments.at(path)?.hash,
    withNamers: async (first, things) => {
      const moves = fileMovesOf(member.attachments, things)
      const plan = await planAll(namers, first, (namer) => namer.plan(things, moves))
      return { ...plan, repairs: await withHeadingLinks(ports, plan.repairs) }
    },
    planRestoring: (change) => planAll(namers, emptyPlan, (namer) => namer.planRestoring?.(change)),
    proposalBlocker: () => member.self.proposalBlocker(),
    committed: (ids) => until(() => ids.every(isCommitted)),
    led: () => until(() => member.self.mayPropose),
  }
  const namers = member.namers({ ...ports, documents })
  const kindOf = (subject: Subject): RenameKind => {
    switch (subject.kind) {
      case 'notes':
        return {}
      case 'heading':
        return headings.kind(subject)
      case 'file':
        return fileRenames.kind(subject)
      case 'notebook':
      case 'tag':
        return allRenames.kind({ what: subject.kind, from: subject.from, to: subject.to })
      case 'earlier':
        return allRenames.earlierKind(subject)
    }
  }
  const runner = new RenameRunner(ports, kindOf)
  const renames = new NoteRenames(ports, runner)
  const isClosed = (): boolean => member.self.isClosed
  const lateHeadings = new LateHeadings({ ...member, ...ports, isClosed }, runner)
  const headings = new HeadingRenames(ports, runner, renames, lateHeadings)
  const allRenames = new AllRenames(ports, runner, renames)
  const fileRenames = new AttachmentRenames(ports, member.attachments, runner, renames)
  const { slices, write, isFile } = ports
  const keeper = new LinkKeeper({
    ...member,
    ...ports,
    runner,
    withFormerName: (before, after, at) => withFormerName({ index }, before, after, at),
    isGuest: member.self.isGuest,
    isClosed,
  })
  return {
    index,
    notes,
    offload,
    slices,
    write,
    isFile,
    keeper,
    renames,
    allRenames,
    headings,
    lateHeadings,
    fileRenames,
    composer: async () => {
      const { Composer } = await import('./composing/composer.ts')
      return new Composer({
        ...ports,
        runner,
        renames,
        vault: () => ({ names: index.names, files: member.attachments.names }),
        planMerging: (renaming) => planAll(namers, emptyPlan, (it) => it.planMerging?.(renaming)),
        writes: () => member.writes(),
        newNoteId: () => newNoteId(random),
      })
    },
    planRenames: (requests) =>
      runner.inTurn(async () => {
        await index.read()
        return renames.plan(requests, {}, (renaming) => ({ renaming }))
      }),
    progress: () => runner.progress,
    titles: new TypedTitles(ports, renames),
    checkWithin: (planned, notebooks) => checkOuterLinks(ports, planned, notebooks),
    settled: () => runner.settled(),
    start: (emit) => {
      index.start(emit)
      runner.resume()
      fileRenames.start()
      keeper.start()
    },
  }
}
