/**
 * Node is asynchronous, so it lives in src-main/consensus/replica. Its behaviors are numbered with those of the core, so it is
 * tested here.
 */
import { expect, test } from 'vitest'
import type {
  ConfChangeType,
  ConfChangeV2,
  ConfState,
} from '../../../src-main/consensus/raft/entry.ts'
import { MemoryStorage } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { newMessage } from '../../../src-main/consensus/raft/message.ts'
import { RawNode } from '../../../src-main/consensus/raft/raw-node.ts'
import type { Ready } from '../../../src-main/consensus/raft/ready.ts'
import {
  Node,
  proposalsWaitingMax,
  ticksWaitingMax,
} from '../../../src-main/consensus/replica/node.ts'
import type { Log } from '../../../src-main/consensus/replica/ports.ts'

const bytes = new Uint8Array([1])
const addition: ConfChangeV2 = {
  kind: 'v2',
  transition: 'ConfChangeTransitionAuto',
  changes: [{ type: 'ConfChangeAddLearnerNode', nodeId: 3n }],
  context: null,
}

function nodeOf(voters: readonly bigint[]) {
  const confState: ConfState = {
    voters,
    learners: [],
    votersOutgoing: [],
    learnersNext: [],
    autoLeave: false,
  }
  const storage = new MemoryStorage()
  storage.applySnapshot({ data: null, metadata: { index: 1, term: 1, confState } })
  const lines: string[] = []
  const write = (line: string): void => {
    lines.push(line)
  }
  const log: Log = { debug: write, info: write, warn: write, error: write }
  const raw = new RawNode({
    id: 1n,
    electionTick: 10,
    heartbeatTick: 1,
    storage,
    applied: 1,
    maxSizePerMsg: 1024,
    maxInflightMsgs: 8,
    logger: log,
    random: { below: () => 0 },
  })
  return { node: new Node(raw, log), raw, storage, lines }
}

/** Works off Readys as a driver with synchronous storage would. */
function drive({ node, raw, storage }: ReturnType<typeof nodeOf>): {
  readys: Ready[]
  done: Promise<void>
} {
  const readys: Ready[] = []
  const run = async (): Promise<void> => {
    for await (const ready of node.ready()) {
      readys.push(ready)
      if (ready.hardState !== null) storage.setHardState(ready.hardState)
      storage.append(ready.entries)
      raw.advance()
    }
  }
  return { readys, done: run() }
}

const turn = (): Promise<void> => new Promise((go) => setImmediate(go))

test('[B61] a change of members waits while there is no leader, and goes on when one is elected', async () => {
  const alone = nodeOf([1n])
  const { readys } = drive(alone)
  let hasResolved = false
  const proposed = alone.node.proposeConfChange(addition).then((outcome) => {
    hasResolved = true
    return outcome
  })
  await turn()
  expect(hasResolved).toBe(false)
  alone.node.campaign()
  expect(await proposed).toEqual({ ok: true, value: undefined })
  await turn()
  expect(
    readys.flatMap(({ entries }) => entries).some(({ type }) => type === 'EntryConfChangeV2'),
  ).toBe(true)
})

test('[B61] a proposal that waits fails when the node stops', async () => {
  const { node } = nodeOf([1n, 2n])
  const stopped = node.proposeConfChange(addition)
  node.stop()
  expect(await stopped).toEqual({ ok: false, error: { kind: 'stopped' } })
  expect(await node.proposeConfChange(addition)).toEqual({ ok: false, error: { kind: 'stopped' } })
})

test('a non-waiting proposal is dropped while there is no leader', () => {
  const { node } = nodeOf([1n, 2n])
  expect(node.proposeNow(bytes)).toEqual({ ok: false, error: { kind: 'proposal-dropped' } })
})

test('the number of waiting proposals is bounded', async () => {
  const { node } = nodeOf([1n, 2n])
  const waiting = Array.from({ length: proposalsWaitingMax }, () =>
    node.proposeConfChange(addition),
  )
  const tooMany = { ok: false, error: { kind: 'too-many-waiting' } }
  expect(await node.proposeConfChange(addition)).toEqual(tooMany)
  node.stop()
  for (const outcome of await Promise.all(waiting)) expect(outcome.ok).toBe(false)
})

test('[B61] stopping is idempotent, ends the stream, and there is no status after it', async () => {
  const alone = nodeOf([1n])
  const { done } = drive(alone)
  expect(alone.node.status()).not.toBe(null)
  alone.node.stop()
  alone.node.stop()
  await done
  expect(alone.node.status()).toBe(null)
  expect(alone.node.basicStatus()).toBe(null)
  for await (const ready of alone.node.ready()) expect(ready).toBe('nothing more')
})

test('[B61] unprocessed ticks queue up to a bound and are then dropped with a warning, so a sleep causes no burst', async () => {
  const { node, lines } = nodeOf([1n, 2n])
  for (let n = 0; n < ticksWaitingMax; n++) node.tick()
  expect(lines.filter((line) => line.includes('tick missed'))).toEqual([])
  node.tick()
  expect(lines.filter((line) => line.includes('tick missed'))).toHaveLength(1)
  await turn()
  node.tick()
  expect(lines.filter((line) => line.includes('tick missed'))).toHaveLength(1)
})

test('[B61] all ticks of one event loop turn are counted', async () => {
  const { node } = nodeOf([1n, 2n])
  for (let n = 0; n < 9; n++) node.tick()
  await turn()
  expect(node.basicStatus()?.softState.raftState).toBe('StateFollower')
  node.tick()
  await turn()
  expect(node.basicStatus()?.softState.raftState).toBe('StateCandidate')
})

test('[B61] local messages from others and responses from non-members are ignored', () => {
  const { node } = nodeOf([1n, 2n])
  expect(node.step(newMessage('MsgHup', { from: 2n }))).toEqual({ ok: true, value: undefined })
  expect(node.basicStatus()?.softState.raftState).toBe('StateFollower')
  expect(node.step(newMessage('MsgAppResp', { from: 9n, to: 1n, term: 1 })).ok).toBe(true)
})

test('[B61] a node that was removed from the configuration accepts no proposals', async () => {
  const alone = nodeOf([1n])
  drive(alone)
  alone.node.campaign()
  await turn()
  const change = (type: ConfChangeType, nodeId: bigint) =>
    ({
      kind: 'v2',
      transition: 'ConfChangeTransitionAuto',
      changes: [{ type, nodeId }],
      context: null,
    }) as const
  alone.node.applyConfChange(change('ConfChangeAddNode', 2n))
  expect(alone.node.proposeNow(bytes).ok).toBe(true)
  alone.node.applyConfChange(change('ConfChangeAddLearnerNode', 1n))
  expect(alone.node.proposeNow(bytes).ok, 'a learner has things to say').toBe(true)
  alone.node.applyConfChange(change('ConfChangeRemoveNode', 1n))
  expect(alone.node.proposeNow(bytes)).toEqual({ ok: false, error: { kind: 'proposal-dropped' } })
  expect(await alone.node.proposeConfChange(addition)).toEqual({
    ok: false,
    error: { kind: 'proposal-dropped' },
  })
})

test('[B61] a removed node does not wait for a leader to propose to', async () => {
  const { node } = nodeOf([1n, 2n])
  node.applyConfChange({
    kind: 'v2',
    transition: 'ConfChangeTransitionAuto',
    changes: [{ type: 'ConfChangeRemoveNode', nodeId: 1n }],
    context: null,
  })
  expect(await node.proposeConfChange(addition)).toEqual({
    ok: false,
    error: { kind: 'proposal-dropped' },
  })
})

test('all input of one event loop turn comes out as one Ready', async () => {
  const alone = nodeOf([1n])
  const { readys } = drive(alone)
  alone.node.campaign()
  await turn()
  await turn()
  const before = readys.length
  for (let n = 0; n < 50; n++) alone.node.proposeNow(bytes)
  await turn()
  const [first] = readys.slice(before)
  expect(first?.entries).toHaveLength(50)
})

test('the leader is logged', async () => {
  const alone = nodeOf([1n])
  drive(alone)
  alone.node.campaign()
  await turn()
  expect(alone.lines).toContain('raft.node: 1 elected leader 1 at term 1')
  const follower = nodeOf([1n, 2n, 3n])
  drive(follower)
  for (const [type, from, term] of [
    ['MsgHeartbeat', 2n, 1],
    ['MsgHeartbeat', 3n, 2],
    ['MsgVote', 2n, 3],
    ['MsgVote', 2n, 4],
  ] as const) {
    follower.node.step(newMessage(type, { from, to: 1n, term, logTerm: 9, index: 9 }))
    await turn()
  }
  expect(follower.lines.filter((line) => line.startsWith('raft.node'))).toEqual([
    'raft.node: 1 elected leader 2 at term 1',
    'raft.node: 1 changed leader from 2 to 3 at term 2',
    'raft.node: 1 lost leader 3 at term 3',
  ])
})
