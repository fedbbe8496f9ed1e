import { t } from '../i18n/translate.ts'
import type { JoiningProgress } from './devices.ts'
import type { MemberStatus } from './status.ts'

const kilobyte = 1_000
const megabyte = 1_000_000

/** "12.3 of 23.0 MB", "1,204 of 10,000 changes": the same on every screen of a device that is being added. */
export function formatJoinProgress({ unit, done, total }: JoiningProgress): string {
  if (unit === 'changes') return t('{done, number} of {total, number} changes', { done, total })
  if (total < megabyte)
    return t('{done, number} of {total, number} KB', {
      done: Math.ceil(done / kilobyte),
      total: Math.ceil(total / kilobyte),
    })
  return t('{done, number, ::.0} of {total, number, ::.0} MB', {
    done: done / megabyte,
    total: total / megabyte,
  })
}

/**
 * Whether a learner is not known to hold all notes yet. The role alone does not tell: in a group of four, one device stays a
 * learner although it holds every note.
 */
export function isCatchingUp(
  { role, holds, isSharing }: Pick<MemberStatus, 'role' | 'holds' | 'isSharing'>,
  notes: number,
) {
  return !isSharing && role === 'learner' && (holds === null || holds < notes)
}
