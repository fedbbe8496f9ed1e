/**
 * Who can dial whom. Each site is a private network behind a router that drops incoming connections, except that the one at home may
 * forward a port to a server. Or each computer at work has an SSH tunnel to that server. Nothing is discovered.
 */
import type { Dice } from '../editing/dice.ts'
import { port } from '../joining/wires.ts'
import type { Computer, Site } from './computer.ts'

const forwardedPort = 4_711
const homeName = 'home.example.test'
const loopback = '127.0.0.1'

export class Routes {
  /** Where the forwarded port leads. */
  server: Computer | null = null
  /** Who answers at the addresses that home has had before. */
  formerAddressOwner: Computer | null = null
  /** Dynamic DNS follows the address of home. */
  readonly hasName: boolean
  /** In place of the forwarded port. Its address is in no member record, so only the computer on which it was typed knows it. */
  readonly hasTunnel: boolean
  readonly #forwardsFromInside: boolean
  readonly #ranges: Readonly<Record<Site, string>>
  readonly #computers: readonly Computer[]
  readonly #publicHosts = ['203.0.113.1']

  constructor(dice: Dice, computers: readonly Computer[], hasTunnel: boolean) {
    this.#computers = computers
    this.hasName = dice.chance(50)
    this.hasTunnel = hasTunnel
    this.#forwardsFromInside = dice.chance(50)
    this.#ranges = { home: '192.168.1', work: dice.pick(['192.168.1', '172.16.4']) }
  }

  /** The forwarded port or the tunnel, as a person types it. */
  get publicAddress(): string {
    if (this.hasTunnel) return `${loopback}:${forwardedPort}`
    return `${this.hasName ? homeName : this.#publicHosts.at(-1)}:${forwardedPort}`
  }

  get hasPublicAddressChanged(): boolean {
    return !this.hasName && this.#publicHosts.length > 1
  }

  changePublicHost(): void {
    this.#publicHosts.push(`203.0.113.${this.#publicHosts.length + 1}`)
  }

  /** Null: there is no such name. */
  resolve(name: string): string | null {
    return name === homeName ? (this.#publicHosts.at(-1) ?? null) : null
  }

  localHost({ site, hostNumber }: Computer): string {
    return `${this.#ranges[site]}.${hostNumber}`
  }

  /** Null: the dial is dropped. */
  destination(from: Computer, host: string, toPort: number): Computer | null {
    if (host === loopback)
      return this.hasTunnel && from.site === 'work' && toPort === forwardedPort ? this.server : null
    if (this.#publicHosts.includes(host)) {
      if (this.hasTunnel || toPort !== forwardedPort) return null
      if (host !== this.#publicHosts.at(-1)) return this.formerAddressOwner
      return from.site === 'home' && !this.#forwardsFromInside ? null : this.server
    }
    const found = this.#computers.find(
      (each) => each.isOn && each.site === from.site && this.localHost(each) === host,
    )
    return found === undefined || found.isFirewalled || toPort !== port ? null : found
  }

  leadsTo(from: Computer, address: string, to: Computer): boolean {
    const [host, toPort] = address.split(':')
    return this.destination(from, this.resolve(host) ?? host, Number(toPort)) === to
  }

  /** What a person types on one computer to reach the other. Null: it cannot dial the other. */
  addressFor(from: Computer, to: Computer): string | null {
    const address = from.site === to.site ? `${this.localHost(to)}:${port}` : this.publicAddress
    return this.leadsTo(from, address, to) ? address : null
  }
}
