import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  ListEvents,
  notesPerSliceMin,
  sliceShareMin,
} from '../../src-main/app/device/list-events.ts'
import type { Clock } from '../../src-shared/basics/clock.ts'
import type { Events } from '../../src-shared/ipc/contract.ts'
import { note } from '../renderer/notes/note-summary.ts'

/** Each summary takes a millisecond, and `turn` runs one timer. A note without a revision is gone. */
function slowList() {
  const timers = new Set<() => void>()
  const revs = new Map<string, number | null>()
  const sent: Events['notes'][] = []
  let now = 0
  const after = (_ms: number, call: () => void) => {
    timers.add(call)
    return () => void timers.delete(call)
  }
  const clock = { now: () => now, after } as Clock
  const summary = (id: string) => {
    const rev = revs.get(id)
    now++
    return rev ? note(id, { rev }) : null
  }
  const list = new ListEvents({ clock, summary, emit: (event) => sent.push(event) }, 200)
  const change = (id: string, rev: number | null): void => {
    revs.set(id, rev)
    list.changed([id])
  }
  const turn = (): void => {
    const [call] = timers
    if (call !== undefined && timers.delete(call)) call()
  }
  return { list, clock, timers, revs, sent, change, turn }
}

test.each([
  [notesPerSliceMin, notesPerSliceMin],
  [notesPerSliceMin + 1, notesPerSliceMin],
  [notesPerSliceMin / sliceShareMin, notesPerSliceMin],
  [notesPerSliceMin / sliceShareMin + 1, notesPerSliceMin + 1],
])('of %i changed notes, one turn prepares %i, and one event has all', (count, first) => {
  const { clock, timers, sent, change, turn } = slowList()
  for (let n = 0; n < count; n++) change(`${n}`, 1)
  turn()
  expect([clock.now(), sent.length]).toEqual([first, first === count ? 1 : 0])
  while (timers.size > 0) turn()
  expect(sent.map(({ changed }) => changed.length)).toEqual([count])
})

test('closing ends an event that is being prepared', () => {
  const { list, timers, change, turn } = slowList()
  for (let n = 0; n <= notesPerSliceMin; n++) change(`${n}`, 1)
  turn()
  list.close()
  expect(timers.size).toBe(0)
})

test('no event is outdated and no change is left out, whatever changes between the slices', async () => {
  const edit = fc.tuple(fc.nat(40).map(String), fc.option(fc.integer({ min: 1 })))
  await fc.assert(
    fc.property(fc.array(fc.array(edit, { size: 'medium' })), (rounds) => {
      const { timers, revs, sent, change, turn } = slowList()
      const shown = new Map<string, number | null>()
      const show = (id: string, rev: number | null): void => {
        expect(rev).toBe(revs.get(id))
        shown.set(id, rev)
      }
      for (let n = 0; n < rounds.length || timers.size > 0; n++) {
        for (const [id, rev] of rounds[n] ?? []) change(id, rev)
        turn()
        for (const { changed, gone } of sent.splice(0)) {
          for (const { id, rev } of changed) show(id, rev)
          for (const id of gone) show(id, null)
        }
      }
      expect(shown).toEqual(revs)
    }),
  )
})
