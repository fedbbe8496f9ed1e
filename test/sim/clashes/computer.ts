/** One device of the story. It can be killed in the middle of any call. */
import { diff } from '../../../src-shared/merging/diff.ts'
import { Desk } from '../alone/desk.ts'
import { type ClashWorld, rootOf, turn } from './world.ts'

const waitMsMax = 120_000
const pollMs = 250

export class Killed extends Error {}

export class Computer extends Desk {
  declare readonly world: ClashWorld
  readonly isPhone: boolean = false
  hasMirror = false
  #openNote: string | null = null

  get name(): string {
    return this.machine.name
  }

  get isOn(): boolean {
    return this.machine.incarnation.isAlive
  }

  /** No time passes for an answer that needs none, so that a look at the notes changes no story. */
  override async done<T>(what: string, pending: Promise<T>): Promise<T> {
    let isAnswered = false
    const answered = () => {
      isAnswered = true
    }
    pending.then(answered, answered)
    await turn()
    const end = this.world.schedule.now + waitMsMax * 1_000
    while (!isAnswered) {
      this.#requireRunning(`${what} is not answered`, end)
      await this.world.step()
    }
    return pending
  }

  override async waitFor(what: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const end = this.world.schedule.now + waitMsMax * 1_000
    for (;;) {
      this.#requireRunning(`not in time: ${what}`, end)
      if (await isMet()) return
      await this.world.run(pollMs)
    }
  }

  #requireRunning(complaint: string, end: number): void {
    const { violations, schedule } = this.world
    if (violations.length > 0) throw new Error(violations.join('; '))
    if (!this.isOn) throw new Killed()
    if (schedule.now > end) throw new Error(`on ${this.name}, ${complaint}`)
  }

  override async call(name: string, input: unknown) {
    if (!this.isOn) throw new Killed()
    return super.call(name, input)
  }

  override async start(): Promise<void> {
    this.#openNote = null
    await this.boot()
  }

  kill(): void {
    this.world.crash(this.machine)
  }

  protected async boot(): Promise<void> {
    await super.start()
    if (this.hasMirror) await this.done('the mirror', this.device.mirror.start(undefined))
  }

  async chooseMirror(): Promise<void> {
    this.world.files.makeFolder(rootOf(this.machine))
    await this.call('mirror/choose', { folder: rootOf(this.machine) })
    this.hasMirror = true
  }

  get isMirrored(): boolean {
    return !this.hasMirror || this.device.mirror.status?.isUpToDate === true
  }

  /** Types each change into the text as it stands then. The note stays open until another is typed in. */
  async typeIn(id: string, ...changes: ((text: string) => string)[]): Promise<void> {
    if (this.#openNote !== null && this.#openNote !== id)
      await this.call('notes/close', { id: this.#openNote })
    this.#openNote = id
    for (const change of changes) {
      const { text, version } = await this.call('notes/open', { id })
      if (change(text) === text) continue
      const steps = [{ author: 'window', changes: diff(text, change(text)) }]
      await this.call('notes/push', { id, version, steps })
    }
  }
}
