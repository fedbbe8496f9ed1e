import { expect, test } from 'vitest'
import { renameInSearch } from '../../../src-renderer/features/list/renamed-search.ts'
import {
  completionsAt,
  completionsMax,
} from '../../../src-renderer/features/list/search-completion.ts'

const names = {
  tag: ['art/travel', 'to read', 'travel', 'Été', 'say "hi"'],
  notebook: ['Old notes', 'Work'],
}

/** `|` marks the cursor. */
function complete(typed: string): readonly string[] {
  return completionsAt(typed.replace('|', ''), typed.indexOf('|'), (kind) => names[kind]).map(
    ({ query, cursor }) => `${query.slice(0, cursor)}|${query.slice(cursor)}`,
  )
}

test.each([
  ['plum -ti|', ['plum -title:|']],
  ['task-|', ['task-todo:|', 'task-done:|']],
  ['is:p|', ['is:pinned |']],
  ['tag:TRA|', ['tag:travel |', 'tag:art/travel |']],
  ['(a OR #ete|) b', ['(a OR #Été|) b']],
  ['#to|', ['tag:"to read" |']],
  ['notebook:|', ['notebook:"Old notes" |', 'notebook:Work |']],
  ['notebook:"old n|" plum', ['notebook:"Old notes"| plum']],
  ['t|', []],
  ['ti|me', []],
  ['anti|', []],
  ['"a ti|', []],
  ['tag:say|', []],
  ['notebook:work|', []],
])('the search %s is completed to %j', (typed, completed) => {
  expect(complete(typed)).toEqual(completed)
})

test('only a few names are offered', () => {
  const many = Array.from({ length: completionsMax + 1 }, (_, at) => `tag${at}`)
  expect(completionsAt('#', 1, () => many)).toHaveLength(completionsMax)
})

test('renaming a tag changes the place of a regular expression, but not its text', () => {
  const search = { query: '#old \\d', isRegex: true, filter: { kind: 'tag', tag: 'old' } } as const
  expect(renameInSearch(search, 'tag', () => 'new')).toEqual({
    query: search.query,
    filter: { kind: 'tag', tag: 'new' },
  })
})
