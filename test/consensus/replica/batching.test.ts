import { expect, test } from 'vitest'
import { type MessageFields, newMessage } from '../../../src-main/consensus/raft/message.ts'
import {
  batchBytesMax,
  batchEntriesMax,
  batchMessages,
  DuplicateAcks,
} from '../../../src-main/consensus/replica/batching.ts'

const entry = (index: number, bytes = 1) =>
  ({ type: 'EntryNormal', term: 2, index, data: new Uint8Array(bytes) }) as const
const between = { from: 1n, to: 2n, term: 2 }
const append = (index: number, more: Partial<MessageFields> = {}) =>
  newMessage('MsgApp', { ...between, index, logTerm: 2, entries: [entry(index + 1)], ...more })
const response = (index: number, reject = false) =>
  newMessage('MsgAppResp', { ...between, index, reject })

test('consecutive appends to a member are merged, with the newest commit index', () => {
  const sent = [append(4, { logTerm: 1 }), append(4, { to: 3n }), append(5, { commit: 4 })]
  expect(batchMessages(sent)).toEqual([
    append(4, { logTerm: 1, commit: 4, entries: [entry(5), entry(6)] }),
    append(4, { to: 3n }),
  ])
})

test('proposals are batched in order, and only the highest acknowledgement is kept', () => {
  const proposal = (...sizes: number[]) =>
    newMessage('MsgProp', { ...between, entries: sizes.map((size) => entry(0, size)) })
  expect(batchMessages([proposal(1), proposal(2)])).toEqual([proposal(1, 2)])
  expect(batchMessages([response(4), response(6)])).toEqual([response(6)])
})

test.each([
  ['a gap', [append(4), append(6)]],
  ['a repetition', [append(4), append(4)]],
  ['another term', [append(4), append(5, { term: 3 })]],
  ['another message between', [append(4), newMessage('MsgHeartbeat', between), append(5)]],
  ['a rejection', [response(4), response(5, true), response(6)]],
  ['a lower acknowledgement', [response(6), response(4)]],
])('%s prevents batching', (_what, sent) => {
  expect(batchMessages(sent)).toEqual(sent)
})

test('a batch ends at its limits', () => {
  const withBytes = (bytes: number) => [append(4), append(5, { entries: [entry(6, bytes - 1)] })]
  expect(batchMessages(withBytes(batchBytesMax))).toHaveLength(1)
  expect(batchMessages(withBytes(batchBytesMax + 1))).toHaveLength(2)
  const many = Array.from({ length: batchEntriesMax + 1 }, (_, index) => append(index))
  expect(batchMessages(many).map(({ entries }) => entries.length)).toEqual([batchEntriesMax, 1])
})

test('a duplicate acknowledgement is dropped until the first is forgotten, and a rejection never is', () => {
  const duplicateAcks = new DuplicateAcks()
  const sent = [response(4, true), response(4, true), response(4), response(4), response(5)]
  expect(sent.map((each) => duplicateAcks.isDuplicate(each))).toEqual([
    false,
    false,
    false,
    true,
    false,
  ])
  duplicateAcks.forget()
  expect(duplicateAcks.isDuplicate(response(5))).toBe(false)
})
