import { z } from 'zod'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { type MemberRecord, serializeMember } from '../../../src-shared/members/member.ts'
import { membersSchema } from '../../network/identity/schemas.ts'
import { selectForHello } from '../../network/transport/hello.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import { commitRepeatTicks, commitRequestTimeoutMs } from './commit-exchange.ts'

/** Request for a peer's member table, as its hello would give it now. */
const membersRequest = 'group/members'

export interface MemberExchangePorts {
  readonly peers: Peers
  addressBook(): readonly MemberRecord[]
  learn(members: readonly MemberRecord[]): void
}

/**
 * A member without a leader asks its peers who belongs to the group. The leader may be a device that was added after their links
 * were opened: no hello has named it, and the entry that does would have to come from that very device.
 */
export class MemberExchange {
  readonly #ports: MemberExchangePorts
  #ticksAlone = 0

  constructor(ports: MemberExchangePorts) {
    this.#ports = ports
    ports.peers.on(membersRequest, z.null(), () =>
      ok(selectForHello(ports.addressBook()).map(serializeMember)),
    )
  }

  /** Call once per tick. */
  tick(hasLeader: boolean): void {
    this.#ticksAlone = hasLeader ? 0 : this.#ticksAlone + 1
    if (hasLeader || this.#ticksAlone % commitRepeatTicks !== 0) return
    const { peers, learn } = this.#ports
    for (const id of peers.online()) {
      void peers.request(id, membersRequest, null, commitRequestTimeoutMs).then((response) => {
        const members = response.ok ? membersSchema.safeParse(response.value).data : undefined
        if (members !== undefined) learn(members)
      })
    }
  }
}
