/** Devices of one group, each with a mirror of its own, and a tool that can sync the first two folders. */
import { FakeLog } from '../../../app/support/desk.ts'
import { MirroredDesk, root } from './mirrored-desk.ts'

export const folderOf = ({ files }: MirroredDesk): Record<string, string> =>
  Object.fromEntries(files.paths(root).map((path) => [path, files.text(`${root}/${path}`)]))

export const liveIds = (device: MirroredDesk): string[] =>
  device.ids().filter((id) => !device.note(id).trashed)

export const liveTexts = (device: MirroredDesk): string[] =>
  liveIds(device)
    .map((id) => device.note(id).text)
    .sort()

export class MirroredGroup {
  readonly devices: readonly MirroredDesk[]
  readonly #log: FakeLog
  /** Both folders after the tool's last run. */
  #synced: Record<string, string> = {}

  private constructor(devices: readonly MirroredDesk[], log: FakeLog) {
    this.devices = devices
    this.#log = log
  }

  /** They begin apart, with their first scans done. */
  static async open(count = 2): Promise<MirroredGroup> {
    const log = new FakeLog()
    const devices: MirroredDesk[] = []
    while (devices.length < count)
      devices.push(await MirroredDesk.open('sensitive', log, String(devices.length + 1)))
    const group = new MirroredGroup(devices, log)
    await group.meet()
    group.part()
    return group
  }

  part(): void {
    for (const device of this.devices) device.setConnected(false)
  }

  /** Connects the devices, and then turns on the mirrors that are off. */
  async meet(devices = this.devices): Promise<void> {
    for (const device of devices) device.setConnected(true)
    await this.pass(1_000)
    for (const device of devices) if (device.mirror.status === null) await device.choose(root)
    await this.settle()
  }

  /** The devices take turns, and their clocks end up alike. */
  async pass(ms: number): Promise<void> {
    const now = Math.max(...this.devices.map(({ desk }) => desk.clock.now()))
    for (const { desk } of this.devices) desk.clock.jump(now - desk.clock.now())
    for (let left = ms; left > 0; left -= 500)
      for (const device of this.devices) await device.pass(Math.min(left, 500))
  }

  /** Until no device has anything more to say or to write. */
  async settle(): Promise<void> {
    const isBehind = ({ mirror }: MirroredDesk) => mirror.status?.isUpToDate === false
    for (let rounds = 0; rounds < 40; rounds++) {
      const { length } = this.#log.entries
      await this.pass(3_000)
      if (length === this.#log.entries.length && !this.devices.some(isBehind)) return
    }
    throw new Error('The group never settles.')
  }

  /** Copies and deletes what one side has changed, with the files' times. Of two changes, the newer wins. Returns whether it did anything. */
  sync(): boolean {
    const [one, two] = this.devices
    const here = folderOf(one)
    const there = folderOf(two)
    const paths = Object.keys({ ...here, ...there }).filter((path) => here[path] !== there[path])
    for (const path of paths) {
      const file = `${root}/${path}`
      const timeOn = ({ files }: MirroredDesk) => files.inode(file)?.mtimeMs ?? 0
      const isFromOne =
        there[path] === this.#synced[path] ||
        (here[path] !== this.#synced[path] && timeOn(one) >= timeOn(two))
      const from = isFromOne ? one : two
      const to = isFromOne ? two : one
      to.files.remove(file)
      if (from.files.inode(file)) to.files.save(file, from.files.text(file), timeOn(from))
    }
    this.#synced = folderOf(one)
    return paths.length > 0
  }

  /** Lets the tool and the devices work until all rest. */
  async syncFully(): Promise<void> {
    for (let runs = 0; runs < 12; runs++) {
      await this.settle()
      if (!this.sync()) return
    }
    throw new Error('The folders never rest.')
  }
}
