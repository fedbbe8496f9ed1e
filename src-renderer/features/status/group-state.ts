/** Decides how much of the group's status the sidebar shows by default, and how much height it reserves for it. */
import { fieldText, translateText } from '../../../src-shared/i18n/fields.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { isJoining, listedMembers } from '../../bridge/status.ts'
import { isAway, offlineHeadline, partsOf, troubleHeadline } from './headline.ts'

/** `syncing` is transient and comes with ordinary typing. `offline`: another device is. Only `trouble` needs the user's attention. */
export type GroupState = 'well' | 'syncing' | 'offline' | 'trouble'

export interface Summary {
  readonly state: GroupState
  readonly sentence: string
}

export function summaryOf(status: Status, now: number): Summary {
  const trouble = troubleHeadline(status, now)
  if (trouble !== null) return { state: 'trouble', sentence: trouble }
  const offline = offlineHeadline(status)
  if (offline !== null) return { state: 'offline', sentence: offline }
  const isAlone = listedMembers(status).length <= 1 && !isJoining(status)
  // Only the sentence tells whether attachments are under way.
  const code = status.steady.sentenceI18n?.code
  const isWell = isAlone || code === 'status.on-all' || code === 'status.on-all-but-large'
  return { state: isWell ? 'well' : 'syncing', sentence: sentenceOf(status) }
}

/** While only attachments are under way, the sidebar says only that: the whole sentence would push its rows down. */
export function sentenceOf({ steady }: Status): string {
  const { before, next } = steady.sentenceI18n?.params ?? {}
  const isTextOnAll = typeof before === 'object' && before.code === 'status.text-on-all'
  return isTextOnAll && typeof next === 'object' && next.code === 'status.files-syncing'
    ? translateText(next)
    : fieldText(steady, 'sentence')
}

/**
 * How many devices have every note; less for edits that wait. An election does not change it. Attachments lower it only while a device
 * is away, because connected ones get them in a moment.
 */
export function safetyOf({ trouble, steady, members }: Status): number {
  if (trouble !== null) return -1
  if (steady.isWaiting) return 0
  const isTextOnly = partsOf(steady.sentenceI18n).some(({ code }) => code === 'status.text-on-all')
  const lacksFiles = isTextOnly && members.some((member) => !member.removed && isAway(member))
  return steady.whole.length - (lacksFiles ? 0.5 : 0)
}

/** The summary whose height is reserved, so that the rows below do not move while the user types. Syncing keeps the last good one. */
export function roomFor(next: Summary, kept: Summary): Summary {
  if (next.state === 'syncing') return kept.state === 'trouble' ? noRoom : kept
  return next.state === kept.state && next.sentence === kept.sentence ? kept : next
}

export const noRoom: Summary = { state: 'well', sentence: '' }

/** The facts behind the status sentence: whether there is a leader, and which devices are offline or joining. */
export interface Presence {
  readonly hasLeader: boolean
  readonly offline: readonly string[]
  readonly joining: readonly string[]
}

export function presenceOf({ members, cluster }: Status): Presence {
  const present = members.filter(({ removed }) => !removed)
  return {
    hasLeader: cluster.leaderId !== null,
    offline: present.filter(({ online }) => online !== true).map(({ id }) => id),
    joining: present.filter(({ isJoining }) => isJoining).map(({ id }) => id),
  }
}

/**
 * Whether the shown sentence is outdated: a device has begun or finished joining, or is back online. Without a leader, a returning
 * device counts only after the election.
 */
export function isContradicted(shown: Presence | null, now: Presence | null): boolean {
  if (shown === null || now === null) return false
  if (shown.joining.join() !== now.joining.join()) return true
  return now.hasLeader && shown.offline.some((id) => !now.offline.includes(id))
}
