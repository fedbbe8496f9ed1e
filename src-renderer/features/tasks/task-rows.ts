/** Follows the rows of a list of tasks from one response to the next. */
import { pushTo } from '../../../src-shared/basics/collections.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'

export interface Row extends ListedTask {
  /** Unlike the key, it stays when the task gets another date. */
  readonly id: string
  /** False for a row that only stays because it was checked here. */
  readonly isListed: boolean
}

const keyOf = ({ noteId, key }: ListedTask): string => `${noteId} ${key}`
const wordsOf = ({ noteId, markdown }: ListedTask): string => `${noteId} ${markdown}`

let lastId = 0

/**
 * The rows for `open`, plus those of `before` for which `stays` holds, each after the row that it followed. `open` lacks the long notes
 * that are `unread` after a change, so those keep their rows too.
 */
export function nextRows(
  open: readonly ListedTask[],
  before: readonly Row[],
  stays: (id: string) => boolean,
  unread: readonly string[] = [],
): readonly Row[] {
  const rows = withIds(open, before, stays)
  const listed = new Set(rows.map(({ id }) => id))
  const behind = new Map<string, Row[]>()
  let anchor = ''
  for (const row of before) {
    if (listed.has(row.id)) anchor = row.id
    else if (stays(row.id)) pushTo(behind, anchor, { ...row, isListed: false })
    else if (unread.includes(row.noteId)) pushTo(behind, anchor, { ...row, isListed: true })
  }
  return [...(behind.get('') ?? []), ...rows.flatMap((row) => [row, ...(behind.get(row.id) ?? [])])]
}

/** A task with a new key takes over the row of one that is gone, if only these two have their words. */
function withIds(
  open: readonly ListedTask[],
  before: readonly Row[],
  stays: (id: string) => boolean,
): readonly Row[] {
  const known = new Map(before.map((row) => [keyOf(row), row]))
  const keys = new Set(open.map(keyOf))
  const isGone = (row: Row): boolean => !keys.has(keyOf(row)) && !stays(row.id)
  const isAdded = (task: ListedTask): boolean => !known.has(keyOf(task))
  const gone = Map.groupBy(before.filter(isGone), wordsOf)
  const added = Map.groupBy(open.filter(isAdded), wordsOf)
  return open.map((task) => {
    const former = gone.get(wordsOf(task))
    const isSame = former?.length === 1 && added.get(wordsOf(task))?.length === 1
    const row = known.get(keyOf(task)) ?? (isSame ? former[0] : undefined)
    return { ...task, id: row?.id ?? String(++lastId), isListed: true }
  })
}
