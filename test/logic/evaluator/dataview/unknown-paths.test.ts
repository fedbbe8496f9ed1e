import { expect, test } from 'vitest'
import { plainQuery, showQuery } from '../../../../src-main/logic/evaluator/dataview/results.ts'
import { runQuery } from '../../../../src-main/logic/evaluator/dataview/run-query.ts'
import { suggestedPathsMax } from '../../../../src-main/logic/evaluator/dataview/unknown-paths.ts'
import { environmentOf, finish } from '../vault.ts'

/** What a window shows, and what a script gets. */
function hints(from: string, paths = ['Library/Books/Old/Dune.md', 'Cookbooks/Soup.md']) {
  const environment = environmentOf(Object.fromEntries(paths.map((path) => [path, ''])))
  const outcome = finish(runQuery(`LIST FROM ${from}`, environment))
  return [showQuery(outcome, environment.vault).head, plainQuery(outcome.value)].map(
    ({ problems }) => problems.map(({ message }) => message).join('\n'),
  )
}

test.each([
  ['"books"', '“Library/Books”.'],
  ['"/library/books/"', '“Library/Books”.'],
  ['"Vault/Cookbooks"', '“Cookbooks”.'],
  ['"Library" AND -"Old"', '“Library/Books/Old”.'],
  ['"dune.md"', '“Library/Books/Old/Dune”.'],
])('FROM %s is answered with the whole path', (from, path) => {
  expect(hints(from)).toEqual(Array(2).fill(expect.stringContaining(`such as ${path}`)))
})

test('a path that nothing resembles is reported only to a script, and not if it is excluded', () => {
  expect(hints('"Inbox"')).toEqual(['', 'No notebook or note has the path “Inbox”.'])
  expect(hints('-"Inbox" AND ("Library/Books" OR "Cookbooks/Soup" OR "")')).toEqual(['', ''])
})

test('of many paths, the first are named', () => {
  const paths = Array.from({ length: suggestedPathsMax + 1 }, (_, at) => `${at}/Tax/Form.md`)
  expect(hints('"Tax"', paths.slice(1))[0]).not.toContain('more')
  expect(hints('"Tax"', paths)[0]).toContain('and 1 more')
})
