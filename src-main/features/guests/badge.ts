import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { GuestBadge } from '../../../src-shared/ipc/guest.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { filesOf, type LinkPorts } from '../../core/attachments/linked-files.ts'
import { carriersOf } from '../../core/notes/carrying/carrier-rules.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import { shownNoteOf } from '../../logic/edits/document.ts'
import { authoredCommands } from '../../logic/edits/parcels/handover.ts'
import { touchedAt } from '../../logic/replicated/purging.ts'

export interface BadgeParts {
  readonly machine: Pick<StateMachine, 'state'>
  readonly selfId: DeviceId
  readonly hostId: DeviceId
  readonly documents: Pick<Documents, 'pending' | 'isUnsaved'>
  readonly attachments: LinkPorts['attachments'] & Pick<Attachments, 'whereabouts'>
}

/** In doubt it claims less [V13]. `shared`: the host is known to have the log only up to this index [V22]; null: all of it. */
export function badgeOf(parts: BadgeParts, id: NoteId, shared: number | null): GuestBadge {
  const { selfId, hostId, machine, documents, attachments } = parts
  if (documents.isUnsaved(id)) return 'unsaved'
  const document = documents.pending(id)
  const files = filesOf(parts, id, () => (document && shownNoteOf(document)?.origin) ?? null)
  // Confirmations of pending files do not outlast a restart, and the host's own need none.
  const isFromHost = (file: FileRecord): boolean =>
    shared === null && attachments.whereabouts.isPendingFrom(hostId, file)
  if (
    files.some((file) => attachments.whereabouts.isUnconfirmedBy(hostId, file) && !isFromHost(file))
  )
    return 'only-here'
  const pending = document?.pending
  if (shared !== null) {
    const note = machine.state.notes.get(id)
    const isLater = note !== undefined && touchedAt(note) > shared
    if (isLater || pending !== undefined) return 'only-here'
  }
  if (pending === undefined) {
    return files.every(({ changedAt }) => Number.isFinite(changedAt)) ? 'synced' : 'on-host'
  }
  // The parcels of other authors have come from the host.
  const hasOwn = authoredCommands(pending).some(({ client }) => client === selfId)
  return hasOwn && carriersOf(pending, [hostId]).length === 0 ? 'only-here' : 'on-host'
}
