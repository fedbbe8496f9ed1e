/**
 * An in-memory network in virtual time that replaces TLS over TCP. Everything above the secure channel is the real code, from the
 * upgrade to the last frame. Bytes arrive in order or not at all; a cut route holds them until it heals.
 */
import { createServer, type Server } from 'node:http'
import { Duplex } from 'node:stream'
import type { Credential } from '../../../src-main/network/identity/credential.ts'
import type {
  ChannelProof,
  Connected,
  SecureChannel,
} from '../../../src-main/network/transport/channel.ts'
import { unresolved } from '../../../src-main/network/transport/name-resolver.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Incarnation } from '../agenda.ts'
import type { Dice } from '../editing/dice.ts'
import type { Schedule } from '../schedule.ts'

/** Every device listens on the same port of an address of its own. */
export const port = 7_000
const delayUsMax = 3_000

export function addressOf(host: number): string {
  return `10.0.0.${host}`
}

interface Listening {
  readonly incarnation: Incarnation
  readonly server: Server
  readonly pin: string
  readonly proofs: WeakMap<Duplex, ChannelProof>
}

export class Wires {
  readonly #schedule: Schedule
  readonly #dice: Dice
  readonly #listening = new Map<string, Listening>()
  readonly #ends = new Set<End>()
  readonly #isolated = new Set<string>()
  readonly #held: (() => void)[] = []
  #connections = 0
  /** Hears of every process that says something. */
  onActivity: (incarnation: Incarnation) => void = () => undefined
  /** The IP address of a name. Null: it has none. */
  lookUp: (name: string) => string | null = () => null
  /** The host at which a dial ends. Null: it is dropped on the way. */
  route: (from: string, to: string, port: number) => string | null = (_from, to) => to
  /** Whether the route between two hosts is cut. Call `heal` after a change. */
  areApart: (one: string, other: string) => boolean = () => false
  /** How much longer than usual the next message takes. */
  extraDelayUs: () => number = () => 0

  constructor(schedule: Schedule, dice: Dice) {
    this.#schedule = schedule
    this.#dice = dice
  }

  /** The channel of one key in one process. */
  channel(incarnation: Incarnation, host: string, { pin }: Credential): SecureChannel {
    const proofs = new WeakMap<Duplex, ChannelProof>()
    return {
      createServer: (options) => {
        const server = createServer(options)
        return Object.assign(server, this.#port({ incarnation, server, pin, proofs }, host))
      },
      accepted: (socket) => {
        const proof = proofs.get(socket)
        return proof === undefined ? fail('it presented no certificate') : ok(proof)
      },
      resolve: async (name) => {
        const found = this.lookUp(name)
        return found === null ? fail(unresolved) : ok([found])
      },
      connect: (to, toPort, ms, onData) => {
        const routed = this.route(host, to, toPort)
        const connecting = this.#connect({ incarnation, host, pin }, routed, ms)
        if (onData === undefined) return connecting
        return connecting.then((connected) => {
          if (connected.ok) connected.value.socket.on('data', onData)
          return connected
        })
      },
    }
  }

  isolate(host: string): void {
    this.#isolated.add(host)
  }

  heal(): void {
    this.#isolated.clear()
    for (const deliver of this.#held.splice(0)) deliver()
  }

  /** A process is no more. The others are told by its system, unless that went with it. */
  died(incarnation: Incarnation, isNotified: boolean): void {
    for (const end of [...this.#ends]) {
      if (end.incarnation !== incarnation) continue
      this.#ends.delete(end)
      if (isNotified) this.carry(end, 'reset', () => end.other.destroy())
    }
  }

  /** To the other end of the same connection: in order, and after a moment. */
  carry(from: End, what: string, deliver: () => void): void {
    const { other } = from
    const delayUs = 50 + this.#dice.below(delayUsMax) + this.extraDelayUs()
    const at = Math.max(this.#schedule.now + delayUs, from.arrival + 1)
    from.arrival = at
    const arrive = (): void => {
      if (this.#isCut(from.host, other.host)) this.#held.push(arrive)
      else if (!other.destroyed && other.incarnation.isAlive) deliver()
    }
    this.#schedule.after(at - this.#schedule.now, what, other.incarnation, arrive)
  }

  #isCut(one: string, other: string): boolean {
    return this.#isolated.has(one) || this.#isolated.has(other) || this.areApart(one, other)
  }

  /** What a server does with a port. */
  #port(local: Listening, address: string): Pick<Server, 'listen' | 'address' | 'close'> {
    const listen = (_options: unknown, opened: () => void): Server => {
      const before = this.#listening.get(address)
      if (before?.incarnation.isAlive === true) throw new Error(`${address} is taken`)
      this.#listening.set(address, local)
      process.nextTick(opened)
      return local.server
    }
    const close = (closed?: () => void): Server => {
      if (this.#listening.get(address) === local) this.#listening.delete(address)
      if (closed !== undefined) process.nextTick(closed)
      return local.server
    }
    return { listen: listen as never, close, address: () => ({ address, family: 'IPv4', port }) }
  }

  #connect(
    local: { readonly incarnation: Incarnation; readonly host: string; readonly pin: string },
    to: string | null,
    ms: number,
  ): Promise<Outcome<Connected, string>> {
    return new Promise((settle) => {
      let isOver = false
      const end = (outcome: Outcome<Connected, string>): void => {
        isOver = true
        settle(outcome)
      }
      this.#schedule.after(1_000 * ms, 'gives up', local.incarnation, () =>
        end(fail('no answer in time')),
      )
      const knock = (): void => {
        if (isOver || to === null || this.#isCut(local.host, to)) return
        const there = this.#listening.get(to)
        if (there?.incarnation.isAlive !== true) return end(fail('ECONNREFUSED'))
        end(ok(this.#connected(local, there, to)))
      }
      this.#schedule.after(100 + this.#dice.below(delayUsMax), 'connects', local.incarnation, knock)
    })
  }

  #connected(
    local: { readonly incarnation: Incarnation; readonly host: string; readonly pin: string },
    there: Listening,
    to: string,
  ): Connected {
    const secret = ++this.#connections
    const exported = (_label: string, length: number): Uint8Array =>
      new Uint8Array(length).fill(secret)
    const near = new End(this, local.incarnation, local.host, secret)
    const far = new End(this, there.incarnation, to, secret)
    near.other = far
    far.other = near
    far.remoteAddress = local.host
    near.remoteAddress = to
    for (const each of [near, far]) {
      this.#ends.add(each)
      each.once('close', () => this.#ends.delete(each))
    }
    there.proofs.set(far, { pin: local.pin, exported })
    const accept = (): void => void there.server.emit('connection', far)
    this.#schedule.after(1, 'is connected', there.incarnation, accept)
    return { socket: near, proof: { pin: there.pin, exported } }
  }
}

/** One end of a connection, in one process. */
class End extends Duplex {
  readonly incarnation: Incarnation
  readonly host: string
  readonly remotePort: number
  remoteAddress = ''
  other: End = this
  /** When the last bytes of it arrive. */
  arrival = 0
  readonly #wires: Wires

  constructor(wires: Wires, incarnation: Incarnation, host: string, remotePort: number) {
    super({ allowHalfOpen: false })
    this.#wires = wires
    this.incarnation = incarnation
    this.host = host
    this.remotePort = remotePort
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    const bytes = Buffer.from(chunk)
    if (this.incarnation.isAlive) this.#wires.onActivity(this.incarnation)
    if (this.incarnation.isAlive) this.#wires.carry(this, 'arrives', () => this.other.push(bytes))
    done()
  }

  override _final(done: () => void): void {
    if (this.incarnation.isAlive) this.#wires.carry(this, 'ends', () => this.other.push(null))
    done()
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (this.incarnation.isAlive) this.#wires.carry(this, 'closes', () => this.other.destroy())
    done(error)
  }
}
