/** Notes with the real cache and search index on top, on a simulated disk and clock. */
import { DerivedCache } from '../../../src-main/core/derived/derived-cache.ts'
import { type SearchRequest, search } from '../../../src-main/core/search/search.ts'
import { SearchIndex } from '../../../src-main/core/search/search-index.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import { textInfoOf } from '../../../src-shared/links/note-links.ts'
import {
  asEvicted,
  type EvictedNote,
  type HeldNote,
  isLoaded,
} from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

export const dir = 'notes/derived'

export interface SampleNote {
  readonly id: string
  readonly text: string
  readonly title?: string
  readonly tags?: readonly string[]
  readonly notebook?: string | null
  readonly pinned?: boolean
  readonly archived?: boolean
  readonly trashed?: boolean
  readonly origin?: { readonly path: string } | null
  readonly reviews?: number
  readonly createdAt?: string
  /** Default: older than all before it. */
  readonly updatedAt?: string
  /** Old versions were forgotten up to this revision. */
  readonly historyStart?: number
}

export class Shelf {
  clock = new ManualClock()
  disk = new LyingDisk()
  readonly notes = new Map<string, HeldNote>()
  /** What a full scan would see, if nothing is pending. */
  readonly stored = new Map<string, Note>()
  readonly pending = new Map<string, { text: string; version: number }>()
  /** The notes whose text was read from disk. */
  readonly reads = new Set<string>()
  readonly failures: unknown[] = []
  /** Runs while a text is being read. */
  duringRead: (id: string) => void = () => undefined
  /** Each size of the backlog that was reported. */
  readonly backlogs: number[] = []
  passesOverAll = 0
  /** How often a text was derived. */
  parses = 0
  cache!: DerivedCache
  index!: SearchIndex
  #version = 0

  constructor() {
    this.open()
  }

  static of(notes: readonly SampleNote[]): Shelf {
    const shelf = new Shelf()
    for (const note of notes) shelf.put(note)
    return shelf
  }

  /** A new process on this disk. The timers of the old one never ring. */
  restart(disk = this.disk.copy()): void {
    this.disk = disk
    this.clock = new ManualClock()
    this.evictAll()
    this.open()
    this.cache.start()
  }

  open(): void {
    const { clock, disk, notes } = this
    const failed = (error: unknown) => void this.failures.push(error)
    const read = async ({ id, chain }: EvictedNote) => {
      this.reads.add(id)
      await Promise.resolve()
      this.duringRead(id)
      return this.stored.get(id)?.chain === chain ? (this.stored.get(id) ?? null) : null
    }
    const passed = () => this.passesOverAll++
    const run = (work, ...args) => {
      this.parses++
      return noOffload.run(work, ...args)
    }
    const offload = { ...noOffload, lengthMin: 0, run }
    this.cache = new DerivedCache({
      dataKind: () => null,
      progressed: () => void this.backlogs.push(this.cache.backlog.roughSize),
      disk,
      dir,
      clock,
      failed,
      offload,
      notes: () => notes,
      pending: (id) => this.pending.get(id) ?? null,
      texts: {
        wholeIfReadable: read,
        whole: async (note) => (await read(note)) ?? Promise.reject(new Error('a text is lost')),
        readEvicted: async function* (evicted) {
          passed()
          for (const note of evicted.toReversed())
            yield* [await read(note)].filter((each) => each !== null)
        },
      },
    })
    this.index = new SearchIndex({
      clock,
      failed,
      derived: this.cache,
      ids: () => notes.keys(),
      metadata: (id) => notes.get(id) ?? null,
      title: (id) => notes.get(id)?.title ?? '',
      tags: (id) => this.tagsOf(id),
      reviews: (id) => notes.get(id)?.conflicts.length ?? 0,
    })
  }

  textOf(id: string): string {
    return this.pending.get(id)?.text ?? this.stored.get(id)?.body ?? ''
  }

  tagsOf(id: string): readonly string[] {
    const text = this.textOf(id)
    const info = /#\w|^tags:/m.test(text) ? textInfoOf(text) : null
    return [
      ...(this.notes.get(id)?.tags ?? []),
      ...(info?.propertyTags ?? []),
      ...(info?.tags ?? []),
    ]
  }

  put({
    id,
    text,
    title = '',
    tags = [],
    trashed = false,
    reviews = 0,
    createdAt,
    updatedAt,
    historyStart,
    origin = null,
    ...fields
  }: SampleNote): void {
    const version = ++this.#version
    const note = {
      id,
      title,
      tags,
      trashed,
      fields,
      body: text,
      origin,
      recent: [],
      rev: version,
      chain: `chain${version}`,
      conflicts: Array(reviews).fill({}),
      seqs: {},
      createdAt,
      updatedAt: updatedAt ?? String(9e9 - version),
      ...(historyStart !== undefined && { historyStart: { rev: historyStart, text: '' } }),
    } as unknown as Note
    this.notes.set(id, note)
    this.stored.set(id, note)
    this.pending.delete(id)
    this.#changed(id)
  }

  /** An edit that the group has not committed. */
  type(id: string, text: string): void {
    this.pending.set(id, { text, version: ++this.#version })
    this.#changed(id)
  }

  purge(id: string): void {
    for (const map of [this.notes, this.stored, this.pending]) map.delete(id)
    this.cache.purged(id)
    this.index.changed(id)
  }

  evict(id: string): void {
    const note = this.notes.get(id)
    if (note !== undefined && isLoaded(note)) this.notes.set(id, asEvicted(note))
  }

  evictAll(): void {
    for (const id of this.notes.keys()) this.evict(id)
  }

  async search(request: SearchRequest) {
    return search(await this.index.candidates(), request, this.clock)
  }

  /** Lets time pass, and the work that this starts come to its end. */
  async pass(ms: number): Promise<void> {
    this.clock.advance(ms)
    await new Promise(setImmediate)
  }

  /** The bytes of all cache files, by name. */
  async files(): Promise<Map<string, Buffer>> {
    const files = new Map<string, Buffer>()
    for (const { name, size } of await this.disk.list(dir)) {
      files.set(`${dir}/${name}`, Buffer.from(await this.disk.read(`${dir}/${name}`, 0, size)))
    }
    return files
  }

  #changed(id: string): void {
    this.cache.changed(id)
    this.index.changed(id)
  }
}
