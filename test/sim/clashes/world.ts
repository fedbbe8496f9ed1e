/** Whole devices that part and meet, each with a folder in memory for its mirror. */
import { sep } from 'node:path'
import { nodeFileSystem } from '../../../src-main/features/mirror/file-system.ts'
import { MemoryFiles } from '../../features/mirror/support/memory-files.ts'
import type { Phone } from '../guests/phone.ts'
import { GuestsWorld } from '../guests/world.ts'
import type { Machine } from '../joining/machine.ts'
import { virtualClock } from '../virtual-clock.ts'
// The device loads these on demand. That takes real time, in which any simulated deadline could pass.
import '../../../src-main/features/mirror/kept-files.ts'
import '../../../src-main/features/mirror/mirror.ts'
import '../../../src-main/features/mirror/mirrored-notes.ts'
import '../../../src-main/features/mirror/other-collections.ts'
import '../../../src-main/features/mirror/records.ts'
import '../../../src-main/features/mirror/stopped-mirror.ts'

const redialUs = 250_000
const rootPattern = /\/mirror-(\d+)/

export const rootOf = ({ number }: Machine): string => `/mirror-${number}`

export const turn = () => new Promise((resume) => setImmediate(resume))

export class ClashWorld extends GuestsWorld {
  readonly files: MemoryFiles
  /** Each of these reaches no other device. */
  readonly apart = new Set<Machine | Phone>()
  #redialAt = 0

  constructor(seed: number, log?: (line: string) => void) {
    super(seed, log)
    // The app's own limits.
    this.optionsOf = (machine) => (machine === this.host ? { guestTable: this.guestTable } : {})
    const clock = virtualClock(this.schedule, this.host.incarnation, {
      driftPercent: 0,
      wallOffMs: 0,
    })
    this.files = new MemoryFiles('sensitive', () => Date.parse(clock.wall()))
    this.wires.areApart = (...hosts) => [...this.apart].some(({ host }) => hosts.includes(host))
  }

  /** The story starts it again. */
  override crash(machine: Machine): void {
    super.crash(machine, Number.POSITIVE_INFINITY)
  }

  override async step(): Promise<boolean> {
    for (const phone of this.phones) this.#tendCable(phone)
    return super.step()
  }

  /** The phone stays behind when its host leaves. */
  #tendCable(phone: Phone): void {
    const { cable } = phone
    const isApart = this.apart.has(phone) || this.apart.has(this.host)
    if (isApart && cable?.isUp) {
      cable.isSilent = true
      cable.close()
    } else if (!isApart && !cable?.isUp && this.schedule.now >= this.#redialAt) {
      this.#redialAt = this.schedule.now + redialUs
      phone.connect()
    }
  }

  meet(): void {
    this.apart.clear()
    this.wires.heal()
  }

  /** A whole device has no option for its mirror's file system, so the default one is replaced while `play` runs. */
  async withMirrors<Result>(play: () => Promise<Result>): Promise<Result> {
    const real = { ...nodeFileSystem }
    for (const call of Object.keys(real))
      nodeFileSystem[call] = (path: string, ...rest) => this.#portFor(path)[call](path, ...rest)
    try {
      return await play()
    } finally {
      Object.assign(nodeFileSystem, real)
    }
  }

  #portFor(path: string) {
    const number = Number(rootPattern.exec(path.replaceAll(sep, '/'))?.[1])
    return this.files.port(() => this.machines[number - 1]?.incarnation.isAlive === false)
  }
}
