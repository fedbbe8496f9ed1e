/** Finds the edits that the group may have had and moved on from, although its history does not show them [E52]. */
import type { ChangeNote } from '../../../../src-shared/notes/replicated/command.ts'
import type { Changes } from '../../../../src-shared/notes/replicated/splice.ts'
import { editsOf } from '../../../../src-shared/rebasing/edit-pairs.ts'
import type { LocalVersion } from '../../../core/notes/replaying/local-versions.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { conflictWithoutSides } from '../../../logic/edits/queue.ts'
import { correctedLettersMax } from '../../../logic/edits/versions.ts'
import {
  changesBetween,
  type NoteHistory,
  versionsOf,
} from '../../../storage/history-files/note-history.ts'
import type { CommonVersion } from './common-version.ts'
import type { JoinFacts, Relation } from './facts.ts'

/**
 * For our committed versions after the common one. A device goes on after its backup: it finishes a half-typed line, which then is in no
 * version, and sends what was unsent.
 */
export function mayBeOutdated(
  later: readonly LocalVersion[],
  theirs: NoteHistory,
  common: CommonVersion,
  { split, restoredAt }: Relation,
): boolean {
  const [first] = later
  if (first === undefined || theirs.note.rev <= common.rev) return false
  const isFromBackup = restoredAt !== undefined && first.at <= restoredAt
  // Without a known split, our folder may have been put back, and nothing tells which of our versions it had then.
  if (changesBetween(theirs, common.rev, theirs.note.rev) === null)
    return isFromBackup || !split.isKnown
  const isNewer = ({ rev, at }: { rev: number; at: string }) => rev > common.rev && at >= first.at
  return isFromBackup && versionsOf(theirs).some(isNewer)
}

/** For the unsent edits of a folder that was put back. Adds a conflict record to `adopted`, if our former id may have sent them since. */
export function withReviewIfOutdated(facts: JoinFacts, adopted: PendingNote): PendingNote {
  const edits = adopted.commands.filter((each) => each.kind === 'note.change')
  const last = edits.at(-1)
  const isListed = edits.some(({ receipt }) => receipt !== undefined)
  if (last === undefined || isListed || adopted.carried !== undefined) return adopted
  if (!mayHaveBeenSent(facts)) return adopted
  const reviewed: ChangeNote = { ...last, receipt: conflictWithoutSides(last.base) }
  return { ...adopted, commands: adopted.commands.map((each) => (each === last ? reviewed : each)) }
}

function mayHaveBeenSent({ ours, theirs: { note }, theirSide, split }: JoinFacts): boolean {
  const lastAt = note?.seqs[ours.selfId]?.at
  if (note === null || lastAt === undefined) return false
  const sent = [...note.recent, ...(theirSide?.steps.map(({ command }) => command) ?? [])]
    .filter((each) => 'changes' in each)
    .filter(({ client }) => client === ours.selfId)
  const isUnknown = theirSide?.knowsAllAfter(split.index) === false
  return (ours.pending?.commands ?? [])
    .filter((each) => each.kind === 'note.change')
    .filter(({ at }) => at < lastAt && !sent.some((each) => each.at === at))
    .some(
      ({ at, changes }) =>
        isUnknown || sent.some((each) => each.at > at && isTypedOn(changes, each.changes)),
    )
}

/** Whether `later` inserts the words of `begun`. Further typing takes back only their last letters [D15]. */
function isTypedOn(begun: Changes, later: Changes): boolean {
  const insertedBy = (changes: Changes) => editsOf(changes).map(({ insert }) => insert)
  const finished = insertedBy(later).join('\n')
  return insertedBy(begun)
    .map((text) => text.trim())
    .flatMap((text) => text.slice(0, Math.max(1, text.length - correctedLettersMax)).split(/\s+/))
    .every((word) => finished.includes(word))
}
