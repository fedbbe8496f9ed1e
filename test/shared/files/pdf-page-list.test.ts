import { expect, test } from 'vitest'
import {
  answerFromList,
  type Catalog,
  listedPagesMax,
  singleLookupsMax,
} from '../../../src-shared/files/pdf-page-list.ts'

const pages = (length: number): unknown[] => Array.from({ length }, () => 'listed')

/** Where the answers come from, after the first ones. */
async function laterAnswers(numPages: number, list: () => readonly unknown[]) {
  let walks = 0
  const catalog: Catalog = {
    numPages,
    getPageDict: async () => ['single', null],
    getAllPageDicts: async () => {
      walks++
      return new Map(list().map((page, at) => [at, [page, null]]))
    },
  }
  answerFromList(catalog)
  for (let at = 0; at < singleLookupsMax; at++) await catalog.getPageDict(at)
  expect(walks).toBe(0)
  const answers = await Promise.all([0, numPages - 1, numPages].map(catalog.getPageDict))
  expect(walks).toBeLessThanOrEqual(1)
  return answers.map(([page]) => page)
}

test('pages come from one list, up to the limit of its length', async () => {
  const atLimit = await laterAnswers(listedPagesMax, () => pages(listedPagesMax))
  expect(atLimit).toEqual(['listed', 'listed', 'single'])
  const beyond = await laterAnswers(listedPagesMax + 1, () => pages(listedPagesMax + 1))
  expect(beyond).toEqual(['single', 'single', 'single'])
})

test.each([
  ['has more pages than it counts', () => pages(31)],
  ['has fewer', () => pages(29)],
  ['ends in a damaged page', () => [...pages(29), new Error('circular')]],
  ['cannot be walked', () => expect.unreachable()],
])('the pages of a tree that %s are looked up singly', async (_, list) => {
  expect(await laterAnswers(30, list)).toEqual(['single', 'single', 'single'])
})
