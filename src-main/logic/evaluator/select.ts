/** Finds a view's rows: filter, search, sort, limit, then groups and summaries. */
import { searchForm } from '../../../src-shared/links/name-ranking.ts'
import { keepBest } from '../../../src-shared/notes/list-order.ts'
import { Fault } from '../../../src-shared/views/faults.ts'
import { type Position, positionOf } from '../../../src-shared/views/hand-order.ts'
import { keyOf } from './equality.ts'
import { compareKeys, type SortKey, sortKeyOf } from './ordering.ts'
import type { Column, Plan, SortColumn } from './plan.ts'
import type { Run, Work } from './run.ts'
import { labelOf } from './text.ts'
import { entryOf, is, isEmpty, isList, type Value, type VaultFile } from './values.ts'

export interface Rows {
  readonly files: readonly VaultFile[]
  /** One for each column; null where it has none. */
  readonly summaries: readonly (Value | Fault)[]
}

interface Group extends Rows {
  readonly value: Value
}

export interface Selection extends Rows {
  /** The number of rows before the view's limit. */
  readonly matching: number
  readonly groups: readonly Group[]
  /** The property by which the rows are ordered by hand, if they are. */
  readonly handOrder: string | null
}

export function* select(plan: Plan, run: Run, search = ''): Work<Selection> {
  const { scope } = run
  const words = searchForm(search).split(/\s+/).filter(Boolean)
  const found: VaultFile[] = []
  const keys: SortKey[] = []
  const handOrder = handOrderOf(plan, scope.vault.files)
  const keyMakers = plan.sort.map((column) => keyMaker(run, column))
  if (handOrder !== null) keyMakers[0] = () => scope.file && handPosition(scope.file, handOrder)
  let failure = null as Fault | null
  let hasPassed = false
  for (const file of scope.vault.files) {
    if (run.isTurnOver) yield
    scope.enter(file)
    const isMatch = run.evaluate(plan.matches)
    if (isMatch instanceof Fault) failure ??= isMatch
    else hasPassed = true
    if (isMatch !== true || (words.length > 0 && !hasWords(plan, run, file, words))) continue
    found.push(file)
    for (const makeKey of keyMakers) keys.push(makeKey())
  }
  // A filter that fits no file at all is wrong, and not just the files.
  if (failure !== null && !hasPassed) throw failure
  const files = inOrder(found, keys, plan)
  const groups = plan.groupBy === null ? [] : yield* groupFiles(plan, run, plan.groupBy, files)
  return {
    files: plan.groupBy === null ? files : groups.flatMap((group) => group.files),
    summaries: yield* summarize(plan, run, files),
    matching: found.length,
    groups,
    handOrder,
  }
}

/** Null also while no note has a number, as after an Undo. */
function handOrderOf({ view }: Plan, files: readonly VaultFile[]): string | null {
  const name = view.options.handOrder
  const [first] = view.sort
  if (name === null || first?.id !== `note.${name}` || first.isDescending) return null
  return files.some(({ properties }) => entryOf(properties, name) !== undefined) ? name : null
}

export function handPosition({ properties, target }: VaultFile, name: string): Position {
  return positionOf(entryOf(properties, name), target.kind === 'note' ? target.id : target.hash)
}

/** A cell that fails counts as empty. */
function cellValue(run: Run, { evaluate }: Column): Value {
  const value = run.evaluate(evaluate)
  return value instanceof Fault ? null : value
}

function keyMaker(run: Run, column: Column): () => SortKey {
  if (column.id === 'file.name') return () => run.scope.file?.nameKey ?? null
  const known = new Map<string, SortKey>()
  return () => {
    const value = cellValue(run, column)
    const only = isList(value) && value.length === 1 ? (value[0] ?? null) : value
    const text = is(only, 'link') ? labelOf(only) : only
    if (typeof text !== 'string') return sortKeyOf(text)
    if (!known.has(text)) known.set(text, sortKeyOf(text))
    return known.get(text) ?? null
  }
}

/** Up to this limit it is quicker to keep the first rows than to sort all. */
const keptMax = 200

/** Ties stay in the order of their names. */
function inOrder(
  files: readonly VaultFile[],
  keys: readonly SortKey[],
  { sort, view: { limit } }: Plan,
): readonly VaultFile[] {
  const width = sort.length
  if (width === 0) return files.slice(0, limit ?? undefined)
  const directions = sort.map(({ isDescending }) => isDescending)
  const compare = (a: number, b: number): number => {
    for (let at = 0; at < width; at++) {
      const one = keys[a * width + at] ?? null
      const other = keys[b * width + at] ?? null
      if (one !== other) return compareKeys(one, other, directions[at])
    }
    return a - b
  }
  const positions: number[] = []
  if (limit !== null && limit <= keptMax)
    files.forEach((_, at) => void keepBest(positions, at, limit, compare))
  else files.forEach((_, at) => void positions.push(at))
  return positions
    .sort(compare)
    .slice(0, limit ?? undefined)
    .map((at) => files[at] as VaultFile)
}

function hasWords(plan: Plan, run: Run, file: VaultFile, words: readonly string[]): boolean {
  const cells = plan.columns.map((column) => cellValue(run, column))
  const text = searchForm(labelOf([file.name, ...cells]))
  run.scope.budget.spend((text.length >> 4) * words.length)
  return words.every((word) => text.includes(word))
}

function* groupFiles(
  plan: Plan,
  run: Run,
  by: SortColumn,
  files: readonly VaultFile[],
): Work<readonly Group[]> {
  const { scope } = run
  const groups = new Map<string, { value: Value; key: SortKey; files: VaultFile[] }>()
  for (const file of files) {
    if (run.isTurnOver) yield
    scope.enter(file)
    const cell = cellValue(run, by)
    const items = (isList(cell) ? cell : [cell]).filter((item) => !isEmpty(item))
    // A list is the set of its items, and a single value a list of one.
    const id = items
      .map((item) => keyOf(scope.vault, item))
      .sort()
      .join()
    const value = items.length === 0 ? null : cell
    const group = groups.get(id) ?? { value, key: sortKeyOf(value), files: [] }
    groups.set(id, group)
    group.files.push(file)
  }
  const inOrder = [...groups.values()].sort((a, b) => compareKeys(a.key, b.key, by.isDescending))
  const summarized: Group[] = []
  for (const { value, files } of inOrder)
    summarized.push({ value, files, summaries: yield* summarize(plan, run, files) })
  return summarized
}

function* summarize(plan: Plan, run: Run, files: readonly VaultFile[]): Work<Rows['summaries']> {
  const { scope } = run
  const results: (Value | Fault)[] = []
  for (const [at, column] of plan.columns.entries()) {
    const summary = plan.summaries[at] ?? null
    const values: Value[] = []
    for (const file of summary === null ? [] : files) {
      if (run.isTurnOver) yield
      scope.enter(file)
      values.push(cellValue(run, column))
    }
    scope.enter(null).values = values
    results.push(summary && run.evaluate(summary.evaluate))
  }
  return results
}
