import { type ConfState, nobody } from '../raft/entry.ts'
import type { Node } from './node.ts'
import { successor } from './successor.ts'

/** The steps of a leader that raft does not repeat by itself. Each is tried again at every tick, until it succeeds. */
export class LeaderDuties {
  readonly #node: Node
  /** A write has failed, and no successor was found for this leader yet. */
  #isHandOverDue = false

  constructor(node: Node) {
    this.#node = node
  }

  tick({ autoLeave }: ConfState): void {
    if (this.#isHandOverDue) this.handOver()
    if (autoLeave) this.#leaveJoint()
  }

  /** A leader that cannot write transfers its leadership. Right after a quorum check nobody counts as active, so later ticks retry. */
  handOver(): void {
    const status = this.#node.status()
    const isLeader = status?.basic.softState.raftState === 'StateLeader'
    const best = isLeader ? successor(status) : null
    this.#isHandOverDue = isLeader && best === null
    if (best !== null) this.#node.transferLeadership(best)
  }

  /** The leader can write again. */
  cancelHandOver(): void {
    this.#isHandOverDue = false
  }

  /**
   * Raft drops its proposal to leave a joint configuration during a leadership transfer, and retries only when it applies an entry.
   * An empty entry triggers that.
   */
  #leaveJoint(): void {
    const status = this.#node.basicStatus()
    if (status?.softState.raftState !== 'StateLeader' || status.applied < status.lastIndex) return
    if (status.leadTransferee === nobody) this.#node.proposeNow(new Uint8Array(0))
  }
}
