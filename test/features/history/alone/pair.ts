/** A laptop and a desktop, of which one is off at a time. */
import { onTestFinished, vi } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { atRest, steppedClock } from '../past/support.ts'

export const dayMs = 86_400_000
export const saved = { ms: 0 }

export class Pair {
  readonly house = new Household()
  readonly clock = steppedClock()
  readonly dirs: string[] = []
  laptop!: Device
  desktop!: Device

  /** Both are on, and have a note for each of these texts. */
  static async withNotes(...bodies: string[]) {
    const pair = new Pair()
    const { house, dirs } = pair
    onTestFinished(() => house.close())
    dirs.push(await house.newDir(), await house.newDir())
    await pair.startLaptop()
    await pair.startDesktop()
    await house.pair(pair.laptop, pair.desktop)
    await house.settled([pair.laptop, pair.desktop])
    const ids: string[] = []
    for (const body of bodies) ids.push(applied(await pair.laptop.notes.create({ body }, wait)).id)
    await atRest(pair.laptop, pair.desktop)
    return { pair, ids }
  }

  async startLaptop(): Promise<void> {
    this.laptop = await this.house.start('Laptop', this.dirs[0], { clock: this.clock })
  }

  async startDesktop(): Promise<void> {
    this.desktop = await this.house.start('Desktop', this.dirs[1], { clock: this.clock })
  }

  /** Leaves the laptop alone. Before that, the desktop may work while the laptop is off. */
  async part(onDesktop?: (desktop: Device) => Promise<unknown>): Promise<void> {
    await this.house.stop(this.laptop)
    await onDesktop?.(this.desktop)
    await this.house.stop(this.desktop)
    await this.startLaptop()
  }

  /** The desktop's edits are committed first, so that the laptop's are merged and renumbered. */
  async meetBehindDesktop(): Promise<void> {
    const { proposer, carrier } = await this.laptop.member()
    // If the election takes long, the desktop would get the laptop's edits as parcels, and commit them first.
    const carrying = vi.spyOn(carrier, 'tick').mockReturnValue()
    const setMayPropose = proposer.setMayPropose.bind(proposer)
    proposer.setMayPropose = () => undefined
    await this.startDesktop()
    const { documents, carrier: desktopCarrier } = await this.desktop.member()
    const carryingBack = vi.spyOn(desktopCarrier, 'tick').mockReturnValue()
    await until('the desktop has no edits left', () => [...documents.withPending()].length === 0)
    proposer.setMayPropose = setMayPropose
    setMayPropose(true)
    await atRest(this.laptop, this.desktop)
    carrying.mockRestore()
    carryingBack.mockRestore()
  }

  async meet(): Promise<void> {
    await this.startDesktop()
    await atRest(this.laptop, this.desktop)
  }

  /** Writes each text a day after the one before. */
  async write(device: Device, id: string, ...bodies: string[]): Promise<void> {
    for (const body of bodies) {
      this.clock.skip(dayMs)
      value(await device.notes.putText(id, { body, baseRev: null }, saved))
    }
  }
}

export async function shownText(device: Device, id: string): Promise<string> {
  const { draft, body } = value(await device.notes.read(id, { linearizable: false }))
  return draft ?? body
}

/** Oldest first, each with its text. */
export async function shownVersions(device: Device, id: string, pending = true) {
  const { versions } = value(await run(device, 'notes/history', { id, cursor: null, pending }))
  const read = versions.map(({ rev }) => run(device, 'notes/version', { id, rev, pending }))
  return (await Promise.all(read)).map(value).reverse()
}

export async function shownTexts(device: Device, id: string, pending = true): Promise<string[]> {
  return (await shownVersions(device, id, pending)).map(({ text }) => text)
}

export async function findDeleted(device: Device, query: string, pending = true) {
  const { deletedSearches } = await device.member()
  return (await deletedSearches.search(query, 100, undefined, { pending, dataNotes: true })).matches
}
