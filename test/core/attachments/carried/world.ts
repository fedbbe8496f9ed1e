/** Real attachment modules of a few devices around one log. The test decides which devices meet, and which reach the group. */

import { createHash } from 'node:crypto'
import { Attachments } from '../../../../src-main/core/attachments/attachments.ts'
import type { Document } from '../../../../src-main/logic/edits/document.ts'
import { applyEntry } from '../../../../src-main/logic/replicated/apply-entry.ts'
import {
  encodeCommand,
  encodeReplace,
} from '../../../../src-main/logic/replicated/command-codec.ts'
import { type NotesState, newState } from '../../../../src-main/logic/replicated/state.ts'
import { ConditionWaiter } from '../../../../src-main/logic/scheduling/condition-waiter.ts'
import { Peers } from '../../../../src-main/network/transport/peer-requests.ts'
import { Contents } from '../../../../src-main/storage/contents/contents.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { addressOf, type FileRecord, type NamedFile } from '../../../../src-shared/files/file.ts'
import { replaceCommand } from '../../../../src-shared/files/replacing.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import { quiet } from '../../../support/replica-world.ts'
import { roomy } from '../../../support/room.ts'

/** A command, or the removal of a device. */
type Entry = Uint8Array | { readonly removed: string }

export function fileOf(path: string, text: string): NamedFile {
  const hash = createHash('sha256').update(text).digest('hex')
  return { source: '', path, hash, size: text.length, type: 'text/plain' }
}

function stateOf(ids: readonly string[]): NotesState {
  const members = ids.map((id) => [id, { id, name: `Device ${id}`, removedAt: null }])
  return { ...newState(), members: new Map(members) }
}

function apply(state: NotesState, entry: Entry, index: number) {
  if (entry instanceof Uint8Array) return applyEntry(state, entry, { index, term: 1 })
  const member = { ...state.members.get(entry.removed), removedAt: index }
  state.members = new Map([...state.members, [entry.removed, member]])
  return null
}

export class World {
  readonly clock = new ManualClock()
  readonly log: Entry[] = []
  readonly state: NotesState
  readonly devices: CarryingDevice[]
  /** Every record that a `files.add` has made. */
  readonly added: FileRecord[] = []
  readonly requests: { readonly name: string; readonly body: unknown }[] = []
  meeting: readonly CarryingDevice[] = []
  isLosingProposals = false
  /** False: the leader confirms no read. */
  hasMajority = true
  /** If set, proposals stay here. */
  uncommitted: Entry[] | null = null

  private constructor(count: number) {
    const ids = Array.from({ length: count }, (_, at) => String(at + 1))
    this.state = stateOf(ids)
    this.devices = ids.map((id) => new CarryingDevice(this, id, stateOf(ids)))
  }

  static async of(count: number): Promise<World> {
    const world = new World(count)
    for (const device of world.devices) await device.restart()
    return world
  }

  /** The names that are not purged. */
  get paths(): readonly string[] {
    const records = [...this.state.files.values()]
    return records.flatMap(({ state, path }) => (state === 'purged' ? [] : path)).sort()
  }

  commit(entry: Entry): void {
    const applied = apply(this.state, entry, this.log.push(entry))
    if (applied?.kind === 'files' && applied.command.kind === 'files.add')
      this.added.push(...(applied.result.changed ?? []))
  }

  /** `add`, `purge` and `replace` are done by a device of the majority, which holds nothing. */
  add(file: NamedFile): void {
    this.commit(encodeCommand({ kind: 'files.add', ...this.#header(), files: [file] }).value[0])
  }

  purge(path: string): void {
    const mark = { source: '', path, base: this.state.files.get(path).changedAt, as: 'purged' }
    this.commit(encodeCommand({ kind: 'files.mark', ...this.#header(), ...mark }).value[0])
  }

  replace(file: NamedFile): void {
    const { files } = this.state
    const replacement = { ...this.#header(), file, baseHash: files.get(file.path).hash }
    this.commit(encodeReplace(replaceCommand(files, replacement)))
  }

  #header() {
    this.clock.advance(1)
    return { client: '99', at: this.clock.wall() }
  }

  /** The devices see each other for some seconds, without a leader. */
  async meet(devices: readonly CarryingDevice[], seconds = 4): Promise<void> {
    this.meeting = devices
    for (const device of devices) device.attachments.onPeerConnected()
    await this.run(devices, seconds)
    this.meeting = []
    for (const device of devices) device.attachments.tick()
  }

  /** The devices have a leader at the same time. They learn what they have missed only when they ask, or at the end. */
  async reachGroup(
    devices: readonly CarryingDevice[],
    by: CarryingDevice['catchUpBy'] = 'entries',
  ): Promise<void> {
    for (const device of devices) Object.assign(device, { hasLeader: true, catchUpBy: by })
    for (let round = 0; round < 4; round++) {
      await this.run(devices, 2)
      for (const device of devices) device.catchUp()
    }
    await this.run(devices, 2)
    for (const device of devices) device.hasLeader = false
  }

  /** Lets time pass until the work is done. A request waits for the clock even if it asks for no time. */
  async finish<T>(work: T): Promise<Awaited<T>> {
    let isDone = false
    const done = Promise.resolve(work).finally(() => {
      isDone = true
    })
    while (!isDone) {
      await new Promise(setImmediate)
      this.clock.advance(1)
    }
    return done
  }

  async run(devices: readonly CarryingDevice[], seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      this.clock.advance(1_000)
      for (const device of devices) device.attachments.tick()
      await new Promise(setImmediate)
    }
  }
}

export class CarryingDevice {
  readonly id: string
  readonly #world: World
  readonly state: NotesState
  index = 0
  disk = new LyingDisk()
  attachments: Attachments
  peers: Peers
  /** Those with pending edits. */
  documents: readonly Document[] = []
  hasLeader = false
  catchUpBy: 'entries' | 'snapshot' = 'entries'
  failsRequests = false

  constructor(world: World, id: string, state: NotesState) {
    this.#world = world
    this.id = id
    this.state = state
  }

  /** After a power cut. */
  async restart(): Promise<void> {
    const world = this.#world
    const { clock } = world
    this.attachments?.close()
    this.disk = this.disk.crash(() => false)
    const { disk, state } = this
    const met = () => (world.meeting.includes(this) ? world.meeting.filter((d) => d !== this) : [])
    const request = async (to: string, name: string, body: unknown) => {
      const other = met().find(({ id }) => id === to)
      world.requests.push({ name, body })
      if (other === undefined) return fail({ kind: 'unreachable' })
      const known = other.failsRequests ? `unknown ${name}` : name
      const reply = await other.peers.handleFromPeer(this.id, known, body)
      return reply.ok ? reply : fail({ kind: 'rejected', error: reply.error })
    }
    this.peers = new Peers({ online: () => met().map(({ id }) => id), request })
    this.attachments = new Attachments({
      beforeNaming: async () => undefined,
      disk,
      clock,
      selfId: this.id,
      log: quiet,
      peers: this.peers,
      isProvisional: false,
      contents: new Contents({ disk, warn: () => undefined }),
      conditions: new ConditionWaiter(clock),
      pipes: { pipeFrom: async () => null, pipeTo: () => null },
      room: roomy,
      shortageOf: () => null,
      state: () => state,
      applied: () => this.index,
      savedCommit: () => this.index,
      logged: () => this.index,
      pending: () => this.documents,
      memberIds: () => [...state.members.values()].flatMap((m) => (m.removedAt ? [] : m.id)),
      mayPropose: () => this.hasLeader,
      isLeader: () => false,
      documents: { pending: () => null, pendingCreations: () => [] },
      isCutOff: () => !this.hasLeader,
      isClosed: () => disk !== this.disk,
      writeBlocker: () => null,
      changed: () => undefined,
      catchUp: async () => {
        this.catchUp()
        return world.hasMajority
      },
      propose: (entry) => {
        if (world.uncommitted !== null) world.uncommitted.push(entry)
        else if (!world.isLosingProposals) world.commit(entry)
        return ok(undefined)
      },
    })
    await this.attachments.start()
  }

  catchUp(): void {
    for (const entry of this.#world.log.slice(this.index)) {
      const applied = apply(this.state, entry, ++this.index)
      if (applied?.kind === 'files' && this.catchUpBy === 'entries')
        this.attachments.onFilesApplied(applied.result)
    }
    if (this.catchUpBy === 'entries') return
    this.attachments.rescueAll()
    this.attachments.onStateReplaced()
  }

  /** As the window does. Returns the name. */
  async attach(name: string, text: string): Promise<string> {
    return (await this.attachments.put({ source: '', path: name }, [Buffer.from(text)])).value.path
  }

  /** Under exactly this name, as an import does. */
  async import(path: string, text: string): Promise<void> {
    const content = (await this.attachments.store(path, [Buffer.from(text)])).value
    await this.attachments.nameAll([{ source: '', path, ...content }])
    this.attachments.unpin(content.hash)
  }

  get paths(): readonly string[] {
    return [...this.attachments.records()].map(addressOf).sort()
  }

  /** What a link with this name shows. */
  async shows(name: string): Promise<string | null> {
    const [info] = this.attachments.resolveLinks({ source: '', folder: '' }, [name])
    const bytes = info && (await this.attachments.read(info.hash, 0, info.size))
    return bytes && Buffer.from(bytes).toString()
  }
}
