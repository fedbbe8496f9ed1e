/** The small disk of one simulated machine, which another program shares. It checks [P19] at each change. */
import { type DiskSpace, editsReserveShareMax } from '../../../src-main/storage/disk/room.ts'
import { isHash } from '../../../src-shared/files/file.ts'
import type { LyingDisk } from '../../support/lying-disk.ts'
import type { Machine } from '../joining/machine.ts'
import type { JoiningWorld } from '../joining/world.ts'

/** What the log and the notes may write between a measurement and the end of a download. */
const slackBytes = 100_000
/** A download and an added file that are written this close together have both measured before the other's write. */
const concurrentUs = 200_000

export class SmallDisk {
  readonly #world: JoiningWorld
  readonly #machine: Machine
  readonly #watched = new WeakSet<LyingDisk>()
  readonly #writes: { readonly name: string; readonly at: number; readonly bytes: number }[] = []
  readonly #total: number
  /** The bytes of another program. */
  #taken = 0
  /** A download that was under way when the other program came could not know of it. */
  #isDisturbed = false
  /** Contents that a person has deleted permanently. */
  readonly purged = new Set<string>()
  /** Contents of which any byte was downloaded. */
  readonly downloaded = new Set<string>()

  constructor(world: JoiningWorld, machine: Machine, total: number) {
    this.#world = world
    this.#machine = machine
    this.#total = total
  }

  get space(): DiskSpace {
    const used = [...this.#machine.disk.files().values()].reduce(
      (sum, file) => sum + file.length,
      0,
    )
    return { free: Math.max(0, this.#total - this.#taken - used), total: this.#total }
  }

  /** Call at each start: a power cut leaves a new disk. */
  attach(): void {
    const { disk } = this.#machine
    disk.capacity = this.#total - this.#taken
    if (this.#watched.has(disk)) return
    this.#watched.add(disk)
    const write = disk.write.bind(disk)
    const remove = disk.remove.bind(disk)
    disk.write = (name, at, bytes) => {
      if (name.startsWith('files/new/')) this.#onWrite(name.slice('files/new/'.length), at, bytes)
      return write(name, at, bytes)
    }
    disk.remove = (name) => {
      const hash = name.slice('files/'.length)
      if (isHash(hash) && !this.purged.has(hash)) this.#world.accuse('no content is deleted', name)
      return remove(name)
    }
  }

  fill(): void {
    this.#isDisturbed = true
    this.#taken += this.space.free
    this.attach()
  }

  clear(): void {
    this.#taken = 0
    this.attach()
  }

  /** A person frees this much. The disk's size, and so its reserve, stays. */
  free(bytes: number): void {
    this.#taken -= bytes
    this.attach()
  }

  #onWrite(name: string, at: number, { length }: Uint8Array): void {
    const isFetched = isHash(name)
    if (isFetched) this.downloaded.add(name)
    const size = this.#machine.disk.files().get(`files/new/${name}`)?.length ?? 0
    const growth = at + length - size
    const reserve = this.#total * editsReserveShareMax * (isFetched ? 1 : 0.5)
    const { now } = this.#world.schedule
    const concurrent = this.#writes.filter(
      (write) => isHash(write.name) !== isFetched && now - write.at < concurrentUs,
    )
    const slack = concurrent.reduce((sum, { bytes }) => sum + bytes, slackBytes)
    this.#writes.push({ name, at: now, bytes: length })
    if (growth > 0 && !this.#isDisturbed && this.space.free - growth < reserve - slack)
      this.#world.accuse('a file leaves the reserve', name)
  }
}
