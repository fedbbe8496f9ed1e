/** Simulated devices that hold attachments: a single one, or two of which one can be off. */
import { buffer } from 'node:stream/consumers'
import { errorOf, value } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { Home, now } from '../../../sim/guests/home.ts'
import type { Machine } from '../../../sim/joining/machine.ts'
import type { LyingDisk } from '../../../support/lying-disk.ts'

const never = Number.POSITIVE_INFINITY

export class Pair extends Home {
  /** The disks of one device, and those of a group of two. Both have these files, and a note with this text. */
  static async prepare(files: Record<string, string>, body: string) {
    const world = new Pair(1)
    world.optionsOf = () => ({})
    await world.settle()
    for (const [path, text] of Object.entries(files)) await world.put(path, text)
    const note = await world.write(body)
    await world.settle()
    const single = [world.host.disk.copy()]
    await world.join(world.host, await world.addComputer())
    await world.run(10_000)
    return { note, single, group: world.machines.map(({ disk }) => disk.copy()) }
  }

  static async on(disks: readonly LyingDisk[], seed = 1): Promise<Pair> {
    const world = new Pair(seed)
    world.optionsOf = () => ({})
    world.host.disk = disks[0].copy()
    for (const disk of disks.slice(1)) world.add(disk.copy())
    await world.settle()
    return world
  }

  get other(): Machine {
    return this.machines[1]
  }

  override crash(machine: Machine, restartMs = 1): void {
    super.crash(machine, restartMs)
  }

  async switchOff(machine = this.other): Promise<void> {
    this.crash(machine, never)
    const left = this.machines.find((each) => each !== machine && each.device !== null)
    if (left) await this.waitFor(async () => (await this.memberOf(left))?.contact.isCutOff === true)
  }

  async switchOn(machine: Machine): Promise<void> {
    this.start(machine)
    await this.waitFor(async () => (await this.memberOf(machine)) !== null)
  }

  async restart(): Promise<void> {
    this.crash(this.host, never)
    await this.switchOn(this.host)
  }

  async reunite(): Promise<void> {
    for (const machine of this.machines) this.start(machine)
    await this.settle()
  }

  /** Until no device has anything left to commit. */
  async settle(): Promise<void> {
    const isSettled = async (machine: Machine): Promise<boolean> => {
      if (!(await this.mayPropose(machine))) return false
      const { attachments, renames, proposer } = await this.memberOf(machine)
      const isRenamed = renames.log.jobs.every(({ stage }) => stage === 'done')
      return isRenamed && !attachments.pending.hasAny && proposer.sizes.commands === 0
    }
    for (let round = 0; round < 2; round++) {
      for (const machine of this.remaining) await this.waitFor(() => isSettled(machine))
      await this.run(1_000)
    }
  }

  call(name: string, input: unknown, { device } = this.host) {
    return this.done(run(device, name, input))
  }

  async rename(path: string, to: string, on = this.host) {
    return value(await this.call('files/rename', { path, to, queue: true }, on))
  }

  /** Saves a rename to another file's name without a majority, as 0.8.0 did, and as happens when the majority goes after the check. */
  async takeName(path: string, to: string) {
    const { changes } = (await this.computer()).attachments
    return value(await this.done(changes.request(path, { kind: 'rename', to }, now)))
  }

  async mark(path: string, as: string, on = this.host) {
    return value(await this.call('files/mark', { path, as, queue: true }, on))
  }

  async refusal(name: string, input: unknown) {
    return errorOf(await this.call(name, input))
  }

  /** Adds or replaces. */
  async put(path: string, text: string, { device } = this.host): Promise<void> {
    value(await this.done(device.files.put(path, [Buffer.from(text)], now, true)))
  }

  /** As a paste does. Resolves to the name. */
  async paste(name: string, text: string): Promise<string> {
    return value(await this.done(this.host.device.files.add(null, name, [Buffer.from(text)]))).name
  }

  async write(body: string, { device } = this.host): Promise<string> {
    return value(await this.done(device.notes.create({ title: null, body }, now))).id
  }

  /** With the pending edits. */
  async body(id: string, on = this.host): Promise<string> {
    return this.textOn(await this.memberOf(on), id)
  }

  /** Each file's content by its path. Without the copies that replacements leave. */
  async files(on = this.host): Promise<Record<string, string>> {
    const listed = await this.call('files/list', {}, on)
    const files: Record<string, string> = {}
    for (const file of listed.filter(({ path }) => !path.includes('(replaced')))
      files[file.path] = await this.#describe(file, on)
    return files
  }

  /** The content that each embed of the note shows. */
  async embeds(note: string, on = this.host): Promise<(string | null)[]> {
    const body = await this.body(note, on)
    const links = [...body.matchAll(/!(\[\[.*?\]\])|!\[\]\((.*?)\)/g)].map((at) => at[1] ?? at[2])
    const shown: (string | null)[] = []
    for (const file of await this.call('files/look', { note, links }, on))
      shown.push(file && (await this.#describe(file, on)))
    return shown
  }

  async #describe({ path, isTrashed }, on: Machine): Promise<string> {
    const opened = value(await this.done(on.device.files.open(path)))
    const content = await this.done(buffer(opened.stream(0, opened.info.size)))
    return `${content}${isTrashed ? ' (deleted)' : ''}`
  }

  async problems(on = this.host): Promise<string[]> {
    const { events } = await this.call('GET /v1/activity', { limit: 100 }, on)
    return events.filter(({ isProblem }) => isProblem).map(({ sentence }) => sentence)
  }

  get queueFiles(): string[] {
    return [...this.host.disk.files().keys()].filter((path) => path.startsWith('names/change-'))
  }
}
