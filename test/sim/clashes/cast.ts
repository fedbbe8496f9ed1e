/** The devices of a story: how they begin, join and come to rest. */
import { Computer, Killed } from './computer.ts'
import { PhoneDesk } from './phone-desk.ts'
import type { ClashWorld } from './world.ts'

/** Longer than the mirror takes to notice and to write. */
const quietMs = 4_000
/** A device that has just returned may still name a leader that has stepped down. */
const leaderMs = 500
const restMsMax = 120_000
const pollMs = 500
const pairingMsMax = 30_000
const pairingsMax = 4

export class Cast {
  readonly world: ClashWorld
  readonly computers: Computer[] = []
  /** Those in the first one's group. Each other one is a group of its own. */
  readonly group: Computer[] = []
  readonly phones: PhoneDesk[] = []

  private constructor(world: ClashWorld) {
    this.world = world
  }

  static async begin(world: ClashWorld, count: number): Promise<Cast> {
    const cast = new Cast(world)
    while (world.machines.length < count) world.add()
    for (const machine of world.machines) {
      const computer = new Computer(world, machine)
      await computer.waitFor('the first start', () => world.mayPropose(machine))
      cast.computers.push(computer)
    }
    cast.group.push(cast.computers[0])
    return cast
  }

  get all(): Computer[] {
    return [...this.computers, ...this.phones]
  }

  async addPhone(): Promise<void> {
    this.phones.push(await PhoneDesk.add(this.world))
  }

  get strangers(): Computer[] {
    return this.computers.filter((computer) => !this.group.includes(computer))
  }

  /** After a kill, the person starts the device again, and pairs anew if it has not joined. */
  async join(joiner: Computer): Promise<void> {
    const { world } = this
    const [inviter] = this.group
    const hasJoined = async () => {
      const theirs = await world.memberOf(inviter.machine)
      const ours = await world.memberOf(joiner.machine)
      const isSame = ours?.identity.clusterId === theirs?.identity.clusterId
      return isSame && (await world.mayPropose(joiner.machine))
    }
    for (let pairings = 0; !(await hasJoined()); pairings++) {
      if (pairings === pairingsMax) throw new Error(`${joiner.name} does not join`)
      await this.rest(leaderMs)
      // A killed attempt leaves a device in the list that never comes. Until it is removed, canvases are attachments.
      const ids = this.group.map(({ device }) => device.id)
      for (const { id, removed } of (await inviter.device.status()).members)
        if (!removed && !ids.includes(id))
          await inviter.call('devices/remove', { id, successor: null })
      try {
        await joiner.done('pairing', world.pair(inviter.machine, joiner.machine))
        await joiner.waitFor('the join', hasJoined)
      } catch (error) {
        if (!(error instanceof Killed)) throw error
        await joiner.start()
        await world.until(hasJoined, pairingMsMax)
      }
    }
    joiner.machine.changesLeft = Number.POSITIVE_INFINITY
    this.group.push(joiner)
    await this.rest(0)
  }

  /** All meet. False: some log keeps growing, or something stays pending. */
  async rest(ms = quietMs): Promise<boolean> {
    const { world } = this
    const end = world.schedule.now + restMsMax * 1_000
    let last: string | null = null
    let since = 0
    world.meet()
    while (world.schedule.now < end) {
      const state = await this.#restingState()
      if (state !== last) since = world.schedule.now
      last = state
      if (state !== null && world.schedule.now - since >= ms * 1_000) return true
      await world.run(pollMs)
    }
    return false
  }

  /** Null: some device has work left. */
  async #restingState(): Promise<string | null> {
    const indices = new Set<number>()
    for (const computer of this.group) {
      const status = await computer.done('the status', computer.device.status())
      const { cluster, members, outbox } = status
      const voters = members.filter(({ removed, role }) => !removed && role === 'voter')
      const isBusy = cluster.leaderId === null || outbox.pending > 0 || !computer.isMirrored
      if (isBusy || voters.length !== this.group.length) return null
      indices.add(cluster.appliedIndex)
    }
    for (const phone of this.phones) {
      const { cluster, outbox } = await phone.done('the status', phone.device.status())
      if (outbox.pending > 0) return null
      indices.add(cluster.appliedIndex)
    }
    return indices.size === 1 ? [...indices].join() : null
  }
}
