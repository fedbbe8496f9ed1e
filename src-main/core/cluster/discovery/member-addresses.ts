import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf, textField } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Reached } from '../../../../src-shared/ipc/devices.ts'
import { addressesMax, type MemberRecord } from '../../../../src-shared/members/member.ts'
import { areAddresses } from '../../../logic/replicated/members/context.ts'
import type { ConditionWaiter } from '../../../logic/scheduling/condition-waiter.ts'
import { deviceIdSchema } from '../../../network/identity/schemas.ts'
import { parseAddress } from '../../../network/transport/address.ts'
import type { Hello } from '../../../network/transport/hello.ts'
import type { PeerNetwork } from '../../../network/transport/peer-network.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'
import { type ApiError, failWith } from '../../requests/errors.ts'
import type { AddressHints } from './address-hints.ts'
import { isMachineLocal, type LastingChange } from './lasting-addresses.ts'
import { savedMessage, triedMessage, wrongAddressMessage } from './reach-messages.ts'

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
  readonly network: Pick<
    PeerNetwork,
    'addressesOf' | 'hint' | 'isOnline' | 'membersChanged' | 'probe'
  >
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
  onHello(id: DeviceId, hello: Pick<Hello, 'addresses' | 'publicAddress'>): void {
    const { hints, network } = this.#ports
    this.#change(id, { named: hello.publicAddress ?? null }).catch(hints.warnUnsaved)
    // The typed address is the newest one if it has just worked.
    const [linkedAt] = network.addressesOf(id)
    const { typed } = hints.lasting.entryOf(id)
    const hasWorked = typed !== null && typed === linkedAt && !isMachineLocal(typed)
    this.#record(id, hasWorked ? withFirst(typed, hello.addresses) : hello.addresses)
  }

  /** Every address at which the member is dialed, the lasting ones first. */
  of(id: DeviceId): readonly string[] {
    const { hints, network } = this.#ports
    const reported = this.#other(id)?.addresses ?? []
    return [...new Set([...hints.lasting.of(id), ...network.addressesOf(id), ...reported])]
  }

  /**
   * Stores an address that the user typed, or over which a code was proven, in place of the last such address [N17]. The device
   * need not be a member yet.
   */
  async keep(id: DeviceId, address: string): Promise<Outcome<null, ApiError>> {
    try {
      await this.#change(id, { typed: address })
      return ok(null)
    } catch (error) {
      const cause = causeOf(error)
      return failWith(
        'not-now',
        message('reach.unsaved', 'Couldn’t save the address: {cause}.', { cause }),
      )
    }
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
    const params = { address, name: record.name }
    const wasOnline = network.isOnline(id)
    const found = await network.probe(address, record.pin)
    // The address of a connected member is meant for another network. Here, anything may answer at it.
    const refusal = wasOnline ? null : wrongAddressMessage(found, params)
    if (refusal !== null) return failWith('unreachable', refusal)
    const kept = await this.keep(id, address)
    if (!kept.ok) return kept
    const linking = this.link(id, isMachineLocal(address) ? [] : [address])
    if (wasOnline) return ok(textField('detail', savedMessage(found, params)))
    const isLinked = found === 'answers' && (await linking)
    return ok(textField('detail', triedMessage(isLinked, found, params)))
  }

  /** Keeps reported addresses, tells the others, and tries all of the member's addresses at once. True: there is a link now. */
  link(id: DeviceId, addresses: readonly string[]): Promise<boolean> {
    const { hints, network, conditions } = this.#ports
    this.#record(id, addresses)
    for (const address of [...hints.lasting.of(id), ...addresses]) network.hint(address)
    return conditions.until(() => network.isOnline(id), linkedMs)
  }

  /**
   * Like `link`, after a code was proven at `address` [N16]. If that is one of the addresses that the member reports, it does not replace
   * a typed one: the user has only picked the device from those nearby.
   */
  async linkProven(id: DeviceId, address: string, reported: readonly string[]): Promise<boolean> {
    const { hints } = this.#ports
    if (hints.lasting.entryOf(id).typed === null || !reported.includes(address))
      await this.#change(id, { typed: address }).catch(hints.warnUnsaved)
    return this.link(id, withProven(address, reported))
  }

  #change(id: DeviceId, change: LastingChange): Promise<void> {
    const { hints } = this.#ports
    const before = hints.lasting.of(id)
    const saved = hints.lasting.change(id, change, (each) => this.#other(each) !== null)
    const now = hints.lasting.of(id)
    for (const address of before) if (!now.includes(address)) hints.drop(id, address)
    return saved
  }

  #record(id: DeviceId, addresses: readonly string[]): void {
    if (this.#ports.hints.record(id, addresses)) this.#notify(id, addresses)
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

/** A device's addresses for its member record: first the one over which its code was proven, unless only this machine can use that. */
export function withProven(address: string, reported: readonly string[]): readonly string[] {
  const isPrivate = isMachineLocal(address) && !reported.includes(address)
  return isPrivate ? reported : withFirst(address, reported)
}

/** No more than a member record may have. */
export function withFirst(address: string, others: readonly string[]): readonly string[] {
  return [...new Set([address, ...others])].slice(0, addressesMax)
}
