/** Two devices set properties of one note, or change one view, before either has seen the other's edit. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { requireMerge } from '../../../src-main/logic/edits/document.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import type { PropertyChange } from '../../../src-shared/properties/property-change.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'
import { Desk } from '../../logic/edits/desk.ts'
import { Log, one, two } from '../../logic/replicated/commands.ts'
import { cases } from '../../support/volume.ts'

type Request = readonly [name: string, change: PropertyChange]
const set = (name: string, value): Request => [name, { kind: 'set', value }]
const items = (name: string, add: string[], remove: string[] = []): Request => [
  name,
  { kind: 'items', add, remove },
]
const remove = (name: string): Request => [name, { kind: 'remove' }]
const note = (yaml: string, body = '# Dune\n') =>
  yaml === '' ? body : `---\n${yaml}\n---\n${body}`

function after(text: string, ...requests: readonly Request[]): string {
  return requests.reduce((now, request) => {
    const result = setProperty(now, ...request)
    if (!result.ok) throw new Error(result.error)
    return result.value.text
  }, text)
}

/** Both are online. The edit of the second is still pending when the first's arrives. */
function live(base: string, first: string, second: string, mark = requireMerge) {
  const log = new Log()
  Desk.create(log, '1009', base).settle()
  const mine = Desk.open(log, one)
  const theirs = Desk.open(log, two)
  mine.document = mark(mine.edit(diff(base, second)).document)
  mine.send()
  theirs.edit(diff(base, first)).settle()
  mine.settle()
  expect(mine.text).toBe(log.note.body)
  return { text: log.note.body, conflicts: log.note.conflicts }
}

test.each<[string, string, Request, Request, string, number]>([
  ['neighbouring keys', 'a: 1\nb: 2', set('a', 3), set('b', 4), 'a: 3\nb: 4', 0],
  ['two new keys', 'a: 1', set('b', 'x'), set('c', 'x'), 'a: 1\nb: x\nc: x', 0],
  ['the same new key and value', 'a: 1', set('b', 'x'), set('b', 'x'), 'a: 1\nb: x', 0],
  ['new front matter', '', set('a', 1), set('b', 2), 'a: 1\nb: 2', 0],
  ['removed front matter', 'a: 1', remove('a'), set('b', 2), 'b: 2', 0],
  ['list items', 'l: [a, b]', items('l', ['c'], ['a']), items('l', ['d'], ['b']), 'l: [d, c]', 0],
  [
    'the last item and a new one',
    'l:\n  - a',
    items('l', [], ['a']),
    items('l', ['b']),
    'l:\n  - b',
    0,
  ],
  ['first items', '', items('l', ['a']), items('l', ['b']), 'l:\n  - a\n  - b', 0],
  [
    'a scalar that becomes a list',
    'l: a',
    items('l', ['b']),
    items('l', ['c']),
    'l:\n  - a\n  - b\n  - c',
    0,
  ],
  [
    'tags without brackets',
    'tags: a, b',
    items('tags', ['c']),
    items('tags', ['d'], ['a']),
    'tags: b, c, d',
    0,
  ],
  ['one key', 'status: todo', set('status', 'done'), set('status', 'doing'), 'status: doing', 1],
  ['one empty key', 'status:', set('status', 'done'), set('status', 'doing'), 'status: doing', 1],
  ['one new key', '', set('status', 'done'), set('status', 'doing'), 'status: doing', 1],
  [
    'different words of one value',
    's: in review',
    set('s', 'in work'),
    set('s', 'no review'),
    's: no review',
    1,
  ],
])('%s, offline and at the same moment', (_, yaml, first, second, result, conflictCount) => {
  for (const body of ['# Dune\n', 'Dune', '', 'Dune\n\na: 1\nb: 2\nstatus: done\n']) {
    const base = note(yaml, body)
    for (const combine of [merge, live]) {
      const { text, conflicts } = combine(base, after(base, first), after(base, second))
      expect([text, conflicts.length]).toEqual([note(result, body), conflictCount])
    }
  }
})

test('changes of different properties all hold, and a shared one gets one side’s value', async () => {
  const value = fc.constantFrom('todo', 'done', 'in work', 1, true, null, '[[A]]')
  const requests = (own: string) =>
    fc.array(
      fc.oneof(
        fc.tuple(fc.constantFrom(own, `new ${own}`, 'status'), value).map((each) => set(...each)),
        fc.constantFrom(items('l', [own]), items('l', [], [`old ${own}`]), remove(own)),
      ),
      { minLength: 1, maxLength: 4 },
    )
  const yaml = fc.constantFrom(
    '',
    'a: todo\nb: todo\nstatus: todo',
    'l: [old a, old b]\nb: 1',
    'a:\nl:\n- old a\n- old b',
  )
  const read = (text: string) => {
    const { l, ...rest } = parse(/^---\n(.*)---\n/s.exec(text)?.[1] ?? '') ?? {}
    return { ...rest, l: (l ?? []).toSorted() }
  }
  const property = fc.property(yaml, requests('a'), requests('b'), (yaml, first, second) => {
    const base = note(yaml)
    const { text } = merge(base, after(base, ...first), after(base, ...second))
    const orders = [after(base, ...first, ...second), after(base, ...second, ...first)]
    expect(orders.map(read)).toContainEqual(read(text))
    expect(text.replace(/^---\n.*---\n/s, '')).toBe('# Dune\n')
  })
  await fc.assert(property, cases(200, 51))
})

const fence = (yaml: string) => `Books\n\n\`\`\`base\n${yaml}\n\`\`\`\n`

test.each([
  ['a: 1', 'a: 1\norder:\n  - x', 'a: 1\norder:\n  - y', 'a: 1\norder:\n  - x\n  - y', 0],
  ['limit: 10', 'limit: 20', 'limit: 50', 'limit: 50', 1],
  // Two people who type into one value.
  ['name: My', 'name: My books', 'name: All My', 'name: All My books', 0],
])('live edits of a view keep its YAML whole: %j', (base, first, second, result, conflictCount) => {
  const { text, conflicts } = live(fence(base), fence(first), fence(second), (document) => document)
  expect([text, conflicts.length]).toEqual([fence(result), conflictCount])
})
