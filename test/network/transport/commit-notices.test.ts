import { setImmediate as endOfTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { type Message, newMessage } from '../../../src-main/consensus/raft/message.ts'
import { CommitNotices } from '../../../src-main/network/transport/commit-notices.ts'

function scene() {
  const sent: Message[] = []
  return { sent, notices: new CommitNotices((message) => sent.push(message), setImmediate) }
}

function notice(to: bigint, commit: number): Message {
  return newMessage('MsgApp', { from: 1n, to, term: 1, index: commit, logTerm: 1, commit })
}

function append(to: bigint, commit: number): Message {
  const entries = [{ type: 'EntryNormal', term: 1, index: commit + 1, data: null }] as const
  return newMessage('MsgApp', { ...notice(to, commit), entries })
}

test('a commit notice leaves at the end of its turn, without waiting for an append', async () => {
  const { sent, notices } = scene()
  for (const commit of [4, 5]) {
    notices.send(notice(2n, commit))
    await Promise.resolve()
    expect(sent).toEqual([])
    await endOfTurn()
    expect(sent.splice(0)).toEqual([notice(2n, commit)])
  }
})

test('a later append or notice of the turn replaces the notice to that member only', async () => {
  const { sent, notices } = scene()
  for (const to of [2n, 3n, 4n]) notices.send(notice(to, 4))
  notices.send(append(2n, 4))
  notices.send(notice(3n, 5))
  expect(sent.splice(0)).toEqual([append(2n, 4)])
  await endOfTurn()
  expect(sent).toEqual([notice(3n, 5), notice(4n, 4)])
})

test('other messages leave at once, and replace no notice', async () => {
  const { sent, notices } = scene()
  const heartbeat = newMessage('MsgHeartbeat', { from: 1n, to: 2n, term: 1, commit: 3 })
  notices.send(notice(2n, 4))
  notices.send(heartbeat)
  expect(sent).toEqual([heartbeat])
  await endOfTurn()
  expect(sent).toEqual([heartbeat, notice(2n, 4)])
})
