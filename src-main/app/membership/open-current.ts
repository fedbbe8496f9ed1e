/** Opens and starts the membership that the data directory holds. */

import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { CurrentMembership } from './current-membership.ts'
import { resumeJoin } from './join.ts'
import { recoverGroup } from './start-over.ts'
import { replayMs } from './stored-notes.ts'

const settleMs = 5_000
const attemptsMax = 5

export async function openStored(
  memberships: CurrentMembership,
  identity: Identity,
): Promise<Outcome<null, RecoverError>> {
  const opened = await memberships.openFirst(identity)
  if (!opened.ok) return opened
  await memberships.readNotices()
  const removal = memberships.ports.removals().find(({ id }) => id === identity.nodeId)
  await opened.value.lifecycle.start(removal ?? null)
  const resumed = await resumeJoin(memberships).catch(async (error: unknown) => {
    await opened.value.lifecycle.close() // or it would write on after the directory is unlocked
    throw error
  })
  if (!resumed.ok) await opened.value.lifecycle.close()
  return resumed
}

/**
 * For a device whose key is lost: opens the data with a substitute key and moves it to a new group of one. If the old group
 * has other voters, the old membership stays offline, because they would reject the key.
 */
export async function openWithoutKey(
  memberships: CurrentMembership,
  identity: Identity,
): Promise<Outcome<null, RecoverError>> {
  const opened = await memberships.openFirst(identity)
  if (!opened.ok) return opened
  const before = opened.value
  const isSilent = !before.isAlone()
  await before.lifecycle.start(isSilent ? { index: 0, by: null } : null)
  // A sole voter elects itself and commits its whole log. The replay may show that it is no sole voter after all.
  const { machine, replica, self } = before
  const isElected = () => self.leaderId !== null && machine.state.term === replica.term
  const isWhole = () =>
    isSilent ||
    !before.isAlone() ||
    (isElected() && machine.index >= before.files.storage.lastIndex())
  if (!(await before.conditions.until(isWhole, replayMs))) {
    await before.lifecycle.close()
    return fail(
      userError(
        'disk',
        message('start.read-timeout', 'Reading the notes took too long. Try again.'),
      ),
    )
  }
  // It goes on to commit its pending edits and its own notices. An entry during the recovery would spoil the copy.
  const isSettled = () => isWhole() && (!self.mayPropose || before.proposer.sizes.commands === 0)
  for (let attempt = 1; ; attempt++) {
    await before.conditions.until(isSettled, settleMs)
    const { index } = replica.logEnd
    const recovered = await recoverGroup(memberships)
    if (recovered.ok) return ok(null)
    const hasGrown = !self.isClosed && before.isAlone() && replica.logEnd.index > index
    if (hasGrown && attempt < attemptsMax) continue
    await memberships.current.lifecycle.close()
    return fail(userError('disk', recovered.error))
  }
}
