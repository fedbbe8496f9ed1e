import { parse } from 'csv-parse/sync'

const delimiters = [',', ';', '\t', '|']
/** How many rows decide the delimiter. */
const sampleRowsMax = 50

/** The rows of a CSV file that are not empty, whichever delimiter and line ends a spreadsheet has saved it with. */
export function readCsv(text: string): string[][] {
  const [hint = '', declared] = /^\ufeff?"?sep=(.)"?[\r\n]+/i.exec(text) ?? []
  const csv = text.slice(hint.length)
  return rowsOf(csv, declared ?? delimiterOf(csv))
}

/** The one that splits the header, and most rows into as many cells. A table of one column has none. */
function delimiterOf(csv: string): string {
  let best = { delimiter: '\0', rows: 0, columns: 0 }
  for (const delimiter of delimiters) {
    const widths = sampleWidths(csv, delimiter)
    // A title may stand above the header.
    const isTitled = widths[0] === 1 && widths.length > 2 && new Set(widths.slice(1)).size === 1
    const columns = widths[isTitled ? 1 : 0] ?? 0
    const rows = widths.filter((width) => width === columns).length
    if (columns > 1 && (rows - best.rows || columns - best.columns) > 0)
      best = { delimiter, rows, columns }
  }
  return best.delimiter
}

function sampleWidths(csv: string, delimiter: string): number[] {
  try {
    return rowsOf(csv, delimiter, sampleRowsMax).map((row) => row.length)
  } catch {
    // With the wrong delimiter, a quote may seem unclosed.
    return []
  }
}

function rowsOf(csv: string, delimiter: string, to = -1): string[][] {
  return parse(csv, {
    bom: true,
    delimiter,
    record_delimiter: ['\r\n', '\n', '\r'],
    relax_column_count: true,
    relax_quotes: true,
    skip_empty_lines: true,
    skip_records_with_empty_values: true,
    to,
  })
}
