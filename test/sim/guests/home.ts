/** A computer and its phone in the simulator, without random faults. */
import { expect } from 'vitest'
import { RequestChannel } from '../../../src-main/features/guests/request-channel.ts'
import { commandVersion } from '../../../src-main/logic/replicated/command-codec.ts'
import { Cable } from './cable.ts'
import { quietMsMax, unsettled } from './checks.ts'
import type { Phone } from './phone.ts'
import { GuestsWorld } from './world.ts'
import { type Member, screensOf } from './writing.ts'
// The device loads these on demand. That takes real time, in which any simulated deadline could pass.
import '../../../src-main/features/links/composing/composer.ts'
import '../../../src-main/logic/evaluator/renamed-names.ts'
import '../../../src-main/logic/evaluator/renamed-queries.ts'

export const id = 'a'.repeat(32)
export const now = { ms: 0 }
export const blank = { title: null, body: '', tags: [], fields: {}, origin: null }

export class Home extends GuestsWorld {
  phone: Phone

  /** The phone is connected, and has the note. */
  static async withNote(body: string): Promise<Home> {
    const home = new Home(1)
    await home.until(() => home.mayPropose(), 10_000)
    await home.done((await home.computer()).writes().create({ ...blank, body }, now, id))
    home.phone = await home.addPhone()
    await home.sync()
    return home
  }

  get guest() {
    return this.phone.guest
  }

  get guests() {
    return this.host.device.guests
  }

  computer() {
    return this.memberOf(this.host)
  }

  /** Lets time pass until the promise is settled. */
  async done<T>(pending: Promise<T>): Promise<T> {
    await this.ask(pending, 60_000)
    expect(this.violations).toEqual([])
    return Promise.race([pending, Promise.reject(new Error('it has not happened in time'))])
  }

  async waitFor(isMet: () => boolean | Promise<boolean>): Promise<void> {
    expect([await this.until(isMet, quietMsMax), this.violations]).toEqual([true, []])
  }

  sync(): Promise<void> {
    this.phone.connect()
    return this.waitFor(async () => (await unsettled(this)) === null)
  }

  async leave(): Promise<void> {
    this.phone.cable.close()
    await this.run(100)
  }

  async restartPhone({ isPowerCut } = { isPowerCut: true }): Promise<void> {
    this.phone.crash(isPowerCut)
    this.phone.start()
    await this.waitFor(() => this.guest !== null)
  }

  async textOn(member: Member, noteId = id): Promise<string | undefined> {
    return (await this.done(screensOf(member))).get(noteId)
  }

  async replace(member: Member, from: string, to: string, noteId = id): Promise<void> {
    const body = (await this.textOn(member, noteId)).replace(from, to)
    const written = await this.done(member.writes().putText(noteId, { body, baseRev: null }, now))
    expect(written.ok).toBe(true)
  }

  /** A connection in a guest's name, for requests that a guest would not send. */
  wire(guestId = this.phone.id) {
    const cable = new Cable(this, this.phone.incarnation, this.host.incarnation)
    const { clock, log } = this.guest.current.options
    const socket = cable.socketOf('phone')
    const answer = () => new Promise<never>(() => undefined)
    const channel = new RequestChannel({ socket, clock, log, answer, closed: () => undefined })
    cable.phone.listener = channel
    cable.host.listener = this.guests.connect(guestId, cable.socketOf('host'))
    /** The response's value, or the kind of its failure. */
    const ask = async (name: string, body: unknown) => {
      const response = await this.done(channel.request(name, body, 5_000))
      return response.ok ? response.value : (response.error.error?.kind ?? response.error.kind)
    }
    const greet = (follows = this.host.device.id) => {
      const copies = [{ id: follows, hostId: follows, index: 0 }]
      return ask('guest/hello', { follows, reads: commandVersion, copies, hasPending: false })
    }
    return { cable, ask, greet }
  }
}
