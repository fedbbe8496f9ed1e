import { assert } from '../../../src-shared/basics/assert.ts'
import { bringUnsent } from '../../features/guests/bringing.ts'
import { LostLog } from '../../features/guests/fork/lost-log.ts'
import type { Greeting, LogCopy } from '../../features/guests/protocol.ts'
import { handOverStores } from '../membership/stores.ts'
import { otherDir, type StoredGuest } from './guest-file.ts'
import type { GuestMembership } from './guest-membership.ts'
import { type GuestPorts, type GuestWiring, openEmpty } from './guest-storage.ts'

const copyIdBytes = 8

export type Target = NonNullable<Greeting['move']>

/** What a greeting says of a membership's log. */
export function logCopyOf(
  { copy, hostId }: StoredGuest,
  { replica, machine }: GuestMembership,
): LogCopy {
  const { index, term } = replica.logEnd
  return { id: copy, hostId, index, term, state: machine.hashes.at(-1) }
}

/** The id of the copy that may take the host's entries [V20]. */
export function servedCopy(
  copies: readonly LogCopy[],
  { hostId, verdicts, obstacle }: Greeting,
): string | null {
  if (obstacle === 'replaced') return null
  const served = copies.find((copy, at) => copy.hostId === hostId && verdicts[at]?.kind === 'fits')
  return served?.id ?? null
}

/** The membership that is prepared beside the current one, because the host has another log: a new group's, or one that has forked. */
export class Move {
  readonly stored: StoredGuest
  readonly member: GuestMembership
  readonly #lostLog: LostLog

  private constructor(from: GuestMembership, stored: StoredGuest, member: GuestMembership) {
    this.stored = stored
    this.member = member
    this.#lostLog = new LostLog(from, member)
  }

  static async open(
    ports: GuestPorts,
    wiring: GuestWiring,
    from: Pick<Move, 'stored' | 'member'>,
    { hostId, clusterId }: Greeting,
  ): Promise<Move> {
    const copy = ports.random.bytes(copyIdBytes).toHex()
    const stored = { ...from.stored, hostId, clusterId, copy, dir: otherDir(from.stored) }
    const opened = await openEmpty(ports, stored, wiring)
    if (!opened.ok) throw new Error(opened.error.message)
    return new Move(from.member, stored, opened.value)
  }

  /** Fetches what is still needed of the host. `shared`: see `Standing`. */
  async prepare(target: Target, shared: number | null): Promise<boolean> {
    this.member.lifecycle.catchUp()
    if (this.member.machine.index < target.index) return false
    return shared === null || this.#lostLog.fetchHistories(shared)
  }

  /** Resolves to the record that makes this membership the current one, once all that the host lacks is durable in it. */
  async takeFrom(
    before: GuestMembership,
    { brought }: Target,
    shared: number | null,
  ): Promise<StoredGuest> {
    const { member, stored } = this
    await handOverStores(before, member)
    let hasMerged = false
    if (shared === null) await bringUnsent(before, member, brought)
    else hasMerged = await this.#lostLog.bringBack(shared, brought)
    for (const { noteId } of before.documents.handover()) await member.texts.load(noteId)
    assert(!member.proposer.isStopped, 'the next membership has saved the edits')
    return hasMerged ? { ...stored, mergedAt: member.clock.wall() } : stored
  }
}
