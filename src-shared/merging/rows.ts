/** Merges a row that is not part of a table which all three texts have, such as one that moved into another table. */
import { mergeWords } from './merge-words.ts'
import { rowOf } from './structures/table-readings.ts'
import { mergedCell } from './structures/tables.ts'
import { mapThree, type Three } from './three.ts'

/** Cell by cell; null on a conflict. A table can have only one header, so there `ours`, the later edit, wins. */
export function mergeRows(lines: Three<string>, isHead: boolean): string | null {
  const rows = mapThree(lines, (line) => rowOf(line).cells)
  const [, , ours] = lines
  if (rows.some(({ length }) => length !== rows[2].length))
    return mergeWords(...lines) ?? (isHead ? ours : null)
  const cells = rows[2].map((cell, at) => {
    if (isHead && /^[\s:-]+$/.test(cell)) return cell
    return mergedCell(mapThree(rows, (each) => each[at])) ?? (isHead ? cell : null)
  })
  return cells.includes(null) ? null : `${/^\s*/.exec(ours)?.[0]}|${cells.join('|')}|`
}
