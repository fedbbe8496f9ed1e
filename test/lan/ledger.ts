import { setTimeout as wait } from 'node:timers/promises'
import type { StatusBody } from '../support/headless-device.ts'
import type { Machine } from './machine.ts'

interface Listed {
  readonly notes: readonly { readonly id: string; readonly rev: number; readonly title: string }[]
}

const writeEveryMs = 150

/** Records every write that a device has acknowledged, as committed or as saved, and checks that all devices have it. */
export class Ledger {
  readonly #bodies = new Map<string, string>()
  /** Lines of one note that everybody writes in. */
  readonly #lines = new Set<string>()
  #shared = ''
  #count = 0

  get acknowledged(): number {
    return this.#bodies.size + this.#lines.size
  }

  /** Makes the note that everybody writes in. */
  async begin({ device }: Machine): Promise<void> {
    const made = await device.call<{ id: string }>('POST', '/v1/notes', { body: 'Lines:' })
    if (made.status !== 201) throw new Error(`a note: ${JSON.stringify(made)}`)
    this.#shared = made.body.id
  }

  /** Everybody writes until the signal, new notes and lines by turns. Who cannot be asked is asked again. */
  async write(machines: readonly Machine[], until: AbortSignal): Promise<void> {
    await Promise.all(
      machines.map(async (machine) => {
        for (let turn = 0; !until.aborted; turn++) {
          const token = `${machine.name} ${++this.#count}`
          const writing = turn % 2 === 0 ? this.#note(machine, token) : this.#line(machine, token)
          await writing.catch(() => undefined) // killed or asleep: nothing was acknowledged
          await wait(writeEveryMs)
        }
      }),
    )
  }

  /** What of it a device does not have, text by text; a line that it has twice counts too. */
  async missing(machine: Machine): Promise<readonly string[]> {
    const missing: string[] = []
    for (const [id, body] of this.#bodies) {
      const note = await machine.device.call<{ body: string }>('GET', `/v1/notes/${id}`)
      if (note.status !== 200 || note.body.body !== body) missing.push(body)
    }
    return [...missing, ...(await this.#missingLines(machine))]
  }

  /** The same at one moment, by the list of its notes: each is called what it says. */
  async lacking(machine: Machine): Promise<readonly string[]> {
    const { body } = await machine.device.call<Listed>('GET', '/v1/notes?limit=10000')
    const titles = new Map(body.notes.map(({ id, title }) => [id, title]))
    const lacking = [...this.#bodies].filter(([id, text]) => titles.get(id) !== text)
    return [...lacking.map(([, text]) => text), ...(await this.#missingLines(machine))]
  }

  async #missingLines({ device }: Machine): Promise<readonly string[]> {
    const missing: string[] = []
    const shared = await device.call<{ body: string }>('GET', `/v1/notes/${this.#shared}`)
    const lines = new Map<string, number>()
    for (const line of shared.body.body.split('\n')) lines.set(line, (lines.get(line) ?? 0) + 1)
    for (const line of this.#lines) if (lines.get(line) !== 1) missing.push(line)
    return missing
  }

  async #note({ device }: Machine, token: string): Promise<void> {
    const made = await device.call<{ id: string }>('POST', '/v1/notes?wait=0', { body: token })
    if (made.status === 201 || made.status === 202) this.#bodies.set(made.body.id, token)
  }

  async #line({ device }: Machine, token: string): Promise<void> {
    const path = `/v1/notes/${this.#shared}`
    const note = await device.call<{ body: string; rev: number }>('GET', path)
    const changes = [note.body.body.length, [0, '', token]]
    const edit = { baseRev: note.body.rev, changes }
    const made = await device.call('PATCH', `${path}?wait=0`, edit)
    if (made.status === 200 || made.status === 202) this.#lines.add(token)
  }
}

/** Whether nothing is pending, and all devices have the same notes at the same revisions. */
export async function areEqual(machines: readonly Machine[]): Promise<boolean> {
  const statuses = await Promise.all(
    machines.map(({ device }) => device.call<StatusBody>('GET', '/v1/status')),
  )
  const indices = new Set(statuses.map(({ body }) => body.cluster.appliedIndex))
  if (indices.size > 1 || statuses.some(({ body }) => body.outbox.pending > 0)) return false
  const lists = await Promise.all(
    machines.map(({ device }) => device.call<Listed>('GET', '/v1/notes?limit=10000')),
  )
  const summaries = lists.map(({ body }) => body.notes.map(({ id, rev }) => `${id} ${rev}`).sort())
  return new Set(summaries.map((list) => list.join())).size === 1
}
