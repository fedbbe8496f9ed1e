import { expect, test } from 'vitest'
import { LateArrivals } from '../../../../src-main/core/notes/renaming/late-arrivals.ts'
import { newState } from '../../../../src-main/logic/replicated/state.ts'
import { turns } from '../../../app/support/desk.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'

/** Device 1 has renamed Work to Job at index 10; the test plays device 2. */
function watching({ isLinked = true, aheadMs = 0 } = {}) {
  const clock = new ManualClock()
  const state = newState()
  state.members = new Map(['1', '2'].map((id) => [id, { id, addedAt: 1, removedAt: null }]))
  const job = { id: 'a', what: 'notebook', from: 'Work', to: 'Job', stage: 'watching' }
  const jobs = {
    isOpen: true,
    entries: [{ ...job, checked: 9, visibleAt: null, knownSince: {} }],
    updateEntry: async (_id, change) => {
      jobs.entries = jobs.entries.map((entry) => ({ ...entry, ...change(entry) }))
    },
  }
  const other = { isLinked, answer: null }
  const moved = []
  const late = new LateArrivals(
    {
      selfId: '1',
      clock,
      state: () => state,
      applied: () => 10,
      documents: { withPending: () => [] },
      writes: { change: async (id) => moved.push(id) },
      progress: {
        isLinked: () => other.isLinked,
        applied: () => new Promise((resolve) => Object.assign(other, { answer: resolve })),
        held: () => null,
        clockAheadMs: () => aheadMs,
      },
    },
    jobs,
  )
  let index = 10
  const file = (noteId) => {
    const at = new Date(Date.parse(clock.wall()) + aheadMs).toISOString()
    late.onApplied(
      { kind: 'note.set', noteId, client: '2', at, field: 'notebook', value: 'Work' },
      ++index,
    )
  }
  const pass = async (ms) => {
    late.tick()
    await turns()
    clock.advance(ms)
  }
  const response = async (applied) => {
    other.answer(applied)
    await turns()
  }
  return { other, moved, file, pass, answer: response }
}

test('a linked device that is slow to answer may use the old name again', async () => {
  const { moved, file, pass, answer } = watching()
  await pass(500)
  file('on purpose')
  await pass(1_500)
  await answer(10)
  await pass(100)
  expect(moved).toEqual([])
})

test('edits made while a device’s link was silent follow the rename', async () => {
  const { moved, file, pass, answer } = watching()
  await pass(500)
  file('late')
  await pass(4_000)
  await answer(null)
  await pass(10)
  await answer(11)
  await pass(100)
  expect(moved).toEqual(['late'])
})

test.each([0, 3_600_000, -3_600_000])(
  'a device returns, its clock %i ms ahead: only what it wrote before is moved',
  async (aheadMs) => {
    const { other, moved, file, pass, answer } = watching({ isLinked: false, aheadMs })
    await pass(500)
    file('late')
    await pass(500)
    other.isLinked = true
    await pass(10)
    await answer(11)
    file('on purpose')
    await pass(100)
    expect(moved).toEqual(['late'])
  },
)
