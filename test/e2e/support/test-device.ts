import { randomBytes, randomUUID } from 'node:crypto'
import { ChangeSet, Text } from '@codemirror/state'
import type { Device, DeviceOptions } from '../../../src-main/app/device/open-device.ts'
import {
  decodeData,
  isReadableFile,
} from '../../../src-main/core/attachments/data-notes/file-identity.ts'
import { handlers } from '../../../src-main/entry/operations/window-handlers.ts'
import { ApiClient } from '../../../src-main/entry/serve/api-client.ts'
import { type ApiServer, startServer } from '../../../src-main/entry/serve/server.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { type DataKind, dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { CallName } from '../../../src-shared/ipc/calls.ts'
import type { NewNote, NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { notesOn } from '../../app/support/operations.ts'
import { attachLoose } from '../../features/import/loose-files.ts'
import { startBuiltReader } from '../../support/built-reader.ts'
import { noteAt } from '../../support/data-notes.ts'
import { testWorkFactor } from '../../support/encrypted-folder.ts'
import { windowUnderTest } from './build.ts'
import { WindowProxy } from './window-proxy.ts'

export interface SampleNote extends NewNote {
  /** Minutes since it was last changed. */
  readonly age?: number
  readonly dataKind?: DataKind
  readonly trashed?: boolean
}

export const minutesAgo = (minutes: number) => new Date(Date.now() - minutes * 60_000).toISOString()

/** Notes that are created at once. */
const batchMax = 250

/** A real device with a data directory of its own. It runs in the test's process, where it starts much faster than a program. */
export class TestDevice {
  readonly name: string
  readonly proxy = new WindowProxy(() => ({ device: this.api, url: this.#server.url }))
  api!: Device
  /** The address of its page, with the token. */
  open = ''
  /** What the device takes for the time of day; null: the real time. */
  wallTime: string | null = null
  /** The build that it serves to phones, from its next start on. */
  phoneAssets = windowUnderTest
  /** Its collection's name, and the data folders of the user's other collections. */
  collections: { name: string | null; others: readonly string[] } = { name: null, others: [] }
  /** How it finds and judges web servers, from its next start on. */
  web: DeviceOptions['web']
  /** Whether it turns encryption on and off as the desktop app does, from its next start on. */
  canConvert = false
  /** Its keyring, from its next start on. */
  vault: DeviceOptions['vault']
  #key: DeviceOptions['key']
  readonly #household: Household
  /** All devices of the group, the founder first. */
  readonly #group: TestDevice[]
  readonly #token = randomBytes(32).toString('hex')
  readonly #added: string[] = []
  readonly #clock: Clock = {
    ...systemClock,
    now: () => systemClock.now() + this.#skippedMs,
    wall: () => this.wallTime ?? systemClock.wall(),
  }
  #skippedMs = 0
  #isRunning = false
  #hasAttached = false
  #dataDir = ''
  #server!: ApiServer

  private constructor(name: string, household: Household, group: TestDevice[]) {
    this.name = name
    this.#household = household
    this.#group = group
  }

  static async start(name = 'Laptop', household = new Household(), group: TestDevice[] = []) {
    const device = new TestDevice(name, household, group)
    device.#dataDir = await household.newDir()
    await device.#start()
    device.open = `${await device.proxy.listen()}/#token=${device.#token}`
    group.push(device)
    return device
  }

  get dataDir(): string {
    return this.#dataDir
  }

  /** Starts a device that is not in the group, and is closed with this one. */
  startStranger(name: string): Promise<Device> {
    return this.#household.start(name, undefined, { offload: noOffload })
  }

  /** Starts another device and pairs it with this one. Resolves when it votes. */
  async addDevice(name: string): Promise<TestDevice> {
    const other = await TestDevice.start(name, this.#household, this.#group)
    await this.#household.pair(this.api, other.api)
    await this.#household.settled(this.#group.map(({ api }) => api))
    return other
  }

  /** Another device of the group. */
  member(name: string): TestDevice {
    const found = this.#group.find((each) => each.name === name)
    if (found === undefined) throw new Error(`${name} is not in the group`)
    return found
  }

  /** Resolves when every running device of the group has applied all that any of them has. */
  async synced(): Promise<void> {
    const running = this.#group.filter((each) => each.#isRunning)
    const indexes = () =>
      Promise.all(running.map(async ({ api }) => (await api.status()).cluster.appliedIndex))
    const last = Math.max(...(await indexes()))
    await until('the group is in sync', async () => Math.min(...(await indexes())) >= last)
  }

  /** Makes the device believe that so much time has passed. */
  skip(ms: number): void {
    this.#skippedMs += ms
  }

  async stop(): Promise<void> {
    this.#isRunning = false
    await this.#server.close()
    await this.#household.stop(this.api)
  }

  /** A new run on the same data, at the same address and with the same token. */
  async restart(): Promise<void> {
    if (this.#isRunning) await this.stop()
    await this.#start()
  }

  /** Closes the whole group and deletes its data. */
  async close(): Promise<void> {
    await Promise.all(this.#group.flatMap((each) => [each.proxy.close(), each.#server.close()]))
    // The leader last: it would wait to hand over to a device that is closing.
    for (const { api } of this.#group.toReversed()) await this.#household.stop(api)
    await this.#household.close()
  }

  /** The local API, as a script uses it. */
  script(): ApiClient {
    return new ApiClient({ api: this.#server.url, token: this.#token })
  }

  /** The local API, as a new connection of an assistant uses it. */
  assistant(client: string): ApiClient {
    return this.script().actingFor({ id: randomUUID(), client })
  }

  /** Makes a call as a window would, without a socket. */
  call(name: CallName, request: unknown): Promise<unknown> {
    return handlers(this.api)[name](request, 'test')
  }

  async add(note: SampleNote): Promise<string> {
    const [id] = await this.addAll([note])
    return id
  }

  async addAll(notes: readonly SampleNote[]): Promise<string[]> {
    const ids: string[] = []
    // Dated before the first is written, so that their order does not depend on how long that takes.
    const dated = notes.map(({ age = 0, ...note }) => ({ updatedAt: minutesAgo(age), ...note }))
    for (let from = 0; from < dated.length; from += batchMax) {
      const batch = dated.slice(from, from + batchMax)
      ids.push(...(await Promise.all(batch.map((note) => this.#create(note)))))
    }
    this.#added.push(...ids)
    return ids
  }

  /** All notes, also canvases, bases and those in the trash: first the test's in the order of adding, then the others from the oldest on. */
  readonly notes = async (): Promise<NoteSummary[]> => {
    const all = await this.api.notes.all({ dataNotes: true })
    const others = all.filter(({ id }) => !this.#added.includes(id))
    return [
      ...this.#added.flatMap((added) => all.filter(({ id }) => id === added)),
      ...others.sort((a, b) => a.createdAt.localeCompare(b.createdAt)),
    ]
  }

  /** Whether deleting its notes makes it like a new device, as far as an editor can tell. */
  async hasOnlyNotes(): Promise<boolean> {
    if (!this.#isRunning || this.#group.length > 1 || !this.proxy.isTransparent) return false
    const hasFiles = this.#hasAttached || this.proxy.requests('files/add').length > 0
    return !hasFiles && (await this.notes()).every(({ trashed }) => !trashed)
  }

  /** By id, or by position in `notes()`. */
  readonly note = async (which: string | number = 0): Promise<NoteSummary | undefined> => {
    const notes = await this.notes()
    return typeof which === 'number' ? notes.at(which) : notes.find(({ id }) => id === which)
  }

  /** A note's text with all that the device has accepted; empty if there is no such note. */
  readonly text = async (which: string | number = 0): Promise<string> => {
    const note = await this.note(which)
    if (note === undefined) return ''
    const { draft, body } = value(await this.api.notes.read(note.id, { linearizable: false }))
    return draft ?? body
  }

  /** Types into the note from another window of this device. */
  async changeElsewhere(id: string, from: number, to: number, insert: string): Promise<void> {
    const { windows } = this.api
    const { version, text } = value(await windows.open(id, 'elsewhere'))
    const change = { from, to, insert: Text.of(insert.split('\n')) }
    const steps = [{ author: 'elsewhere', changes: ChangeSet.of(change, text.length).toJSON() }]
    value(await windows.push({ id, version, steps }, 'elsewhere'))
    windows.close(id, 'elsewhere')
  }

  /** Keeps the canvases and bases that are added from now on attachments, as they are between a start on old data and their conversion. */
  async holdConversion(): Promise<void> {
    const { conversion } = (await this.api.member()).attachments
    Object.assign(conversion, { isDue: () => false, willConvert: async () => false })
  }

  async releaseConversion(): Promise<void> {
    const { conversion } = (await this.api.member()).attachments
    for (const method of ['isDue', 'willConvert']) Reflect.deleteProperty(conversion, method)
  }

  /**
   * Adds an attachment under this path. If it becomes a note, this waits for
   * that. The note is a day old, so that a window does not start with it.
   */
  async attach(path: string, content: string | Buffer): Promise<void> {
    this.#hasAttached = true
    const { wallTime } = this
    const kind = dataKindOfPath(path)
    const becomesNote =
      kind !== null &&
      isReadableFile(path, decodeData(kind, Buffer.from(content))) &&
      (await this.api.member()).attachments.conversion.isDue()
    if (becomesNote) this.wallTime = minutesAgo(24 * 60)
    value(await attachLoose(this.api, path, Buffer.from(content)))
    if (becomesNote) await noteAt(this.api, path)
    this.wallTime = wallTime
  }

  async trash(id: string): Promise<void> {
    applied(await notesOn(this.api).trash(id, wait))
  }

  async purge(id: string): Promise<void> {
    await this.trash(id)
    applied(await notesOn(this.api).purge(id, wait))
  }

  async #create({ trashed, ...note }: SampleNote): Promise<string> {
    const { id } = applied(await this.api.notes.create(note, wait))
    if (trashed) await this.trash(id)
    return id
  }

  async #start(): Promise<void> {
    const startPhoneListener = async (request) => {
      const listener = await import('../../../src-main/entry/serve/phones/phone-listener.ts')
      return listener.startPhoneListener({ assets: this.phoneAssets }, request)
    }
    const options = {
      clock: this.#clock,
      offload: noOffload,
      startProcess: startBuiltReader,
      startPhoneListener,
      collectionName: () => this.collections.name,
      otherCollections: () => this.collections.others,
      web: this.web,
      key: this.#key,
      workFactor: this.canConvert ? testWorkFactor : undefined,
      vault: this.vault,
      onEncryptionTurned: this.canConvert ? (key) => (this.#key = key) : undefined,
      mcpProgram: () => ['/opt/My Apps/quire'],
    }
    const device = await this.#household.start(this.name, this.#dataDir, options)
    this.api = device
    this.#isRunning = true
    this.#server = await startServer({
      device,
      port: 0,
      token: this.#token,
      assets: windowUnderTest,
      log: device.log,
      beforeResponse: () => device.checkOwner(),
    })
  }
}
