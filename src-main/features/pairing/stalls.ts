/** Tells the user when a pairing whose code is proven gets no connection. The pairing itself goes on. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { listOf } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { PairingMember } from './pairing-member.ts'

/** How long a pairing may be without a connection before that is shown. Longer than the slowest handshake. */
export const stallMs = 10_000
const pollMs = 1_000
/** Further addresses are only counted. */
const addressesShownMax = 6

/** What is in the way now; null if nothing is. */
type Obstacle = () => Message | null

export class Stalls {
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #shown = new Map<Obstacle, Message>()

  constructor(clock: Clock, changed: () => void) {
    this.#clock = clock
    this.#changed = changed
  }

  /** Of the pairing that stalled first; null if none has. */
  get current(): Message | null {
    return [...this.#shown.values()][0] ?? null
  }

  /** Shows an obstacle that lasts while `work` runs. Also returns the one that was shown at its end. */
  async watch<T>(
    work: Promise<T>,
    obstacle: Obstacle,
  ): Promise<{ result: T; stall: Message | null }> {
    let clearAt = this.#clock.now()
    const stopClock = this.#clock.every(pollMs, () => {
      const text = obstacle()
      if (text === null) clearAt = this.#clock.now()
      this.#show(obstacle, this.#clock.now() - clearAt >= stallMs ? text : null)
    })
    try {
      const result = await work
      return { result, stall: this.#shown.get(obstacle) ?? null }
    } finally {
      stopClock()
      this.#show(obstacle, null)
    }
  }

  #show(obstacle: Obstacle, text: Message | null): void {
    const before = this.current?.text
    if (text === null) this.#shown.delete(obstacle)
    else this.#shown.set(obstacle, text)
    if (this.current?.text !== before) this.#changed()
  }
}

/** On the host: why the joiner does not get the log. */
export function hostObstacle(member: PairingMember, id: DeviceId, name: string): Message | null {
  const { selfId, self, roster, replication, memberAddresses } = member
  if (roster.joinStageOf(id) !== 'silent') return null
  if (roster.isOnline(id) !== true) return noConnection(name, memberAddresses.of(id))
  const isUnreached = self.leaderId !== selfId && replication.row(id)?.online === false
  return isUnreached ? noLeader(name) : null
}

/** On the joiner: the same, for the membership that it is entering. */
export function joinerObstacle(member: PairingMember, host: string): Message | null {
  const { self, roster, network, memberAddresses } = member
  const others = roster.otherRecords()
  if (others.some(({ id }) => network.isOnline(id)))
    return self.leaderId === null ? noLeaderHere(host) : null
  const hostFirst = others.toSorted((a, b) => Number(b.name === host) - Number(a.name === host))
  return noConnection(
    host,
    hostFirst.flatMap(({ id }) => memberAddresses.of(id)),
  )
}

function noConnection(name: string, addresses: readonly string[]): Message {
  return message(
    'pairing.stalled',
    'The code was right, but there is no connection to {name}. Quire has tried {addresses}. Check the firewall or the forwarded port.',
    { name, addresses: listOf([...new Set(addresses)], addressesShownMax) },
  )
}

function noLeader(name: string): Message {
  return message(
    'pairing.stalled-leader',
    '{name} is connected to this device, but not to the leader, which has to send it your notes. Add it on a voting device.',
    { name },
  )
}

function noLeaderHere(host: string): Message {
  return message(
    'joining.stalled-leader',
    'This device is connected to the group of {host}, but not to its leader, which has to send the notes. Make {host} the leader.',
    { host },
  )
}
