/** The status of this device and its group. */
import { z } from 'zod'
import { keptNotesMessage } from '../../../../src-shared/ipc/kept-notes.ts'
import type { MemberStatus, Status } from '../../../../src-shared/ipc/status.ts'
import { call, nothing, object, type Public, route } from '../operation.ts'
import {
  boolean,
  int,
  reportLines,
  string,
  stringOrNull,
  strings,
  translation,
} from '../shared-schemas.ts'
import { backupStatus, mirrorStatus } from './backups.ts'
import { voterLimit } from './devices.ts'

const notice = z.enum(['caution', 'loss', 'upgrade', 'keptNotes'])

export const member = object(
  () => ({
    id: string,
    name: string,
    role: z.enum(['voter', 'learner']),
    online: boolean.nullable(),
    matchIndex: int.nullable(),
    holds: int.nullable(),
    isLeader: boolean,
    isSelf: boolean,
    removed: boolean,
    isApart: boolean.optional(),
    addresses: strings,
    lastSeen: stringOrNull,
    version: stringOrNull,
  }),
  'Member',
)
const comparison = object(() => ({
  at: string,
  index: int,
  verdict: z.enum(['agreed', 'confirmed', 'outvoted', 'disputed']),
  with: strings,
}))
const diagnostics = object(() => ({
  disk: z.enum(['fine', 'full', 'read-only', 'busy', 'failed']),
  log: z.object({ first: int, last: int, entries: int }),
  snapshot: z.object({ index: int, entriesSince: int, entriesMax: int }),
  store: z.object({
    index: int,
    behind: int,
    waiting: int,
    failure: string.optional(),
    failureI18n: translation,
  }),
  outbox: z.object({ commands: int, oldest: stringOrNull }),
  stateHash: z.object({ index: int, hash: string, compared: comparison.nullable() }),
}))
const role = z.enum(['leader', 'follower', 'candidate', 'precandidate', 'learner', 'removed'])
export const status = object(
  () => ({
    device: z.object({ id: string, name: string, role }),
    cluster: z.object({
      id: string,
      term: int,
      leaderId: stringOrNull,
      commitIndex: int,
      appliedIndex: int,
    }),
    members: z.array(member),
    voting: z.object({ most: voterLimit, sentence: stringOrNull, sentenceI18n: translation }),
    notes: z.object({ total: int }),
    outbox: z.object({ pending: int, oldest: stringOrNull }),
    sentence: string,
    version: string,
    trouble: stringOrNull,
    loss: stringOrNull,
    backup: backupStatus.optional(),
    mirror: mirrorStatus.nullish(),
    upgrade: string.optional(),
    notice: stringOrNull,
    keptNotes: z.array(z.object({ id: string, title: string, trashed: boolean })),
    replacements: reportLines.optional(),
    diagnostics,
  }),
  'Status',
)

export const statusOperations = [
  call('status/get', nothing, (_, device) => device.status()).route(
    'GET /v1/status',
    'Read the status of this device and its group',
    { output: status, present: publicStatus },
  ),
  // Responds at once, so that a window can detect a stuck main process. `install` identifies this install and never changes, even
  // in another group. `window` identifies the caller; it is the author id of text steps made for it (an import, a review).
  call('status/alive', nothing, (_, { install }, { window }) => ({ install, window })),
  // The user has read this field of `Status`. It is null or empty from now on, in every window, until there is something new.
  call('status/dismiss', notice, (name, device) => device.dismiss(name)),
  route('DELETE /v1/status/notice', 'Dismiss the notice about notes that were not deleted', {
    output: status,
    run: async (_, device) => {
      device.dismiss('keptNotes')
      return publicStatus(await device.status())
    },
  }),
] as const

export function publicStatus({ keptNotes = [], ...own }: Status): Public<typeof status> {
  return {
    ...own,
    members: own.members.map(publicMember),
    trouble: own.trouble ?? own.diagnostics.store.failure ?? null,
    notice: keptNotesMessage(keptNotes)?.text ?? null,
    keptNotes,
  }
}

export function publicMember(own: MemberStatus): Public<typeof member> {
  return { ...own, isApart: own.isApart || undefined, version: own.version ?? null }
}
