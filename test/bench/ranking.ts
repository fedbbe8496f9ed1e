/**
 * How often a search lists the right note first, in the folders that `--vault` names. The label of a `[[Note|label]]` is the query, and
 * that note is the right one. Quire and FTS5 each search by themselves, and a miss counts as wrong.
 */
import { basename, resolve } from 'node:path'
import { Candidates } from '../../src-main/core/search/candidates.ts'
import { search } from '../../src-main/core/search/search.ts'
import { Shelf } from '../core/derived/shelf.ts'
import { fts5Orders } from './ranking/fts5.ts'
import { inOtherForm, type Label, labelsIn, notesIn, type VaultNote } from './ranking/vault.ts'
import { commandLine } from './speed/turns.ts'

const ranksMax = 5
/** Of more labels, an even sample is taken. */
const labelsMax = 600

const contenders = {
  forms: { sort: 'best', forms: true, partial: true },
  best: { sort: 'best' },
  relevance: { sort: 'relevance' },
} as const

interface Query extends Label {
  readonly isInflected: boolean
}

interface Trial extends Query {
  /** By contender: its first hits, without the linking note. */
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

/** They depend on the vault alone. */
function queriesIn(notes: readonly VaultNote[]): readonly Query[] {
  const labels = labelsIn(notes)
  const stride = Math.ceil(labels.length / labelsMax)
  return labels
    .filter((_, at) => at % stride === 0)
    .flatMap((label) => {
      const query = inOtherForm(label.query)
      const inflected = query === null ? [] : [{ ...label, query, isInflected: true }]
      return [{ ...label, isInflected: false }, ...inflected]
    })
}

async function trialsIn(notes: readonly VaultNote[]): Promise<Trial[]> {
  const shelf = Shelf.of(notes)
  await shelf.cache.update()
  const all = await shelf.index.candidates()
  const trials: Trial[] = []
  for (const each of queriesIn(notes)) {
    const { query, linking } = each
    const metadata = (id: string) => (id === linking ? null : all.notes.metadata(id))
    const candidates = new Candidates(all.order, { ...all.notes, metadata }, {})
    const orders: Trial['orders'] = {}
    for (const [name, options] of Object.entries(contenders)) {
      const found = await search(candidates, { query, limit: ranksMax, ...options }, shelf.clock)
      orders[name] = found.hits.map(({ id }) => id)
      if ('partial' in options)
        orders.offered = (found.partialHits ?? found.hits).map(({ id }) => id)
    }
    trials.push({ ...each, orders })
  }
  return trials
}

function addFts5(notes: readonly VaultNote[], trials: readonly Trial[]): void {
  const queries = trials.map(({ query }) => query)
  for (const [name, found] of Object.entries(fts5Orders(notes, queries, ranksMax + 1) ?? {})) {
    for (const [at, { linking, orders }] of trials.entries())
      orders[name] = (found[at] ?? []).filter((id) => id !== linking)
  }
}

/** `otherWords`: only the plain labels that are not the note's title, which any ranking finds harder. */
function report(trials: readonly Trial[]): object {
  const plain = trials.filter(({ isInflected }) => !isInflected)
  return {
    ...figuresOf(trials),
    plain: figuresOf(plain),
    otherForms: figuresOf(trials.filter(({ isInflected }) => isInflected)),
    otherWords: figuresOf(plain.filter(({ isTitle }) => !isTitle)),
  }
}

function figuresOf(trials: readonly Trial[]): object {
  const figures = Object.keys(trials[0]?.orders ?? {}).map((name) => {
    const percentAmong = (ranks: number): number => {
      const found = trials.filter(({ orders, target }) =>
        orders[name]?.slice(0, ranks).includes(target),
      )
      return Math.round((1_000 * found.length) / trials.length) / 10
    }
    return [name, { firstPercent: percentAmong(1), firstFivePercent: percentAmong(ranksMax) }]
  })
  return { queries: trials.length, ...Object.fromEntries(figures) }
}
