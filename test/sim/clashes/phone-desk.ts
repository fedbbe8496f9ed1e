/** The first device's phone. It has a window, but no API, no mirror and no Activity. */
import { GuestDevice } from '../../../src-main/app/guest/guest-device.ts'
import type { Phone } from '../guests/phone.ts'
import { Computer } from './computer.ts'
import type { ClashWorld } from './world.ts'

const noEvents = { emit: () => undefined, status: () => undefined }

export class PhoneDesk extends Computer {
  override readonly isPhone = true
  readonly #phone: Phone
  #device: GuestDevice

  private constructor(world: ClashWorld, phone: Phone) {
    super(world, phone)
    this.#phone = phone
    this.#openWindow()
  }

  static async add(world: ClashWorld): Promise<PhoneDesk> {
    const desk = new PhoneDesk(world, await world.addPhone())
    await desk.waitFor('the first sync', () => !desk.#phone.isFirstSync)
    return desk
  }

  override get device() {
    return this.#device
  }

  override kill(): void {
    this.#phone.crash()
  }

  protected override async boot(): Promise<void> {
    this.#phone.start()
    await this.waitFor('the start', () => this.#phone.guest !== null)
    this.#openWindow()
  }

  #openWindow(): void {
    const { guest, disk } = this.#phone
    this.#device = new GuestDevice(guest, { ...guest.current.options, disk }, noEvents)
    this.#device.startLinks(guest.current)
  }
}
