/**
 * Four or five devices that meet in pairs, with and without their group. The documents, the exchange of parcels and the outbox are
 * the app's own; the log is one array, and committed entries pass between any two devices that meet.
 */

import { unsealedOf } from '../../../src-main/logic/edits/queue.ts'
import { isTombstoned } from '../../../src-main/logic/replicated/members/table.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { Dice } from '../editing/dice.ts'
import { wallClockFrom } from '../wall-clock.ts'
import { Device, type Surroundings } from './device.ts'
import { GroupLog } from './group-log.ts'
import { People, plansId, shoppingId, shoppingList } from './people.ts'
import { Promises } from './promises.ts'
import { PurgeWatch } from './purge-watch.ts'
import { faultsOf } from './verdict.ts'
import { diaryId, Writer } from './writer.ts'

export interface CarryingOutcome {
  readonly counts: Record<string, number>
  readonly faults: readonly string[]
}

const turn = () => new Promise((resume) => setImmediate(resume))

export class CarryingWorld {
  readonly trace: ((line: string) => void) | null
  readonly #dice: Dice
  readonly #climate
  readonly log: GroupLog
  readonly #promises = new Promises()
  readonly #purges = new PurgeWatch()
  readonly #writer: Writer
  readonly #people: People
  readonly #devices = new Map<string, Device>()
  readonly #ids: string[]
  readonly #nonCarriers = new Set<string>()
  /** How far each device's own log knows the commit index after a crash. */
  readonly #known = new Map<string, number>()
  readonly #backups = new Map<string, { disk: LyingDisk; known: number }>()
  /** Devices with the same place are linked. Those at place 0 have a leader. */
  readonly #places = new Map<string, number>()
  /** Proposals on their way. Some lie in a sleeping leader's log for a long time. */
  #mail: { entry: Uint8Array; due: number }[] = []
  readonly #faults: string[] = []
  readonly #counts = { crashes: 0, destroyed: 0, removed: 0, restored: 0, snapshots: 0 }
  #step = 0
  #isCalm = false
  readonly #surroundings: Surroundings

  constructor(seed: number, trace: ((line: string) => void) | null = null, hasPauses = false) {
    this.trace = trace
    const dice = new Dice(seed)
    const upTo = (bound: number) => (dice.chance(50) ? dice.below(bound) : 0)
    this.#dice = dice
    this.log = new GroupLog()
    this.#ids = Array.from({ length: 4 + dice.below(2) }, (_, at) => String(1001 + at))
    if (dice.chance(30)) this.#nonCarriers.add(dice.pick(this.#ids))
    // In percent of the steps or messages; `power` in percent of the disk's calls.
    this.#climate = {
      loss: upTo(25),
      late: upTo(30),
      crash: upTo(4),
      power: upTo(3),
      snapshot: upTo(40),
      destroy: upTo(3),
      restore: dice.chance(15) ? 2 : 0,
      move: 2 + dice.below(8),
      hasRivals: dice.chance(40),
      purge: upTo(4),
      paste: dice.chance(3) ? 3 : 0,
      steps: 60 + dice.below(140),
      people: upTo(100),
    }
    const wall = wallClockFrom(Date.UTC(2026, 11, 1), hasPauses)
    this.#writer = new Writer(dice, this.#promises, this.#climate, wall)
    this.#people = new People(dice)
    this.#surroundings = {
      log: this.log,
      wall,
      online: (id) => this.#linkedTo(id).map((each) => each.id),
      request: (from) => (to, name, body) => this.#request(from, to, name, body),
      propose: (entry) => this.#propose(entry),
      failed: (error) => this.#faults.push(`failed: ${(error as Error).stack ?? error}`),
    }
  }

  async run(): Promise<CarryingOutcome> {
    this.trace?.(JSON.stringify({ ...this.#climate, nonCarriers: [...this.#nonCarriers] }))
    for (const id of this.#ids) this.log.append({ added: [id], removed: [] })
    for (const id of this.#ids) await this.#start(id, new LyingDisk(), this.log.length)
    const [first] = this.#devices.values()
    this.#writer.create(first, diaryId, 'Log\n')
    this.#writer.create(first)
    this.#writer.create(first, plansId, this.#people.plans)
    this.#writer.create(first, shoppingId, shoppingList)
    await this.#calm(() => 0)
    for (let left = this.#climate.steps; left > 0; left--) await this.#troubledStep()
    await this.#checkPairs()
    await this.#calm(() => 0)
    return this.#outcome()
  }

  async #troubledStep(): Promise<void> {
    const dice = this.#dice
    const climate = this.#climate
    const device = dice.pick([...this.#devices.values()])
    const { id } = device
    if (dice.chance(climate.move * 3)) this.#move(id, dice.pick([0, 1, 1, 2, 2, 3]))
    const isMember = !isTombstoned(device.state.members, id)
    for (let burst = isMember ? dice.below(3) : 0; burst > 0; burst--) this.#writer.act(device)
    if (isMember && !this.#writer.restored.has(id) && dice.chance(climate.people))
      this.#people.act(device)
    if (dice.chance(climate.crash)) await this.#crash(device)
    else if (dice.chance(climate.destroy)) this.#lose(device)
    else if (dice.chance(climate.restore * 5)) await this.#backUpOrRestore(device)
    await this.#pass(100 + dice.below(700))
  }

  /** Time passes for all. */
  async #pass(ms: number): Promise<void> {
    const dice = this.#dice
    const climate = this.#climate
    this.#step++
    for (const device of this.#devices.values()) device.tick(ms)
    await turn()
    const due = this.#mail.filter(({ due }) => due <= this.#step || this.#isCalm)
    this.#mail = this.#mail.filter((each) => !due.includes(each))
    for (const { entry } of due) this.log.append(entry)
    for (const device of [...this.#devices.values()]) {
      this.#purges.look(device, this.log)
      if (device.isCut) await this.#crash(device)
      else this.#teach(device, !this.#isCalm && dice.chance(climate.snapshot))
    }
    await turn()
    for (const device of this.#devices.values()) this.#look(device)
  }

  #teach(device: Device, bySnapshot: boolean): void {
    const others = this.#linkedTo(device.id).map(({ applied }) => applied)
    const index = device.hasLeader ? this.log.length : Math.max(0, ...others)
    if (index <= device.applied || (!this.#isCalm && this.#dice.chance(25))) return
    if (bySnapshot && index > device.applied + 3) {
      this.#counts.snapshots++
      this.#known.set(device.id, index)
      this.trace?.(`${device.id} installs ${index}`)
      return device.install(index)
    }
    const upTo = this.#isCalm ? index : Math.min(index, device.applied + 1 + this.#dice.below(20))
    device.learn(upTo)
    if (this.#dice.chance(50)) this.#known.set(device.id, upTo)
  }

  #look(device: Device): void {
    if (device.isCut) return
    const members = this.#ids.filter((id) => this.#isMember(id))
    if (this.#isMember(device.id)) this.#promises.readBadges(device, members)
    this.#faults.push(...this.#people.faultsOn(device))
    for (const [id, shown] of device.screens) {
      const text = device.textOf(id)
      if (text === null) device.close(id)
      else if (text !== shown) this.#faults.push(`the window of ${device.id} differs in ${id}`)
    }
    if (this.trace === null) return
    for (const { noteId, text, pending } of device.documents.withPending()) {
      const names = (commands) =>
        commands.map(({ client, seq, kind }) => `${client}/${seq}${kind.slice(4)}`)
      const parcels = names(pending.carried?.parcels.map(({ command }) => command) ?? [])
      const line = `${device.id} ${noteId.slice(0, 4)}@${pending.base} [${parcels}] [${names(unsealedOf(pending))}] ${JSON.stringify(text.replaceAll('....', ''))}`
      this.trace(line)
    }
  }

  #isMember(id: string): boolean {
    return this.#devices.has(id) && !isTombstoned(this.log.state.members, id)
  }

  #linkedTo(id: string): Device[] {
    const place = this.#places.get(id)
    return [...this.#devices.values()].filter(
      (each) => each.id !== id && !each.isCut && this.#places.get(each.id) === place,
    )
  }

  #move(id: string, place: number): void {
    if (this.#places.get(id) === place) return
    this.trace?.(`${id} moves to ${place}`)
    this.#places.set(id, place)
    this.#reconnect(id)
  }

  #reconnect(id: string): void {
    const device = this.#devices.get(id)
    device?.setHasLeader(this.#places.get(id) === 0 && this.#isMember(id))
    for (const other of this.#devices.values()) {
      other.carrier?.onConnectionChange(id)
      device?.carrier?.onConnectionChange(other.id)
    }
  }

  #propose(entry: Uint8Array): void {
    const dice = this.#dice
    const { loss, late } = this.#climate
    if (!this.#isCalm && dice.chance(loss)) return
    this.#mail.push({ entry, due: this.#step + (dice.chance(late) ? dice.below(60) : 0) })
  }

  async #request(from: string, to: string, name: string, body: unknown) {
    const sender = this.#devices.get(from)
    const isLost = () => !this.#isCalm && this.#dice.chance(this.#climate.loss)
    for (let turns = this.#dice.below(20); turns > 0; turns--) await null
    const peer = this.#linkedTo(from).find(({ id }) => id === to)
    if (peer === undefined || sender?.isCut !== false || isLost())
      return fail({ kind: 'unreachable' })
    const isRemoved = isTombstoned(peer.state.members, from)
    const reply = await peer.answer(from, name, body)
    if (isRemoved && reply.ok) this.#faults.push(`${to} took ${name} from the removed ${from}`)
    return peer.isCut || peer.isStopped || isLost() ? fail({ kind: 'unreachable' }) : reply
  }

  async #start(id: string, disk: LyingDisk, known: number): Promise<void> {
    const options = { known, carries: !this.#nonCarriers.has(id) }
    const device = await Device.start(id, disk, this.#surroundings, options)
    disk.fault = async () => {
      for (let turns = this.#dice.below(10); turns > 0; turns--) await null
      device.isCut ||= !this.#isCalm && this.#dice.chance(this.#climate.power)
      return device.isCut ? { kind: 'cut' } : null
    }
    this.#known.set(id, known)
    this.#devices.set(id, device)
    this.#reconnect(id)
  }

  async #crash(device: Device): Promise<void> {
    this.trace?.(`${device.id} crashes`)
    this.#counts.crashes++
    device.stop()
    device.isCut = true
    const disk = device.disk.crash(() => this.#dice.chance(50))
    await this.#start(device.id, disk, this.#known.get(device.id) ?? 0)
  }

  /** Destroyed, removed, or both. A device that was only removed goes on until it hears of it. */
  #lose(device: Device): void {
    const { id } = device
    if (!this.#isMember(id) || this.#ids.filter((each) => this.#isMember(each)).length <= 2) return
    const [isDestroyed, isRemoved] = this.#dice.pick([
      [true, true],
      [true, false],
      [false, true],
    ])
    this.trace?.(`${id} is${isDestroyed ? ' destroyed' : ''}${isRemoved ? ' removed' : ''}`)
    if (isRemoved) this.log.append({ added: [], removed: [id] })
    if (isDestroyed) {
      device.stop()
      this.#devices.delete(id)
    }
    this.#counts.removed += Number(isRemoved)
    this.#counts.destroyed += Number(isDestroyed)
    this.#reconnect(id)
  }

  /** The restored folder has nothing pending, and uses seqs again that others may hold parcels of. */
  async #backUpOrRestore(device: Device): Promise<void> {
    const { id } = device
    const backup = this.#backups.get(id)
    if (backup === undefined)
      return void this.#backups.set(id, { disk: new LyingDisk(), known: device.applied })
    if (this.#dice.chance(60)) return
    this.trace?.(`${id} is restored to ${backup.known}`)
    this.#counts.restored++
    this.#backups.delete(id)
    device.stop()
    device.isCut = true
    this.#promises.release(id)
    this.#writer.restored.add(id)
    await this.#start(id, backup.disk, backup.known)
  }

  /** No faults, until nothing is pending at the places that have a leader, or for `rounds`. */
  async #calm(placeOf: (id: string) => number, rounds = 3_000): Promise<void> {
    this.#isCalm = true
    for (const id of this.#devices.keys()) this.#move(id, this.#isMember(id) ? placeOf(id) : -1)
    const isQuiet = ({ id, applied, proposer }: Device) =>
      !this.#isMember(id) || (applied === this.log.length && proposer.sizes.commands === 0)
    for (let round = 0; round < rounds; round++) {
      await this.#pass(500)
      if (this.#mail.length === 0 && [...this.#devices.values()].every(isQuiet)) break
    }
    this.#isCalm = false
  }

  /** Two devices that are alone long enough show the same text [G11]. */
  async #checkPairs(): Promise<void> {
    const able = this.#ids.filter((id) => this.#isMember(id) && !this.#nonCarriers.has(id))
    if (able.length < 2) return
    const pair = able.splice(this.#dice.below(able.length), 1).concat(this.#dice.pick(able))
    await this.#calm((id) => (pair.includes(id) ? 1 : Number(id)), 24)
    const [one, other] = pair.map((id) => this.#devices.get(id) as Device)
    for (const id of new Set([...one.noteIds, ...other.noteIds])) {
      const isPurging = [one, other].some(({ documents }) =>
        documents.pending(id)?.pending.commands.some(({ kind }) => kind === 'note.purge'),
      )
      const texts = [one, other].map((device) => device.textOf(id) ?? '')
      if (isPurging || texts[0] === texts[1]) continue
      this.#faults.push(`${pair} differ in ${id}: ${JSON.stringify(texts)}`)
    }
  }

  #outcome(): CarryingOutcome {
    const { log } = this
    for (const id of this.#ids) if (!this.#isMember(id)) this.#promises.release(id)
    for (const { id, proposer } of this.#devices.values()) {
      if (this.#isMember(id) && proposer.sizes.commands > 0) this.#faults.push(`${id} is stuck`)
    }
    this.#faults.push(...this.#purges.faultsOf(log))
    const { facts, carried } = this.#promises
    const mayConflict = this.#climate.hasRivals
    for (const { index, command } of this.trace === null ? [] : log.commands) {
      this.trace?.(`${index} ${JSON.stringify(command).replaceAll('....', '')}`)
    }
    const aliased = log.commands.filter(({ command }) => !this.#ids.includes(command.client)).length
    this.#faults.push(...this.#people.faultsIn(log.state))
    const counts = {
      ...this.#counts,
      ...this.#people.counts,
      facts: facts.length,
      carried,
      aliased,
      entries: log.length,
    }
    const faults = [...new Set([...this.#faults, ...faultsOf(log, facts, mayConflict)])]
    return { counts: { ...counts, conflicted: log.conflicted.size }, faults }
  }
}
