/** The calls of a window and of a script on one simulated device. Each lets time pass until it is answered. */
import { createHash } from 'node:crypto'
import { diff } from '../../../src-shared/merging/diff.ts'
import { run } from '../../app/support/operations.ts'
import type { GuestsWorld } from '../guests/world.ts'
import type { Machine } from '../joining/machine.ts'
// The device loads these on demand. That takes real time, in which any simulated deadline could pass.
import '../../../src-main/features/import/apply/import.ts'
import '../../../src-main/features/links/composing/composer.ts'
import '../../../src-main/logic/evaluator/refusals.ts'
import '../../../src-main/logic/evaluator/renamed-names.ts'
import '../../../src-main/logic/evaluator/renamed-queries.ts'

const answerMsMax = 60_000

export const hashOf = (content: string) => createHash('sha256').update(content).digest('hex')

export class Refusal extends Error {}

export class Desk {
  readonly world: GuestsWorld
  readonly machine: Machine

  constructor(world: GuestsWorld, machine: Machine) {
    this.world = world
    this.machine = machine
  }

  get device() {
    return this.machine.device
  }

  async done<T>(what: string, pending: Promise<T>): Promise<T> {
    await this.world.ask(pending, answerMsMax)
    this.#requireNoViolation()
    return Promise.race([pending, Promise.reject(new Error(`${what} is not answered`))])
  }

  async waitFor(what: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const isInTime = await this.world.until(isMet, 2 * answerMsMax)
    this.#requireNoViolation()
    if (!isInTime) throw new Error(`not in time: ${what}`)
  }

  #requireNoViolation(): void {
    if (this.world.violations.length > 0) throw new Error(this.world.violations.join('; '))
  }

  /** The value of a window call or a route. Throws a `Refusal` with the reason. */
  async call(name: string, input: unknown) {
    const answer = run(this.device, name, input).catch((error) => {
      throw error.name === 'ProblemError' ? new Refusal(error.message) : error
    })
    const outcome = await this.done(name, answer)
    if (outcome?.ok === false) throw new Refusal(outcome.error.message)
    return outcome?.ok === true ? outcome.value : outcome
  }

  textOf(id: string): Promise<string> {
    return this.call('links/text', { id })
  }

  /** Opens the note, changes it into each of the texts, and closes it. */
  async type(id: string, ...texts: string[]): Promise<void> {
    let { text, version } = await this.call('notes/open', { id })
    for (const next of texts) {
      if (next === text) continue
      const steps = [{ author: 'window', changes: diff(text, next) }]
      version = (await this.call('notes/push', { id, version, steps })).version
      text = next
      await this.world.run(100)
    }
    await this.call('notes/close', { id })
  }

  /** The notes in which Find deleted text finds the sentence. */
  async findDeleted(sentence: string): Promise<string[]> {
    await this.call('history/search', { query: `"${sentence}"`, dataNotes: true, pending: true })
    for (;;) {
      const { state, matches } = await this.call('history/search-progress', null)
      if (state !== 'running') return matches.map(({ noteId }) => noteId)
    }
  }

  /** Oldest first. */
  async versionsOf(id: string, pending: boolean): Promise<{ at: string; text: string }[]> {
    const page = { id, limit: 1_000, cursor: null, pending }
    const { versions } = await this.call('GET /v1/notes/{id}/history', page)
    const read = []
    for (const { rev, at } of versions.toReversed()) {
      const { text } = await this.call('GET /v1/notes/{id}/history/{rev}', { id, rev, pending })
      read.push({ at, text })
    }
    return read
  }

  async restart(how: 'restart' | 'kill' | 'power-cut'): Promise<void> {
    if (how === 'restart') await this.done('quitting', this.device.close())
    this.world.end(this.machine, how === 'power-cut')
    await this.start()
  }

  async start(): Promise<void> {
    this.world.start(this.machine)
    await this.waitFor('the start', async () => (await this.world.memberOf(this.machine)) !== null)
  }

  /** With the lid closed: nothing runs on any device. */
  async sleep(ms: number): Promise<void> {
    for (const { incarnation } of this.world.remaining)
      incarnation.pausedUntil = this.world.schedule.now + ms * 1_000
    await this.world.run(ms + 1_000)
  }
}
