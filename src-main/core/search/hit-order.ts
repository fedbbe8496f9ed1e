import { compareCodeUnits } from '../../../src-shared/base/compare.ts'
import type { SearchSort } from '../../../src-shared/ipc/contract.ts'
import type { Row } from './candidates.ts'

export interface HitOrder {
  /** Default: `relevance`. */
  readonly sort?: SearchSort | undefined
  readonly isReversed?: boolean | undefined
}

/** As the list sorts titles: "Part 2" comes before "Part 10". */
let titles: Intl.Collator | undefined

function byTitle(a: Row, b: Row): number {
  titles ??= new Intl.Collator('en', { sensitivity: 'base', numeric: true })
  return Number(a.title === '') - Number(b.title === '') || titles.compare(a.title, b.title)
}

/** `rows` are by relevance if that is asked for, and otherwise by the date edited, which also decides a tie. */
export function inOrder(rows: Iterable<Row>, { sort, isReversed }: HitOrder): Iterable<Row> {
  if (sort !== 'title' && sort !== 'created') return isReversed ? [...rows].reverse() : rows
  const sorted = [...rows].sort(
    sort === 'title' ? byTitle : (a, b) => compareCodeUnits(b.createdAt, a.createdAt),
  )
  return isReversed ? sorted.reverse() : sorted
}
