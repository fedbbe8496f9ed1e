import * as fc from 'fast-check'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createBoard } from '../../../src-renderer/features/canvas/board.ts'
import { graphOf } from '../../../src-renderer/features/canvas/graph.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import {
  createAttachedText,
  pauseMs,
  unsavedMsMax,
} from '../../../src-renderer/workspace/data-text/attached-text.ts'
import {
  createDataText,
  mergeCleanly,
  undoStepsMax,
} from '../../../src-renderer/workspace/data-text/data-text.ts'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { canvasLengthMax, readCanvas, writeCanvas } from '../../../src-shared/canvas/canvas.ts'
import { selectionOf, setting } from '../../../src-shared/canvas/edits.ts'
import { isConflictCopy } from '../../../src-shared/files/replacing.ts'
import type { FileText } from '../../../src-shared/ipc/files.ts'
import { mergeCanvas } from '../../../src-shared/merging/merge.ts'
import { canvasText, card, edge, nodeValues } from '../../support/canvases.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

async function opened() {
  const device = { text: 'a', isFull: false, saves: [] as string[] }
  const attached = createAttachedText({
    merge: (...texts) => mergeCleanly('base', ...texts),
    read: async () => ({ kind: 'text', text: device.text, hash: `#${device.text}` }),
    replace: async (text, baseHash) => {
      await new Promise((resolve) => setTimeout(resolve, 10))
      if (device.isFull) return fail('The disk is full.')
      device.saves.push(`${baseHash} ${text}`)
      device.text = text
      return ok({ hash: `#${text}` })
    },
  })
  await attached.load()
  return { device, attached }
}

test('changes are saved together after a pause, and count as unsaved until the device has them', async () => {
  const { device, attached } = await opened()
  attached.write('b')
  await vi.advanceTimersByTimeAsync(pauseMs - 1)
  attached.write('c')
  await vi.advanceTimersByTimeAsync(pauseMs)
  expect(attached.get()).toMatchObject({ unsaved: 'c' })
  attached.write('d') // while `c` is under way
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  expect(device.saves).toEqual(['#a c', '#c d'])
  expect(attached.get().unsaved).toBe(null)
})

test.each(['\n', '\r\n'])('a waiting change is merged with one that arrives: %j', async (end) => {
  const base = (folder: string, limit: number) =>
    `# Mine\nfilters: file.inFolder("${folder}")\nviews:\n  - name: A\n    limit: ${limit}\n`.replaceAll(
      '\n',
      end,
    )
  const { device, attached } = await opened()
  const arrive = (text: string) => {
    device.text = text
    return attached.load()
  }
  await arrive(base('Work', 1))
  attached.write(base('Work', 2))
  await arrive(base('Job', 1))
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  // After a conflict, the device keeps the other version beside the file.
  attached.write(base('Job', 3))
  await arrive(base('Job', 4))
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  expect(device.saves).toEqual([
    `#${base('Job', 1)} ${base('Job', 2)}`,
    `#${base('Job', 2)} ${base('Job', 3)}`,
  ])
})

test('a change names the content that it started from, though another has arrived', async () => {
  const { device, attached } = await opened()
  attached.write('mine')
  device.text = 'theirs'
  await attached.load()
  await vi.advanceTimersByTimeAsync(2 * pauseMs)
  expect(device.saves).toEqual(['#a mine'])
})

test('a failed save says why, and is repeated', async () => {
  const { device, attached } = await opened()
  device.isFull = true
  attached.write('b')
  await vi.advanceTimersByTimeAsync(pauseMs + 10)
  expect(attached.get()).toMatchObject({ unsaved: 'b', error: 'The disk is full.' })
  device.isFull = false
  await vi.advanceTimersByTimeAsync(pauseMs + 10)
  expect(attached.get()).toMatchObject({ unsaved: null, error: null, file: { text: 'b' } })
})

test('the former content stays while that of another device has yet to arrive', async () => {
  let file: FileText = { kind: 'text', text: 'a', hash: '#a' }
  const attached = createAttachedText({ read: async () => file, replace: async () => fail('') })
  await attached.load()
  file = { kind: 'not-here' }
  await attached.load()
  expect(attached.get()).toMatchObject({ file: { text: 'a', hash: '#a' } })
  file = { kind: 'text', text: 'b', hash: '#b' }
  await attached.load()
  expect(attached.get()).toMatchObject({ file })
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
  const { device, attached } = await opened()
  for (let ms = 0; ms < unsavedMsMax; ms += 1_000) {
    expect(device.saves).toEqual([])
    attached.write(`at ${ms}`)
    await vi.advanceTimersByTimeAsync(1_000)
  }
  await vi.advanceTimersByTimeAsync(10)
  expect(device.saves).toHaveLength(1)
})

test('an attachment shows what the device merged during its save', async () => {
  const board = (...ids: string[]) => canvasText(ids.map((id) => card(id, { x: 300 * id.length })))
  let text = board('a')
  const attached = createAttachedText({
    read: async () => ({ kind: 'text', text, hash: text }),
    replace: async (sent, base) => {
      text = mergeCanvas(base, board('a', 'theirs'), sent)
      void attached.load()
      return ok({ hash: sent })
    },
  })
  await attached.load()
  attached.write(board('a', 'ours'))
  await vi.advanceTimersByTimeAsync(pauseMs)
  expect(attached.text()).toBe(board('a', 'theirs', 'ours'))
})

function edited(kind: DataKind, first: string) {
  const stored = createStore(first)
  return { stored, text: createDataText(kind, { ...stored, write: stored.set }) }
}

test('Undo goes back a limited number of steps, and never past a conflicting change', () => {
  const { stored, text } = edited('base', '')
  for (let step = 0; step <= undoStepsMax; step++) text.write(`limit: ${step}`)
  while (text.history.get().canUndo) text.undo()
  expect(text.get()).toBe('limit: 0')
  text.write('limit: 15')
  stored.set('limit: 50')
  expect(text.undo()).toBe(false)
  expect(text.get()).toBe('limit: 50')
})

test('a gesture is one step for Undo and Redo', () => {
  const { text } = edited('base', 'a')
  const typing = {}
  for (const each of ['ab', 'abc']) text.write(each, typing)
  text.undo()
  expect([text.get(), text.history.get()]).toEqual(['a', { canUndo: false, canRedo: true }])
  text.redo()
  expect([text.get(), text.history.get()]).toEqual(['abc', { canUndo: true, canRedo: false }])
})

test('Undo and Redo change only what this window has written', async () => {
  const words = fc.constantFrom('Dose 15 mg', 'Dose 50 mg', 'milk\nmilk', 'milk', '')
  const edit = fc.record({ id: fc.constantFrom('a', 'b', 'theirs'), words })
  const first = canvasText(['a', 'b', 'theirs'].map((id, at) => card(id, { x: 300 * at })))
  await fc.assert(
    fc.property(fc.array(edit), (edits) => {
      const { stored, text } = edited('canvas', first)
      for (const { id, words } of edits) {
        const next = writeCanvas(
          setting(selectionOf([id]), { text: words })(readCanvas(text.get())),
        )
        if (id === 'theirs') stored.set(next)
        else text.write(next)
      }
      const last = text.get()
      while (text.history.get().canUndo) text.undo()
      expect(nodeValues(text.get(), 'text')).toEqual(['a', 'b', nodeValues(last, 'text')[2]])
      while (text.history.get().canRedo) text.redo()
      expect(text.get()).toBe(last)
    }),
  )
})

function typingInFirst() {
  const nodes = [card('a'), card('b', { x: 300 })]
  const { stored, text } = edited('canvas', canvasText(nodes, [edge('a', 'b')]))
  const board = createBoard(text, () => undefined)
  board.state.merge({ edited: { of: 'nodes', id: 'a' } })
  const type = (words: string) => board.change(setting(selectionOf(['a']), { text: words }))
  return { nodes, stored, board, type }
}

test('a key draws no card again, and leaving the field only that one', () => {
  const { board, type } = typingInFirst()
  const graph = graphOf(board.canvas(), board.state.get(), { nodes: [], edges: [] })
  type('ab')
  expect(graphOf(board.canvas(), board.state.get(), graph)).toBe(graph)
  board.state.merge({ edited: null })
  const { nodes } = graphOf(board.canvas(), board.state.get(), graph)
  expect(nodes[0].data.text).toBe('ab')
  expect(nodes[1]).toBe(graph.nodes[1])
})

test.each([
  [true, ['b', 'abc']],
  [false, ['b']],
])('a card that is deleted elsewhere comes back only if typing goes on: %s', (goesOn, texts) => {
  const { nodes, stored, board, type } = typingInFirst()
  type('ab')
  stored.set(canvasText(nodes.slice(1)))
  expect(board.canvas().nodes).toHaveLength(2)
  if (goesOn) type('abc')
  board.state.merge({ edited: null })
  expect(board.canvas().nodes.map(({ text }) => text)).toEqual(texts)
  expect(nodeValues(stored.get(), 'text')).toEqual(texts)
})

test('a canvas that a merge has made too large can shrink, but not grow', () => {
  const { stored, type } = typingInFirst()
  stored.set(
    canvasText([card('a', { text: 'abc' }), card('b', { text: 'b'.repeat(canvasLengthMax) })]),
  )
  expect([type('abcd'), type('ab')]).toEqual([false, true])
})
