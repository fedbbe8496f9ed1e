import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Nearby } from '../../../../src-shared/ipc/devices.ts'
import type { MemberRecord } from '../../../../src-shared/members/member.ts'
import type { Identity } from '../../../network/identity/identity.ts'
import { type Announcement, Discovery, isJoinable } from '../../../network/mdns/discovery.ts'
import { lazyMulticast } from '../../../network/mdns/load-multicast.ts'
import { onOurLinks, parseAddress } from '../../../network/transport/address.ts'
import type { PeerListener } from '../../../network/transport/listener.ts'
import type { PeerNetwork } from '../../../network/transport/peer-network.ts'
import { localFirewall } from '../../../storage/host/local-firewall.ts'
import { localInterfaces, localNetworks, nearHosts } from '../../../storage/host/local-hosts.ts'
import type { HostPorts } from '../../ports/host-ports.ts'
import { type ApiError, failWith } from '../../requests/errors.ts'
import type { Roster } from '../roster.ts'
import { DiscoverySwitch, searchMs } from './discovery-switch.ts'
import type { FirewallInfo } from './doctor.ts'
import { firewallNames, openingCommand } from './firewall-messages.ts'
import type { DiagnosisInput } from './network-diagnosis.ts'
import { UnreachedMembers, unreachablePollMs } from './unreached-members.ts'

/** What discovery needs of the current membership. */
interface DiscoveringMember {
  readonly identity: Pick<Identity, 'clusterId'>
  readonly roster: Pick<Roster, 'otherRecords' | 'needsUpdate'>
  readonly network: Pick<PeerNetwork, 'isOnline' | 'onNetworkChanged' | 'hint'>
}

export interface DiscoveryStatePorts extends HostPorts<'clock' | 'random' | 'log'> {
  readonly listener: PeerListener
  /** Whether multicast discovery is enabled. */
  readonly isDiscovering: boolean
  member(): DiscoveringMember
  /** The membership that is being joined. It may wait for weeks, while the members' addresses change. */
  entering(): DiscoveringMember | null
  /** Whether this device may join another group without leaving its own first. */
  mayJoin(): boolean
  /** The group has other members, or a code is shown. */
  expectsPeers(): boolean
  /** What this device announces by multicast; null while its port is closed. */
  announced(): Pick<Announcement, 'name' | 'state'> | null
  /** Called when a nearby device appears, disappears or becomes unreachable. */
  changed(): void
}

/** This device's view of its local networks: discovered devices, its own announcement, and its own addresses. */
export class DiscoveryState {
  readonly #ports: DiscoveryStatePorts
  readonly #discovery: Discovery | null
  readonly #switch: DiscoverySwitch | null
  readonly #unreachable: UnreachedMembers
  #stopWatching: () => void = () => undefined

  constructor(ports: DiscoveryStatePorts) {
    this.#ports = ports
    const { clock, changed } = ports
    const discovery = ports.isDiscovering ? this.#makeDiscovery() : null
    this.#discovery = discovery
    this.#switch =
      discovery &&
      new DiscoverySwitch({ clock, start: () => discovery.start(), stop: () => discovery.close() })
    this.#unreachable = new UnreachedMembers({
      clock,
      unlinked: () => {
        const unlinked = this.#listUnlinked()
        // Such a member may have gone to sleep without a goodbye.
        if (unlinked.length > 0) discovery?.watch(unreachablePollMs)
        return unlinked
      },
      changed,
    })
  }

  start(): void {
    this.#unreachable.start()
    const { clock, log, member } = this.#ports
    const fingerprint = () => JSON.stringify(localNetworks())
    this.#stopWatching = watchNetworks(clock, fingerprint, () => {
      log.info('app: the networks of this machine have changed')
      member().network.onNetworkChanged()
      this.renew()
      this.announce()
    })
    this.announce()
  }

  async close(): Promise<void> {
    this.#stopWatching()
    this.#unreachable.close()
    await this.#switch?.close()
  }

  get isDiscovering(): boolean {
    return this.#discovery !== null
  }

  /** Call before reading what was discovered: a device that is alone looks for others only on request. */
  async search(): Promise<void> {
    this.#discovery?.watch(searchMs)
    await this.#switch?.search()
  }

  /** Call after sleep or a network change, when earlier discovery results are stale. */
  renew(): void {
    this.#discovery?.renew()
  }

  /** Call whenever this device's announcement may have changed. */
  announce(): void {
    this.#switch?.setNeeded(this.#ports.expectsPeers())
    const address = parseAddress(this.#ports.listener.addresses[0] ?? '')
    const reported = this.#ports.announced()
    if (!address.ok || reported === null) return this.#discovery?.announce(null)
    const { clusterId } = this.#ports.member().identity
    const { host, port } = address.value
    this.#discovery?.announce({ clusterId, ...reported, host, port })
  }

  /** Devices that could be added; for a device that is out of its group, also the members that offer to let it in. */
  joinableDevices(): readonly Nearby[] {
    const { clusterId } = this.#ports.member().identity
    return this.#listDiscovered()
      .filter((found) => isJoinable(found, clusterId, this.#ports.mayJoin()))
      .map(({ ref, name, addresses: [address = ''], state }) => {
        return { ref, name, state: state === 'other' ? 'other' : 'waiting', address }
      })
  }

  /** The announced name of the device at one of these addresses; null if none was discovered there. */
  nameAt(addresses: readonly string[]): string | null {
    const isThere = (text: string) => addresses.includes(text)
    return this.#listDiscovered().find((found) => found.addresses.some(isThere))?.name ?? null
  }

  /** The addresses of all discovered devices of this name. */
  addressesNamed(name: string): readonly string[] {
    return this.#listDiscovered().flatMap((found) => (found.name === name ? found.addresses : []))
  }

  /** The addresses of the device that the user selected or typed. */
  addressesOf(ref: string | null, address: string | null): Outcome<readonly string[], ApiError> {
    if (ref !== null) {
      const found = this.#listDiscovered().find((each) => each.ref === ref)
      if (found !== undefined) return ok(found.addresses)
      return failWith(
        'unknown-device',
        message('pairing.not-nearby', 'That device is no longer nearby.'),
      )
    }
    const typed = address ?? ''
    const parsed = parseAddress(typed)
    if (!parsed.ok) return failWith('malformed', parsed.error)
    const found = this.#listDiscovered().find(({ addresses }) => addresses.includes(typed))
    if (found !== undefined) return ok([...new Set([typed, ...found.addresses])])
    return ok(onOurLinks(typed, this.#ports.listener.zones))
  }

  /** True if discovery sees the member but no link can be established. */
  readonly isUnreachable = (id: DeviceId): boolean =>
    this.#unreachable.has(id) && !this.#ports.member().network.isOnline(id)

  /** The "HOST:PORT" addresses to show beside a code: the public one, then those at which a neighbor can reach this device. */
  shownAddresses(): readonly string[] {
    const near = nearHosts()
    const { addresses, publicAddress } = this.#ports.listener
    const usable = addresses.filter((text) => near.some((host) => text.includes(host)))
    const local = usable.length > 0 ? usable : addresses
    return publicAddress === null ? local : [...new Set([publicAddress, ...local])]
  }

  /** This machine's firewall; null if no active one was detected. */
  firewall(): FirewallInfo | null {
    const firewall = localFirewall()
    if (firewall === null) return null
    const { port } = this.#ports.listener
    return {
      name: firewallNames[firewall],
      command: openingCommand(firewall, port, process.execPath),
    }
  }

  /** For the doctor. */
  findings(): Pick<DiagnosisInput, 'firewall' | 'isDiscovered' | 'multicast' | 'publicAddress'> {
    return {
      publicAddress: this.#ports.listener.publicAddress,
      firewall: this.firewall(),
      isDiscovered: (record) => this.#isDiscovered(record),
      multicast: {
        isOn: this.#discovery !== null,
        receivesOwnPackets: this.#discovery?.receivesOwnPackets ?? false,
        others: this.#listDiscovered().length,
        failures: this.#discovery?.failures ?? [],
      },
    }
  }

  #listDiscovered() {
    return this.#switch?.isOn ? (this.#discovery?.list() ?? []) : []
  }

  /** Whether discovery sees the member. Announcements carry no member id, so match by group plus name or address. */
  #isDiscovered({ name, addresses }: MemberRecord): boolean {
    const { clusterId } = this.#ports.member().identity
    return this.#listDiscovered().some(
      (found) =>
        found.clusterId === clusterId &&
        (found.name === name || found.addresses.some((text) => addresses.includes(text))),
    )
  }

  #listUnlinked(): readonly DeviceId[] {
    const { roster, network } = this.#ports.member()
    return roster
      .otherRecords()
      .filter(({ id }) => !network.isOnline(id) && !roster.needsUpdate(id))
      .filter((record) => this.#isDiscovered(record))
      .map(({ id }) => id)
  }

  #makeDiscovery(): Discovery {
    const { clock, random, log, changed } = this.#ports
    return new Discovery({
      multicast: lazyMulticast(async () => {
        const { bonjourMulticast } = await import('../../../network/mdns/bonjour.ts')
        return bonjourMulticast(() => localInterfaces(), clock)
      }),
      clock,
      random,
      log,
      found: ({ clusterId, addresses }) => {
        for (const member of [this.#ports.member(), this.#ports.entering()]) {
          if (member?.identity.clusterId !== clusterId) continue
          for (const address of addresses) member.network.hint(address)
        }
      },
      changed,
    })
  }
}

/** Poll interval for network changes; Node gets no notification of them. */
export const pollMs = 2_000

/** Calls `changed` when the fingerprint of this machine's networks changes. Returns the function that stops watching. */
export function watchNetworks(
  clock: Clock,
  fingerprint: () => string,
  changed: () => void,
): () => void {
  let last = fingerprint()
  return clock.every(pollMs, () => {
    const before = last
    last = fingerprint()
    if (last !== before) changed()
  })
}
