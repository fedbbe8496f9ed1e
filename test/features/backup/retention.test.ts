import { expect, test } from 'vitest'
import { findExpired } from '../../../src-main/features/backup/folder.ts'

const dayMs = 86_400_000
const retainedOf = (all) => {
  const expiredBackups = findExpired(all)
  return all.filter((each) => !expiredBackups.includes(each))
}

test('two years of daily backups leave seven days, four weeks and twelve months', () => {
  let backups = []
  for (let at = Date.parse('2025-01-01T04:10Z'); at < Date.parse('2026-12-17'); at += dayMs) {
    backups = retainedOf([...backups, { createdAt: new Date(at).toISOString() }])
  }
  const monthEnds = '01-31 02-28 03-31 04-30 05-31 06-30 07-31 08-31 09-30 10-31'.split(' ')
  const recent = '11-29 11-30 12-06 12-10 12-11 12-12 12-13 12-14 12-15 12-16'.split(' ')
  expect(backups.map(({ createdAt }) => createdAt.slice(0, 10))).toEqual(
    [...monthEnds, ...recent].map((day) => `2026-${day}`),
  )
})

test('a long pause expires nothing', () => {
  const times = ['2020-01-01', '2020-01-02', '2026-05-03']
  expect(findExpired(times.map((day) => ({ createdAt: `${day}T04:10:00.000Z` })))).toEqual([])
})
