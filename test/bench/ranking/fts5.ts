/** SQLite's FTS5 as a second opinion, through Python's `sqlite3`: BM25 with the title at 10, the headings at 3 and the text at 1. */
import { spawnSync } from 'node:child_process'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import { headingsOf } from '../../../src-shared/markdown/structure.ts'
import type { VaultNote } from './vault.ts'

const program = `
import json, sqlite3, sys
task = json.load(sys.stdin.buffer)
db = sqlite3.connect(':memory:')
db.execute("create virtual table notes using fts5(id unindexed, title, headings, text, tokenize='%s')" % task['tokenizer'])
db.executemany('insert into notes values (?, ?, ?, ?)', task['rows'])
ranked = 'select id from notes where notes match ? order by bm25(notes, 0, 10, 3, 1)'
json.dump([[id for id, in db.execute(ranked, [query])] for query in task['queries']], sys.stdout)
`

/** Each word of a query is a prefix, or else it is reduced to its English stem. */
const variants = {
  fts5: { tokenizer: 'unicode61', suffix: '*' },
  fts5Porter: { tokenizer: 'porter unicode61', suffix: '' },
}

/** By variant and query: the notes that have one of its words, the best first. Null, with a message: there is no FTS5 here. */
export function fts5Orders(
  notes: readonly VaultNote[],
  queries: readonly string[],
): Record<string, string[][]> | null {
  const rows = notes.map(({ id, title, text }) => {
    const headings = headingsOf(text).map((heading) => heading.text)
    return [id, title, headings.join('\n'), plainTextOf(text)]
  })
  const orders: Record<string, string[][]> = {}
  for (const [name, { tokenizer, suffix }] of Object.entries(variants)) {
    const anyWord = (query: string) =>
      query
        .split(' ')
        .map((word) => `"${word}"${suffix}`)
        .join(' OR ')
    const input = JSON.stringify({ tokenizer, rows, queries: queries.map(anyWord) })
    const run = spawnSync('python3', ['-c', program], { input, maxBuffer: 2 ** 30 })
    if (run.status !== 0) {
      const cause = run.error?.message ?? String(run.stderr).trim().split('\n').at(-1)
      console.error(`FTS5 is missing, and left out. It needs python3 with sqlite3: ${cause}`)
      return null
    }
    orders[name] = JSON.parse(String(run.stdout))
  }
  return orders
}
