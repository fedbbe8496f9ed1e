/** Statuses of groups that are costly to set up or pass too quickly, for `WindowProxy.setStatus`. The sentences are the device's own. */
import { type GroupView, sentence } from '../../../src-main/core/cluster/status-sentence.ts'
import { votingOf } from '../../../src-main/core/cluster/voting.ts'
import { type Text, textField } from '../../../src-shared/i18n/fields.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { minutesAgo } from './test-device.ts'

const total = 1_204

function member(id: string, name: string, more: Partial<MemberStatus> = {}): MemberStatus {
  return {
    id,
    name,
    role: 'voter',
    online: true,
    matchIndex: 5_318,
    holds: total,
    isLeader: false,
    isSelf: false,
    removed: false,
    addresses: [`192.168.1.${id}:47110`],
    lastSeen: minutesAgo(0),
    ...more,
  }
}

const laptop = member('11', 'Laptop', { isSelf: true })
const desktop = member('22', 'Desktop', { isLeader: true })
const thinkpad = member('33', 'ThinkPad')
const pi = member('44', 'Pi in the cupboard', { role: 'learner' })
const offline = { online: false, isLeader: false, lastSeen: minutesAgo(140) }

interface Circumstances {
  readonly pending?: number
  /** How long ago the first pending edit was made. */
  readonly minutes?: number
  readonly trouble?: Text
  readonly removed?: GroupView['removed']
}

/** The status on Laptop in a group of these members. Desktop is always on, and the other voters mostly. */
export function groupStatus(
  members: readonly MemberStatus[],
  { pending = 0, minutes = 64, trouble, removed = null }: Circumstances = {},
): Partial<Status> {
  const leaderId = members.find(({ isLeader }) => isLeader)?.id ?? null
  const views = members.map((each) => ({
    ...each,
    holdsAll: each.holds === total,
    hours: { on: each.id === desktop.id ? 100 : each.role === 'voter' ? 60 : 10, of: 100 },
  }))
  const view = { members: views, leaderId, pending, failure: trouble ?? null, removed }
  const text = { sentenceI18n: undefined, ...textField('sentence', sentence(view)) }
  const whole = views.filter(({ holdsAll }) => holdsAll).map(({ id }) => id)
  return {
    device: { id: laptop.id, name: laptop.name, role: removed === null ? 'follower' : 'removed' },
    cluster: { id: 'group', term: 7, leaderId, commitIndex: 5_318, appliedIndex: 5_318 },
    members,
    voting: votingOf(views, null),
    notes: { total },
    outbox: { pending, oldest: pending === 0 ? null : minutesAgo(minutes) },
    ...textField('trouble', view.failure),
    ...text,
    steady: {
      ...text,
      isWaiting: pending > 0,
      whole,
      ...(pending > 0 && { onlyHereSince: minutesAgo(minutes) }),
    },
  }
}

export const threeMembers = [laptop, desktop, thinkpad]

export const groups = {
  allHere: groupStatus(threeMembers),
  oneBehind: groupStatus([laptop, desktop, { ...thinkpad, ...offline, holds: 1_180 }]),
  oneTooOld: groupStatus([laptop, desktop, { ...thinkpad, ...offline, needsUpdate: true }]),
  noMajority: groupStatus([laptop, { ...desktop, ...offline }, { ...thinkpad, ...offline }], {
    pending: 3,
  }),
  longApart: groupStatus([laptop, { ...desktop, ...offline }], {
    pending: 3,
    minutes: 4.5 * 24 * 60,
  }),
  removed: groupStatus([laptop, { ...desktop, online: null, isLeader: false }], {
    pending: 2,
    removed: { by: desktop.name },
  }),
  catchingUp: groupStatus([laptop, desktop, { ...pi, holds: 812, matchIndex: 3_904 }]),
  caughtUp: groupStatus([laptop, desktop, { ...pi, role: 'voter' }]),
  fourDevices: groupStatus([...threeMembers, pi]),
  fiveDevices: groupStatus([
    ...threeMembers,
    pi,
    member('55', 'Old laptop', { role: 'learner', ...offline }),
  ]),
}

/** The joining device of `catchingUp`, as discovery lists it while it shows a code. */
export const nearbyPi = {
  ref: 'a',
  name: pi.name,
  address: '127.0.0.1:47111',
  state: 'waiting',
} as const
