import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import type { StoredPick } from '../../../src-shared/ipc/picks.ts'
import { isDeleted } from '../../session/session-ports.ts'
import type { Sessions } from '../../session/sessions.ts'
import { whenAllDurable } from '../../session/unconfirmed.ts'
import { whenOpened } from '../../session/when-opened.ts'
import type { Services } from '../../workspace/services.ts'

type Ports = Pick<Services, 'bridge' | 'sessions' | 'editRecovery'>
type Held = ReturnType<Sessions['hold']>

/** Opens the note of a pick that was cut off, with the edits that an earlier page has left: a link may be among them. */
export async function holdNoteOf(ports: Ports, pick: StoredPick): Promise<Held> {
  const { bridge, sessions, editRecovery } = ports
  await editRecovery.resending
  for (;;) {
    const edited = sessions
      .unconfirmed()
      .filter(({ id }) => [null, pick.note, pick.id].includes(id))
    if (edited.length === 0) break
    await Promise.all(edited.map(whenAllDurable))
  }
  // Creating a note again changes nothing. If it is refused, opening tells why.
  if (pick.isNew) await bridge.call('notes/create', { id: pick.note })
  let held = await hold(sessions, pick.note)
  if (isDeleted(held.session.status.get())) {
    held.release()
    const created = await bridge.call('notes/create', { id: pick.id })
    if (!created.ok) throw new Error(errorText(created.error))
    held = await hold(sessions, pick.id)
  }
  const { phase, problem } = held.session.status.get()
  if (phase === 'open') return held
  held.release()
  throw new Error(problem ?? '')
}

async function hold(sessions: Sessions, id: NoteId): Promise<Held> {
  const held = sessions.hold(id)
  await whenOpened(held.session)
  return held
}
