/** [H16] */
import { expect, test } from 'vitest'
import {
  broughtUntil,
  lateNotes,
  syncDelayMsMax,
} from '../../../../src-main/features/history/past/late-notes.ts'

const now = 1_000_000
const joinedAt = (device: string) => (device === 'new' ? 2 : 0)

/** The late notes at the first entry. Each entry is a note, a device and a time. */
function lateAmong(...later: [string, string, number][]): string[] {
  const entries = [['own', 'old', 0], ...later].map(([id, client, time], at) => ({
    id,
    client,
    time,
    index: at + 1,
  }))
  const byNote = new Map(entries.map(({ id }) => [id, entries.filter((each) => each.id === id)]))
  const notes = [...byNote].map(([id, own]) => ({
    id,
    indexes: own.map(({ index }) => index),
    times: own.map(({ time }) => time),
    clients: own.map(({ client }) => client),
    broughtUntil: Number.NaN,
  }))
  return [...lateNotes(notes, 1, joinedAt, now)]
}

test('without a record, the notes of a later member are told apart by their dates', () => {
  expect(lateAmong(['own', 'old', 20], ['a', 'new', 19], ['b', 'new', 21])).toEqual(['a'])
})

test('a note that was created offline is late, but not one that was only on its way', () => {
  const next = 10 + syncDelayMsMax
  expect(lateAmong(['own', 'old', next], ['a', 'phone', 9], ['b', 'phone', 10])).toEqual(['a'])
})

test('an offline edit of a known note, and a clock set to the future, mark nothing', () => {
  expect(lateAmong(['a', 'old', now], ['own', 'phone', 1])).toEqual([])
  expect(lateAmong(['own', 'old', now + 1], ['a', 'old', 1])).toEqual([])
})

test('the versions that an earlier release brought end at the date in their creation', () => {
  const [first, last] = [1, 2].map((time) => new Date(time).toISOString())
  const creation = { command: { kind: 'note.create', at: first, updatedAt: last } }
  const dates = { command: { kind: 'note.dates', at: last } }
  expect(broughtUntil({ fields: {} }, [creation, dates])).toBe(2)
  expect(broughtUntil({ fields: {} }, [creation])).toBeNaN()
})
