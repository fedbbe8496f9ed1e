/** What the cache and the search must agree with: every text read and parsed. */
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { deriveText } from '../../../src-main/core/derived/derive-text.ts'
import { byAge } from '../../../src-shared/notes/list-order.ts'
import { isFound, readQuery } from '../../../src-shared/notes/query.ts'
import type { Shelf } from './shelf.ts'

const line = fc.constantFrom(
  'oat milk',
  'Milk and **oat**s',
  'un**usual** Résumé',
  'resume the Straße',
  '日本語のノート',
  '',
  '- [ ] buy milk due:2030-01-02',
  '- [x] oat',
  '- [/] bread',
  '```\nun**usual** - [ ] code\n```',
  'see [[Alpha]] and [b](Beta.md)',
  '[[Gamma|oat]]cake',
  '#food and #food/sweet',
  'a-b &eacute;t&eacute;',
)
const matter = fc.constantFrom(
  '',
  '',
  '---\nstatus: done\nRating: 7\n---\n',
  '---\ntags: [work]\nstatus:\naliases: [Gamma]\n---\n',
)

/** Texts that share their words, as people's notes do. */
export const sampleText = fc
  .tuple(matter, fc.array(line, { maxLength: 4 }))
  .map(([top, lines]) => top + lines.join('\n\n'))

export const sampleQueries = [
  'milk',
  'OAT',
  '-milk',
  'oats',
  'oatcake',
  'unusual',
  'résumé',
  'resume',
  'strasse',
  'e',
  '-z',
  'été',
  '"oat milk"',
  '-"oat milk"',
  '"and oats"',
  'a-b',
  '**',
  '日本',
  '語',
  '本ノ',
  'nowhere',
  'alpha',
  'kitchen',
  'milk OR bread',
  'oat -(milk OR bread)',
  'tag:food',
  '-tag:work',
  '#food',
  'notebook:kitchen',
  'title:alpha',
  'is:open-task',
  '-is:open-task',
  'is:pinned oat',
  '[status]',
  '[status:done]',
  '-[status:null]',
  '[rating:>6]',
  'line:(oat milk)',
  'line:unusual',
  'task-todo:milk',
  'task:""',
  'content:alpha',
  'file:beta.md',
]

/** The ids in list order. */
export function scanned(shelf: Shelf, query: string): string[] {
  const conditions = readQuery(query)
  return [...shelf.stored.values()]
    .sort(byAge)
    .filter(({ id, title, fields }) => {
      const note = { notebook: null, pinned: false, archived: false, reviews: 0, ...fields }
      return isFound(
        { ...note, title: title ?? '', tags: shelf.tagsOf(id), text: shelf.textOf(id) },
        conditions,
      )
    })
    .map(({ id }) => id)
}

export async function expectFullScan(shelf: Shelf, queries: readonly string[]): Promise<void> {
  for (const query of queries) {
    const expected = scanned(shelf, query)
    const page = await shelf.index.page(readQuery(query), {
      after: null,
      limit: 3,
      accepts: () => true,
    })
    expect(
      page.map(({ id }) => id),
      query,
    ).toEqual(expected.slice(0, 3))
    const { hits, total, isComplete } = await shelf.search({ query, limit: 99, isCounted: true })
    expect([hits.map(({ id }) => id).sort(), total, isComplete], query).toEqual([
      expected.sort(),
      expected.length,
      true,
    ])
  }
}

export async function expectRightFacts(shelf: Shelf): Promise<void> {
  for (const id of shelf.notes.keys()) {
    expect(await shelf.cache.facts(id)).toEqual(deriveText(shelf.textOf(id)).facts)
  }
}
