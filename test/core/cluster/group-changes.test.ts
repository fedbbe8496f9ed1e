import { expect, test } from 'vitest'
import type { ConfChangeV2 } from '../../../src-main/consensus/raft/entry.ts'
import {
  GroupChanges,
  membersMax,
  readinessCheckMs,
} from '../../../src-main/core/cluster/group-changes.ts'
import { changeMs, transferTryMs } from '../../../src-main/core/cluster/leader-steps.ts'
import { dayHours, type GroupRoles } from '../../../src-main/core/cluster/roles.ts'
import type { MemberView } from '../../../src-main/core/cluster/status-sentence.ts'
import { ConditionWaiter } from '../../../src-main/logic/scheduling/condition-waiter.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { MemberEntry } from '../../../src-shared/members/member.ts'
import { turns } from '../../app/support/desk.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

const member = (id: string, more: Partial<MemberView> = {}): MemberView => ({
  id,
  name: `Device ${id}`,
  role: 'voter',
  isSelf: id === '1',
  online: true,
  holdsAll: true,
  ...more,
})
const joiner = (id: string) => ({ id, name: 'New', addresses: [], pin: 'ab'.repeat(32) })

const view = {
  role: 'voter',
  match: 5,
  active: true,
  addedAt: 1,
  joined: 'complete',
  hours: 0,
  away: 0,
  reportedIndex: null,
} as const
const settled = { leaderId: '1', commit: 5, voterLimit: null, isSettled: true } as const

/** A leader whose group agrees to everything at once, unless the test says otherwise. */
class Leader {
  members: MemberView[] = [member('1'), member('2'), member('3')]
  readonly tombstones = new Set<string>()
  readonly chosen: string[] = []
  readonly proposed: ConfChangeV2[] = []
  leaderId: string | null = '1'
  hasMajority = true
  agrees = true
  isDeaf = false
  /** What it finds out once it has applied all that was agreed. */
  applies: () => void = () => undefined
  roles: GroupRoles | null = null
  readonly clock = new ManualClock()
  readonly conditions = new ConditionWaiter(this.clock)
  readonly peers = new Peers({ online: () => [], request: async () => fail({ kind: 'lost' }) })
  readonly changes = new GroupChanges({
    peers: this.peers,
    selfId: '1',
    leaderId: () => this.leaderId,
    members: () => this.members,
    record: (id) => (this.tombstones.has(id) ? ({ id, removedAt: 9 } as MemberEntry) : undefined),
    roles: () => this.roles,
    choose: (id) => void this.chosen.push(id),
    read: async () => {
      if (this.hasMajority) this.applies()
      return this.hasMajority ? ok(null) : fail(null)
    },
    propose: async (change) => {
      this.proposed.push(change)
      if (this.agrees) this.#apply(change)
      return ok(null)
    },
    transferTo: (id) => {
      if (this.isDeaf) return
      this.leaderId = String(id)
      this.conditions.check()
    },
    conditions: this.conditions,
  })

  #apply({ changes }: ConfChangeV2): void {
    for (const { type, nodeId } of changes) {
      const id = String(nodeId)
      const others = this.members.filter((each) => each.id !== id)
      const role: MemberView['role'] = type === 'ConfChangeAddNode' ? 'voter' : 'learner'
      const before = this.members.find((each) => each.id === id)
      const after = member(id, { ...before, role })
      this.members = type === 'ConfChangeRemoveNode' ? others : [...others, after]
      const members = this.roles?.members.map((each) => (each.id === id ? { ...each, role } : each))
      if (this.roles !== null) this.roles = { ...this.roles, members: members ?? [] }
    }
    this.conditions.check()
  }
}

test('a non-leader rejects a change and proposes nothing', async () => {
  const leader = new Leader()
  leader.leaderId = '2'
  const response = await leader.peers.handle('3', 'group/add', joiner('4'))
  expect(response).toMatchObject({ ok: false, error: { kind: 'not-leader' } })
  expect(leader.proposed).toEqual([])
})

test('a joiner is added as a learner, once, however often it is requested', async () => {
  const leader = new Leader()
  expect(await leader.peers.handle('2', 'group/add', joiner('4'))).toEqual(ok(null))
  expect(await leader.peers.handle('2', 'group/add', joiner('4'))).toEqual(ok(null))
  expect(leader.proposed).toHaveLength(1)
  expect(leader.proposed[0]?.changes).toEqual([{ type: 'ConfChangeAddLearnerNode', nodeId: 4n }])
})

test('no change is proposed without a reachable majority', async () => {
  const leader = new Leader()
  leader.hasMajority = false
  for (const [name, body] of [
    ['group/can-change', null],
    ['group/add', joiner('4')],
  ] as const) {
    const response = await leader.peers.handle('2', name, body)
    expect(response).toMatchObject({ ok: false, error: { kind: 'not-now' } })
  }
  expect(leader.proposed).toEqual([])
})

test('a removed id is never admitted again', async () => {
  const leader = new Leader()
  leader.tombstones.add('4')
  const response = await leader.peers.handle('2', 'group/add', joiner('4'))
  expect(response).toMatchObject({ ok: false, error: { kind: 'removed' } })
  expect(leader.proposed).toEqual([])
})

test('a leader with unapplied committed entries reports no member as removed', async () => {
  const leader = new Leader()
  const all = leader.members
  leader.members = []
  leader.applies = () => {
    leader.members = all
  }
  expect(await leader.peers.handle('2', 'group/remove', { id: '3' })).toEqual(ok(null))
  expect(leader.proposed.map(({ changes }) => changes)).toEqual([
    [{ type: 'ConfChangeRemoveNode', nodeId: 3n }],
  ])
})

test('a leader does not admit an id whose removal it has yet to apply', async () => {
  const leader = new Leader()
  leader.applies = () => leader.tombstones.add('4')
  const response = await leader.peers.handle('2', 'group/add', joiner('4'))
  expect(response).toMatchObject({ ok: false, error: { kind: 'removed' } })
  expect(leader.proposed).toEqual([])
})

test(`a group has at most ${membersMax} devices`, async () => {
  const leader = new Leader()
  leader.members = Array.from({ length: membersMax - 1 }, (_, n) => member(String(n + 1)))
  expect(await leader.peers.handle('2', 'group/add', joiner('100'))).toEqual(ok(null))
  const response = await leader.peers.handle('2', 'group/add', joiner('101'))
  expect(response).toMatchObject({ ok: false, error: { kind: 'not-now' } })
})

test('a removal that would lose the majority is rejected with a reason', async () => {
  const leader = new Leader()
  leader.members = [member('1'), member('2'), member('3', { online: false })]
  const response = await leader.peers.handle('1', 'group/remove', { id: '2' })
  expect(response).toMatchObject({ ok: false, error: { kind: 'not-now' } })
  expect(await leader.peers.handle('1', 'group/remove', { id: '3' })).toEqual(ok(null))
})

test('one change at a time: the next waits until the one before is applied or given up', async () => {
  const leader = new Leader()
  leader.agrees = false
  const first = leader.peers.handle('1', 'group/add', joiner('4'))
  const second = leader.peers.handle('1', 'group/add', joiner('5'))
  await turns()
  expect(leader.proposed).toHaveLength(1)
  leader.agrees = true
  leader.clock.advance(changeMs)
  expect(await first).toMatchObject({ ok: false, error: { kind: 'not-now' } })
  expect(await second).toEqual(ok(null))
  expect(leader.proposed).toHaveLength(2)
})

test('a leader that is to be removed hands over first and removes nobody', async () => {
  const leader = new Leader()
  leader.roles = {
    ...settled,
    members: [
      { id: '1', ...view },
      { id: '2', ...view, match: 4 },
      { id: '3', ...view },
    ],
  }
  const response = await leader.peers.handle('2', 'group/remove', { id: '1' })
  expect(response).toMatchObject({ ok: false, error: { kind: 'not-leader' } })
  expect(leader.leaderId).toBe('3')
  expect(leader.proposed).toEqual([])
})

test('a learner replaces a voter in one change, and an offline learner is rejected with a reason', async () => {
  const leader = new Leader()
  const copy = { role: 'learner' } as const
  leader.members = [member('1'), member('2'), member('3'), member('4', copy), member('5', copy)]
  leader.roles = {
    ...settled,
    members: [
      { id: '1', ...view },
      { id: '2', ...view },
      { id: '3', ...view },
      { id: '4', ...view, role: 'learner' },
    ],
  }
  leader.members = leader.members.map((each) =>
    each.id === '5' ? { ...each, online: false } : each,
  )
  const asleep = await leader.peers.handle('2', 'group/remove', { id: '3', successor: '5' })
  expect(asleep).toMatchObject({ ok: false, error: { kind: 'not-now' } })
  expect(leader.proposed).toEqual([])
  expect(await leader.peers.handle('2', 'group/remove', { id: '3' })).toEqual(ok(null))
  expect(leader.proposed.map(({ changes }) => changes)).toEqual([
    [
      { type: 'ConfChangeAddNode', nodeId: 4n },
      { type: 'ConfChangeRemoveNode', nodeId: 3n },
    ],
  ])
})

test('a voter offline for a day is swapped with a learner in a single change', async () => {
  const leader = new Leader()
  leader.members = [...leader.members, member('4', { role: 'learner' })]
  leader.roles = {
    ...settled,
    members: [
      { id: '1', ...view },
      { id: '2', ...view },
      { id: '3', ...view, active: false, away: dayHours },
      { id: '4', ...view, role: 'learner' },
    ],
  }
  leader.changes.settleRoles()
  leader.changes.settleRoles() // seed 801751943: two ticks in one turn of the event loop
  await turns()
  leader.changes.settleRoles()
  await turns()
  const changes = [
    { type: 'ConfChangeAddNode', nodeId: 4n },
    { type: 'ConfChangeAddLearnerNode', nodeId: 3n },
  ]
  expect(leader.proposed).toMatchObject([{ transition: 'ConfChangeTransitionAuto', changes }])
  expect(leader.members.map(({ id, role }) => `${id} ${role}`).sort()).toEqual([
    '1 voter',
    '2 voter',
    '3 learner',
    '4 voter',
  ])
})

test('a learner is promoted on request, or the request fails with a reason', async () => {
  const leader = new Leader()
  const copy = { role: 'learner' } as const
  leader.members = [...leader.members, member('4', copy), member('5', { ...copy, online: false })]
  const members = ['1', '2', '3'].map((id) => ({ id, ...view, hours: Number(id) }))
  leader.roles = {
    ...settled,
    members: [
      ...members,
      { id: '4', ...view, ...copy },
      { id: '5', ...view, ...copy, active: false },
    ],
  }
  const asleep = await leader.peers.handle('2', 'group/vote', { id: '5' })
  expect(asleep).toMatchObject({
    ok: false,
    error: { message: expect.stringContaining('offline') },
  })
  expect(leader.proposed).toEqual([])
  expect(await leader.peers.handle('2', 'group/vote', { id: '4' })).toEqual(ok(null))
  expect(await leader.peers.handle('2', 'group/vote', { id: '4' })).toEqual(ok(null))
  expect(leader.proposed.map(({ changes }) => changes)).toEqual([
    [
      { type: 'ConfChangeAddNode', nodeId: 4n },
      { type: 'ConfChangeAddLearnerNode', nodeId: 2n },
    ],
  ])
})

test('leadership is handed over again when the first try came too early', async () => {
  const leader = new Leader()
  leader.isDeaf = true
  const response = leader.peers.handle('2', 'group/lead', { id: '3' })
  await turns()
  leader.isDeaf = false
  leader.clock.advance(transferTryMs)
  expect(await response).toEqual(ok(null))
  expect(leader.leaderId).toBe('3')
})

test('malformed requests change nothing', async () => {
  const leader = new Leader()
  for (const [name, body] of [
    ['group/can-change', {}],
    ['group/add', { ...joiner('4'), id: 'x' }],
    ['group/add', { ...joiner('4'), name: '' }],
    ['group/add', { ...joiner('4'), addresses: Array.from({ length: 99 }, () => 'a:1') }],
    ['group/add', null],
    ['group/remove', { id: 4 }],
    ['group/lead', {}],
    ['group/other', {}],
  ] as const) {
    expect([name, await leader.peers.handle('2', name, body)]).toMatchObject([name, { ok: false }])
  }
  expect(leader.proposed).toEqual([])
})

test('a chosen successor is not rejected in the moment after a quorum check', async () => {
  const leader = new Leader()
  leader.members.push(member('4', { role: 'learner' }))
  const voters = ['1', '2', '3'].map((id) => ({ ...view, id }))
  const withLearner = (active: boolean): GroupRoles => ({
    ...settled,
    members: [...voters, { ...view, id: '4', role: 'learner', active }],
  })
  leader.roles = withLearner(false)
  const removing = leader.peers.handle('1', 'group/remove', { id: '2', successor: '4' })
  await turns()
  leader.roles = withLearner(true)
  leader.clock.advance(readinessCheckMs)
  expect(await removing).toEqual(ok(null))
})

test('a choice is recorded once it is made, and is refused if it would undo that of an offline voter', async () => {
  const leader = new Leader()
  leader.members = [...leader.members, member('4', { role: 'learner' })]
  const rolesWith = (active: boolean): GroupRoles => ({
    ...settled,
    members: [
      { id: '1', ...view },
      { id: '2', ...view, chosenAt: 3, active },
      { id: '3', ...view },
      { id: '4', ...view, role: 'learner' },
    ],
  })
  leader.roles = rolesWith(false)
  const refused = leader.peers.handle('3', 'group/vote', { id: '4' })
  for (let check = 0; check < 5; check++) {
    await turns()
    leader.clock.advance(readinessCheckMs)
  }
  expect(await refused).toMatchObject({
    error: { message: expect.stringContaining('Device 2 is offline and would lose the vote') },
  })
  expect(leader.chosen).toEqual([])
  leader.roles = rolesWith(true)
  expect(await leader.peers.handle('3', 'group/vote', { id: '4' })).toEqual(ok(null))
  expect(leader.chosen).toEqual(['4'])
})

/** 2 is the old laptop, 3 the desktop at home, and 4 the new laptop. */
function withAbsentVoter(ofNew = {}): Leader {
  const leader = new Leader()
  const away = member('3', { online: false })
  leader.members = [member('1'), member('2'), away, member('4', { role: 'learner' })]
  const members = [
    { id: '1', ...view },
    { id: '2', ...view },
    { id: '3', ...view, active: false },
    { id: '4', ...view, role: 'learner', ...ofNew },
  ]
  leader.roles = { ...settled, members }
  return leader
}

test.each([null, '4'])(
  'a removal first moves an absent voter’s vote, not as the user’s choice (successor %s)',
  async (successor) => {
    const leader = withAbsentVoter()
    expect(await leader.peers.handle('1', 'group/remove', { id: '2', successor })).toEqual(ok(null))
    expect(leader.proposed.map(({ changes }) => changes)).toEqual([
      [
        { type: 'ConfChangeAddNode', nodeId: 4n },
        { type: 'ConfChangeAddLearnerNode', nodeId: 3n },
      ],
      [{ type: 'ConfChangeRemoveNode', nodeId: 2n }],
    ])
    expect(leader.chosen).toEqual([])
  },
)

test('a removal moves no vote to a device that has not taken over', async () => {
  const leader = withAbsentVoter({ joined: 'announced' })
  const response = leader.peers.handle('1', 'group/remove', { id: '2' })
  for (let checks = 0; checks < 5; checks++) {
    await turns()
    leader.clock.advance(readinessCheckMs)
  }
  expect((await response).error.message).toContain('Device 4 is still catching up')
  expect(leader.proposed).toEqual([])
})

test('the second step of a removal is refused if the new voter has gone meanwhile', async () => {
  const leader = withAbsentVoter()
  void leader.conditions.until(() => {
    if (leader.proposed.length === 0) return false
    leader.members = leader.members.map((each) => ({ ...each, online: each.id < '3' }))
    return true
  }, changeMs)
  const response = await leader.peers.handle('1', 'group/remove', { id: '2' })
  expect(response.error.message).toContain('Bring Device 4 online first')
  expect(leader.proposed).toHaveLength(1)
})
