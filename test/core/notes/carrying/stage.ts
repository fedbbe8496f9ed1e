import { takeProposals } from '../../../../src-main/logic/edits/sending.ts'
import { encodeCommand } from '../../../../src-main/logic/replicated/command-codec.ts'
import { loadedNote } from '../../../../src-main/logic/replicated/state.ts'
import { fail } from '../../../../src-shared/basics/outcome.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { Device, type Surroundings } from '../../../sim/carrying/device.ts'
import { GroupLog } from '../../../sim/carrying/group-log.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'

export const id = '1'.repeat(32)
export const blank = { title: null, tags: [], fields: {}, origin: null }
export const now = { ms: 0 }

/** Scripts meetings of the simulator's devices. Devices 1, 2 and 3 are members; `home` has a leader from the start. */
export class Stage {
  readonly log = new GroupLog()
  readonly devices = new Map<string, Device>()
  /** Proposals that are not in the log yet. */
  mail: Uint8Array[] = []
  isMailHeld = false
  readonly requests: { from: string; name: string; body: unknown }[] = []
  readonly failures: unknown[] = []
  #circle: Device[] = []
  #time = 0
  readonly #world: Surroundings = {
    log: this.log,
    wall: () => new Date(Date.UTC(2026, 11, 1) + ++this.#time).toISOString(),
    online: (from) => this.#linkedTo(from).map((each) => each.id),
    request: (from) => async (to, name, body) => {
      this.requests.push({ from, name, body })
      const peer = this.#linkedTo(from).find((each) => each.id === to)
      return peer?.answer(from, name, body) ?? fail({ kind: 'unreachable' })
    },
    propose: (entry) => this.mail.push(entry),
    failed: (error) => this.failures.push(error),
  }

  /** All have the note, and only `home` has a leader. `purgeFormat`: see `GroupLog`. */
  static async withNote(body: string, purgeFormat = 4, fields = {}) {
    const stage = new Stage()
    stage.log.purgeFormat = purgeFormat
    for (const each of ['1', '2', '3']) stage.log.append({ added: [each], removed: [] })
    const [a, b, home] = await Promise.all(['1', '2', '3'].map((each) => stage.start(each)))
    await home.writes.create({ ...blank, body, fields }, now, id)
    await stage.lead(a, b, home)
    a.setHasLeader(false)
    b.setHasLeader(false)
    return { stage, a, b, home }
  }

  async start(name: string, disk = new LyingDisk(), known = this.log.length, carries = true) {
    const device = await Device.start(name, disk, this.#world, { known, carries })
    this.devices.set(name, device)
    return device
  }

  /** A further member, without a leader. */
  add(name: string): Promise<Device> {
    this.log.append({ added: [name], removed: [] })
    return this.start(name)
  }

  /** After a power cut. `known`: how far its log knows the commit index. */
  restart(device: Device, known = device.applied): Promise<Device> {
    device.stop()
    return this.start(
      device.id,
      device.disk.crash(() => false),
      known,
    )
  }

  get note() {
    return loadedNote(this.log.state, id)
  }

  async write(
    device: Device,
    change: (text: string) => string,
    noteId = id,
    isRestoration = false,
  ): Promise<void> {
    const { text, version } = device.open(noteId)
    const steps = [{ author: 'editor', changes: diff(text, change(text)) }]
    const pushed = device.documents.push({ id: noteId, version, steps, isRestoration }, 'window')
    if (!pushed.ok) throw new Error(JSON.stringify(pushed.error))
    await device.documents.whenDurable(noteId)
  }

  /** Commits the device's first pending command without a bundle, as 0.8.0 does while its group lists an older member. */
  commitFirstOf(device: Device): void {
    const document = device.documents.get(id)
    const [first] = takeProposals({ ...document, proposedSeq: 0 }, document.pending).commands
    for (const entry of encodeCommand(first).value) this.log.append(entry)
  }

  async purge(device: Device, noteId = id): Promise<void> {
    device.close(noteId)
    const purged = await device.writes.editMetadata(noteId, { kind: 'purge' }, now)
    if (!purged.ok) throw new Error(JSON.stringify(purged.error))
    await this.pass(2)
  }

  /** All bytes in the device's outbox, after a quiet while. */
  async outboxOf({ disk }: Device): Promise<string> {
    await this.pass(6)
    const files = await disk.list('outbox')
    const contents = files.map(({ name, size }) => disk.read(`outbox/${name}`, 0, size))
    return Buffer.concat(await Promise.all(contents)).toString()
  }

  link(...devices: Device[]): void {
    this.#circle = devices
    for (const device of devices) {
      for (const other of devices) device.carrier?.onConnectionChange(other.id)
    }
  }

  /** They are linked for a while, and then part. */
  async meet(...devices: Device[]): Promise<void> {
    this.link(...devices)
    await this.pass(14)
    this.#circle = []
  }

  async lead(...devices: Device[]): Promise<void> {
    for (const device of devices) {
      device.learn(this.log.length)
      device.setHasLeader(true)
    }
    await this.pass(6)
    for (let length = -1; length < this.log.length; await this.pass(1)) length = this.log.length
  }

  async pass(rounds: number, ms = 500): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      const running = [...this.devices.values()].filter(({ isStopped }) => !isStopped)
      for (const device of running) device.tick(ms)
      await new Promise((resume) => setImmediate(resume))
      if (!this.isMailHeld) for (const entry of this.mail.splice(0)) this.log.append(entry)
      for (const device of running) {
        const others = this.#linkedTo(device.id).map(({ applied }) => applied)
        device.learn(device.hasLeader ? this.log.length : Math.max(0, ...others))
      }
      await new Promise((resume) => setImmediate(resume))
    }
    if (this.failures.length > 0) throw this.failures[0]
  }

  #linkedTo(from: string): Device[] {
    const isIn = this.#circle.some((each) => each.id === from)
    return isIn ? this.#circle.filter((each) => each.id !== from) : []
  }
}

export function parcelsOf(device: Device, noteId = id) {
  return device.documents.get(noteId)?.pending.carried?.parcels ?? []
}
