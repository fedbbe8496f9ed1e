import type { Random } from '../../../../src-shared/basics/random.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import {
  byId,
  drawPredecessor,
  insert,
  living,
  type Model,
  move,
  newId,
  type Operation,
  type Part,
  pick,
  prefixed,
  several,
  sorted,
} from './model.ts'

interface Column extends Part {
  name: string
}

interface Table {
  readonly columns: Column[]
  readonly rows: Part[]
  /** By the ids of row and column. */
  readonly cells: Record<string, string>
  /** What stands before the table, and before each of its lines. */
  readonly place: readonly [string, string]
  readonly isPadded: boolean
}

const names = 'Item Qty Price Cost Who When Shop Note Size'.split(' ')
const values = ['Fig', 'Pear', 'Plum', 'Ann', 'Bob', 'green tea', '2', '9', '30', '40', 'yes', 'no']
const places = [
  ['', ''],
  ['', ''],
  ['> [!note] Stock\n>\n', '> '],
  ['+ Stock\n\n', '  '],
] as const

const cellOf = ({ cells }: Table, row: Part, column: Part) => cells[`${row.id} ${column.id}`] ?? ''

function drawCells(random: Random, rows: readonly Part[], columns: readonly Part[]) {
  const keys = rows.flatMap((row) => columns.map((column) => `${row.id} ${column.id}`))
  return Object.fromEntries(keys.map((key) => [key, random.below(12) ? pick(random, values) : '']))
}

function draw(random: Random, data: Table): Operation<Table> | null {
  const rows = living(data.rows)
  const columns = living(data.columns)
  const row = pick(random, rows)
  const column = pick(random, columns)
  const name = pick(random, names)
  const isFree = data.columns.every((each) => each.name !== name)
  const kind = pick(random, ['set', 'set', 'rename', 'add', 'add', 'delete', 'delete', 'move'])
  if (kind === 'set') {
    const key = `${row.id} ${column.id}`
    const text = pick(random, values)
    const apply = (table: Table) => Object.assign(table.cells, { [key]: text })
    const title = `set ${column.name} of row ${rows.indexOf(row)} to ${text}`
    const old = cellOf(data, row, column)
    const reads = [`${row.id}`, `${column.id}`]
    const inBoth = (value: string) => [` ${column.id} ${value}`, `${row.id}  ${value}`]
    return { name: title, apply, writes: [key], reads, removes: inBoth(old), puts: inBoth(text) }
  }
  if (kind === 'rename') {
    const apply = (table: Table) => Object.assign(byId(table.columns, column.id), { name })
    const title = `rename ${column.name} to ${name}`
    const writes = [name, column.name]
    const removes = [column.name]
    const puts = [name]
    return isFree ? { name: title, apply, writes, reads: [`${column.id}`], removes, puts } : null
  }
  const axis = pick(random, ['rows', 'columns'] as const)
  const { id } = axis === 'rows' ? row : column
  const after = drawPredecessor(random, data[axis])
  const title = `${kind} ${axis === 'rows' ? `row ${rows.indexOf(row)}` : column.name}`
  const valuesOf = (cells: Table['cells'], part: number) =>
    Object.entries(cells).flatMap(([key, text]) =>
      key.includes(`${part}`) ? `${key.replace(`${part}`, '')} ${text}` : [],
    )
  const textOf = (part: Part) => columns.map((each) => cellOf(data, part, each)).join()
  const hasTwins = new Set(rows.map(textOf)).size < rows.length
  const isAlone = axis === 'rows' && hasTwins
  if (kind === 'move') {
    const apply = (table: Table) => move<Part>(table[axis], id, table[axis], after)
    const claims = { writes: [`place ${id}`], reads: [`${id}`] }
    return after === id ? null : { name: title, apply, ...claims, isAlone, order: 'moves' }
  }
  if (kind === 'delete') {
    const apply = (table: Table) => Object.assign(byId<Part>(table[axis], id), { isDeleted: true })
    // A new row's cell in a deleted column is an edit of that column, and the edit wins.
    const writes = [`${id}`, axis === 'rows' ? textOf(row) : column.name]
    const removes = valuesOf(data.cells, id)
    return living<Part>(data[axis]).length > 2
      ? { name: title, apply, writes, removes, isAlone, order: 'deletes' }
      : null
  }
  if (axis === 'columns' && !isFree) return null
  const added = { id: newId(random), name }
  const cells =
    axis === 'rows' ? drawCells(random, [added], columns) : drawCells(random, rows, [added])
  return {
    name: axis === 'rows' ? 'add a row' : `add ${name}`,
    apply: (table) => {
      insert<Part>(table[axis], after, added)
      Object.assign(table.cells, cells)
    },
    // The same row, added by both, counts once.
    writes: axis === 'rows' ? [Object.values(cells).sort().join()] : [name],
    reads: (axis === 'rows' ? columns : rows).map((each) => `${each.id}`),
    puts: [...valuesOf(cells, added.id), ...(axis === 'rows' ? [] : [name])],
    order: 'inserts',
  }
}

function gridOf(table: Table): string[][] {
  const columns = living(table.columns)
  const rows = living(table.rows).map((row) => columns.map((each) => cellOf(table, row, each)))
  return [columns.map(({ name }) => name), ...rows]
}

function recordsOf([head = [], ...rows]: readonly string[][], isOrdered: boolean): unknown {
  const records = rows.map((cells) =>
    sorted(
      cells.map((cell, at) => `${head[at]}: ${cell}`),
      isOrdered,
    ),
  )
  return [sorted(head, isOrdered), ...sorted(records, isOrdered)]
}

export const tables: Model<Table> = {
  create: (random) => {
    const head = new Set(['Item', 'Qty', ...several(random, 0, 3, () => pick(random, names))])
    const columns = [...head].map((name) => ({ id: newId(random), name }))
    const rows = several(random, 2, 5, () => ({ id: newId(random) }))
    const cells = drawCells(random, rows, columns)
    const place = pick(random, places)
    return { columns, rows, cells, place, isPadded: random.below(3) === 0 }
  },
  draw,
  write: (table) => {
    const grid = gridOf(table)
    const widthOf = (at: number) =>
      table.isPadded ? Math.max(...grid.map((cells) => cells[at]?.length ?? 0)) : 0
    const rule = (grid[0] ?? []).map((_, at) => '-'.repeat(Math.max(3, widthOf(at))))
    const lines = grid
      .toSpliced(1, 0, rule)
      .map((cells) => `| ${cells.map((cell, at) => cell.padEnd(widthOf(at))).join(' | ')} |`)
    return table.place[0] + prefixed(table.place[1], lines)
  },
  plain: (table, isOrdered) => [recordsOf(gridOf(table), isOrdered)],
  parse: (text, isOrdered) => {
    const grids: string[][][] = []
    parseMarkdown(text).iterate({
      enter: ({ name, from, to }) => {
        if (name === 'Table') grids.push([])
        if (name !== 'TableHeader' && name !== 'TableRow') return
        const cells = text.slice(from, to).split('|').slice(1, -1)
        grids.at(-1)?.push(cells.map((cell) => cell.trim()))
      },
    })
    return grids.map((grid) => recordsOf(grid, isOrdered))
  },
}
