/**
 * A world of whole devices that pair: the app's own installs with their files, codes and network code, on simulated disks, clocks
 * and wires. They are driven only through calls that a window can make.
 */
import {
  checkedClock,
  type DeviceOptions,
  openLocked,
} from '../../../src-main/app/device/open-device.ts'
import type { DataDisk } from '../../../src-main/app/encryption/encrypted-folder.ts'
import type { Log } from '../../../src-main/consensus/replica/ports.ts'
import { acquireOwnership } from '../../../src-main/storage/host/ownership.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Call, Fault } from '../../support/lying-disk.ts'
import { luck } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import type { Incarnation } from '../agenda.ts'
import { Dice } from '../editing/dice.ts'
import { Schedule } from '../schedule.ts'
import { virtualClock } from '../virtual-clock.ts'
import { Machine, type Word } from './machine.ts'
import { Share } from './share.ts'
import { addressOf, port, Wires } from './wires.ts'

const usPerMs = 1_000
/** Not what is there when a step begins: the one before it may still be under way. */
const realSetTimeout = globalThis.setTimeout
const reading: ReadonlySet<string> = new Set(['read', 'list'])

function newIncarnation({ number: id }: Machine): Incarnation {
  return { id, isAlive: true, pausedUntil: 0, starvedUntil: 0, aheadMs: 0 }
}

export function plainData({ disk }: Machine): DataDisk {
  return { disk, stored: disk, keys: null, storedName: (file) => file }
}

export class JoiningWorld {
  readonly dice: Dice
  readonly schedule = new Schedule()
  readonly wires: Wires
  readonly machines: Machine[] = []
  readonly words: Word[] = []
  readonly violations: string[] = []
  /** More options for each start of a device. */
  optionsOf: (machine: Machine) => Partial<DeviceOptions> = () => ({})
  /** Opens the machine's folder at each start. Null: it is plain. */
  openData: ((machine: Machine) => Promise<DataDisk>) | null = null
  /** Gives a copy of a disk on which the words can be read. Null: all disks are plain. */
  decrypted: ((disk: Machine['disk']) => Promise<Machine['disk']>) | null = null
  /** How much longer than usual the next flush of the named machine or phone takes. */
  extraFlushUs: (name: string) => number = () => 0
  /** How far the date of the named machine or phone is off. */
  wallOffMs: (name: string) => number = () => 0
  injectsFaults = true
  crashes = 0
  cuts = 0
  /** Something was lost that a group may need: then a person may have to recover. */
  isMaimed = false
  readonly #log: ((line: string) => void) | undefined
  #written = 0
  /** The first machine that lost its copy of a word. */
  readonly #lostWith = new Map<Word, Machine>()
  /** Processes whose directory another one has taken over. */
  readonly #replaced = new Set<Incarnation>()
  /** The last computer that opened a directory of another one. */
  #elsewhere = 100

  constructor(seed: number, log?: (line: string) => void) {
    this.dice = new Dice(seed)
    this.wires = new Wires(this.schedule, this.dice)
    this.wires.onActivity = (incarnation) => {
      if (this.#replaced.has(incarnation))
        this.accuse('who was replaced is silent', `device ${incarnation.id}`)
    }
    this.#log = log
  }

  accuse(rule: string, what: string): void {
    this.violations.push(`${rule}: ${what}`)
    this.log(`VIOLATION ${rule}: ${what}`)
  }

  log(line: string): void {
    this.schedule.note(line)
    this.#log?.(`${(this.schedule.now / 1_000_000).toFixed(3)} ${line}`)
  }

  /** For the trace alone: it does not count towards the run's hash. */
  trace(line: string): void {
    this.#log?.(line)
  }

  /** Machines that a person still has. */
  get remaining(): readonly Machine[] {
    return this.machines.filter(({ isLost }) => !isLost)
  }

  // ---- processes ---------------------------------------------------------------------------------------------------

  add(disk?: Machine['disk'], isOnShare = false): Machine {
    const machine = new Machine(this.machines.length + 1, disk)
    if (isOnShare) machine.share = new Share()
    this.machines.push(machine)
    this.start(machine)
    return machine
  }

  start(machine: Machine): void {
    if (machine.isLost || machine.incarnation?.isAlive === true) return
    machine.incarnation = newIncarnation(machine)
    this.log(`${machine.name} starts`)
    this.#begin(machine, machine.incarnation, machine.host)
  }

  /** Another process opens the same directory, on another computer. The one that works there may be stopped for a while. */
  startBeside(
    machine: Machine,
    pausedMs = this.dice.pick([0, 3_000, 9_000, 15_000, 60_000]),
  ): void {
    const { incarnation, share, name } = machine
    if (share === null || incarnation?.isAlive !== true) return
    this.log(`${name} is stopped for ${pausedMs} ms, and its directory opened elsewhere`)
    incarnation.pausedUntil = Math.max(
      incarnation.pausedUntil,
      this.schedule.now + pausedMs * usPerMs,
    )
    this.#begin(machine, newIncarnation(machine), addressOf(++this.#elsewhere))
  }

  #begin(machine: Machine, incarnation: Incarnation, host: string): void {
    const open = async (): Promise<void> => {
      await this.#open(machine, incarnation, host).catch((error: unknown) => {
        if (incarnation.isAlive) this.accuse('a start does not throw', `${machine.name}: ${error}`)
      })
    }
    this.schedule.after(1, 'begins', incarnation, () => void open())
  }

  /** Null: another process works on the directory. */
  async #acquireOwnership(
    machine: Machine,
    share: Share,
    clock: Clock,
    incarnation: Incarnation,
  ): Promise<(() => void) | null> {
    const ends = (): void => {
      this.log(`${machine.name} finds that another process has taken over, and ends`)
      incarnation.isAlive = false
      this.wires.died(incarnation, true)
    }
    const owned = await acquireOwnership(share.seenBy(machine, clock), ends)
    return owned.ok ? owned.value.check : null
  }

  async #open(machine: Machine, incarnation: Incarnation, host: string): Promise<void> {
    const { name } = machine
    const wrongness = { driftPercent: 0, wallOffMs: this.wallOffMs(name) }
    const clock = virtualClock(this.schedule, incarnation, wrongness)
    const { share } = machine
    const check =
      share === null
        ? () => undefined
        : await this.#acquireOwnership(machine, share, clock, incarnation)
    if (!incarnation.isAlive || machine.isLost) return
    if (check === null) {
      incarnation.isAlive = false
      return this.log(`the directory of ${name} is in use`)
    }
    if (machine.incarnation !== incarnation) {
      if (machine.incarnation !== null) this.#replaced.add(machine.incarnation)
      // It may have been passed over while it still waited for the directory.
      this.#replaced.delete(incarnation)
      this.log(`${name} goes on in another process`)
      Object.assign(machine, { incarnation, host, device: null })
    }
    const { disk } = machine
    disk.fault = (call) => {
      if (!reading.has(call.verb)) check()
      return this.#disk(machine, incarnation, call)
    }
    const print = (line: string): void => this.trace(`  ${name}: ${line}`)
    const log: Log = { debug: () => undefined, info: print, warn: print, error: print }
    const opened = await openLocked({
      options: {
        dataDir: name,
        defaultName: name,
        listen: { host, port },
        discovery: false,
        clock: checkedClock(clock, { check }),
        random: seededRandom(this.dice.below(2 ** 31)),
        channel: (credential) => this.wires.channel(incarnation, host, credential),
        ...this.optionsOf(machine),
      },
      data: this.openData === null ? plainData(machine) : await this.openData(machine),
      log,
      release: async () => undefined,
    })
    if (!incarnation.isAlive) return
    if (machine.incarnation !== incarnation) return
    if (opened.ok) machine.device = opened.value
    else this.accuse('a sound directory opens', `${name}: ${opened.error.message}`)
  }

  #disk(machine: Machine, incarnation: Incarnation, { verb }: Call): Promise<Fault | null> {
    return new Promise((resolve) => {
      if (!incarnation.isAlive) return
      const isChange = machine.incarnation === incarnation && !reading.has(verb)
      if (isChange && machine.changesLeft-- <= 0) return this.crash(machine)
      const us = verb.startsWith('sync')
        ? this.dice.below(4_000) + this.extraFlushUs(machine.name)
        : this.dice.below(100)
      this.schedule.after(1 + us, verb, incarnation, () => resolve(null))
    })
  }

  /** The process is killed, or the power goes; it starts again after a while. */
  crash(machine: Machine, restartMs = 10 + this.dice.below(this.dice.pick([100, 3_000, 90_000]))) {
    const { incarnation } = machine
    if (incarnation?.isAlive !== true) return
    const isPower = this.dice.chance(50)
    this.log(`${machine.name} ${isPower ? 'has no power' : 'is killed'}`)
    this.crashes++
    this.end(machine, isPower)
    void this.#checkHasNoVote(machine)
    if (restartMs === Number.POSITIVE_INFINITY) return
    this.schedule.after(restartMs * usPerMs, 'restart', null, () => this.start(machine))
  }

  /** A joiner that has not taken over is no voter anywhere. Not so its copy, whose original may have gone on. */
  async #checkHasNoVote({ disk, name }: Machine): Promise<void> {
    const identity = String(disk.files().get('joining/identity/identity.json') ?? '')
    if (identity === '' || this.isMaimed) return
    const { now } = this.schedule
    for (const { device } of this.remaining) {
      const members = (await device?.status())?.members.filter(({ removed }) => !removed) ?? []
      const votes = members.some(({ id, role }) => role === 'voter' && identity.includes(`"${id}"`))
      if (votes && this.schedule.now === now) this.accuse('who votes has taken over', name)
    }
  }

  end(machine: Machine, isPower: boolean): void {
    const { incarnation } = machine
    if (incarnation === null) return
    incarnation.isAlive = false
    machine.device = null
    machine.changesLeft = Number.POSITIVE_INFINITY
    this.wires.died(incarnation, !isPower)
    // What a killed process had not synced stays so, for the next power cut.
    if (isPower) machine.disk = machine.disk.crash(luck(seededRandom(this.dice.below(2 ** 31))))
  }

  // ---- accidents ---------------------------------------------------------------------------------------------------

  isolate(machine: Machine): void {
    if (!this.injectsFaults) return
    this.cuts++
    this.log(`${machine.name} is cut off`)
    this.wires.isolate(machine.host)
    const healed = usPerMs * this.dice.below(this.dice.pick([2_000, 60_000]))
    this.schedule.after(healed, 'heals', null, () => this.wires.heal())
  }

  /** It is gone for good, with all that only it had. */
  async lose(machine: Machine): Promise<void> {
    if (this.remaining.length < 2) return
    await this.#forgive(machine, 0)
    this.log(`${machine.name} is lost`)
    this.end(machine, true)
    machine.isLost = true
    this.isMaimed = true
  }

  /** Its directory is copied. Later the copy is started beside it, on another machine, or in its place, as from a backup. */
  async copy(machine: Machine): Promise<void> {
    const image = machine.disk.copy()
    const at = this.schedule.now
    this.log(`the directory of ${machine.name} is copied`)
    await this.run(this.dice.below(20_000))
    this.isMaimed = true
    if (this.dice.chance(40)) {
      this.log(`the copy of ${machine.name} is started elsewhere`)
      this.add(image)
      return
    }
    await this.#forgive(machine, at, image)
    this.log(`${machine.name} is as it was`)
    this.end(machine, false)
    machine.disk = image
    this.start(machine)
  }

  /** What was written there since, and is shown as safe by no window, was nowhere else. And "safe" outlives one loss, not two. */
  async #forgive(machine: Machine, since: number, left?: Machine['disk']): Promise<void> {
    const notes = (await this.ask(machine.device?.notes.all(), 500)) ?? []
    const isSafe = new Set(
      notes
        .filter(({ durability }) => ['safe', 'all'].includes(durability.state))
        .map(({ id }) => id),
    )
    const isOn = (disk: typeof left, { text }: Word) =>
      [...(disk?.files().values() ?? [])].some((file) => file.includes(text))
    const gone = this.decrypted ? await this.decrypted(machine.disk) : machine.disk
    const kept = this.decrypted && left ? await this.decrypted(left) : left
    for (const word of this.words) {
      if (isOn(gone, word) && !isOn(kept, word)) {
        const first = this.#lostWith.get(word) ?? machine
        this.#lostWith.set(word, first)
        if (first !== machine) word.isForgiven = true
      }
      if (word.writer !== machine || word.at < since || isSafe.has(word.noteId)) continue
      word.isForgiven = true
    }
  }

  // ---- people ------------------------------------------------------------------------------------------------------

  /** Somebody makes a note of one word. */
  write(machine: Machine): void {
    const { device, incarnation } = machine
    if (device === null || incarnation === null) return
    const text = `word ${++this.#written}.`
    const done = device.notes.create({ body: text }, { ms: this.dice.pick([0, 5_000]) })
    const received = done.then((outcome) => {
      device.checkOwner() // as every shell does before it answers
      if (!incarnation.isAlive || !outcome.ok) return
      const { id: noteId } = outcome.value
      this.words.push({ text, noteId, writer: machine, at: this.schedule.now, isForgiven: false })
      this.log(`${machine.name} has ${outcome.value.state} ${text}`)
    })
    received.catch((error: unknown) => this.#threw(incarnation, error))
  }

  /** Two people with two devices: one shows a code, the other types it. Answers whether it is said to be done. */
  async pair(host: Machine, joiner: Machine): Promise<boolean> {
    const { incarnation } = host
    const pairing = await joiner.device?.pairing.open()
    if (pairing?.ok !== true || pairing.value.code === null) return false
    const { code, address } = pairing.value
    void this.#noteDesertion(host, joiner)
    this.log(`${host.name} adds ${joiner.name}`)
    const added = await host.device?.pairing.add({ ref: null, address, code, bring: true })
    if (incarnation?.isAlive === true) {
      this.log(`${host.name} is told: ${added?.ok ? 'added' : added?.error.message}`)
    }
    return added?.ok === true
  }

  /** A person may take a device out of a group without a leader into another: for the first group it is lost. */
  async #noteDesertion(host: Machine, joiner: Machine): Promise<void> {
    const [to, from] = await Promise.all([host.device?.status(), joiner.device?.status()])
    if (to === undefined || from === undefined || to.cluster.id === from.cluster.id) return
    const voters = from.members.filter(({ removed, role }) => !removed && role === 'voter')
    if (voters.length > 1 && from.cluster.leaderId === null) this.isMaimed = true
  }

  /** Of a process that may be dead by now, or die of it. */
  #threw(incarnation: Incarnation, error: unknown): void {
    if (incarnation.isAlive) this.accuse('an ask does not throw', String(error))
  }

  // ---- time --------------------------------------------------------------------------------------------------------

  async step(): Promise<boolean> {
    globalThis.setTimeout = this.#setTimeout
    try {
      const isMore = await this.schedule.step()
      // Streams hand on what they have in ticks of their own, one after the other.
      await new Promise((turn) => setImmediate(turn))
      return isMore && this.violations.length === 0
    } catch (error) {
      this.accuse('nothing throws', error instanceof Error ? (error.stack ?? '') : String(error))
      return false
    } finally {
      globalThis.setTimeout = realSetTimeout
    }
  }

  /** ws takes its own time for a close that nobody answers, from the system: here that is the world's as well. */
  #setTimeout = ((call: () => void, ms = 0) => {
    this.schedule.after(ms * usPerMs, 'a timer of a library', null, call)
  }) as typeof setTimeout

  async run(ms: number): Promise<void> {
    const end = this.schedule.now + ms * usPerMs
    while (this.schedule.now < end && (await this.step()));
  }

  /** Lets time pass until there is an answer; null: there was none in time, or it threw. */
  async ask<T>(pending: Promise<T> | T | undefined, ms: number): Promise<T | null> {
    let response = null as T | null
    let isOver = pending === undefined
    Promise.resolve(pending)
      .then((given) => {
        response = given as T
      })
      .catch((error: unknown) => this.log(`an ask threw: ${error}`))
      .finally(() => {
        isOver = true
      })
    const end = this.schedule.now + ms * usPerMs
    while (!isOver && this.schedule.now < end && (await this.step()));
    return response
  }
}
