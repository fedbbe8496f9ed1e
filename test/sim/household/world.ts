/** The whole devices of the joining world, at two sites and with a calendar. Days pass on the wall clocks alone, and cost nothing. */
import type { Device, DeviceOptions } from '../../../src-main/app/device/open-device.ts'
import { dayMs } from '../../../src-shared/time/local-time.ts'
import { port } from '../joining/wires.ts'
import { JoiningWorld } from '../joining/world.ts'
import { virtualClock } from '../virtual-clock.ts'
import { Computer, type Role, type ShownNote, type Site } from './computer.ts'
import { RaftWatch } from './raft-watch.ts'
import { Routes } from './routes.ts'

export const pollMs = 1_000
/** Longer than a link that died silently is believed in, and than the election after that. */
export const patienceMs = 60_000
const seedsPerTunnel = 5
const tightSnapshots = { entries: 12, bytes: 2 ** 20, trailingEntries: 2, trailingBytes: 2 ** 20 }
/** The lines of a device's log that a trace shows. It leaves out the steps of Raft, and routine. */
const tracedLine =
  /: (app|net|replica): (?!.*(compared: agreed|leads|pairing waiting)$|lost the conn)/

/** Ends a run at its first violation. */
export class Violated extends Error {}

export class HouseholdWorld extends JoiningWorld {
  declare readonly machines: Computer[]
  readonly routes: Routes
  readonly raft = new RaftWatch(this)
  /** What has happened how often. */
  readonly counts: Record<string, number> = {}
  /** Servers are started with `--public-address`. */
  readonly namesPublicAddress: boolean
  readonly #limits: DeviceOptions['limits']
  day = 0

  constructor(seed: number, print?: (line: string) => void) {
    super(seed, print)
    this.routes = new Routes(this.dice, this.machines, seed % seedsPerTunnel === 0)
    this.namesPublicAddress = this.dice.chance(40) && !this.routes.hasTunnel
    this.#limits = this.dice.chance(40) ? { snapshots: tightSnapshots } : undefined
    this.optionsOf = (machine) => this.#optionsOf(machine as Computer)
    this.wires.lookUp = (name) => this.routes.resolve(name)
    this.wires.route = (from, to, toPort) => {
      const dialer = this.machines.find(({ host }) => host === from) as Computer
      return this.routes.destination(dialer, to, toPort)?.host ?? null
    }
  }

  #optionsOf(computer: Computer): Partial<DeviceOptions> {
    const { routes, schedule } = this
    const clock = virtualClock(schedule, computer.incarnation, { driftPercent: 0, wallOffMs: 0 })
    const wall = () => new Date(Date.parse(clock.wall()) + this.day * dayMs).toISOString()
    const isNamed = this.namesPublicAddress && computer.role === 'Server'
    return {
      clock: { ...clock, wall },
      listen: { host: routes.localHost(computer), port },
      limits: this.#limits,
      ...(isNamed && { publicAddress: routes.publicAddress }),
    }
  }

  // ---- the record --------------------------------------------------------------------------------------------------

  count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1
  }

  override accuse(rule: string, what: string): void {
    if (this.violations.length === 0) super.accuse(rule, `day ${this.day}: ${this.named(what)}`)
  }

  fail(rule: string, what: string): never {
    this.accuse(rule, what)
    throw new Violated()
  }

  override trace(line: string): void {
    if (tracedLine.test(line)) super.trace(`      ${line}`)
  }

  /** Puts names in place of ids. A computer's later ids get primes. */
  named(text: string): string {
    let named = text
    for (const { name, ids } of this.machines) {
      for (const [at, id] of [...ids].entries())
        named = named.replaceAll(id, `<${name}${"'".repeat(at)}>`)
    }
    return named
  }

  // ---- computers ---------------------------------------------------------------------------------------------------

  buy(role: Role, site: Site): Computer {
    const computer = new Computer(this.machines.length + 1, role, site)
    this.machines.push(computer)
    return computer
  }

  override start(computer: Computer): void {
    if (computer.isOn) super.start(computer)
  }

  override crash(computer: Computer): void {
    super.crash(computer, 10 + this.dice.below(1_500))
  }

  /** Resolves when all are open. */
  async switchOn(computers: readonly Computer[]): Promise<void> {
    for (const computer of computers) {
      computer.isOn = true
      this.start(computer)
    }
    const areOpen = () => computers.every(({ device }) => device !== null)
    if (!(await this.until(areOpen, patienceMs, 50))) this.fail('a device starts', 'one does not')
  }

  /** Quire is quit, or ends with the system, or loses power. */
  async switchOff(computer: Computer): Promise<void> {
    if (!computer.isOn) return
    computer.changesLeft = Number.POSITIVE_INFINITY
    await this.readNotes(computer)
    computer.isOn = false
    const how = this.dice.pick(['quits', 'quits', 'is killed', 'loses power'])
    this.log(`${computer.name} ${how}, and stays off`)
    if (how === 'quits') await this.call(computer, (device) => device.close())
    this.end(computer, how === 'loses power')
  }

  // ---- windows -----------------------------------------------------------------------------------------------------

  /** Lets time pass until the device answers. Null: it is off, or was killed first. */
  async call<T>(
    computer: Computer,
    request: (device: Device) => Promise<T> | T,
    ms = patienceMs,
  ): Promise<T | null> {
    const { device, incarnation, name } = computer
    if (device === null || incarnation === null) return null
    let response: { readonly value: T } | null = null
    Promise.resolve(request(device)).then(
      (value) => {
        response = { value }
      },
      (error) => {
        if (incarnation.isAlive) this.accuse('a call does not throw', `${name}: ${error?.stack}`)
      },
    )
    await new Promise((resolve) => process.nextTick(resolve))
    const end = this.schedule.now + ms * 1_000
    while (response === null && incarnation.isAlive) {
      if (this.schedule.now > end) this.fail('a call is answered', `${name}: ${request}`)
      await this.#stepOrStop()
    }
    return response?.value ?? null
  }

  async readStatus(computer: Computer): Promise<void> {
    computer.status = (await this.call(computer, (device) => device.status())) ?? computer.status
    if (computer.device !== null) computer.awaitedHost = computer.device.pairing.queue.awaitedHost
  }

  async readNotes(computer: Computer): Promise<void> {
    const before = formatNotes(computer.notes)
    computer.notes = (await this.call(computer, shownNotes)) ?? computer.notes
    const now = formatNotes(computer.notes)
    if (now !== before) this.log(`  ${computer.name} shows ${now}`)
    await this.readStatus(computer)
  }

  // ---- time --------------------------------------------------------------------------------------------------------

  override async step(): Promise<boolean> {
    const isMore = await super.step()
    this.raft.observe()
    return isMore
  }

  async #stepOrStop(): Promise<void> {
    const isMore = await this.step()
    if (this.violations.length > 0) throw new Violated()
    if (!isMore) this.fail('something is left to happen', 'all devices wait for nothing')
  }

  override async run(ms: number): Promise<void> {
    let isOver = false
    this.schedule.after(ms * 1_000, 'a person looks', null, () => {
      isOver = true
    })
    while (!isOver) await this.#stepOrStop()
  }

  /** False: the condition did not hold in time. */
  async until(isMet: () => boolean | Promise<boolean>, ms: number, everyMs = pollMs) {
    const end = this.schedule.now + ms * 1_000
    while (!(await isMet())) {
      if (this.schedule.now >= end) return false
      await this.run(everyMs)
    }
    return true
  }
}

async function shownNotes({ notes }: Device): Promise<ShownNote[]> {
  const shown: ShownNote[] = []
  for (const { id, notebook, trashed, durability, pending } of await notes.all()) {
    const read = await notes.read(id, { linearizable: false })
    if (!read.ok) continue
    const body = read.value.draft ?? read.value.body
    // A badge ignores the last second, so that it does not flicker during typing.
    const isSafe = ['safe', 'all'].includes(durability.state) && pending === 0
    shown.push({ id, body, notebook, isTrashed: trashed, isSafe })
  }
  return shown
}

/** The numbers of each note's sentences. */
function formatNotes(notes: readonly ShownNote[]): string {
  const formatted = notes.map(({ body, notebook, isTrashed }) => {
    const place = isTrashed ? 'Trash' : notebook
    return `${body.match(/\d+/g)?.join('+')}${place === null ? '' : ` (${place})`}`
  })
  return formatted.toReversed().join(', ')
}
