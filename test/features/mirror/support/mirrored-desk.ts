/** A device with the real mirror, merge and outbox, on files in memory and in virtual time. It has no attachments. */

import { withPendingVersions } from '../../../../src-main/features/history/pending-versions.ts'
import { remerge } from '../../../../src-main/features/history/remerge.ts'
import { MirrorApi } from '../../../../src-main/features/mirror/mirror-api.ts'
import { mirroredNotes } from '../../../../src-main/features/mirror/mirrored-notes.ts'
import {
  isRemoval,
  removedPassages,
  returnedPassages,
} from '../../../../src-main/logic/edits/removal.ts'
import { withPendingCommands } from '../../../../src-main/logic/edits/shown-note.ts'
import { noOffload } from '../../../../src-main/logic/scheduling/offload.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { renamedField } from '../../../../src-shared/links/note-names.ts'
import { Desk, FakeLog } from '../../../app/support/desk.ts'
import { value } from '../../../app/support/devices.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import { type DiskKind, MemoryFiles } from './memory-files.ts'

export const root = '/vault'
const saved = { ms: 0 }
const stepMs = 250
const turn = () => new Promise((resume) => setImmediate(resume))

export class MirroredDesk {
  readonly files: MemoryFiles
  readonly #log: FakeLog
  readonly #client: string
  readonly #install: string
  #isConnected = true
  /** Each note's text at each revision, from revision 0. */
  readonly histories = new Map<string, string[]>()
  /** The number of notes in each change by which the mirror moved notes. */
  readonly moves: number[] = []
  /** Called before the mirror reads a note's history. */
  beforeHistory: () => unknown = () => undefined
  desk!: Desk
  mirror!: MirrorApi
  /** The data directory as it was at the crash. */
  #crashed: LyingDisk | null = null
  #subscriber: { onChanged(ids: string[]): void } | null = null

  private constructor(kind: DiskKind, log: FakeLog, client: string) {
    this.#log = log
    this.#client = client
    this.#install = client === '1' ? 'one' : `install ${client}`
    this.files = new MemoryFiles(kind, () => Date.parse(this.desk.clock.wall()))
    this.files.makeFolder(root)
  }

  /** Devices with one `log` are a group. */
  static async open(
    kind: DiskKind = 'sensitive',
    log = new FakeLog(),
    client = '1',
  ): Promise<MirroredDesk> {
    const device = new MirroredDesk(kind, log, client)
    await device.#boot(new LyingDisk(), 0)
    return device
  }

  /** Without a connection, it neither sends to the log nor learns from it. */
  setConnected(isConnected: boolean): void {
    this.#isConnected = isConnected
    this.desk.hasLeader = isConnected
    this.desk.contact.setHasLeader(isConnected)
    this.desk.proposer.setMayPropose(isConnected)
  }

  /** Takes effect at once, wherever the mirror is. The next `pass` starts the device again. */
  crash(): void {
    this.#crashed ??= this.desk.disk.copy()
  }

  async pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= stepMs) {
      if (this.#crashed !== null) await this.#boot(this.#crashed, this.desk.clock.now())
      this.desk.clock.advance(Math.min(left, stepMs))
      this.desk.proposer.tick()
      await this.#drain()
    }
    if (this.#crashed !== null) await this.pass(1)
  }

  /** As after a sleep. */
  async jump(ms: number): Promise<void> {
    this.desk.clock.jump(ms)
    await this.pass(1)
  }

  /** Long enough to notice any change, and then until the mirror is up to date. */
  async settle(): Promise<void> {
    await this.pass(2_500)
    for (let seconds = 0; !this.mirror.status?.isUpToDate; seconds++) {
      if (seconds > 120)
        throw new Error(`The mirror never settles: ${JSON.stringify(this.mirror.status)}`)
      await this.pass(1_000)
    }
  }

  async choose(folder: string | null, confirm = false, encoding?: string): Promise<void> {
    let isDone = false
    const choosing = this.mirror.choose(folder, confirm, encoding).finally(() => {
      isDone = true
    })
    while (!isDone) await this.pass(1)
    value(await choosing)
  }

  /** The notes as the mirror reads them. */
  mirroredNotes() {
    return mirroredNotes(this.#parts(this.desk), this.desk.clock, this.#install)
  }

  ids(): string[] {
    const { machine, documents } = this.desk
    return [
      ...machine.state.notes.keys(),
      ...Array.from(documents.pendingCreations(), ({ noteId }) => noteId),
    ]
  }

  note(id: string) {
    const { machine, documents } = this.desk
    const shown = withPendingCommands(
      machine.state.notes.get(id) ?? null,
      documents.get(id)?.pending ?? null,
    )
    return shown === null || shown.purged ? null : shown
  }

  /** What the review of each listed conflict shows. */
  conflicts(id: string): string[] {
    const history = this.histories.get(id) ?? []
    return this.desk.machine.state.notes.get(id).conflicts.flatMap((record) => {
      if (record.kind !== 'text') return []
      if (record.changes === null) return ['']
      const before = history[record.over[1]]
      const after = history[record.rev]
      const disputed = () =>
        record.base === 0
          ? removedPassages(before, after)
          : returnedPassages(history[record.base], before, after)
      const places = isRemoval(record)
        ? disputed()
        : remerge(history[record.base], before, record.changes, after, []).conflicts
      return places.map(({ mine, theirs }) => `${mine}\n${theirs}`)
    })
  }

  async create(body: string, fields = {}): Promise<string> {
    const { id } = value(
      await this.desk.writes.create({ title: null, body, tags: [], fields, origin: null }, saved),
    )
    await this.#written(id)
    return id
  }

  async put(id: string, body: string): Promise<void> {
    value(await this.desk.writes.mergeText(id, { base: this.note(id).text, body }, saved))
    await this.#written(id)
  }

  async edit(id: string, edit): Promise<void> {
    value(await this.desk.writes.editMetadata(id, edit, saved))
    await this.#written(id)
  }

  async rename(request): Promise<void> {
    await this.#rename(this.desk, request)
    await this.#written(request.id)
  }

  async #rename({ writes }: Desk, { id, notebook, naming }): Promise<void> {
    value(await writes.edit(id, { notebook, title: naming?.title }, saved))
    if (naming)
      value(await writes.editMetadata(id, { kind: 'set', field: renamedField, value: true }, saved))
  }

  async #written(id: string): Promise<void> {
    this.#subscriber?.onChanged([id])
    await this.pass(1)
  }

  /** Lets all happen that is due, and commits what the device has sent. */
  async #drain(): Promise<void> {
    const { desk } = this
    for (let calls = -1; calls !== desk.disk.calls + this.files.changes;) {
      calls = desk.disk.calls + this.files.changes
      await turn()
      desk.clock.advance(0)
      await turn()
      if (this.#crashed !== null || !this.#isConnected) continue
      for (const entry of desk.sent.splice(0)) this.#log.add(entry)
      for (const entry of this.#log.entries.slice(desk.machine.index)) {
        const before = new Map(desk.machine.state.notes)
        await desk.machine.apply([entry])
        const { notes } = desk.machine.state
        const ids = new Set([...before.keys(), ...notes.keys()])
        this.#subscriber?.onChanged([...ids].filter((id) => before.get(id) !== notes.get(id)))
        calls = -1
      }
    }
  }

  async #boot(disk: LyingDisk, now: number): Promise<void> {
    const desk = await Desk.open(this.#client, disk, this.#log, this.desk?.machine.index)
    desk.clock.jump(Math.max(0, now - desk.clock.now()))
    desk.onApplied = ({ kind, note }) => {
      if (kind !== 'note' || !note) return
      const { id, rev, body } = note
      this.histories.set(id, Object.assign(this.histories.get(id) ?? [''], { [rev]: body }))
    }
    this.desk = desk
    if (!this.#isConnected) this.setConnected(false)
    this.#crashed = null
    this.#subscriber = null
    this.mirror = new MirrorApi({
      clock: desk.clock,
      disk,
      dataDir: '/data',
      otherCollections: () => [],
      install: this.#install,
      changed: () => undefined,
      files: this.files.port(() => this.desk !== desk || this.#crashed !== null),
      group: async () => ({ id: 'home', deviceName: 'Laptop', formerIds: [] }),
      parts: async () => this.#parts(desk),
      subscribe: (subscriber) => {
        this.#subscriber = subscriber
        return () => {
          this.#subscriber = null
        }
      },
    })
    await this.mirror.start(undefined)
  }

  #parts(desk: Desk) {
    const { machine, documents, writes } = desk
    const revisionOf = async (id: string, text: string) => {
      const rev = this.histories.get(id)?.lastIndexOf(text) ?? -1
      return rev < 0 ? null : rev
    }
    return {
      // A start here applies all that was applied before.
      replica: { saveApplied: async () => undefined },
      documents,
      writes: () => writes,
      noteAccess: {
        ids: () => this.ids(),
        note: (id: string) => machine.state.notes.get(id),
        pending: (id: string) => documents.get(id)?.pending,
      },
      view: { metadata: (id: string) => this.note(id) },
      attachments: { forExport: { records: [] } },
      historyView: {
        revisionOf,
        read: async (id: string) => {
          await this.beforeHistory()
          const note = machine.state.notes.get(id)
          const texts = new Map(this.histories.get(id)?.entries())
          const committed = note ? { note, texts, known: new Map(), isComplete: true } : null
          const document = documents.get(id)
          const ports = { offload: noOffload, slice: () => null }
          return {
            history: document ? await withPendingVersions(committed, document, ports) : committed,
          }
        },
        version: async (id: string, rev: number) => {
          const text = this.histories.get(id)?.[rev]
          return text === undefined ? fail('unknown') : ok({ text })
        },
      },
      links: {
        // The stories in test/sim/clashes have the real one.
        keeper: { declare: async () => undefined },
        renames: {
          change: async (requests) => {
            this.moves.push(requests.length)
            for (const request of requests) await this.#rename(desk, request)
            return ok(null)
          },
        },
      },
    }
  }
}
