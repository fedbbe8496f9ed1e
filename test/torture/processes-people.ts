import { setTimeout as wait } from 'node:timers/promises'
import type { Random } from '../../src-shared/basics/random.ts'
import { replacing } from '../../src-shared/notes/replicated/splice.ts'
import type { ApiResponse } from '../support/headless-device.ts'
import { type Acknowledgement, type Chronicle, type Entry, marksIn } from './processes-chronicle.ts'
import type { Box } from './processes-scene.ts'

/** Above the longest `wait` that is asked for; a process that is stopped answers later. */
const responseMsMax = 7_000
const pauseMsMax = 120
const notesAtOnce = 4

interface NoteBody {
  readonly id: string
  readonly rev: number
  readonly title: string
  readonly body: string
  readonly pending?: number
}

/** A simulated user at one device, who performs one action after another until the signal aborts. */
export class Person {
  readonly #name: string
  readonly #box: Box
  readonly #chronicle: Chronicle
  readonly #random: Random

  constructor(name: string, box: Box, parts: { chronicle: Chronicle; random: Random }) {
    this.#name = `${name} at ${box.name}`
    this.#box = box
    this.#chronicle = parts.chronicle
    this.#random = parts.random
  }

  async write(until: AbortSignal): Promise<void> {
    while (!until.aborted) {
      await wait(this.#random.below(pauseMsMax))
      if (!this.#box.isUp) continue
      const { open } = this.#chronicle
      const id = open[this.#random.below(open.length)]
      const die = this.#random.below(100)
      if (id === undefined || (open.length < notesAtOnce && die < 20)) await this.#create()
      else if (die < 75) await this.#insert(id)
      else await this.#rename(id)
    }
  }

  async read(until: AbortSignal): Promise<void> {
    while (!until.aborted) {
      const { open } = this.#chronicle
      const id = open[this.#random.below(open.length)]
      if (id !== undefined) await this.readNote(id)
      await wait(this.#random.below(pauseMsMax / 2))
    }
  }

  /** The newest there is of a note. True when it was answered. */
  async readNote(id: string): Promise<boolean> {
    const read = { action: { kind: 'read' }, name: this.#name } as const
    const text = this.#chronicle.begin(id, 'text', read)
    const title = this.#chronicle.begin(id, 'title', read)
    const response = await this.#call<NoteBody>('GET', `/v1/notes/${id}?read=linearizable`)
    const isMissing = response?.status === 404
    if (response?.status !== 200 && !isMissing) return false
    this.#chronicle.end(text, 'applied', isMissing ? [] : marksIn(response.body.body))
    // With edits pending the title is the one that this device shows, not the group's.
    if (isMissing) this.#chronicle.end(title, 'applied', [])
    else if (response.body.pending === undefined)
      this.#chronicle.end(title, 'applied', [response.body.title])
    return true
  }

  async #create(): Promise<void> {
    const mark = this.#chronicle.mark()
    const title = this.#chronicle.title()
    const text = this.#begins(null, mark)
    const naming = this.#renames(null, title)
    const response = await this.#call<NoteBody>('POST', `/v1/notes?wait=${this.#wait()}`, {
      title,
      body: `${mark}\n`,
    })
    const acknowledgement = acknowledgementOf(response)
    this.#chronicle.end(text, acknowledgement)
    this.#chronicle.end(naming, acknowledgement)
    if (response !== null && response.status < 300)
      this.#chronicle.named(response.body.id, text, naming)
  }

  /** Puts in a line of its own: two who write in one line while they are apart may find both versions of it. */
  async #insert(id: string): Promise<void> {
    const seen = await this.#call<NoteBody>('GET', `/v1/notes/${id}`)
    if (seen?.status !== 200) return
    const { rev, body } = seen.body
    const mark = this.#chronicle.mark()
    const starts = [0, ...[...body.matchAll(/\n/g)].map(({ index }) => index + 1)]
    const at = starts[this.#random.below(starts.length)] ?? 0
    const path = `/v1/notes/${id}?wait=${this.#wait()}`
    const entry = this.#begins(id, mark)
    const whole = { baseRev: rev, body: `${body.slice(0, at)}${mark}\n${body.slice(at)}` }
    const change = { baseRev: rev, changes: replacing(body.length, at, at, `${mark}\n`) }
    const isWhole = this.#random.below(4) === 0
    const response = await this.#call(isWhole ? 'PUT' : 'PATCH', path, isWhole ? whole : change)
    this.#chronicle.end(entry, acknowledgementOf(response))
  }

  async #rename(id: string): Promise<void> {
    const title = this.#chronicle.title()
    const entry = this.#renames(id, title)
    const response = await this.#call('PATCH', `/v1/notes/${id}?wait=${this.#wait()}`, { title })
    this.#chronicle.end(entry, acknowledgementOf(response))
  }

  #begins(id: string | null, token: string): Entry {
    const name = `${token} of ${this.#name}`
    return this.#chronicle.begin(id, 'text', { action: { kind: 'append', token }, name })
  }

  #renames(id: string | null, title: string): Entry {
    const name = `${title} of ${this.#name}`
    return this.#chronicle.begin(id, 'title', { action: { kind: 'write', tokens: [title] }, name })
  }

  #wait(): number {
    return this.#random.below(2) * 5_000
  }

  /** Null: nobody answered. */
  async #call<T>(method: string, path: string, body?: unknown): Promise<ApiResponse<T> | null> {
    if (!this.#box.isUp) return null
    const signal = AbortSignal.timeout(responseMsMax)
    return this.#box.device.call<T>(method, path, body, { signal }).catch(() => null)
  }
}

/** A request that was rejected as invalid has changed nothing; one that met a device failure may still be applied later. */
function acknowledgementOf(response: ApiResponse | null): Acknowledgement {
  if (response === null || response.status >= 500) return 'nothing'
  if (response.status === 202) return 'saved'
  return response.status < 300 ? 'applied' : 'refused'
}
