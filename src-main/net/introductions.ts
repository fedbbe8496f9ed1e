import { type Address, formatAddress, masked } from './address.ts'
import { encodeFrame } from './frame.ts'
import { greet } from './greeting.ts'
import type { Bye, Hello } from './hello.ts'
import { judgeHello } from './hello-verdict.ts'
import { PeerLink } from './link.ts'
import type { Incoming } from './listener.ts'
import type { PeerNetworkOptions } from './network.ts'
import { dialUpgrade, memberProtocol } from './upgrade.ts'

export interface IntroductionHandlers {
  /** Whether any member is still offline. Checked after connecting, before we send our hello. */
  isSearching(): boolean
  /** The peer's hello was accepted and ours was sent. Call `link.listen` before returning. */
  onConnected(link: PeerLink, hello: Hello, isNewIncarnation: boolean): void
  onRejected(bye: Bye, link: PeerLink): void
}

/**
 * Exchanges and checks hellos on new connections. The dialling side sends first, so that an unknown client does not even learn
 * our id.
 */
export class Introductions {
  readonly #options: PeerNetworkOptions
  readonly #session: string
  readonly #handlers: IntroductionHandlers
  readonly #pending = new Set<PeerLink>()

  constructor(options: PeerNetworkOptions, session: string, handlers: IntroductionHandlers) {
    this.#options = options
    this.#session = session
    this.#handlers = handlers
  }

  /** Handles an incoming connection. */
  accept({ link, vouched }: Incoming): void {
    this.#pending.add(link)
    greet(link, this.#options.clock, {
      hello: (hello) => {
        this.#pending.delete(link)
        if (!this.#judge(link, hello)) return
        vouched()
        link.send(encodeFrame({ kind: 'hello', hello: this.#hello() }))
        this.#connect(link, hello)
      },
      failed: (reason) => {
        this.#pending.delete(link)
        this.#options.log.info(`net: ${masked(link.address)} was no member: ${reason}`)
      },
    })
  }

  /** Resolves to true if a member is at the address. */
  async dial(address: Address, ms: number): Promise<boolean> {
    const { channel, clock, log } = this.#options
    const dialled = await dialUpgrade(channel, clock, { address, protocol: memberProtocol, ms })
    if (!dialled.ok) {
      log.debug(`net: nobody at ${masked(formatAddress(address))}: ${dialled.error}`)
      return false
    }
    const link = new PeerLink({
      ...dialled.value,
      address: formatAddress(address),
      isDialled: true,
    })
    if (!this.#isMembers(link.proof.pin)) {
      link.terminate('its key is no member’s')
      return false
    }
    if (!this.#handlers.isSearching()) {
      link.terminate('nobody is missing any more')
      return true
    }
    return this.#introduce(link)
  }

  close(): void {
    for (const link of this.#pending) link.terminate('closing')
  }

  /** Checked before our hello, so that an unknown device at a member's old address does not learn our id. */
  #isMembers(pin: string): boolean {
    return this.#options.members().some((member) => member.removedAt === null && member.pin === pin)
  }

  #introduce(link: PeerLink): Promise<boolean> {
    const { clock, log } = this.#options
    this.#pending.add(link)
    link.send(encodeFrame({ kind: 'hello', hello: this.#hello() }))
    return new Promise((settle) => {
      greet(link, clock, {
        hello: (hello) => {
          this.#pending.delete(link)
          const isWelcome = this.#judge(link, hello)
          if (isWelcome) this.#connect(link, hello)
          settle(isWelcome)
        },
        failed: (reason, bye) => {
          this.#pending.delete(link)
          log.info(`net: not taken in at ${masked(link.address)}: ${reason}`)
          if (bye !== null) this.#handlers.onRejected(bye, link)
          link.terminate(reason)
          settle(false)
        },
      })
    })
  }

  #hello(): Hello {
    const { self, listener, members, clock } = this.#options
    return {
      cluster: self.clusterId,
      id: self.nodeId,
      name: self.name,
      version: self.version,
      boot: self.bootCounter,
      session: this.#session,
      lastIndex: this.#options.lastIndex(),
      wall: clock.wall(),
      isJoining: self.isJoining,
      addresses: listener.addresses,
      members: members(),
    }
  }

  /** False: the hello was refused, and the link was closed with the reason. */
  #judge(link: PeerLink, hello: Hello): boolean {
    const { self, members, log, events } = this.#options
    const verdict = judgeHello(hello, link.proof, {
      self: { ...self, boot: self.bootCounter, session: this.#session },
      members: members(),
      incarnations: this.#options.incarnations,
    })
    if (verdict.kind === 'welcome') return true
    const { bye } = verdict
    log.info(`net: refused ${hello.id} at ${masked(link.address)}: ${bye.reason}`)
    link.close(bye)
    const isOutdated = bye.reason === 'clone' || bye.reason === 'forgetful'
    // A copy of this device says nothing against the files of this device.
    if (isOutdated && hello.id !== self.nodeId) events.onFenced(hello.id)
    return false
  }

  #connect(link: PeerLink, hello: Hello): void {
    const { incarnations } = this.#options
    const before = incarnations.get(hello.id)
    const { boot, session } = hello
    incarnations.set(hello.id, { boot, session, acknowledged: before?.acknowledged ?? 0 })
    this.#handlers.onConnected(
      link,
      hello,
      before !== undefined && before.session !== hello.session,
    )
  }
}
