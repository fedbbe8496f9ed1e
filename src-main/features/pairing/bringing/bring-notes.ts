/** The two ways in: a join, and a recovery. `from` is the last state of the old membership, and `to` the new membership. */
import { dataKindIn } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Purged } from '../../../../src-shared/notes/replicated/note.ts'
import { bringFiles } from '../../../core/attachments/bring-files.ts'
import { markLog } from '../../../core/cluster/forks/log-marks.ts'
import { contradictsSamples } from '../../../core/cluster/forks/log-samples.ts'
import type { Ancestor } from '../../../core/data-dir/parent-file.ts'
import { withPendingCommands } from '../../../logic/edits/shown-note.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import { applyPlan } from './apply.ts'
import { DataNotes } from './data-notes.ts'
import type { OldNote } from './facts.ts'
import { groupContains, type Join, readFacts, readOurs, revivedId, theirsOf } from './gather.ts'
import { GroupHistories } from './group-histories.ts'
import type { NewGroup, OldGroup } from './groups.ts'
import { type LastState, lastStateOf } from './last-state.ts'
import { planJoined, planNew, planPurge, planRecovered } from './plan.ts'
import { trashPurgedFiles } from './purged-files.ts'
import { findSplit, recordedIndex } from './split.ts'

type Ancestors = Readonly<Record<'from' | 'to', readonly Ancestor[]>>

/** What the user is told of a join. */
export interface JoinReport {
  /** The canvases and view specs that have got a numbered name. */
  readonly numbered: readonly NoteId[]
  /** The notes that have got a new id, because the group had deleted theirs permanently. */
  readonly revived: readonly NoteId[]
}

/** Gives the joined group all that it lacks. Resolves when that is durable in the new outbox; the old files are then no longer needed. */
export async function bringNotes(
  before: OldGroup,
  to: NewGroup,
  ancestors: Ancestors,
): Promise<JoinReport> {
  const join = await compareGroups(before, to, ancestors)
  const { from, split } = join
  const hasNews = ({ id }: OldNote) => !groupContains(join, id) || from.pending.has(id)
  const isPurged = (id: NoteId) => to.machine.state.purged.has(id)
  // In an unrelated group, a notebook of the same name is another one.
  if (split.isRelated) await to.renames.adopt(from.renames, split.index)

  const all = oldNotesOf(from)
  const notes = all
    .filter((note) => !note.purged && hasNews(note))
    .map(({ id, text, origin, fields }) => ({ id, body: text, origin, ...dataKindIn(fields) }))
  const newNotes = notes.filter(({ id }) => !to.machine.state.notes.has(id))
  const groupSources = groupSourcesOf(notes, to)
  const data = new DataNotes(join, all, groupSources)
  const since = { ...split, notes, newNotes, groupSources }
  await bringFiles(from, to, since, (lacking) => data.bring(lacking))
  await trashPurgedFiles(join)

  const idOf = (id: NoteId): NoteId =>
    data.separated.get(id)?.newId ??
    data.mergedInto.get(id) ??
    (isPurged(id) ? revivedId(id, to.selfId) : id)
  const ids = notes.map(({ id }) => id)
  await to.links.keeper.takeOver(before.links.keeper, ids, idOf)

  const remaining = [...data.remaining.values()]
  await Promise.all([
    ...remaining.filter(hasNews).map(async (note) => {
      const facts = await readFacts(join, note)
      await applyPlan(to, planJoined({ ...facts, theirs: theirsOf(to, note.id) }))
    }),
    ...Array.from(data.separated.values(), async ({ note, newId }) => {
      const ours = await readOurs(from, note, 'with-history')
      await applyPlan(to, planNew({ ours, theirs: theirsOf(to, newId) }))
    }),
    ...purgesToRepeat(join, all).map(async (purged) => {
      const note = await to.texts.note(purged.id)
      const side = note && touchedAt(note) > split.index ? await join.histories.side(note.id) : null
      await applyPlan(to, planPurge(purged, theirsOf(to, purged.id), side, split))
    }),
  ])
  const revived = remaining.flatMap(({ id }) => (isPurged(id) ? revivedId(id, to.selfId) : []))
  return { numbered: data.numbered, revived: revived.filter((id) => to.documents.isIdTaken(id)) }
}

/** Gives a recovered group, which starts with the old state, the uncommitted edits, renames and attachments. Resolves when they are durable. */
export async function bringPending(from: LastState, to: NewGroup): Promise<void> {
  await to.texts.loadAll()
  await to.renames.adopt(from.renames, Number.POSITIVE_INFINITY)
  await to.attachments.pending.adopt(from)
  const unsent = oldNotesOf(from).filter(({ id }) => from.pending.has(id))
  await Promise.all(
    unsent.map(async (note) => {
      const ours = await readOurs(from, note, 'without-history')
      await applyPlan(to, planRecovered({ ours, theirs: theirsOf(to, note.id) }))
    }),
  )
}

/** Captures the old membership, and finds how far the new group has the same log. */
async function compareGroups(before: OldGroup, to: NewGroup, ancestors: Ancestors): Promise<Join> {
  const { clusterId } = to.identity
  const isSameGroup = before.identity.clusterId === clusterId
  const hasGivenWay = before.self.failure?.kind === 'forked'
  const isToLogEnd = !isSameGroup || hasGivenWay
  const [from] = await Promise.all([lastStateOf(before, isToLogEnd), to.texts.loadAll()])
  const histories = new GroupHistories(to)
  const ours = { ...from, ancestors: ancestors.from, isAlone: before.isAlone() }
  const theirs = { clusterId, ancestors: ancestors.to, state: to.machine.state }
  const recorded = recordedIndex(ours, theirs)
  const isForked =
    hasGivenWay ||
    contradictsSamples(to.logSamples.upTo(recorded), before.logSamples.upTo(recorded)) ||
    (await histories.contradict(markLog(from.state, recorded)))
  const split = findSplit({ ...ours, isForked }, { ...theirs, state: to.machine.state })
  const parentIndex = ancestors.from[0]?.index ?? Number.POSITIVE_INFINITY
  const restoredAt = ancestors.from.find((each) => each.restoredAt !== undefined)?.restoredAt
  return { from, to, histories, isSameGroup, split, parentIndex, restoredAt }
}

/** Our tombstones, and one for each unsent purge that is not simply resent. In an unrelated group, their ids may be of other notes. */
function purgesToRepeat(join: Join, notes: readonly OldNote[]): readonly Purged[] {
  if (!join.split.isRelated) return []
  const unsent = notes
    .filter(({ id, purged }) => purged && !groupContains(join, id))
    .map(({ id }) => ({ id, index: Number.POSITIVE_INFINITY, client: '', seq: 0 }))
  return [...join.from.state.purged.values(), ...unsent]
}

/** Every note, including those in Trash and those whose purge is pending. */
function oldNotesOf({ state, pending }: LastState): readonly OldNote[] {
  return [...new Set([...state.notes.keys(), ...pending.keys()])].flatMap((id) => {
    const shown = withPendingCommands(loadedNote(state, id) ?? null, pending.get(id) ?? null)
    return shown === null ? [] : { id, ...shown }
  })
}

/** For each import source of these notes: the sources under which the group has some of them. */
function groupSourcesOf(
  notes: readonly Pick<OldNote, 'id' | 'origin'>[],
  to: NewGroup,
): ReadonlyMap<string, ReadonlySet<string>> {
  const sources = new Map<string, Set<string>>()
  for (const { id, origin } of notes) {
    const theirs = to.machine.state.notes.get(id)?.origin
    if (!origin || !theirs) continue
    const known = sources.get(origin.imported.source) ?? new Set<string>()
    sources.set(origin.imported.source, known.add(theirs.imported.source))
  }
  return sources
}
