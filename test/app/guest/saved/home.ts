/** A real host, its phone, and the devices that may take its place. */
import { cp } from 'node:fs/promises'
import { Readable } from 'node:stream'
import { onTestFinished } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import type { DialPorts } from '../../../../src-main/features/guests/host-socket.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import {
  confirmPhone,
  dialPorts,
  invitePhone,
  rootPemOf,
  servingPhones,
} from '../../../support/phones.ts'
import { applied, Household, until, value, wait } from '../../support/devices.ts'
import { backupsOn } from '../../support/operations.ts'
import { TestPhone } from '../test-phone.ts'

export const noWait = { ms: 0 }

export class Home {
  readonly house = new Household()
  readonly #phones: TestPhone[] = []
  host!: Device
  /** For the phones' next connections. */
  isOffline = false
  #hostDir = ''
  #dialing!: DialPorts

  static async open(): Promise<Home> {
    const home = new Home()
    onTestFinished(async () => {
      await Promise.all(home.#phones.map(({ engine }) => engine.close()))
      await home.house.close()
    })
    home.#hostDir = await home.house.newDir()
    home.host = await home.house.start('Laptop', home.#hostDir, servingPhones())
    return home
  }

  async pair(disk = new LyingDisk()): Promise<TestPhone> {
    const { origin, code, port } = await invitePhone(this.host)
    this.#dialing = dialPorts(await rootPemOf({ port }))
    const phone = this.startPhone(disk, origin)
    const pairing = phone.call('guest/pair', { code, name: 'Phone' })
    await until('the phone waits for the host', () => phone.heard('guest')?.kind === 'confirming')
    await confirmPhone(this.host)
    value(await pairing)
    await this.synced(phone)
    return phone
  }

  startPhone(disk: LyingDisk, origin?: string): TestPhone {
    const openSocket: DialPorts['openSocket'] = (url) => {
      if (this.isOffline) throw new Error('no network')
      return this.#dialing.openSocket(url)
    }
    const phone = new TestPhone(disk, { ...this.#dialing, openSocket }, origin)
    this.#phones.push(phone)
    return phone
  }

  async synced({ engine }: TestPhone): Promise<void> {
    const { machine } = await this.host.member()
    await until('the phone has synced', () => {
      const member = engine.device.guest.current
      return member.proposer.sizes.commands === 0 && member.machine.index >= machine.index
    })
  }

  /** The result restores it on a new device. */
  async backUp(): Promise<() => Promise<Device>> {
    const folder = await this.house.newDir()
    value(await backupsOn(this.host).create(folder))
    return () => this.newDevice({ restoreFrom: folder })
  }

  /** As a system's backup does. The result starts the copy, which has the host's id. */
  async copyFolder(): Promise<() => Promise<Device>> {
    const copy = await this.house.newDir()
    await this.house.stop(this.host)
    await cp(this.#hostDir, copy, { recursive: true })
    this.host = await this.house.start('Laptop', this.#hostDir, servingPhones())
    return () => this.house.start('Laptop', copy, servingPhones())
  }

  newDevice(options = {}): Promise<Device> {
    return this.house.start('New', undefined, options)
  }
}

export async function add(device: Device, body: string, more = {}): Promise<string> {
  return applied(await device.notes.create({ body, ...more }, wait)).id
}

/** On a phone it does not wait. */
export async function replace(
  on: Device | TestPhone,
  id: string,
  from: string | RegExp,
  to: string,
) {
  const device = on instanceof TestPhone ? on.engine.device : on
  const { text } = await (await device.member()).historyView.document(id)
  const request = { body: text.replace(from, to), baseRev: null }
  value(await device.notes.putText(id, request, on instanceof TestPhone ? noWait : wait))
}

export async function saveAll(phone: TestPhone): Promise<Uint8Array> {
  const { file } = await phone.call('guest/export', null)
  return new Uint8Array(await file.arrayBuffer())
}

export async function importZip(device: Device, bytes: Uint8Array, source = 'quire-phone') {
  const importing = await device.transfer.importing()
  const from = { source, name: `${source}.zip`, isConfirmed: true }
  const report = value(await importing.upload(Readable.from([Buffer.from(bytes)]), from))
  const { proposer, attachments } = await device.member()
  await until('it is committed', () => proposer.sizes.commands === 0 && !attachments.pending.hasAny)
  return report
}

/** By id, with those in Trash. */
export async function notesOf(device: Device) {
  const { machine, texts } = await device.member()
  const notes = await Promise.all([...machine.state.notes.keys()].map((id) => texts.note(id)))
  return Object.fromEntries(
    notes.map(({ id, body, title, tags, trashed, fields, conflicts }) => {
      const { notebook = null, pinned = false } = fields
      return [id, { body, title, tags, trashed, notebook, pinned, conflicts: conflicts.length }]
    }),
  )
}

export async function filesOf(device: Device): Promise<string[]> {
  const records = [...(await device.member()).attachments.records()]
  return records.flatMap(({ state, path }) => (state === 'active' ? path : [])).sort()
}
