/** The past of a note whose history file is given. */
import { expect, test, vi } from 'vitest'
import { stateAt, textIn } from '../../../../src-main/core/notes/reading/note-state.ts'
import { pastContent } from '../../../../src-main/core/undoing/contents.ts'
import { Past, pastIdleMs } from '../../../../src-main/features/history/past/past.ts'
import { frameLength, keptLengthMax } from '../../../../src-main/features/history/past/timelines.ts'
import { noOffload } from '../../../../src-main/logic/scheduling/offload.ts'

const at = '2024-03-01T09:00:00.000Z'
const metadata = { title: null, tags: [], fields: {}, origin: null }
const step = (index: number, command: object) => ({
  kind: 'step',
  index,
  term: 1,
  removed: '',
  command: { at, ...command },
})
const creation = (body = 'a') => step(10, { kind: 'note.create', ...metadata, body })
const typing = step(20, { kind: 'note.change', changes: [1, [0, 'b']] })
const latest = { id: 'n', ...metadata, rev: 4, index: 50, createdAt: at, updatedAt: at }

test('[H11] a file with a gap, or with a missing end, gives the note only up to its last command before that', () => {
  const gap = { kind: 'gap', rev: 3, index: 40, chain: '' }
  const after = step(50, { kind: 'note.change', changes: [3, [0, 'd']] })
  const describe = (frames, position: number) => {
    const state = stateAt(frames, latest, position, new Set())
    return state && (state.history ?? textIn(frames, state.rev))
  }
  for (const end of [[], [gap, after]]) {
    const states = [9, 10, 19, 20, 21, 49].map((to) => describe([creation(), typing, ...end], to))
    expect(states).toEqual([null, 'a', 'a', 'ab', 'missing', 'missing'])
  }
  for (const frames of [[], [gap, after]]) expect(describe(frames, 9)).toBe('missing')
})

test('a note whose file was renamed since gets its old name as a title', () => {
  const from = (path: string) => ({ ...latest, origin: { path } })
  const content = (path: string) => pastContent(from('Home/Soup.md'), 'Leek', from(path))
  expect(content('Home/Stew.md')).toMatchObject({ title: 'Soup', isRenamed: true })
  expect(content('Work/Soup.md')).toMatchObject({ title: null, isRenamed: false })
})

function pastWith(body: string) {
  const frames = [creation(body), step(50, { kind: 'note.trash' })]
  const read = vi.fn(() => frames)
  const timers = new Map<() => void, number>()
  const past = new Past({
    machine: {
      index: 50,
      state: {
        renames: [],
        files: new Map(),
        members: new Map(),
        notes: new Map([['n', { ...latest, body, chain: 'c', seqs: {} }]]),
      },
    },
    history: { adoptions: 0, frames: async () => read(), framesOfEach: async () => [read()] },
    clock: {
      now: () => 0,
      wall: () => at,
      after: (ms, call) => {
        timers.set(call, ms)
        return () => timers.delete(call)
      },
    },
    deletionTimes: { read: async () => new Map() },
    offload: noOffload,
    isClosed: () => false,
  })
  return { past, read, timers }
}

test.each([
  [0, 1],
  [1, 3],
])('history of %i units beyond the limit is read %i times for two moments', async (more, reads) => {
  const { past, read } = pastWith('x'.repeat(keptLengthMax - 2 * frameLength - 100 + more))
  for (const index of [10, 20])
    expect(await past.at({ index })).toMatchObject({ value: { notes: [{ trashed: false }] } })
  expect(read).toHaveBeenCalledTimes(reads)
})

test('what was read leaves memory when it is not used', async () => {
  const { past, read, timers } = pastWith('a')
  await past.at({ index: 10 })
  await past.at({ index: 20 })
  expect([...timers.values()]).toEqual([pastIdleMs])
  for (const call of timers.keys()) call()
  await past.at({ index: 20 })
  expect(read).toHaveBeenCalledTimes(2)
  past.close()
  expect(timers.size).toBe(0)
})
