import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { hasItem } from '../../../src-main/logic/evaluator/equality.ts'
import { indexedLengthMin, listHas } from '../../../src-main/logic/evaluator/list-index.ts'
import { Run } from '../../../src-main/logic/evaluator/run.ts'
import { linkNamed, type Value } from '../../../src-main/logic/evaluator/values.ts'
import { cases } from '../../support/volume.ts'
import { environmentOf, plain } from './vault.ts'

const titles = Array.from({ length: 6_000 }, (_, n) => `Entry ${n}`)
const links = titles.map((title) => `[[${title}]]`)
const large = environmentOf(
  {
    ...Object.fromEntries(titles.map((title) => [`${title}.md`, ''])),
    'Index.md': links.join('\n'),
    'Loose.md': '',
  },
  'Index',
)

test.each([
  ['this.file.hasLink(file)', 6_000],
  ['!this.file.hasLink(file)', 2],
  ['this.file.hasLink(file.name)', 6_000],
  ['link("Index").linksTo(file)', 6_000],
  ['this.file.links.contains(file)', 6_000],
  ['list(this.file.links).containsAny(file.asLink())', 6_000],
  ['this.file.links.map(value.asFile().path).contains(file.path)', 6_000],
])('%s has its rows in a note with 6,000 links', (filters, total) => {
  expect(plain(large, { filters, views: [{ limit: 1 }] })).toMatchObject({ value: { total } })
})

test('a list has the same items with an index as without, below and above the length that is indexed', async () => {
  const environment = environmentOf({ 'A.md': '', 'Shelf/B.md': '' })
  const { vault } = environment
  const texts: Value[] = ['A', 'a', 'A.md', '[[A]]', 'gone', '1', '', null]
  const names = ['A', 'B', 'Shelf/B', 'gone', 'GONE']
  const targets: Value[] = [...vault.files, ...names.map((name) => linkNamed(name, null)), null]
  const all: Value[] = [...texts, ...targets, 1, { kind: 'tag', text: 'a/b' }, ['A']]
  const items = fc.oneof(...[texts, targets, all].map((of) => fc.subarray(of, { minLength: 1 })))
  const length = fc.constantFrom(indexedLengthMin - 1, indexedLengthMin)
  await fc.assert(
    fc.property(items, length, (some, count) => {
      const list = Array.from({ length: count }, (_, at) => some[at % some.length] ?? null)
      const { scope } = new Run(environment, [])
      for (const row of vault.files)
        expect(all.map((wanted) => listHas(list, wanted, scope.enter(row)))).toEqual(
          all.map((wanted) => hasItem(vault, list, wanted)),
        )
    }),
    cases(100),
  )
})
