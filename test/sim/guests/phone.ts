import { Badges } from '../../../src-main/app/guest/badges.ts'
import { Guest } from '../../../src-main/app/guest/guest.ts'
import type { GuestPorts } from '../../../src-main/app/guest/guest-storage.ts'
import type { MemberLimits } from '../../../src-main/app/membership/membership-options.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import { Contents } from '../../../src-main/storage/contents/contents.ts'
import { type Call, type Fault, LyingDisk, luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import type { Incarnation } from '../agenda.ts'
import type { Machine } from '../joining/machine.ts'
import type { JoiningWorld } from '../joining/world.ts'
import { virtualClock } from '../virtual-clock.ts'
import { Cable } from './cable.ts'

/** Snapshots replace the log within a run. */
export const limits: MemberLimits = {
  hourMs: 3_600_000,
  putOffMs: 200,
  saveMs: 1_000,
  segmentBytes: 64 * 1024,
  outboxGarbageBytes: 4_096,
  snapshots: { entries: 25, bytes: 1_000_000, trailingEntries: 5, trailingBytes: 1_000_000 },
  texts: null,
}

/** A few of the simulated photos fit. */
const fileBudget = { prefetchedBytesMax: 64, openedBytesMax: 32 }

/** A guest's storage, through all lives of its app. */
export class Phone {
  readonly #world: JoiningWorld
  readonly #host: Machine
  readonly name: string
  disk = new LyingDisk()
  incarnation: Incarnation = this.#newLife()
  /** Null while the app is closed, or starts. */
  guest: Guest | null = null
  id = ''
  cable: Cable | null = null
  /** Changes of its disk that still go well; then the app ends. */
  changesLeft = Number.POSITIVE_INFINITY
  isRevoked = false
  /** The browser has deleted its storage. */
  isEvicted = false
  /** Its host was put back, and its badges may still rest on what the host had said before. */
  isUnaware = false
  /** It has never caught up with its host, so the app still shows its setup screen. */
  isFirstSync = true
  crashes = 0
  moves = 0
  #badges = new Badges()

  constructor(world: JoiningWorld, host: Machine, name: string) {
    this.#world = world
    this.#host = host
    this.name = name
  }

  /** False: the host has not admitted it. */
  async pair(): Promise<boolean> {
    const { device } = this.#host
    if (device === null) return false
    const { selfId: hostId, identity } = await device.member()
    const created = await Guest.create(this.ports(), { hostId, clusterId: identity.clusterId })
    if (!created.ok) throw new Error(created.error.message)
    this.id = created.value.id
    this.#follow(created.value)
    return (await device.guests?.admit(this.id, this.name)) === true
  }

  start(): void {
    if (this.incarnation.isAlive || this.isEvicted) return
    const life = this.#newLife()
    this.incarnation = life
    this.#world.log(`${this.name} starts`)
    const refuse = (why: unknown) => this.#world.accuse('a guest starts', `${this.name}: ${why}`)
    Guest.open(this.ports()).then((opened) => {
      if (!life.isAlive) return
      if (opened.ok && opened.value !== null) this.#follow(opened.value)
      else refuse(opened.ok ? 'it is gone' : opened.error.message)
    }, refuse)
  }

  #follow(guest: Guest): void {
    this.guest = guest
    this.#badges.reset(guest)
  }

  /** As the app shows it: it is worked out again only after an event. */
  badge(id: string): string {
    return this.#badges.of(this.guest)[id] ?? 'synced'
  }

  /** The app is ended, or the power goes. */
  crash(isPower = this.#world.dice.chance(50)): void {
    if (!this.incarnation.isAlive) return
    this.#world.log(`${this.name} ${isPower ? 'has no power' : 'is killed'}`)
    this.crashes++
    this.incarnation.isAlive = false
    this.guest = null
    this.changesLeft = Number.POSITIVE_INFINITY
    this.disk.capacity = Number.POSITIVE_INFINITY
    const random = seededRandom(this.#world.dice.below(2 ** 31))
    if (isPower) this.disk = this.disk.crash(luck(random))
  }

  /** As for an update. */
  async close(): Promise<void> {
    const { guest, incarnation } = this
    if (guest === null) return
    this.#world.log(`${this.name} closes`)
    this.guest = null
    await guest.close()
    incarnation.isAlive = false
  }

  connect(): void {
    const { guest, incarnation } = this
    const { device, incarnation: hostLife } = this.#host
    if (guest === null || !device?.guests || hostLife === null || this.cable?.isUp) return
    this.#world.log(`${this.name} connects`)
    const cable = new Cable(this.#world, incarnation, hostLife)
    this.cable = cable
    cable.onHostSends = () => {
      if (this.isRevoked) this.#world.accuse('a revoked guest hears nothing', this.name)
    }
    cable.host.listener = device.guests.connect(this.id, cable.socketOf('host'))
    cable.phone.listener = guest.connect(cable.socketOf('phone'))
    const stopNews = device.subscribe(() => {
      if (!cable.isUp) stopNews()
      else if (!this.isRevoked) cable.tellPhone(() => guest.catchUp())
    }, ['applied', 'files'])
  }

  ports(): GuestPorts {
    const { disk, incarnation, name } = this
    const world = this.#world
    disk.fault = (call) => this.#slowly(incarnation, call)
    const print = (line: string): void => world.trace(`  ${name}: ${line}`)
    const nothing = (): void => undefined
    const badges = new Badges()
    this.#badges = badges
    const standing = () => this.guest && badges.reset(this.guest)
    const replaced = (): void => {
      standing()
      this.moves++
      world.log(`${name} has followed its host`)
    }
    return {
      disk,
      contents: new Contents({ disk, warn: print }),
      clock: virtualClock(world.schedule, incarnation, {
        driftPercent: 0,
        wallOffMs: world.wallOffMs(name),
      }),
      random: seededRandom(world.dice.below(2 ** 31)),
      log: { debug: nothing, info: print, warn: print, error: print },
      offload: noOffload,
      versionFloor: 0,
      limits,
      fileBudget,
      events: {
        notes: (ids) => badges.markChanged(ids),
        status: nothing,
        stepped: nothing,
        applied: nothing,
        files: nothing,
        standing,
        replaced,
        caughtUp: () => {
          this.isFirstSync = false
        },
      },
    }
  }

  #slowly(incarnation: Incarnation, { verb }: Call): Promise<Fault | null> {
    const { schedule, dice } = this.#world
    return new Promise((resolve) => {
      if (!incarnation.isAlive) return
      if (verb !== 'read' && verb !== 'list' && this.changesLeft-- <= 0) return this.crash()
      const us = verb.startsWith('sync')
        ? dice.below(8_000) + this.#world.extraFlushUs(this.name)
        : dice.below(200)
      schedule.after(1 + us, verb, incarnation, () => resolve(null))
    })
  }

  #newLife(): Incarnation {
    return { id: 0, isAlive: true, pausedUntil: 0, starvedUntil: 0, aheadMs: 0 }
  }
}
