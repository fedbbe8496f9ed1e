/** Collections for the tests of moves: real devices on simulated disks, which reach each other through their private channels. */

import { text as textOfStream } from 'node:stream/consumers'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { ApiClient } from '../../../src-main/entry/serve/api-client.ts'
import { moveTargetOf } from '../../../src-main/entry/serve/move-target.ts'
import { openChannel } from '../../../src-main/entry/serve/private-channel.ts'
import { type MoveTarget, moveNotes } from '../../../src-main/features/moving/move.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { linksIn } from '../../../src-shared/files/links.ts'
import type { MovePreview } from '../../../src-shared/ipc/moves.ts'
import { Household, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { importLoose } from '../import/loose-files.ts'

export class Collection {
  readonly device: Device
  readonly disk: LyingDisk
  readonly target: MoveTarget
  readonly close: () => Promise<void>

  private constructor(device: Device, disk: LyingDisk, target: MoveTarget, close) {
    this.device = device
    this.disk = disk
    this.target = target
    this.close = close
  }

  static async open(house: Household, disk = new LyingDisk()): Promise<Collection> {
    const hostDisk = Object.assign(disk, { close: async () => undefined })
    const device = await house.start('Laptop', undefined, { disk: hostDisk })
    const channel = await openChannel(device)
    let closed: Promise<void> | undefined
    const close = () => (closed ??= channel.close().then(() => house.stop(device)))
    return new Collection(device, disk, moveTargetOf(new ApiClient(channel.address)), close)
  }

  async add(body: string, more: object = {}): Promise<string> {
    return value(await this.device.notes.create({ body, ...more }, wait)).id
  }

  async attach(path: string, content: string): Promise<void> {
    value(await this.device.files.put(path, [Buffer.from(content)], wait))
  }

  async import(source: string, files: Record<string, string>): Promise<void> {
    const all = Object.entries(files).map(([path, text]) => ({ path, bytes: Buffer.from(text) }))
    value(await importLoose(this.device, source, all))
  }

  /** Those outside Trash. */
  /** Resolves when the links that the last changes of names have redirected are repaired. */
  async repaired(): Promise<void> {
    const { links } = await this.device.member()
    await links.keeper.inBatch(async () => undefined)
    await links.settled()
  }

  async notes() {
    const all = await this.device.notes.all({ dataNotes: true })
    return Promise.all(all.filter(({ trashed }) => !trashed).map(({ id }) => this.read(id)))
  }

  async texts(): Promise<string[]> {
    return (await this.notes()).map(({ text }) => text).sort()
  }

  async read(id: string) {
    const note = value(await this.device.notes.read(id, { linearizable: false }))
    return { ...note.summary, text: note.draft ?? note.body }
  }

  /** For each link of the note: a note's id, an attachment's content, or null. */
  async linksOf(id: string): Promise<(string | null)[]> {
    const listed = await run(this.device, 'GET /v1/notes/{id}/links', { id, dataNotes: true })
    const meanings: (string | null)[] = []
    for (const { text, noteId } of listed.value?.links ?? listed.links) {
      const [file] = noteId === null ? await this.device.files.resolveLinks(id, linksIn(text)) : []
      meanings.push(file ? await this.#content(file.path) : noteId)
    }
    return meanings
  }

  async #content(path: string): Promise<string> {
    const { info, stream } = value(await this.device.files.open(path))
    return textOfStream(stream(0, info.size))
  }

  holds(word: string): boolean {
    return [...this.disk.files().values()].some((bytes) => Buffer.from(bytes).includes(word))
  }

  async preview(ids: readonly string[], more: object = {}): Promise<MovePreview> {
    return value(await run(this.device, 'moves/preview', { ids, isCopy: false, ...more }))
  }

  /** `copies` are in the order of `ids`, followed by those of what the notes embed. */
  async send(target: MoveTarget, ids: readonly string[], isCopy = false, more: object = {}) {
    let copies: string[] = []
    const addNotes: MoveTarget['addNotes'] = async (notes) => {
      const arrived = await target.addNotes(notes)
      copies = arrived.notes.map(({ id }) => id)
      return arrived
    }
    const member = await this.device.member()
    const request = { ids, isCopy, ...more }
    const result = await moveNotes(member, { ...target, addNotes }, request, systemRandom)
    return { result, copies }
  }
}

/** The collections of one test. */
export class Collections {
  readonly house = new Household()
  readonly #open: Collection[] = []

  async open(disk?: LyingDisk): Promise<Collection> {
    const collection = await Collection.open(this.house, disk)
    this.#open.push(collection)
    return collection
  }

  async close(): Promise<void> {
    await Promise.all(this.#open.map((each) => each.close()))
    await this.house.close()
  }
}
