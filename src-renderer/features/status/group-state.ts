/** Decides how much of the group's status the sidebar shows by default, and how much height it reserves for it. */
import { fieldText, type Text, translateText } from '../../../src-shared/i18n/fields.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'

/** `syncing` is transient and comes with ordinary typing; `trouble` needs the user's attention. */
export type GroupState = 'well' | 'syncing' | 'trouble'

export interface Summary {
  readonly state: GroupState
  readonly sentence: string
  /** See `topicOf`. */
  readonly topic?: string | undefined
}

export function groupStateOf(status: Status): GroupState {
  const { trouble, device, cluster, steady, replacements } = status
  const members = status.members.filter(({ removed }) => !removed)
  const isFileWaiting = replacements?.some(({ noteId }) => noteId === undefined)
  if (trouble !== null || device.role === 'removed' || isFileWaiting) return 'trouble'
  if (members.some(({ isSelf, isJoining }) => isSelf && isJoining)) return 'syncing'
  if (members.some(({ lacksRoom }) => lacksRoom !== undefined)) return 'trouble'
  if (codesOf(steady.sentenceI18n).includes('status.update')) return 'trouble'
  if (members.length <= 1) return 'well'
  if (cluster.leaderId === null || members.some(isAway)) return 'trouble'
  // Only the sentence tells whether attachments are under way.
  return steady.sentenceI18n?.code === 'status.on-all' ? 'well' : 'syncing'
}

/** While only attachments are under way, the sidebar says only that: the whole sentence would push its rows down. */
export function sentenceOf({ steady }: Status): string {
  const { before, next } = steady.sentenceI18n?.params ?? {}
  const isTextOnAll = typeof before === 'object' && before.code === 'status.text-on-all'
  return isTextOnAll && typeof next === 'object' && next.code === 'status.files-syncing'
    ? translateText(next)
    : fieldText(steady, 'sentence')
}

/** The parts of the sentence that come and go while the user types. */
const typingCodes: ReadonlySet<string> = new Set([
  'status.syncing',
  'status.syncing-count',
  'status.on-all',
  'status.text-on-all',
  'status.safe',
  'status.text-safe',
  'status.saved-here',
  'status.catching-up',
  'status.files-syncing',
])

/** Names what the sentence is about. Typing does not change that. */
export function topicOf({ steady }: Status): string {
  return codesOf(steady.sentenceI18n)
    .filter((code) => !typingCodes.has(code))
    .join()
}

/**
 * How many devices have every note; less for edits that wait. An election does not change it. Attachments lower it only while a device
 * is away, because connected ones get them in a moment.
 */
export function safetyOf({ trouble, steady, members }: Status): number {
  if (trouble !== null) return -1
  if (steady.isWaiting) return 0
  const isTextOnly = codesOf(steady.sentenceI18n).includes('status.text-on-all')
  const lacksFiles = isTextOnly && members.some((member) => !member.removed && isAway(member))
  return steady.whole.length - (lacksFiles ? 0.5 : 0)
}

function codesOf(text: Text | number | undefined): readonly string[] {
  if (typeof text !== 'object') return []
  if (text.code !== 'text.sentences') return [text.code]
  return [...codesOf(text.params?.before), ...codesOf(text.params?.next)]
}

function isAway({ isSelf, online, isApart, isJoining }: MemberStatus): boolean {
  return !isSelf && !isJoining && (online === false || isApart === true)
}

/**
 * The summary whose height is reserved, so that the rows below do not move while the user types. Syncing reuses the height of the
 * last good state, and during trouble the height only grows until the topic changes. A household always has a device offline.
 */
export function roomFor(next: Summary, kept: Summary): Summary {
  if (next.state === 'syncing') return kept.state === 'trouble' ? noRoom : kept
  if (next.state !== kept.state) return next
  const isKept =
    next.state === 'well'
      ? next.sentence === kept.sentence
      : next.topic === kept.topic && next.sentence.length <= kept.sentence.length
  return isKept ? kept : next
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
