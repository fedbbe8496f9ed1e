/**
 * Decides which format of log entries a group may use. Members can run different releases, so a newer format is used only when all
 * have announced that they read it. See "Formats" in README.md.
 */
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import { bundleFormat } from './command-codec.ts'
import { currentMembers, hasSpoken } from './members/table.ts'
import type { NotesState } from './state.ts'

type Group = Pick<NotesState, 'members' | 'format'>

/** With no other member nothing can race. */
export function isSoleMember({ members }: Pick<NotesState, 'members'>): boolean {
  return currentMembers(members).length <= 1
}

/** The former members that could be added again as they are. A recovery keeps them in the table. */
function possibleReturners({ members, format }: Group): readonly MemberEntry[] {
  return [...members.values()].filter(
    ({ removedAt, reads = 0 }) => removedAt !== null && reads >= format,
  )
}

/**
 * Whether a purge or a rename may switch the group to this format. A sole member needs that only for former members, which may return
 * with edits, and so does not switch if that would keep one of them out.
 */
function maySwitch(state: Group, format: number): boolean {
  if (membersBehind(state, format).length > 0) return false
  return !isSoleMember(state) || formerMembersRead(state, format)
}

/** Whether there are former members that could return, and all of them read this format. After a recovery, they include this device's former id. */
export function formerMembersRead(state: Group, format: number): boolean {
  const returners = possibleReturners(state)
  return returners.length > 0 && returners.every(({ reads = 1 }) => reads >= format)
}

/** A device that has just recovered has yet to announce its format, on which that of a purge or a rename depends. */
export function isFormatUndecided(state: Group): boolean {
  if (!isSoleMember(state) || possibleReturners(state).length === 0) return false
  return !currentMembers(state.members).every(hasSpoken)
}

/** Whether a purge or a rename is proposed in format 2. The first such entry switches the group, for good. */
export function usesFormat2(state: Group): boolean {
  return state.format >= 2 || maySwitch(state, 2)
}

/** Whether a purge is proposed in format 4. The first such entry switches the group, for good. */
export function usesFormat4(state: Group): boolean {
  return state.format >= 4 || maySwitch(state, 4)
}

export const dataNotesFormat = 5

/** Whether every member can apply a bundle. The first one switches the group, for good. */
export function readsBundles(state: Group): boolean {
  if (state.format >= bundleFormat) return true
  return state.members.size > 0 && membersBehind(state, bundleFormat).length === 0
}

/** The members that have not announced that they read this format. */
function membersBehind({ members }: Pick<NotesState, 'members'>, format: number) {
  return currentMembers(members).filter(({ reads = 1 }) => reads < format)
}
