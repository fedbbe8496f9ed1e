import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { RepeatedLines } from '../../consensus/replica/repeated-lines.ts'
import { formatAddress, maskAddress } from './address.ts'
import type { Address } from './address-syntax.ts'
import type { DialResult } from './dialer.ts'
import { encodeFrame } from './frame.ts'
import type { Bye, Hello } from './hello.ts'
import { type HelloVerdict, incarnationAfter, judgeHello } from './hello-verdict.ts'
import { helloMs } from './limits.ts'
import { brokenReason, PeerLink } from './link.ts'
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

/** Why a link ended without a hello. `bye` is the peer's, if it sent one. */
interface NoHello {
  readonly reason: string
  readonly bye: Bye | null
}

/**
 * Exchanges and checks hellos on new connections. The dialing side sends first, so that an unknown client does not even learn
 * our id.
 */
export class Introductions {
  readonly #options: PeerNetworkOptions
  readonly #session: string
  readonly #handlers: IntroductionHandlers
  readonly #pending = new Set<PeerLink>()
  /** How dialing has failed since the last link opened. */
  readonly #failures = new RepeatedLines()

  constructor(options: PeerNetworkOptions, session: string, handlers: IntroductionHandlers) {
    this.#options = options
    this.#session = session
    this.#handlers = handlers
  }

  /** Handles an incoming connection. */
  accept({ link, vouched }: Incoming): void {
    this.#awaitHello(link, (hello) => {
      if (!hello.ok) {
        const { log, events } = this.#options
        const { reason } = hello.error
        log.info(`net: the handshake with ${maskAddress(link.address)} failed: ${reason}`)
        if (reason === brokenReason) events.onHungUp?.(link.proof.pin)
        return
      }
      if (this.#judge(link, hello.value) !== 'welcome') return
      vouched()
      this.#sendHello(link)
      this.#connect(link, hello.value)
    })
  }

  /** Whether a member is at the address. */
  async dial(address: Address, ms: number): Promise<DialResult> {
    const { channel, clock, log } = this.#options
    const text = formatAddress(address)
    const dialed = await dialUpgrade(channel, clock, { address, protocol: memberProtocol, ms })
    if (!dialed.ok) {
      const line = `net: cannot connect to ${maskAddress(text)}: ${dialed.error}`
      if (this.#failures.isNew(line)) log.debug(line)
      return 'failed'
    }
    const link = new PeerLink({ ...dialed.value, address: text, isDialed: true })
    if (!this.#isMemberKey(link.proof.pin)) {
      link.terminate('its key does not belong to a member')
      return 'failed'
    }
    if (!this.#handlers.isSearching()) {
      link.terminate('no longer searching for members')
      return 'connected'
    }
    return this.#introduce(link)
  }

  close(): void {
    for (const link of this.#pending) link.terminate('closing')
  }

  /** Checked before our hello, so that an unknown device at a member's old address does not learn our id. */
  #isMemberKey(pin: string): boolean {
    const { members, isShutOut } = this.#options
    return members().some(
      (member) => member.removedAt === null && member.pin === pin && !isShutOut?.(member.id),
    )
  }

  #introduce(link: PeerLink): Promise<DialResult> {
    this.#sendHello(link)
    return new Promise((settle) => {
      this.#awaitHello(link, (hello) => {
        if (hello.ok) {
          const verdict = this.#judge(link, hello.value)
          if (verdict !== 'welcome') return settle(verdict === 'too-old' ? verdict : 'failed')
          this.#connect(link, hello.value)
          return settle('connected')
        }
        const { reason, bye } = hello.error
        const line = `net: not accepted by ${maskAddress(link.address)}: ${reason}`
        if (this.#failures.isNew(line)) this.#options.log.info(line)
        if (bye !== null) this.#handlers.onRejected(bye, link)
        link.terminate(reason)
        settle('failed')
      })
    })
  }

  /**
   * Waits for the first frame, which must be a hello. Calls `done` once, and synchronously: a promise would let the next frames
   * arrive before the link's new owner listens.
   */
  #awaitHello(link: PeerLink, done: (hello: Outcome<Hello, NoHello>) => void): void {
    this.#pending.add(link)
    const stopClock = this.#options.clock.after(helloMs, () =>
      link.terminate('the handshake timed out'),
    )
    const end = (hello: Outcome<Hello, NoHello>): void => {
      if (!this.#pending.delete(link)) return
      stopClock()
      done(hello)
    }
    link.listen({
      onActivity: () => undefined,
      closed: (reason) => end(fail({ reason, bye: null })),
      frame: (frame) => {
        if (frame.kind === 'hello') end(ok(frame.hello))
        else if (frame.kind === 'bye') end(fail({ reason: frame.bye.reason, bye: frame.bye }))
        else if (this.#pending.has(link)) link.reject(`a ${frame.kind} before a hello`)
      },
    })
  }

  #sendHello(link: PeerLink): void {
    const { self, listener, members, clock } = this.#options
    const hello: Hello = {
      cluster: self.clusterId,
      id: self.nodeId,
      name: self.name,
      version: self.version,
      boot: self.bootCounter,
      session: this.#session,
      lastIndex: this.#options.lastIndex(),
      term: this.#options.term() || null,
      wall: clock.wall(),
      isJoining: self.isJoining,
      addresses: listener.advertised,
      publicAddress: listener.publicAddress,
      members: members(),
    }
    link.send(encodeFrame({ kind: 'hello', hello }))
  }

  /** Closes the link of a refused hello, with the reason. */
  #judge(link: PeerLink, hello: Hello): HelloVerdict['kind'] {
    const { self, members, log, events } = this.#options
    const verdict = judgeHello(hello, link.proof, {
      self: { ...self, boot: self.bootCounter, session: this.#session },
      members: members(),
      incarnations: this.#options.incarnations,
      isShutOut: this.#options.isShutOut,
    })
    if (verdict.kind === 'welcome') return verdict.kind
    const { kind, bye } = verdict
    link.close(bye)
    if (kind === 'too-old') {
      const line = `net: refused ${hello.id} until it is updated: it runs ${JSON.stringify(hello.version)}`
      if (this.#failures.isNew(line)) log.info(line)
      events.onTooOld?.(hello.id, hello)
      return kind
    }
    log.info(`net: refused ${hello.id} at ${maskAddress(link.address)}: ${bye.reason}`)
    const isOutdated = bye.reason === 'clone' || bye.reason === 'forgetful'
    // A copy of this device says nothing against the files of this device.
    const isMember = members().some(({ id, removedAt }) => id === hello.id && removedAt === null)
    if (isOutdated && isMember && hello.id !== self.nodeId) events.onFenced(hello.id)
    return kind
  }

  #connect(link: PeerLink, hello: Hello): void {
    const { incarnations } = this.#options
    const before = incarnations.get(hello.id)
    this.#failures.forget()
    incarnations.set(hello.id, incarnationAfter(hello, before))
    const isRestarted = before !== undefined && before.session !== hello.session
    this.#handlers.onConnected(link, hello, isRestarted)
  }
}
