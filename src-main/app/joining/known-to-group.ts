/** A device that was restored from a backup has old things that look new. The histories of the group's notes tell which. */
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Member } from '../member/member.ts'
import type { LastState } from './last-state.ts'

/** The user's writes wait meanwhile. What is not looked up in this time, in ms, counts as new. */
const lookUpMsMax = 20_000

export interface Known {
  /** The commands of the notes for which the group has applied later numbers than the pending ones. */
  readonly histories: ReadonlyMap<NoteId, readonly NoteCommand[]>
  /** Those of the given texts that are an older version of the group's. */
  readonly older: ReadonlySet<NoteId>
}

/** Fetches histories from the other members where needed. */
export async function lookUp(
  from: LastState,
  { machine, past, clock }: Member,
  texts: readonly { readonly id: NoteId; readonly text: string }[],
): Promise<Known> {
  const end = clock.now() + lookUpMsMax
  const histories = new Map<NoteId, readonly NoteCommand[]>()
  for (const [id, { commands }] of from.pending) {
    const used = machine.state.notes.get(id)?.seqs[from.selfId]?.seq ?? 0
    const isOvertaken = commands.some(({ seq }) => seq < used)
    if (isOvertaken && clock.now() < end) histories.set(id, await past.commands(id))
  }
  const older = new Set<NoteId>()
  for (const { id, text } of texts) {
    const isOther = (machine.state.notes.get(id)?.body ?? text) !== text
    if (isOther && clock.now() < end && (await past.hadText(id, text))) older.add(id)
  }
  return { histories, older }
}
