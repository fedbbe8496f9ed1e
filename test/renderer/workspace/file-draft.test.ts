import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { baseFormat } from '../../../src-renderer/features/views/hosts/use-base-file.ts'
import {
  createFileDraft,
  heldMs,
  pauseMs,
  undoStepsMax,
  unsavedMsMax,
} from '../../../src-renderer/workspace/text-files/file-draft.ts'
import { fail, ok } from '../../../src-shared/base/outcome.ts'
import { mergeCanvas } from '../../../src-shared/canvas/merge-canvas.ts'
import { isConflictCopy } from '../../../src-shared/files/replacing.ts'
import type { FileText } from '../../../src-shared/ipc/files.ts'
import { canvasText, card } from '../../support/canvases.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

async function opened() {
  const device = { text: 'a', isFull: false, saves: [] as string[] }
  const draft = createFileDraft({
    ...baseFormat,
    read: async () => ({ kind: 'text', text: device.text, hash: `#${device.text}` }),
    replace: async (text, baseHash) => {
      await new Promise((resolve) => setTimeout(resolve, 10))
      if (device.isFull) return fail('The disk is full.')
      device.saves.push(`${baseHash} ${text}`)
      device.text = text
      return ok({ hash: `#${text}` })
    },
  })
  await draft.load()
  return { device, draft }
}

test('changes are saved together after a pause, and count as unsaved until the device has them', async () => {
  const { device, draft } = await opened()
  draft.write('b')
  await vi.advanceTimersByTimeAsync(pauseMs - 1)
  draft.write('c')
  await vi.advanceTimersByTimeAsync(pauseMs)
  expect(draft.get()).toMatchObject({ isUnsaved: true, file: { text: 'c' } })
  draft.write('d') // while `c` is under way
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  expect(device.saves).toEqual(['#a c', '#c d'])
  expect(draft.get().isUnsaved).toBe(false)
})

test('an open panel postpones saving, up to a limit', async () => {
  const { device, draft } = await opened()
  draft.hold()
  draft.write('b')
  await vi.advanceTimersByTimeAsync(heldMs - 1)
  expect(device.saves).toEqual([])
  await vi.advanceTimersByTimeAsync(20)
  expect(device.saves).toEqual(['#a b'])
})

test.each(['\n', '\r\n'])('a waiting change is merged with one that arrives: %j', async (end) => {
  const base = (folder: string, limit: number) =>
    `# Mine\nfilters: file.inFolder("${folder}")\nviews:\n  - name: A\n    limit: ${limit}\n`.replaceAll(
      '\n',
      end,
    )
  const { device, draft } = await opened()
  const arrive = (text: string) => {
    device.text = text
    return draft.load()
  }
  await arrive(base('Work', 1))
  draft.write(base('Work', 2))
  await arrive(base('Job', 1))
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  // After a conflict, the device keeps the other version beside the file.
  draft.write(base('Job', 3))
  await arrive(base('Job', 4))
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  expect(device.saves).toEqual([
    `#${base('Job', 1)} ${base('Job', 2)}`,
    `#${base('Job', 2)} ${base('Job', 3)}`,
  ])
})

test('a change names the content that it started from, though another has arrived', async () => {
  const { device, draft } = await opened()
  draft.write('mine')
  device.text = 'theirs'
  await draft.load()
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  expect(device.saves).toEqual(['#a mine'])
})

test('a failed save says why, and is repeated', async () => {
  const { device, draft } = await opened()
  device.isFull = true
  draft.write('b')
  await vi.advanceTimersByTimeAsync(pauseMs + 10)
  expect(draft.get()).toMatchObject({ isUnsaved: true, error: 'The disk is full.' })
  device.isFull = false
  await vi.advanceTimersByTimeAsync(pauseMs + 10)
  expect(draft.get()).toMatchObject({ isUnsaved: false, error: null, file: { text: 'b' } })
})

test('Undo goes back a limited number of steps, and never past another device’s change', async () => {
  const { device, draft } = await opened()
  for (let step = 0; step <= undoStepsMax; step++) draft.write(`${step}`)
  while (draft.get().canUndo) draft.undo()
  expect(draft.get().file).toMatchObject({ text: '0' })
  draft.write('mine')
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  device.text = 'theirs'
  await draft.load()
  draft.undo()
  expect(draft.get()).toMatchObject({ canUndo: false, isUnsaved: false, file: { text: 'theirs' } })
})

test('the former content stays while that of another device has yet to arrive', async () => {
  let file: FileText = { kind: 'text', text: 'a', hash: '#a' }
  const draft = createFileDraft({ read: async () => file, replace: async () => fail('') })
  await draft.load()
  file = { kind: 'not-here' }
  await draft.load()
  expect(draft.get()).toMatchObject({ isBehind: true, file: { text: 'a', hash: '#a' } })
  file = { kind: 'text', text: 'b', hash: '#b' }
  await draft.load()
  expect(draft.get()).toMatchObject({ isBehind: false, file })
})

test.each([
  ['a/Books (conflict 2026-12-29).base', true],
  ['a/Books (conflict 2026-12-29)-2.base', true],
  ['a/Books (replaced 2026-12-29).base', false],
  ['b/Books (conflict 2026-12-29).base', false],
  ['a/Books (conflict 2026-12-29).pdf', false],
  ['a/Books 2 (conflict 2026-12-29).base', false],
])('%s is a conflict copy of a/Books.base: %s', (copy, is) => {
  expect(isConflictCopy(copy, 'a/Books.base')).toBe(is)
})

test('changes that never pause are saved at the limit', async () => {
  const { device, draft } = await opened()
  for (let ms = 0; ms < unsavedMsMax; ms += 1_000) {
    expect(device.saves).toEqual([])
    draft.write(`at ${ms}`)
    await vi.advanceTimersByTimeAsync(1_000)
  }
  await vi.advanceTimersByTimeAsync(10)
  expect(device.saves).toHaveLength(1)
})

test('a gesture is one step for Undo and Redo', async () => {
  const { draft } = await opened()
  const typing = {}
  for (const text of ['ab', 'abc']) draft.extend(text, typing)
  draft.undo()
  expect(draft.get()).toMatchObject({ file: { text: 'a' }, canUndo: false, canRedo: true })
  draft.redo()
  expect(draft.get()).toMatchObject({ file: { text: 'abc' }, canUndo: true, canRedo: false })
})

test('a canvas shows what the device merged during its save, and Undo keeps that', async () => {
  const board = (...ids: string[]) => canvasText(ids.map((id) => card(id)))
  let text = board('a')
  const draft = createFileDraft({
    merge: mergeCanvas,
    isUndoMerged: true,
    read: async () => ({ kind: 'text', text, hash: text }),
    replace: async (sent, base) => {
      text = mergeCanvas(base, board('a', 'theirs'), sent)
      await draft.load()
      return ok({ hash: sent })
    },
  })
  await draft.load()
  draft.write(board('a', 'ours'))
  await draft.flush()
  expect(draft.get().file).toMatchObject({ text: board('a', 'theirs', 'ours') })
  draft.undo()
  expect(draft.get().file).toMatchObject({ text: board('a', 'theirs') })
})
