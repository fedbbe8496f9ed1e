/** Names the devices for whose sake canvases and view specs are still attachments. */

import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import type { Text } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { nameList } from '../../../core/cluster/status-sentence.ts'
import { dataNotesFormat, membersBehind, usesDataNotes } from '../../../logic/replicated/format.ts'
import { appVersion } from '../../version.ts'
import type { StatusParts } from './status-parts.ts'

/** Null if nothing waits for them. */
export function awaitedUpdate({
  machine,
  selfId,
  roster,
  arrivals,
  outdatedGuests,
}: StatusParts): Text | null {
  const { state } = machine
  if (usesDataNotes(state)) return null
  const behind = membersBehind(state, dataNotesFormat).filter(
    ({ id }) => id !== selfId && !arrivals.joining.includes(id),
  )
  // Only its host knows a phone's name.
  const hosts = behind.filter(({ id }) => roster.versionOf(id) === appVersion)
  const guests = outdatedGuests().filter(({ reads }) => reads < dataNotesFormat)
  const outdated = [...behind.filter((member) => !hosts.includes(member)), ...guests]
  if (outdated.length + hosts.length === 0) return null
  const isWaiting = [...state.files.values()].some(
    (file) => file.state === 'active' && dataKindOfPath(file.path) !== null,
  )
  if (!isWaiting) return null
  return outdated.length > 0
    ? message(
        'status.awaited-update',
        'Canvases and bases become notes, with version history, once Quire is updated on {names}.',
        { names: nameList(outdated) },
      )
    : message(
        'status.awaited-phones',
        'Canvases and bases become notes, with version history, once Quire is updated on the phones paired with {names}.',
        { names: nameList(hosts) },
      )
}
