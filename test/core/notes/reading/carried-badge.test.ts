import { expect, test } from 'vitest'
import { carriedCount } from '../../../../src-main/core/notes/carrying/carrier-rules.ts'
import { outboxLines } from '../../../../src-main/entry/cli/device-lines.ts'
import type { PendingNote } from '../../../../src-main/logic/edits/pending.ts'
import { durabilityLabel, durabilitySentence } from '../../../../src-renderer/notes/badge.tsx'

const names = new Map(Object.entries({ 2: 'Laptop', 3: 'Desktop', 4: 'NAS' }))
const nameOf = (id: string) => names.get(id) ?? null
const carriedBy = (...ids: string[]) =>
  ({ state: 'saved', holders: 1, members: 5, carriedBy: ids }) as const
const trash = (client: string) =>
  ({ kind: 'note.trash', noteId: 'n', client, seq: 1, at: '' }) as const

/** Parcels of this device and of device 2. */
function queue(holders: string[]): PendingNote {
  const commands = [trash('1'), trash('2')]
  const parcels = commands.map((command) => ({ command, clock: 1 }))
  const carried = { start: '', parcels, shownCount: 2, holders }
  return { noteId: 'n', base: 1, baseText: '', commands, sentCount: 2, carried }
}

test('[G9] the badge names two carriers at most, and its explanation all', () => {
  expect(durabilityLabel(carriedBy('2'), nameOf)).toBe('Saved here and on Laptop')
  expect(durabilityLabel(carriedBy('2', '3'), nameOf)).toBe('Saved here and on Desktop and Laptop')
  const all = carriedBy('2', '3', '4')
  expect(durabilityLabel(all, nameOf)).toBe('Saved here and on Desktop, Laptop and 1 more')
  expect(durabilitySentence(all, nameOf)).toContain('on Desktop, Laptop and NAS. It becomes safe')
  expect(durabilityLabel(carriedBy('9'), nameOf)).toBe('Saved here')
})

test('a parcel counts as held elsewhere while its author or a holder is a member', () => {
  expect(carriedCount(queue([]), ['2', '3'])).toBe(1)
  expect(carriedCount(queue(['3']), ['3'])).toBe(2)
  expect(carriedCount(queue(['2']), ['3'])).toBe(0)
})

test('the command line names the carriers', () => {
  const note = { id: 'n', title: 'Route', pending: 2, updatedAt: '', alsoOn: ['Laptop'] }
  expect(outboxLines({ notes: [note] })).toEqual(['Route (n): 2 edits, saved here and on Laptop'])
})
