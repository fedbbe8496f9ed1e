import { expect, test } from 'vitest'
import { suspectCopy } from '../../../src-main/core/cluster/copy-suspicion.ts'
import { namesCopies } from '../../../src-main/network/transport/hello-verdict.ts'
import { copyRemover, type MemberEntry } from '../../../src-shared/members/member.ts'

/** Device 1 is removed. Device 2 runs this release, and device 3 the given one. */
function suspicion(by: string | null, version: string, removedAt: number | null = null) {
  const run = { boot: 1, session: 'a'.repeat(32), acknowledged: 0 }
  const met = new Map([
    ['2', { ...run, namesCopies: true }],
    ['3', { ...run, namesCopies: namesCopies({ version }) }],
  ])
  const members = new Map([['3', { id: '3', removedAt } as MemberEntry]])
  return suspectCopy({ index: 9, by }, { selfId: '1', members, met })
}

test('a removal that names a copy is certain, whatever releases the group has', () => {
  expect([suspicion(copyRemover, '0.6.0'), suspicion(copyRemover, '0.7.0')]).toEqual([
    'certain',
    'certain',
  ])
})

test.each([
  ['0.1.0', 'possible'],
  ['0.6.0', 'possible'],
  ['0.7.0', null],
  ['0.10.0', null],
  ['1.0.0', null],
])('with a member of %s, a copy as the cause of another removal is %s', (version, expected) => {
  expect(suspicion('2', version)).toBe(expected)
})

test('no copy is suspected if the device left, or the older member is no longer in the group', () => {
  expect(suspicion('1', '0.6.0')).toBe(null)
  expect(suspicion(null, '0.6.0')).toBe(null)
  expect(suspicion('2', '0.6.0', 5)).toBe(null)
})
