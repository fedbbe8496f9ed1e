/**
 * How often a search lists the right note first, in the folders that `--vault` names. The label of a `[[Note|label]]` is the query, and
 * that note is the right one. Quire's orders and FTS5's are compared on the same hits.
 */
import { basename, resolve } from 'node:path'
import type { Row } from '../../src-main/core/search/candidates.ts'
import { search } from '../../src-main/core/search/search.ts'
import { readQuery } from '../../src-shared/notes/query.ts'
import { Shelf } from '../core/derived/shelf.ts'
import { fts5Orders } from './ranking/fts5.ts'
import { type Label, labelsIn, notesIn, type VaultNote } from './ranking/vault.ts'
import { commandLine } from './speed/turns.ts'

/** With fewer hits, the order hardly matters. */
const hitsMin = 3
const ranksMax = 5
/** Of more labels, an even sample is taken. */
const labelsMax = 600

interface Trial extends Label {
  /** Without the linking note. */
  readonly hits: ReadonlySet<string>
  /** By contender: the first of these hits. */
  readonly orders: Record<string, readonly string[]>
}

export async function benchRanking(print: (line: object) => void): Promise<void> {
  const folders = commandLine.values.vault ?? []
  if (folders.length === 0) console.error('ranking needs folders of notes: --vault DIR --vault DIR')
  const all: Trial[] = []
  for (const folder of folders) {
    const notes = notesIn(folder)
    const trials = await trialsIn(notes)
    addFts5(notes, trials)
    print({ vault: basename(resolve(folder)), notes: notes.length, ...report(trials) })
    all.push(...trials)
  }
  if (folders.length > 1) print({ vault: 'all', ...report(all) })
}

async function trialsIn(notes: readonly VaultNote[]): Promise<Trial[]> {
  const shelf = Shelf.of(notes)
  await shelf.cache.update()
  const candidates = await shelf.index.candidates()
  const labels = labelsIn(notes)
  const stride = Math.ceil(labels.length / labelsMax)
  const trials: Trial[] = []
  for (const label of labels.filter((_, at) => at % stride === 0)) {
    const { query, target, linking } = label
    const every = { after: null, limit: notes.length, accepts: ({ id }: Row) => id !== linking }
    const hits = (await shelf.index.page(readQuery(query), every)).map(({ id }) => id)
    if (hits.length < hitsMin || !hits.includes(target)) continue
    const orders: Trial['orders'] = {}
    for (const sort of ['best', 'relevance'] as const) {
      const found = await search(candidates, { query, sort, limit: ranksMax + 1 }, shelf.clock)
      orders[sort] = found.hits.map(({ id }) => id).filter((id) => id !== linking)
    }
    trials.push({ ...label, hits: new Set(hits), orders })
  }
  return trials
}

/** Hits that FTS5 does not find, such as those inside a word, come last. */
function addFts5(notes: readonly VaultNote[], trials: readonly Trial[]): void {
  const queries = trials.map(({ query }) => query)
  for (const [name, found] of Object.entries(fts5Orders(notes, queries) ?? {})) {
    for (const [at, { hits, orders }] of trials.entries())
      orders[name] = [...new Set([...(found[at] ?? []).filter((id) => hits.has(id)), ...hits])]
  }
}

/** `otherWords`: only the labels that are not the note's title, which any ranking finds harder. */
function report(trials: readonly Trial[]): object {
  return {
    ...figuresOf(trials),
    otherWords: figuresOf(trials.filter(({ isTitle }) => !isTitle)),
  }
}

function figuresOf(trials: readonly Trial[]): object {
  const figures = Object.keys(trials[0]?.orders ?? {}).map((name) => {
    const percentAmong = (ranks: number): number => {
      const found = trials.filter(({ orders, target }) =>
        orders[name]?.slice(0, ranks).includes(target),
      )
      return Math.round((100 * found.length) / trials.length)
    }
    return [name, { firstPercent: percentAmong(1), firstFivePercent: percentAmong(ranksMax) }]
  })
  return { queries: trials.length, ...Object.fromEntries(figures) }
}
