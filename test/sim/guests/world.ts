/** The whole devices of the joining world. One of them is the host of phones. */
import type { Membership } from '../../../src-main/app/membership/membership.ts'
import { membersOn } from '../../app/support/operations.ts'
import { guestTableInMemory } from '../../support/guest-table.ts'
import type { Machine } from '../joining/machine.ts'
import { JoiningWorld } from '../joining/world.ts'
import { limits, Phone } from './phone.ts'
import { type Seat, Writing } from './writing.ts'

export class GuestsWorld extends JoiningWorld {
  readonly host: Machine
  readonly phones: Phone[] = []
  readonly writing = new Writing(this)
  readonly counts: Record<string, number> = {}
  /** It outlives the host's crashes, as a stored table would. */
  guestTable = guestTableInMemory()

  constructor(seed: number, log?: (line: string) => void) {
    super(seed, log)
    this.optionsOf = ({ number }) =>
      number === 1 ? { limits, guestTable: this.guestTable } : { limits }
    this.host = this.add()
  }

  count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1
  }

  /** The phones that the host still serves. */
  get served(): readonly Phone[] {
    return this.phones.filter(({ isRevoked, isEvicted }) => !isRevoked && !isEvicted)
  }

  /** Lets time pass until the condition holds. False: it did not in time. */
  async until(isMet: () => boolean | Promise<boolean>, ms: number): Promise<boolean> {
    const end = this.schedule.now + ms * 1_000
    while (this.violations.length === 0) {
      if (await isMet()) return true
      if (this.schedule.now >= end) break
      await this.run(250)
    }
    return false
  }

  /** Runs beside whatever else happens. */
  launch(work: Promise<unknown>): void {
    work.catch((error) => this.accuse('nothing throws', String(error?.stack ?? error)))
  }

  /** Null while the device is off, starts or switches. */
  async memberOf({ device }: Machine): Promise<Membership | null> {
    const turn = new Promise<null>((resolve) => process.nextTick(resolve, null))
    return device && Promise.race([device.member(), turn])
  }

  async seatAt(writer: Phone | Machine): Promise<Seat | null> {
    const { incarnation } = writer
    const member = await (writer instanceof Phone
      ? writer.guest?.member()
      : writer.device?.member())
    return member && incarnation?.isAlive ? { writer, member, incarnation } : null
  }

  async mayPropose(machine: Machine = this.host): Promise<boolean> {
    const member = await this.memberOf(machine)
    return member?.self.mayPropose === true && member.self.writeBlocker() === null
  }

  async addPhone(): Promise<Phone> {
    const phone = new Phone(this, this.host, `phone ${this.phones.length + 1}`)
    await this.until(async () => (await this.memberOf(this.host)) !== null, 120_000)
    if ((await this.ask(phone.pair(), 10_000)) === true) this.phones.push(phone)
    else phone.crash()
    return phone
  }

  async addComputer(): Promise<Machine> {
    const machine = this.add()
    await this.until(() => this.mayPropose(machine), 10_000)
    return machine
  }

  /** `joiner` comes into the group of `inviter`. */
  async join(inviter: Machine, joiner: Machine): Promise<void> {
    const isTogether = async () => {
      const members = [await this.memberOf(inviter), await this.memberOf(joiner)]
      const [theirs, ours] = members.map((member) => member?.identity.clusterId)
      return ours === theirs && (await this.mayPropose(joiner))
    }
    await this.ask(this.pair(inviter, joiner), 30_000)
    if (!(await this.until(isTogether, 120_000))) this.accuse('a device joins', joiner.name)
  }

  /** The other computers are lost, and the host goes on alone. */
  async recover(): Promise<void> {
    this.count('recoveries')
    for (const machine of this.remaining.filter((each) => each !== this.host)) {
      this.log(`${machine.name} is lost`)
      this.end(machine, true)
      machine.isLost = true
      this.forgive(machine)
    }
    await this.run(5_000)
    // The leader of an idle group takes longer to miss the others.
    await this.until(async () => !(await this.mayPropose()), 30_000)
    if (this.dice.chance(30)) this.host.changesLeft = this.dice.below(120)
    // A late heartbeat of a lost leader lets the host seem led for a while.
    const isRecovered = async () =>
      (await this.mayPropose()) && (await this.memberOf(this.host))?.isAlone() === true
    for (let tries = 0; tries < 8 && !(await this.until(isRecovered, 2_000)); tries++) {
      this.start(this.host)
      await this.run(1_000)
      const { device } = this.host
      const would = await this.ask(device?.group.recovering(), 1_000)
      await this.ask(device?.group.recover(would?.confirm ?? ''), 8_000)
    }
    this.host.changesLeft = Number.POSITIVE_INFINITY
    this.start(this.host)
  }

  /** The host is removed from its group, and added again under a new id. */
  async rejoin(other: Machine): Promise<void> {
    this.count('rejoins')
    await this.ask(membersOn(other.device).remove(this.host.device.id), 30_000)
    await this.run(3_000)
    await this.join(other, this.host)
  }

  /** Only what this writer had handed over is still owed. */
  forgive(writer: Phone | Machine): void {
    for (const word of this.writing.words.filter((each) => each.writer === writer)) {
      if (word.written === 'saved') word.written = 'maybe'
      if (word.deleted === 'saved') word.deleted = 'maybe'
    }
  }
}
