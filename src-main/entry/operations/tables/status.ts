/** The status of this device and its group. */

import { z } from 'zod'
import { keptNotesMessage } from '../../../../src-shared/ipc/kept-notes.ts'
import type { Public } from '../../../../src-shared/ipc/public-schema.ts'
import {
  deviceStatus,
  type MemberStatus,
  type memberStatus,
  type Status,
} from '../../../../src-shared/ipc/status.ts'
import { countNotes } from '../../../../src-shared/ipc/status-counts.ts'
import { guest, nothing, route } from '../operation.ts'
import { flag } from '../parameters.ts'
import { dataNotesOption } from '../shared-schemas.ts'

const notice = z.enum(['caution', 'loss', 'upgrade', 'keptNotes'])

export const statusOperations = [
  guest
    .call('status/get', dataNotesOption, async (option, device) =>
      countNotes(await device.status(), option ?? {}),
    )
    .route('GET /v1/status', 'Read the status of this device and its group', {
      params: { dataNotes: flag },
      output: deviceStatus,
      present: publicStatus,
    }),
  // Responds at once, so that a window can detect a stuck main process. `install` identifies this install and never changes, even
  // in another group. `window` identifies the caller; it is the author id of text steps made for it (an import, a review).
  guest.call('status/alive', nothing, (_, { install }, { window }) => ({ install, window })),
  // The user has read this field of `Status`. It is null or empty from now on, in every window, until there is something new.
  guest.call('status/dismiss', notice, (name, device) => device.dismiss(name)),
  route('DELETE /v1/status/notice', 'Dismiss the notice about notes that were not deleted', {
    output: deviceStatus,
    run: async (_, device) => {
      device.dismiss('keptNotes')
      return publicStatus(await device.status())
    },
  }),
] as const

export function publicStatus({ keptNotes = [], ...own }: Status): Public<typeof deviceStatus> {
  return {
    ...own,
    members: own.members.map(publicMember),
    trouble: own.trouble ?? own.diagnostics.store.failure ?? null,
    notice: keptNotesMessage(keptNotes)?.text ?? null,
    keptNotes,
  }
}

export function publicMember(own: MemberStatus): Public<typeof memberStatus> {
  return { ...own, isApart: own.isApart || undefined, version: own.version ?? null }
}
