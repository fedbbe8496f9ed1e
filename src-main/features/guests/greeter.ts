import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Replica } from '../../consensus/replica/replica.ts'
import { isDifference } from '../../core/cluster/failure.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { Identity } from '../../network/identity/identity.ts'
import type { GuestTable } from './guest-table.ts'
import { MergeTurns } from './merge-turns.ts'
import type { Greeting, Hello, LogCopy, Verdict } from './protocol.ts'
import type { RequestChannel } from './request-channel.ts'
import type { ServedCopies, ServedLog } from './served-copies.ts'

/** How long a host tries to reach a majority, before it says that it may only be behind. */
const catchUpTicks = 20

export interface GreetingMember extends ServedLog {
  readonly identity: Pick<Identity, 'clusterId'>
  readonly self: Pick<LocalMember, 'isRemoved' | 'isFenced' | 'failure' | 'mayPropose'>
  readonly replica: Pick<Replica, 'read'>
  readonly documents: Pick<Documents, 'withPending'>
}

/** One connection of a guest. */
export interface Visit {
  readonly id: DeviceId
  readonly channel: RequestChannel
  readonly member: GreetingMember
  /** The guest has nothing of the member's log beyond this index. */
  reach: number
}

export interface GreeterPorts {
  readonly table: GuestTable
  readonly log: Log
  /** A guest has entries that the device has lost. */
  forked?(): void
}

/** Decides whether a guest follows its host, moves to another log, or must wait. */
export class Greeter {
  readonly #ports: GreeterPorts
  readonly #served: ServedCopies
  readonly #visits: ReadonlyMap<DeviceId, Visit>
  readonly turns: MergeTurns
  /** The guests whose fork has been reported. */
  readonly #reported = new Set<DeviceId>()

  constructor(ports: GreeterPorts, served: ServedCopies, visits: ReadonlyMap<DeviceId, Visit>) {
    this.#ports = ports
    this.#served = served
    this.#visits = visits
    this.turns = new MergeTurns(ports.table, visits)
  }

  async answer(visit: Visit, { follows, copies, hasPending }: Hello): Promise<Greeting> {
    const { id, member } = visit
    const { selfId: hostId, identity, machine, documents } = member
    const { clusterId } = identity
    const brought = follows === hostId ? {} : this.#ports.table.get(id)?.brought[follows]
    if (brought === undefined)
      return { hostId, clusterId, move: null, verdicts: [], obstacle: 'replaced' }
    const [current] = copies
    await this.#served.retain(id, copies)
    const verdicts: Verdict[] = []
    for (const copy of copies) verdicts.push(await this.#judge(visit, copy))
    const isFitting = verdicts[0]?.kind === 'fits'
    if (isFitting && !hasPending) await this.turns.end(id)
    if (isFitting && this.turns.mustMove(id, current.id)) {
      verdicts[0] = { kind: 'forked', shared: current.index }
    }
    const mayMove =
      verdicts[0]?.kind === 'forked'
        ? await this.turns.take(id, current.id, !isFitting)
        : isFitting && follows !== hostId
    // While anything is pending here, what the host holds of the guest's may not be in the log yet.
    const isSettled = [...documents.withPending()].length === 0
    const move = mayMove && isSettled ? { index: machine.index, brought } : null
    return { hostId, clusterId, move, verdicts, obstacle: obstacleOf(member) }
  }

  /** Resolves when a copy that fits may be served. */
  async #judge(visit: Visit, copy: LogCopy): Promise<Verdict> {
    const { id, member } = visit
    const first = this.#served.judge(id, copy, member)
    if (first.kind !== 'fits' && !(await catchesUp(member))) return { ...first, kind: 'behind' }
    const verdict = first.kind === 'fits' ? first : this.#served.judge(id, copy, member)
    if (copy.hostId !== member.selfId || this.#visits.get(id) !== visit) return verdict
    if (verdict.kind === 'fits') visit.reach = Math.max(visit.reach, copy.index)
    else this.#report(id)
    await this.#served.record(id, copy, verdict)
    return verdict
  }

  #report(id: DeviceId): void {
    if (this.#reported.has(id)) return
    this.#reported.add(id)
    this.#ports.log.warn(`guests: the log of ${id} shows that this one has lost entries`)
    this.#ports.forked?.()
  }
}

/** Only a host that has all that its group has committed can tell a fork. */
async function catchesUp(member: GreetingMember): Promise<boolean> {
  const mayPropose = member.self.mayPropose && obstacleOf(member) === null
  return mayPropose && (await member.replica.read(catchUpTicks)).ok
}

function obstacleOf({ self }: GreetingMember): Greeting['obstacle'] {
  if (self.isRemoved) return 'removed'
  const isStopped = self.isFenced || isDifference(self.failure) || self.failure?.kind === 'halted'
  return isStopped ? 'stopped' : null
}
