import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { textField } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import type { Reached } from '../../../../src-shared/ipc/devices.ts'
import type { MemberRecord } from '../../../../src-shared/members/member.ts'
import { areAddresses } from '../../../logic/replicated/members/context.ts'
import type { ConditionWaiter } from '../../../logic/scheduling/condition-waiter.ts'
import { deviceIdSchema } from '../../../network/identity/schemas.ts'
import { parseAddress } from '../../../network/transport/address.ts'
import type { PeerNetwork } from '../../../network/transport/peer-network.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'
import { type ApiError, failWith } from '../../requests/errors.ts'
import type { AddressHints } from './address-hints.ts'

/** Request by which a member tells a peer the addresses of a third member. */
const addressesRequest = 'group/where'
const addressesTimeoutMs = 5_000
/** How long to wait for a link after learning an address. */
const linkedMs = 5_000

const addressesSchema = z.strictObject({
  id: deviceIdSchema,
  addresses: z.array(z.string()).refine(areAddresses),
})

export interface MemberAddressesPorts {
  readonly selfId: DeviceId
  addressBook(): readonly MemberRecord[]
  readonly hints: AddressHints
  readonly network: Pick<PeerNetwork, 'hint' | 'isOnline' | 'membersChanged' | 'probe'>
  readonly peers: Peers
  readonly conditions: ConditionWaiter
}

/**
 * Spreads member addresses that multicast does not find, such as those typed by the user. A member sends each new address to its
 * peers. Receivers do not forward it, which prevents loops.
 */
export class MemberAddresses {
  readonly #ports: MemberAddressesPorts

  constructor(ports: MemberAddressesPorts) {
    this.#ports = ports
    ports.peers.on(addressesRequest, addressesSchema, ({ id, addresses }) => {
      const record = this.#other(id)
      if (record === null) return ok(null)
      const isNews = ports.hints.recordReported([{ ...record, addresses }])
      if (isNews) ports.network.membersChanged()
      return ok(null)
    })
  }

  /** A member says where it listens. */
  record(id: DeviceId, addresses: readonly string[]): void {
    if (this.#ports.hints.record(id, addresses)) this.#notify(id, addresses)
  }

  /** Tries an address typed by the user and describes the result. An address that does not answer is kept and retried. */
  async at(id: DeviceId, address: string): Promise<Outcome<Reached, ApiError>> {
    const { network } = this.#ports
    const record = this.#other(id)
    if (record === null) {
      return failWith(
        'unknown-device',
        message('reach.unknown', 'That device isn’t in this group.'),
      )
    }
    const parsed = parseAddress(address)
    if (!parsed.ok) return failWith('malformed', parsed.error)
    const { name } = record
    const succeed = (detail: Message) => ok(textField('detail', detail))
    if (network.isOnline(id))
      return succeed(message('reach.already', '{name} is already connected.', { name }))
    const found = await network.probe(address, record.pin)
    const params = { address, name }
    if (found === 'somebody-else') {
      return failWith(
        'unreachable',
        message('reach.other-device', 'Another device is at {address}, not {name}.', params),
      )
    }
    if (found === 'not-ours') {
      return failWith(
        'unreachable',
        message('reach.not-quire', 'A program other than Quire answered at {address}.', {
          address,
        }),
      )
    }
    const linking = this.link(id, [address])
    if (found === 'answers' && (await linking))
      return succeed(message('reach.connected', '{name} is connected.', { name }))
    return succeed(
      message(
        'reach.silent',
        '{name} isn’t responding at {address}. Quire will keep trying this address.',
        params,
      ),
    )
  }

  /** Keeps the addresses, tells the others, and tries them at once. True: there is a link now. */
  link(id: DeviceId, addresses: readonly string[]): Promise<boolean> {
    const { network, conditions } = this.#ports
    this.record(id, addresses)
    for (const address of addresses) network.hint(address)
    return conditions.until(() => network.isOnline(id), linkedMs)
  }

  #other(id: DeviceId): MemberRecord | null {
    const { addressBook, selfId } = this.#ports
    const record = addressBook().find((each) => each.id === id)
    return record?.removedAt === null && id !== selfId ? record : null
  }

  #notify(id: DeviceId, addresses: readonly string[]): void {
    const { peers } = this.#ports
    for (const other of peers.online()) {
      // A peer that misses this gets the addresses in the next hello.
      if (other !== id)
        void peers.request(other, addressesRequest, { id, addresses }, addressesTimeoutMs)
    }
  }
}
