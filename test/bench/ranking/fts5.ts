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
ranked = 'select id from notes where notes match ? order by bm25(notes, 0, 10, 3, 1) limit ?'
json.dump([[id for id, in db.execute(ranked, [query, task['limit']])] for query in task['queries']], sys.stdout)
`

/** Each word of a query is a prefix, or else it is reduced to its English stem. A note needs one of them, or all. */
const variants = {
  fts5: { tokenizer: 'unicode61', suffix: '*', joiner: ' OR ' },
  fts5Porter: { tokenizer: 'porter unicode61', suffix: '', joiner: ' OR ' },
  fts5PorterAll: { tokenizer: 'porter unicode61', suffix: '', joiner: ' AND ' },
}

/** By variant and query: the first notes that it finds, the best first. Null, with a message: there is no FTS5 here. */
export function fts5Orders(
  notes: readonly VaultNote[],
  queries: readonly string[],
  limit: number,
): Record<string, string[][]> | null {
  const rows = notes.map(({ id, title, text }) => {
    const headings = headingsOf(text).map((heading) => heading.text)
    return [id, title, headings.join('\n'), plainTextOf(text)]
  })
  const orders: Record<string, string[][]> = {}
  for (const [name, { tokenizer, suffix, joiner }] of Object.entries(variants)) {
    const matchOf = (query: string) =>
      query
        .split(' ')
        .map((word) => `"${word}"${suffix}`)
        .join(joiner)
    const input = JSON.stringify({ tokenizer, rows, limit, queries: queries.map(matchOf) })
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
