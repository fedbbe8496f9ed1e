import type { Clock } from '../../../src-shared/basics/clock.ts'
import { firstWhere } from '../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import { type Age, byAge } from '../../../src-shared/notes/list-order.ts'
import type { Condition } from '../../../src-shared/notes/query.ts'
import type { SearchRegex } from '../../../src-shared/notes/search-matches.ts'
import { slotAt } from '../derived/segment-set.ts'
import {
  type CandidateOption,
  Candidates,
  type Order,
  type Row,
  type SearchedNotes,
} from './candidates.ts'
import { Matcher, searchSliceMs } from './matching.ts'
import { union } from './note-bitset.ts'
import { search } from './search.ts'
import { Lookup } from './signature-lookup.ts'

/** Fewer notes are searched quickly even by code that V8 has not compiled yet. */
export const warmUpNotesMin = 1_000
/** Searched once in idle time, so that the user's first searches run compiled code. They read few texts. */
const warmUpQueries = ['e', 'n', 'in', 'te', 'ent', 'an de', 'er -on']

export interface SearchIndexPorts extends SearchedNotes {
  readonly clock: Clock
  ids(): Iterable<NoteId>
  failed(error: unknown): void
}

export interface PageRequest {
  readonly after: Age | null
  readonly limit: number
  /** It stands instead of the conditions. */
  readonly regex?: SearchRegex | null
  /** Decides by metadata. */
  accepts(row: Row): boolean
}

interface NumberedAge extends Age {
  readonly docNumber: number
}

const noOrder: Order = { ids: [], times: [], docNumbers: new Int32Array(0), lanes: [] }

/** All notes in list order, each with its doc number. A changed note has none, so its full text is searched. */
export class SearchIndex {
  readonly #ports: SearchIndexPorts
  #order = noOrder
  /** Null: any note may have. */
  #changed: Set<NoteId> | null = null
  #isClosed = false
  #isWarm = false

  constructor(ports: SearchIndexPorts) {
    this.#ports = ports
    ports.derived.subscribe({
      moved: (ids) => {
        for (const id of ids) this.changed(id)
      },
      idle: () => void this.#warmUp().catch(ports.failed),
    })
  }

  close(): void {
    this.#isClosed = true
  }

  changed(id: NoteId): void {
    this.#changed?.add(id)
  }

  /** The whole state was replaced. */
  replaced(): void {
    this.#changed = null
    this.#order = noOrder
  }

  /** Every note as it is now, newest first. */
  async candidates(option: CandidateOption = { dataNotes: true }): Promise<Candidates> {
    await this.#ports.derived.load()
    return new Candidates(this.#currentOrder(), this.#ports, option)
  }

  /** The first `limit` notes behind `after` that meet the conditions, newest first. It takes as long as it must. */
  async page(
    conditions: readonly Condition[],
    { after, limit, regex, accepts }: PageRequest,
  ): Promise<readonly Age[]> {
    const candidates = await this.candidates()
    const matcher = new Matcher(candidates, conditions, this.#ports.clock, regex)
    await matcher.lookup.prepare(conditions)
    const from = after === null ? 0 : positionAfter(candidates.order, after)
    const rows = candidates.rows(await matcher.lookup.passing(conditions), from)
    const ages: Age[] = []
    await matcher.run(Iterator.from(rows).filter(accepts), {
      wanted: () => limit - ages.length,
      found: ({ id, position }) =>
        ages.push({ id, updatedAt: candidates.order.times[position] as string }),
      budgetMs: Number.POSITIVE_INFINITY,
    })
    return ages
  }

  /** The notes whose texts may hold one of the names, composed or decomposed. */
  async notesWith(names: readonly string[]): Promise<readonly NoteId[]> {
    const { clock } = this.#ports
    const candidates = await this.candidates()
    const lookup = new Lookup(
      candidates.order.lanes,
      timeSlices(clock, searchSliceMs, () => sleep(clock)),
    )
    // A search finds decomposed letters too, but not if their marks stand in another order.
    const spellings = names.flatMap((name) => [name, name.normalize('NFD').replace(/\p{M}/gu, ' ')])
    let set = lookup.none()
    for (const name of new Set(spellings)) set = union(set, await lookup.term('text', name))
    return Array.from(candidates.rows(set), ({ id }) => id)
  }

  #currentOrder(): Order {
    const { ids, metadata, derived } = this.#ports
    const { lanes } = derived.segments
    const changed = this.#changed
    if (changed?.size === 0) return { ...this.#order, lanes }
    this.#changed = new Set()
    const added: NumberedAge[] = []
    for (const id of changed ?? ids()) {
      const updatedAt = metadata(id)?.updatedAt
      if (updatedAt === undefined) continue
      const docNumber = derived.segments.docNumberOf(id, derived.texts.keyOf(id))
      const found = slotAt(lanes, docNumber)
      added.push({ id, updatedAt, docNumber: found?.segment.isSigned(found.slot) ? docNumber : -1 })
    }
    this.#order = updateOrder(this.#order, changed ?? new Set(), added.sort(byAge))
    return { ...this.#order, lanes }
  }

  async #warmUp(): Promise<void> {
    if (this.#isWarm) return
    const { clock } = this.#ports
    const candidates = await this.candidates()
    if (candidates.order.ids.length < warmUpNotesMin) return
    this.#isWarm = true
    for (const [at, query] of warmUpQueries.entries()) {
      await sleep(clock)
      // Programs and the window ask for different orders.
      const sort = at % 2 === 0 ? 'relevance' : 'best'
      if (!this.#isClosed) await search(candidates, { query, limit: 50, sort }, clock)
    }
  }
}

/** Of the first note that is listed behind `age`. */
function positionAfter({ ids, times }: Order, age: Age): number {
  return firstWhere(ids, (id, at) => byAge(age, { id, updatedAt: times[at] as string }) < 0)
}

/** The order without `removed` and with `added`, which is sorted. One pass, which compares no two old notes. */
function updateOrder(
  old: Order,
  removed: ReadonlySet<NoteId>,
  added: readonly NumberedAge[],
): Order {
  const room = old.ids.length + added.length
  const ids = new Array<NoteId>(room)
  const times = new Array<string>(room)
  const docNumbers = new Int32Array(room)
  let from = 0
  let length = 0
  const put = (id: NoteId, time: string, docNumber: number): void => {
    ids[length] = id
    times[length] = time
    docNumbers[length++] = docNumber
  }
  const copyUpTo = (end: number): void => {
    for (; from < end; from++) {
      const id = old.ids[from] as NoteId
      if (!removed.has(id)) put(id, old.times[from] as string, old.docNumbers[from] as number)
    }
  }
  for (const note of added) {
    copyUpTo(positionAfter(old, note))
    put(note.id, note.updatedAt, note.docNumber)
  }
  copyUpTo(old.ids.length)
  ids.length = times.length = length
  return { ...old, ids, times, docNumbers: docNumbers.subarray(0, length) }
}
