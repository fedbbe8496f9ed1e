import type { MemberStatus } from './status.ts'

/**
 * Whether a learner is not known to hold all notes yet. The role alone does not tell: in a group of four, one device stays a
 * learner although it holds every note.
 */
export function isCatchingUp({ role, holds }: Pick<MemberStatus, 'role' | 'holds'>, notes: number) {
  return role === 'learner' && (holds === null || holds < notes)
}
