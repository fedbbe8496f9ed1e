import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { hostStep, joinerStep } from '../../../src-main/features/pairing/queue/next-step.ts'
import { queueFile } from '../../../src-main/features/pairing/queue/queue-file.ts'
import { decodeJsonFile } from '../../../src-main/storage/disk/json-file.ts'

const stored = readFileSync(new URL('fixtures/queued-additions-1.json', import.meta.url))
const [entry] = decodeJsonFile(queueFile, stored).value.entries

test('version 1 of the queue’s file is read whole', () => {
  expect([entry]).toEqual(JSON.parse(String(stored)).entries)
})

const silent = { removedAt: null }
const announced = { removedAt: null, reads: 5 }
const removed = { removedAt: 9, reads: 5 }
const recovered = { isHost: false, hasRecovered: true }
const move = (stage, notice?) => ({ kind: 'move', stage, ...(notice && { notice }) })

test.each([
  ['waiting', {}, { kind: 'add' }],
  ['waiting', { isExpired: true }, move('canceled', 'lapsed')],
  ['waiting', { isHost: false }, move('canceled', 'host-left')],
  ['waiting', recovered, { kind: 'reinvite' }],
  ['waiting', { ...recovered, isExpired: true }, move('canceled', 'lapsed')],
  ['waiting', { ...recovered, record: removed }, move('canceled', 'host-left')],
  ['added', { ...recovered, record: removed }, move('canceled', 'host-left')],
  ['canceled', recovered, null],
  ['waiting', { record: silent, isExpired: true }, { kind: 'announce' }],
  ['waiting', { record: silent, isHost: false }, move('canceled', 'host-left')],
  ['waiting', { record: announced, isExpired: true }, move('added')],
  ['added', { record: announced }, null],
  ['added', { record: announced, isHost: false }, { kind: 'forget' }],
  ['added', { record: announced, isExpired: true }, { kind: 'forget' }],
  ['added', { record: announced, hasArrived: true }, { kind: 'forget' }],
  ['added', { record: removed }, move('closed')],
  ['canceled', {}, null],
  ['canceled', { record: silent }, { kind: 'remove' }],
  ['closed', { record: announced, isExpired: true }, { kind: 'remove' }],
  ['closed', { record: removed, isExpired: true }, { kind: 'forget' }],
])('the host’s step in the stage %s with %j', (stage, facts, step) => {
  const usual = { isExpired: false, isHost: true, record: undefined, hasArrived: false }
  expect(hostStep({ ...entry, stage }, { ...usual, ...facts })).toEqual(step)
})

test.each([
  ['waiting', 'running', false, null],
  ['waiting', 'running', true, move('canceled', 'lapsed')],
  ['waiting', 'given-up', false, move('canceled')],
  ['waiting', 'done', true, { kind: 'forget' }],
  ['canceled', 'given-up', false, null],
  ['canceled', 'given-up', true, { kind: 'forget' }],
])(
  'the joiner’s step in the stage %s, with a join that is %s, expired: %s',
  (stage, join, isExpired, step) => {
    expect(joinerStep({ ...entry, stage }, { join, isExpired })).toEqual(step)
  },
)
