import type { Consequences } from '../../src-shared/ipc/contract.ts'

/**
 * The window's status sentences, as pure functions. They are short, blame nobody, and avoid "quorum", "term" and "learner". Each
 * gives the situation, what is saved, and what happens next.
 */

export interface MemberView {
  readonly id: string
  readonly name: string
  readonly role: 'voter' | 'learner'
  readonly isSelf: boolean
  /** Null: unknown. */
  readonly online: boolean | null
  /** The member holds the last change of every note; null if unknown. */
  readonly holdsAll: boolean | null
  /** The member returned with an older copy of its files, so its id no longer counts. */
  readonly isDisowned?: boolean
  /** Discovery sees the member, but no link can be established. */
  readonly isApart?: boolean
}

export interface GroupView {
  readonly members: readonly MemberView[]
  readonly leaderId: string | null
  /** Edits that only this device has. */
  readonly pending: number
  /** Reports pending edits without their count, which would flicker while the user types. */
  readonly isWaiting?: boolean
  /** Some device lacks the bytes of a picture or another file. */
  readonly isFileOnItsWay?: boolean
  /** It is not known of some device which files it has. */
  readonly isFileInDoubt?: boolean
  readonly trouble: string | null
  /** Set once this device is removed. `by`: name of the device that removed it, if known. `hasLeft`: it removed itself. */
  readonly removed: { readonly by: string | null; readonly hasLeft?: boolean } | null
}

/** The one sentence of the sidebar. */
export function sentence(group: GroupView): string {
  if (group.trouble !== null) return group.trouble
  if (group.removed !== null) return removedSentence(group.removed, group.pending)
  const total = group.members.length
  if (total <= 1) return 'All notes are saved on this device.'
  if (group.leaderId === null) return leaderlessSentence(group)
  const away = group.members.filter((member) => !member.isSelf && member.online === false)
  const sleeping = away.filter(({ isApart }) => !isApart)
  const missing = sleeping.length === 0 ? '' : ` ${asleep(sleeping)} and will catch up later.`
  const files = group.isFileOnItsWay ? ' Pictures and other files are still on their way.' : ''
  return `${safetySentence(group)}${files}${missing}${apartWords(away)}`
}

/** The sentence about members that are awake but unreachable. */
function apartWords(members: readonly MemberView[]): string {
  const apart = members.filter(({ isApart }) => isApart)
  if (apart.length === 0) return ''
  const it = apart.length === 1 ? 'it' : 'them'
  return ` ${nameList(apart)} ${are(apart)} awake, but a firewall keeps ${it} apart: Devices says how to open it.`
}

function safetySentence({
  members,
  pending,
  isWaiting,
  isFileOnItsWay,
  isFileInDoubt,
}: GroupView): string {
  if (isWaiting) return 'Your last edits are saved on this device, and on the way to the others.'
  if (pending > 0) return `${edits(pending)} on the way to the others; saved on this device.`
  const total = members.length
  const holding = members.filter((member) => member.holdsAll === true).length
  const all = isFileOnItsWay || isFileInDoubt ? 'All texts' : 'All notes'
  if (holding === total) return `${all} are on all ${total} devices.`
  if (holding >= 2) return `${all} are safe (${holding} of ${total}).`
  const catching = members.filter((member) => member.holdsAll === false && member.online !== false)
  if (catching.length === 0) return 'All notes are saved on this device.'
  return `All notes are saved here; ${nameList(catching)} ${are(catching)} catching up.`
}

/** Mentions only voters, because learners have no effect on an election. */
function leaderlessSentence(group: GroupView): string {
  const voters = group.members.filter(({ role }) => role === 'voter')
  const others = voters.filter((member) => !member.isSelf && member.online !== true)
  const needed = majority(voters.length) - (voters.length - others.length)
  const kept =
    group.pending > 0
      ? `Your edits are kept here (${group.pending} so far)`
      : 'Your edits are kept here'
  if (others.length === 0) return `${kept} while the devices agree on who leads.`
  const disowned = others.filter(({ isDisowned }) => isDisowned)
  if (disowned.length > 0) {
    const [does, it] = disowned.length === 1 ? ['does', 'it'] : ['do', 'them']
    const came = `${nameList(disowned)} came back with an older copy of the notes and ${does} not count any more.`
    const sleeping = others.filter(({ isDisowned }) => !isDisowned)
    if (sleeping.length >= Math.max(1, needed)) {
      return `${came} ${leaderlessAsleep(sleeping, needed, kept)}`
    }
    return `${came} ${kept}. Use Recover with this copy, then add ${it} again with a new code.`
  }
  if (others.some(({ isApart }) => isApart)) {
    const wayOut = needed > 0 ? ' If too few devices ever answer, use Recover with this copy.' : ''
    return `${kept}.${apartWords(others)}${wayOut}`
  }
  return leaderlessAsleep(others, needed, kept)
}

function leaderlessAsleep(others: readonly MemberView[], needed: number, kept: string): string {
  if (needed <= 0) {
    return `${asleep(others)}. ${kept} for a moment, until another device leads.`
  }
  const [wake, never] = wakeWords(others.length, needed)
  return `${asleep(others)}. ${kept} and will be shared when ${wake}. If ${never}, use Recover with this copy.`
}

function wakeWords(missing: number, needed: number): readonly [string, string] {
  if (missing === 1) return ['it wakes', 'it never will']
  if (needed === 1) return ['one of them wakes', 'none ever will']
  return [`${needed} of them wake`, 'too few ever will']
}

function removedSentence(
  { by, hasLeft = false }: NonNullable<GroupView['removed']>,
  pending: number,
): string {
  const removed =
    by === null ? 'This device was removed from its group.' : `${by} removed this device.`
  const who = hasLeft ? 'This device left its group.' : removed
  const left = pending === 0 ? '' : ` ${edits(pending)} never reached the others.`
  return `${who} Its notes stay readable here.${left}`
}

/** Warning on quit about edits that only this device has; null if none is needed. */
export function leavingWords(pending: number, members: number): string | null {
  if (pending === 0 || members <= 1) return null
  return `${edits(pending)} ${pending === 1 ? 'is' : 'are'} only on this device.`
}

/** Shown after `leavingWords`. */
export const leavingDetail =
  'They are kept here and will be shared when Quire runs again and meets another device.'

export interface RemovalView {
  readonly members: readonly MemberView[]
  readonly targetId: string
  readonly leaderId: string | null
  /** Number of notes whose last change only the target is known to hold. */
  readonly heldNowhereElse: number
  readonly pending: number
  /** Names of files whose bytes no other device is known to have. */
  readonly filesNowhereElse: readonly string[]
}

/** Most file names listed in one sentence. */
const filesNamedMax = 5

const onlyDevice = 'This is the only device: there is nothing to leave.'

/** What removing a device would mean. Refused where it would leave too few to agree on anything. */
export function removalConsequences(view: RemovalView): Consequences {
  const target = view.members.find((member) => member.id === view.targetId)
  if (target === undefined) {
    return { allowed: false, lines: ['This device is not a member of the group any more.'] }
  }
  const others = view.members.filter((member) => member !== target)
  if (others.length === 0) {
    return { allowed: false, lines: [onlyDevice] }
  }
  const refusal = refusalToRemove(view, target)
  if (refusal !== null) return { allowed: false, lines: [refusal] }
  const lines = target.isSelf ? leaveLines(view) : removeLines(target)
  const copies = others.filter(({ role, online }) => role === 'learner' && online === true)
  if (target.role === 'voter' && copies.length > 0) lines.push(inItsPlace(copies))
  if (others.length === 1) {
    lines.push('One device remains: notes will then be kept on that one alone.')
  }
  if (view.heldNowhereElse > 0) {
    const notes = view.heldNowhereElse === 1 ? '1 note' : `${view.heldNowhereElse} notes`
    lines.push(`The newest text of ${notes} is on that device only, and would be lost.`)
  }
  if (view.filesNowhereElse.length > 0) lines.push(lostFiles(view.filesNowhereElse))
  return { allowed: true, lines }
}

function inItsPlace(copies: readonly MemberView[]): string {
  const one = copies.length === 1
  return one
    ? `${nameList(copies)}, which was a copy so far, counts in its place.`
    : `One of ${nameList(copies)}, which were copies so far, counts in its place.`
}

function lostFiles(names: readonly string[]): string {
  const named = names.slice(0, filesNamedMax).map((name) => `“${name}”`)
  const more = names.length - named.length
  const files = listed(more > 0 ? [...named, `${more} more`] : named)
  return `No other device is known to have ${files}: ${names.length === 1 ? 'it' : 'they'} would be lost.`
}

function leaveLines(view: RemovalView): string[] {
  const lines = [
    'This device leaves the group for good. Its notes stay readable here, but nothing is shared any more.',
  ]
  if (view.pending > 0)
    lines.push(`${edits(view.pending)} on this device never reached the others.`)
  return lines
}

function removeLines(target: MemberView): string[] {
  const lines = [
    `${target.name} leaves the group for good and on all devices. To come back it has to be added again with a new code.`,
  ]
  lines.push(
    target.online === true
      ? `It keeps what it has, but gets nothing new. Notes already on it are not erased.`
      : `It is asleep now: edits made on it since it was last here will not be taken in. Notes already on it are not erased.`,
  )
  return lines
}

/** Null when it may be removed: the remaining voters that can be reached are a majority, before the change and after it. */
export function refusalToRemove(
  { members, leaderId }: Pick<RemovalView, 'members' | 'leaderId'>,
  target: MemberView,
): string | null {
  const voters = members.filter((member) => member.role === 'voter')
  const missing = voters.filter((member) => !isHere(member))
  if (leaderId === null || voters.length - missing.length < majority(voters.length)) {
    if (voters.length === 2 && members.length === 2 && !target.isSelf) {
      return `${target.name} is out of reach, and two devices only agree together. When it is lost for good, use Recover with this copy.`
    }
    return `${cannotAgree(missing)}, so the devices cannot agree on this now. ${waysOut}`
  }
  const left = voters.filter((member) => member !== target)
  if (members.length === 1) return onlyDevice
  if (left.length === 0) {
    return `${target.name} is the only device that can decide; the others only keep copies so far. Wait until one of them votes, or remove them first.`
  }
  const reachable = left.filter(isHere)
  if (reachable.length < majority(left.length)) {
    const away = left.filter((member) => !isHere(member))
    return `Without ${target.name} too few devices could agree, because ${nameList(away)} ${are(away)} asleep. Wake ${away.length === 1 ? 'it' : 'one of them'} first.`
  }
  return null
}

/** Appended to messages about a missing majority, so that the user always has a next step. */
export const waysOut =
  'Wait until more of them are awake; if they are lost for good, use Recover with this copy.'

export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1
}

function isHere(member: MemberView): boolean {
  return member.isSelf || member.online === true
}

/** Why nothing can be committed now; shown for a disabled or refused action. */
export function cannotAgree(missing: readonly { readonly name: string }[]): string {
  if (missing.length === 0) return 'No device leads at the moment'
  return asleep(missing)
}

export function asleep(members: readonly { readonly name: string }[]): string {
  return `${nameList(members)} ${are(members)} asleep`
}

export function are(members: readonly unknown[]): string {
  return members.length === 1 ? 'is' : 'are'
}

/** "Desktop", "Desktop and ThinkPad", "Desktop, NAS and ThinkPad". */
export function nameList(members: readonly { readonly name: string }[]): string {
  return listed(members.map((member) => member.name).sort())
}

/** "A", "A and B", "A, B and C". */
export function listed(all: readonly string[]): string {
  const names = [...all]
  const last = names.pop() ?? ''
  return names.length === 0 ? last : `${names.join(', ')} and ${last}`
}

function edits(count: number): string {
  return count === 1 ? '1 edit' : `${count} edits`
}
