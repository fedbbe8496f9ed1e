import type { Message } from '../../src-main/consensus/raft/message.ts'
import type { SnapshotReader } from '../../src-main/consensus/replica/ports.ts'
import type { Dice } from './editing/dice.ts'
import type { Links, Transport } from './links.ts'
import type { Profile } from './profile.ts'
import type { Schedule } from './schedule.ts'

/** The longest delay of a healed network. With more, no leader could be elected. */
const calmMsMax = 100

export interface NetworkOptions {
  readonly schedule: Schedule
  readonly dice: Dice
  readonly profile: Profile
  ids(): Iterable<number>
  /** Null: it does not take part. */
  station(id: number): Links | null
  /** A message is about to leave. */
  sent(from: number, message: Message): void
  injectsFaults(): boolean
}

/** A simulated network for bytes. Each direction between two members can lose, duplicate, delay and reorder messages, and be cut. */
export class Network implements Transport {
  readonly #options: NetworkOptions
  /** Ways that are cut, and whether nobody is told. */
  readonly #cut = new Map<string, boolean>()
  readonly #lastArrival = new Map<string, number>()
  readonly #lastDelay = new Map<string, number>()
  /** For stories: what becomes of a message on its way; null: it is lost. */
  censor: (message: Message) => Message | null = (message) => message

  constructor(options: NetworkOptions) {
    this.#options = options
  }

  cut(from: number, to: number, isSilent = false): void {
    this.#cut.set(`${from} ${to}`, isSilent)
  }

  heal(from: number, to: number): void {
    if (this.#cut.delete(`${from} ${to}`)) this.#connect(from, to)
  }

  healAll(): void {
    for (const direction of [...this.#cut.keys()]) {
      const [from = 0, to = 0] = direction.split(' ').map(Number)
      this.heal(from, to)
    }
  }

  /** A process takes part: it meets everybody that it can reach. */
  connectAll(station: Links): void {
    const localId = station.incarnation.id
    for (const id of this.#options.ids()) {
      if (id !== localId) station.greet(String(id))
      this.#connect(id, localId)
    }
  }

  #connect(from: number, to: number): void {
    const { station } = this.#options
    if (from !== to && station(to) !== null) station(from)?.greet(String(to))
  }

  isOpen(from: number, to: number): boolean {
    return !this.#cut.has(`${from} ${to}`)
  }

  send(station: Links, sent: Message): void {
    const { incarnation } = station
    if (!incarnation.isAlive) return
    const { dice, profile, schedule, injectsFaults } = this.#options
    this.#options.sent(incarnation.id, sent)
    const message = this.censor(sent)
    if (message === null) return
    const to = Number(message.to)
    if (!this.#isThere(station, to)) return
    if (injectsFaults() && dice.chance(profile.lossPercent)) return
    const copies = injectsFaults() && dice.chance(profile.duplicatePercent) ? 2 : 1
    const frame = station.frameOf(message)
    schedule.note(frame)
    for (let copy = 0; copy < copies; copy++) {
      const arrive = (): void => this.#deliver(station, to, frame)
      schedule.after(this.delay(incarnation.id, to), 'arrives', null, arrive)
    }
  }

  /** What is no message of raft comes once and in order over a way that is open. */
  put(station: Links, to: number, frame: Uint8Array): void {
    if (!station.incarnation.isAlive || !this.#isThere(station, to)) return
    this.#options.schedule.note(frame)
    const { id } = station.incarnation
    const wait = this.#inOrder(id, to, this.delay(id, to))
    this.#options.schedule.after(wait, 'arrives', null, () => this.#deliver(station, to, frame))
  }

  #isThere(station: Links, to: number): boolean {
    const { dice, schedule } = this.#options
    const { incarnation } = station
    if (this.isOpen(incarnation.id, to) && this.#options.station(to) !== null) return true
    const isSilent = this.#cut.get(`${incarnation.id} ${to}`) === true
    // Half of the broken ways are known to be broken.
    if (!isSilent && dice.chance(50)) {
      schedule.after(1, 'unreachable', incarnation, () => station.unreachable(String(to)))
    }
    return false
  }

  /** Its chunks are frames like all others. */
  sendSnapshot(
    station: Links,
    message: Message,
    stream: { readonly reader: SnapshotReader; settled(arrived: boolean): void },
  ): void {
    if (!station.incarnation.isAlive) return
    this.#options.sent(station.incarnation.id, message)
    station.stream(message, stream.reader, stream.settled)
  }

  delay(from: number, to: number): number {
    const { dice, profile, injectsFaults } = this.#options
    const max =
      1_000 * (injectsFaults() ? profile.delayMsMax : Math.min(profile.delayMsMax, calmMsMax))
    const drawn = 20 + dice.below(dice.chance(10) ? max : Math.ceil(max / 5))
    this.#lastDelay.set(`${from} ${to}`, drawn)
    return profile.isOrdered ? this.#inOrder(from, to, drawn) : drawn
  }

  /** One word is as slow as the last one was: what members measure jumps about. */
  roundTripMs(from: number, to: number): number | null {
    const [there, back] = [`${from} ${to}`, `${to} ${from}`].map((direction) =>
      this.#lastDelay.get(direction),
    )
    return there === undefined || back === undefined ? null : (there + back) / 1_000
  }

  #inOrder(from: number, to: number, drawn: number): number {
    const { schedule } = this.#options
    const direction = `${from} ${to}`
    const at = Math.max(schedule.now + drawn, (this.#lastArrival.get(direction) ?? 0) + 1)
    this.#lastArrival.set(direction, at)
    return at - schedule.now
  }

  #deliver(from: Links, to: number, frame: Uint8Array): void {
    const station = this.#options.station(to)
    if (station === null || !this.isOpen(from.incarnation.id, to)) return
    const { schedule } = this.#options
    const wait = station.incarnation.pausedUntil - schedule.now
    if (wait > 0) {
      schedule.after(wait, 'waited', null, () => this.#deliver(from, to, frame))
      return
    }
    const bye = station.receive(from, frame)
    if (bye === null || !this.isOpen(to, from.incarnation.id)) return
    const reject = (): void => from.onRejected(bye, station)
    schedule.after(this.delay(to, from.incarnation.id), 'refused', from.incarnation, reject)
  }
}
