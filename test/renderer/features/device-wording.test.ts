import { expect, test } from 'vitest'
import {
  cardState,
  isShownAsNonVoting,
  learnerExplanation,
} from '../../../src-renderer/features/devices/card-state.ts'
import { introText } from '../../../src-renderer/features/devices/intro-text.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'

const voter = (name: string) => ({ name, role: 'voter', isSelf: false }) as const

test('Devices names the devices that make an edit safe', () => {
  expect(introText([voter('Desk'), voter('NAS')])).toBe(
    'Each device keeps a full copy of your notes. An edit becomes safe when it syncs while Desk and NAS are online.',
  )
  const trip = ['Laptop', 'Travel'].map(
    (name, at) => ({ name, role: 'learner', isSelf: at === 0, isSharing: true }) as const,
  )
  expect(introText([...['Desk', 'NAS', 'Office'].map(voter), ...trip])).toBe(
    'This device shares edits directly with Travel. An edit becomes safe when it syncs while 2 of these are online: Desk, NAS and Office.',
  )
})

test('this device is not called up to date while its edits wait for others', () => {
  const self = { isSelf: true, online: true, role: 'voter', holds: 5, lastSeen: null }
  const other = { ...self, isSelf: false }
  const outbox = { pending: 31, carried: 4, oldest: null }
  const status = (members: object[], isWaiting: boolean) =>
    ({ members, outbox, notes: { total: 5 }, steady: { isWaiting } }) as Status
  expect(cardState(self, status([self, other], true), 0)).toBe('31 edits not safe yet')
  expect(cardState(other, status([self, other], true), 0)).toBe('Up to date')
  expect(cardState(self, status([self, other], false), 0)).toBe('Up to date')
  expect(cardState(self, status([self], true), 0)).toBe('Up to date')
})

test.each([
  ['up to date', {}, true],
  ['offline and behind', { online: false, holds: 3 }, true],
  ['not heard of', { online: null, holds: null }, true],
  ['catching up', { holds: 3 }, false],
  ['joining', { online: false, isJoining: true }, false],
  ['an offline voter', { online: false, role: 'voter' }, false],
])('whether a card says Non-voting if the device is %s', (_, changes, isShown) => {
  const member = { isSelf: false, online: true, role: 'learner', holds: 5, ...changes }
  expect(isShownAsNonVoting(member, 5)).toBe(isShown)
})

test.each([
  [3, 'the voting devices are online together'],
  [4, 'another device is removed or offline'],
])('in a group of %i, a non-voting device gets its vote when %s', (length, condition) => {
  const members = [...Array.from({ length }, () => ({ removed: false })), { removed: true }]
  expect(learnerExplanation({ members })).toContain(condition)
})
