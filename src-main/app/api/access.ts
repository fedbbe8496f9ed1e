import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import { rejectionOf } from '../../cluster/failure.ts'
import type { NoteSource } from '../../export/note-outlines.ts'
import { withFormerName } from '../../links/text-edits.ts'
import { Writes, woken } from '../../notes/writes/writes.ts'
import type { Member } from '../membership/membership.ts'
import type { Refused } from './device-api.ts'

/** What every API class needs. */
export interface Access {
  readonly clock: Clock
  /** The current membership; waits while it is being opened or replaced. */
  member(): Promise<Member>
}

/** Why this device refuses writes now; null: they are allowed. */
export function refusalOf(member: Member): Refused | null {
  if (member.isLeaving) {
    return userError(
      'not-now',
      message(
        'device.switching',
        'This device is switching to another group. Try again, or restart Quire if this continues.',
      ),
    )
  }
  if (member.isRemoved) {
    return userError(
      'removed',
      message(
        'device.removed-read-only',
        'This device was removed from its group. To edit notes here, add it again with a new code.',
      ),
    )
  }
  // A write that waited for a thread may go on after the end, when nothing is saved any more.
  if (member.isClosed) return userError('stopped', message('device.closing', 'Quire is closing.'))
  const { trouble } = member
  // An outdated app still accepts edits: they wait in the outbox.
  if (trouble === null || trouble.kind === 'outdated') return null
  return userError('stopped', rejectionOf(trouble))
}

/** `by`: the requesting window, which may undo the writes. */
export function writesOf(member: Member, clock: Clock, by?: WindowId): Writes {
  const { documents, texts, offload } = member
  return new Writes({
    ...(by === undefined ? {} : { by }),
    documents,
    wake: (id) => texts.wake(id),
    clock,
    offload,
    refusal: () => refusalOf(member),
    amend: (before, after, at) => withFormerName(member.links, before, after, at),
  })
}

/** Loads a note's text. Returns null synchronously if it is already in memory. */
export function awakened(member: Member, id: NoteId): Promise<Refused | null> | null {
  const wake = (wanted: NoteId) => member.texts.wake(wanted)
  return woken({ wake, refusal: () => refusalOf(member) }, id)
}

/** All notes with their pending edits, to be read one at a time. */
export function noteSourceOf({ machine, documents, texts }: Member): NoteSource {
  return {
    ids: () => [
      ...machine.state.notes.keys(),
      ...Array.from(documents.uncreated(), ({ noteId }) => noteId),
    ],
    note: (id) => machine.state.notes.get(id),
    pending: (id) => documents.get(id)?.pending,
    whole: (note) => texts.whole(note),
  }
}
