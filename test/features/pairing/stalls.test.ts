import { expect, test } from 'vitest'
import {
  hostObstacle,
  joinerObstacle,
  Stalls,
  stallMs,
} from '../../../src-main/features/pairing/stalls.ts'
import type { Message } from '../../../src-shared/i18n/message.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

test('an obstacle is shown once it has lasted, and no longer than it lasts', async () => {
  const clock = new ManualClock()
  const shown: (string | undefined)[] = []
  const stalls: Stalls = new Stalls(clock, () => shown.push(stalls.current?.text))
  const blocked = { text: 'No connection.' } as Message
  let obstacle: Message | null = blocked
  let finish: (result: string) => void = () => undefined
  const watching = stalls.watch(new Promise<string>((settle) => (finish = settle)), () => obstacle)
  clock.advance(stallMs - 1)
  expect(shown).toEqual([])
  clock.advance(stallMs + 1)
  expect(shown).toEqual(['No connection.'])
  obstacle = null
  clock.advance(1_000)
  obstacle = blocked
  clock.advance(stallMs - 1)
  expect(stalls.current).toBe(null)
  clock.advance(1)
  finish('failed')
  expect(await watching).toEqual({ result: 'failed', stall: blocked })
  expect(shown).toEqual(['No connection.', undefined, 'No connection.', undefined])
  expect(clock.alarms).toBe(0)
})

/** Device 1 in a group that device 2 leads, with device 3. */
function memberWith({
  isLinked = false,
  isAtLeader = false,
  stage = 'silent',
  leaderId = '2' as string | null,
}) {
  return {
    selfId: '1',
    self: { leaderId },
    roster: {
      joinStageOf: () => stage,
      isOnline: () => isLinked || isAtLeader,
      otherRecords: () => [
        { id: '2', name: 'Home' },
        { id: '3', name: 'NAS' },
      ],
    },
    network: { isOnline: () => isLinked },
    replication: { row: () => ({ online: isAtLeader }) },
    memberAddresses: { of: (id: string) => [`host${id}:4711`, `192.168.1.${id}:4711`] },
  } as never
}

test('a host names the addresses that it tried, or the leader that cannot reach the joiner', () => {
  const textWith = (facts: object) => hostObstacle(memberWith(facts), '3', 'NAS')?.text
  expect(textWith({})).toContain(
    'no connection to NAS. Quire has tried host3:4711 and 192.168.1.3:4711.',
  )
  expect(textWith({ isLinked: true })).toContain('not to the leader')
  expect(textWith({ isLinked: true, leaderId: '1' })).toBe(undefined)
  expect(textWith({ isAtLeader: true })).toBe(undefined)
  expect(textWith({ stage: 'announced' })).toBe(undefined)
})

test('a joiner names its host’s addresses first', () => {
  const textWith = (facts: object) => joinerObstacle(memberWith(facts), 'NAS')?.text
  expect(textWith({})).toContain(
    'tried host3:4711, 192.168.1.3:4711, host2:4711 and 192.168.1.2:4711.',
  )
  expect(textWith({ isLinked: true, leaderId: null })).toContain('not to its leader')
  expect(textWith({ isLinked: true })).toBe(undefined)
})
