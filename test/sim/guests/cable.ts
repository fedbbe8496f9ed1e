import type {
  MessageSocket,
  SocketListener,
} from '../../../src-main/features/guests/request-channel.ts'
import type { Incarnation } from '../agenda.ts'
import type { JoiningWorld } from '../joining/world.ts'

const delayUsMax = 30_000

interface End {
  readonly incarnation: Incarnation
  listener: SocketListener | null
  /** When the last message arrives here. */
  arrival: number
}

/** A WebSocket between a phone and its host. Messages arrive in order, or not at all. */
export class Cable {
  readonly #world: JoiningWorld
  readonly phone: End
  readonly host: End
  /** It loses every message, and neither end knows yet. */
  isSilent = false
  isClosed = false
  onHostSends: () => void = () => undefined

  constructor(world: JoiningWorld, phone: Incarnation, host: Incarnation) {
    this.#world = world
    this.phone = { incarnation: phone, listener: null, arrival: 0 }
    this.host = { incarnation: host, listener: null, arrival: 0 }
  }

  get isUp(): boolean {
    const areAlive = this.phone.incarnation.isAlive && this.host.incarnation.isAlive
    return areAlive && !this.isClosed && !this.isSilent
  }

  socketOf(side: 'phone' | 'host'): MessageSocket {
    const to = side === 'phone' ? this.host : this.phone
    return {
      send: (message) => {
        if (!this[side].incarnation.isAlive) return
        if (side === 'host') this.onHostSends()
        const bytes = message.slice()
        this.#carry(to, () => this.isSilent || to.listener?.receive(bytes))
      },
      close: () => this.close(),
    }
  }

  /** A text message of the host's, which keeps its place among the others. */
  tellPhone(deliver: () => void): void {
    if (this.isUp) this.#carry(this.phone, () => this.isSilent || deliver())
  }

  /** What is under way still arrives. */
  close(): void {
    if (this.isClosed) return
    this.isClosed = true
    for (const end of [this.phone, this.host]) this.#carry(end, () => end.listener?.close())
  }

  #carry(to: End, deliver: () => unknown): void {
    const { schedule, dice, wires } = this.#world
    const delayUs = 100 + dice.below(delayUsMax) + wires.extraDelayUs()
    to.arrival = Math.max(schedule.now + delayUs, to.arrival + 1)
    schedule.after(to.arrival - schedule.now, 'a message', to.incarnation, deliver)
  }
}
