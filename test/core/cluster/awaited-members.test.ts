import { expect, test } from 'vitest'
import { AwaitedMembers, awaitedTicks } from '../../../src-main/core/cluster/awaited-members.ts'

const silent = (id: string, match = 0) =>
  ({ id, role: 'learner', match, joined: 'silent' }) as const

function ticked(
  awaited: AwaitedMembers,
  times: number,
  ...members: Parameters<AwaitedMembers['tick']>[0]
) {
  let found: string | null = null
  for (let tick = 0; tick < times; tick++) found = awaited.tick(members)
  return found
}

test(`a new member is reported after ${awaitedTicks} silent ticks, and no sooner`, () => {
  const awaited = new AwaitedMembers()
  expect(ticked(awaited, awaitedTicks, silent('2'))).toBe(null)
  expect(ticked(awaited, 1, silent('2'))).toBe('2')
})

test('a member that is receiving the log never times out', () => {
  const awaited = new AwaitedMembers()
  for (let match = 1; match < 5; match++) {
    expect(ticked(awaited, awaitedTicks - 1, silent('2', match))).toBe(null)
  }
})

test('a voter, or a member that has responded once, never times out', () => {
  const awaited = new AwaitedMembers()
  const copy = { ...silent('2'), joined: 'announced' } as const
  const voter = { ...silent('3'), role: 'voter' } as const
  expect(ticked(awaited, awaitedTicks * 3, copy, voter)).toBe(null)
})
