/**
 * Cells on the clipboard, as spreadsheets write them: a line for each row, tabs between cells, and quotes around a cell that has either.
 *
 * Invariant: a copied cell is pasted as one cell with the same text.
 */

export type Block = readonly (readonly string[])[]

export function clipboardText(text: string): string {
  return text.includes('\t') ? `"${text.replaceAll('"', '""')}"` : text
}

function rowsIn(text: string): Block {
  const rows: string[][] = [[]]
  const cells = /(?:"([^"]*(?:""[^"]*)*)"|([^\t\n]*))([\t\n])/gy
  for (const [, quoted, plain = '', end] of text.replace(/\n?$/, '\n').matchAll(cells)) {
    // Quotes that nothing calls for belong to the text.
    const inner = quoted && /[\t\n"]/.test(quoted) ? quoted.replaceAll('""', '"') : null
    rows.at(-1)?.push(inner ?? (quoted === undefined ? plain : `"${quoted}"`))
    if (end === '\n') rows.push([])
  }
  return rows.slice(0, -1)
}

/** Lines without a tab are one text, unless `hasRows`. So are lines with different numbers of tabs. */
export function blockOf(pasted: string, hasRows: boolean): Block {
  const text = pasted.replace(/\r\n?/g, '\n')
  const rows = hasRows || text.includes('\t') ? rowsIn(text) : [[text]]
  return rows.every((row) => row.length === rows[0]?.length) ? rows : [[text]]
}

export function isSingle(block: Block): boolean {
  return block.length === 1 && block[0]?.length === 1
}

/** Null if there is no text. `takesLines`: the cell that it is pasted on can have several lines or items. */
export function blockIn(data: DataTransfer | null, takesLines: boolean): Block | null {
  const text = data?.getData('text/plain')
  if (!data || !text) return null
  return blockOf(text, !takesLines || /<table[\s>]/i.test(data.getData('text/html')))
}
