/**
 * Decides which format of log entries a group may use. Members can run different releases, so a newer format is used only when all
 * have announced that they read it. See "Formats" in README.md.
 */
import { bundleFormat } from './command-codec.ts'
import { currentMembers } from './members/table.ts'
import type { NotesState } from './state.ts'

/** With no other member nothing can race, so format 1 is enough. */
export function isSoleMember({ members }: Pick<NotesState, 'members'>): boolean {
  return currentMembers(members).length <= 1
}

/** Whether a purge or a rename is proposed in format 2. The first such entry switches the group, for good. */
export function usesFormat2(state: Pick<NotesState, 'members' | 'format'>): boolean {
  if (state.format >= 2) return true
  return !isSoleMember(state) && currentMembers(state.members).every(({ reads = 1 }) => reads >= 2)
}

/** Whether a purge is proposed in format 4. The first such entry switches the group, for good. */
export function usesFormat4(state: Pick<NotesState, 'members' | 'format'>): boolean {
  return state.format >= 4 || (!isSoleMember(state) && membersBehind(state, 4).length === 0)
}

export const dataNotesFormat = 5

/** Whether canvases and view specs are notes. The leader switches the group when it meets the first one, for good. */
export function usesDataNotes(state: Pick<NotesState, 'members' | 'format'>): boolean {
  if (state.format >= dataNotesFormat) return true
  return state.members.size > 0 && membersBehind(state, dataNotesFormat).length === 0
}

/** Whether every member can apply a bundle. The first one switches the group, for good. */
export function readsBundles(state: Pick<NotesState, 'members' | 'format'>): boolean {
  if (state.format >= bundleFormat) return true
  return state.members.size > 0 && membersBehind(state, bundleFormat).length === 0
}

/** The members that have not announced that they read this format. Replacing an attachment waits for them, even after the switch. */
export function membersBehind({ members }: Pick<NotesState, 'members'>, format: number) {
  return currentMembers(members).filter(({ reads = 1 }) => reads < format)
}
