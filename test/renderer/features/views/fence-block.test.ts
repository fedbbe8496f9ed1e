import { ensureSyntaxTree } from '@codemirror/language'
import { EditorState, type Transaction } from '@codemirror/state'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { boundedMarkdown } from '../../../../src-renderer/editor/bounded-markdown.ts'
import { lineEnds } from '../../../../src-renderer/editor/line-ends.ts'
import { codeOf } from '../../../../src-renderer/editor/preview/code-text.ts'
import { modes, setMode } from '../../../../src-renderer/editor/preview/mode.ts'
import {
  enterAtView,
  fenceBlocks,
} from '../../../../src-renderer/features/views/hosts/fence-block.ts'
import {
  fenceAt,
  isSelected,
  showsYaml,
} from '../../../../src-renderer/features/views/hosts/fence-span.ts'
import { cases } from '../../../support/volume.ts'

// The parser stops by the clock, which on a busy machine is before it has begun.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }))
afterAll(() => void vi.useRealTimers())

const fence = '```base\nviews: []\n```'
const extensions = [
  EditorState.lineSeparator.of('\n'),
  boundedMarkdown(),
  modes(),
  lineEnds(),
  fenceBlocks,
]

function parsed(state: EditorState): EditorState {
  ensureSyntaxTree(state, state.doc.length, 60_000)
  return state.update({}).state
}

/** `|` is the cursor. */
function opened(text: string): EditorState {
  const selection = { anchor: text.indexOf('|') }
  return parsed(EditorState.create({ doc: text.replace('|', ''), selection, extensions }))
}

/** What CodeMirror's commands dispatch for a key. They need a layout, which a test has not. */
function pressed(state: EditorState, key: string): Transaction {
  const { from, to, head, anchor, empty } = state.selection.main
  const step = (at: number, by: number) => {
    const isPair =
      state.sliceDoc(Math.max(0, Math.min(at, at + 2 * by)), Math.max(at, at + 2 * by)) === '\r\n'
    return Math.max(0, Math.min(state.doc.length, at + (isPair ? 2 * by : by)))
  }
  const [before, after] = empty ? [step(from, -1), step(to, 1)] : [from, to]
  const select = (anchor: number, head = anchor) =>
    state.update({ selection: { anchor, head }, userEvent: 'select' })
  const remove = (from: number, to: number) =>
    state.update({ changes: { from, to }, selection: { anchor: from }, userEvent: 'delete' })
  if (key === 'Left' || key === 'Right') return select(key === 'Left' ? before : after)
  if (key.startsWith('Shift')) return select(anchor, step(head, key === 'ShiftLeft' ? -1 : 1))
  if (key === 'Backspace') return remove(before, to)
  if (key === 'Delete') return remove(from, after)
  return state.update(state.replaceSelection(key), { userEvent: 'input.type' })
}

function after(text: string, keys: string): string {
  const press = (state: EditorState, key: string) => parsed(pressed(state, key).state)
  return `${keys.split(' ').reduce(press, opened(text)).doc}`
}

const quoted = fence.replace(/^/gm, '> ')

test.each([
  [`a\n${fence}\n|b`, 'Backspace', `a\n${fence}\nb`],
  [`a\n${fence}\n|b`, 'Backspace Backspace', 'a\n\nb'],
  [`a\n${fence}\n|\nb`, 'Backspace', `a\n${fence}\nb`],
  [`a\n${fence}\n| \nb`, 'Backspace', `a\n${fence}\n \nb`],
  [`a\n |\n${fence}\nb`, 'Delete', `a\n \n${fence}\nb`],
  [`a|\n${fence}\nb`, 'Delete', `a\n${fence}\nb`],
  [`a|\n${fence}\nb`, 'Right X', `a\n${fence}\nX\nb`],
  [`a|\n${fence}\nb`, 'Right Right X', `a\n${fence}\nXb`],
  [`a\n${fence}\n|b`, 'Left Left X', `aX\n${fence}\nb`],
  [`${fence}|`, 'h i', `${fence}\nhi`],
  [`|${fence}`, 'h i', `hi\n${fence}`],
  [`${quoted}|`, 'X', `${quoted}\n> X`],
])('%j after %s', (text, keys, expected) => expect(after(text, keys)).toBe(expected))

test('Enter shows the YAML of a selected view, and source mode has no blocks', () => {
  let state = pressed(opened(`a|\n${fence}`), 'Right').state
  const dispatch = (transaction: Transaction): void => {
    state = transaction.state
  }
  enterAtView({ state, dispatch })
  expect(state.doc.lineAt(state.selection.main.head).text).toBe('views: []')
  const source = opened(`${fence}|`).update({ effects: setMode.of('source') }).state
  expect(`${pressed(source, 'X').newDoc}`).toBe(`${fence}X`)
})

function viewsIn(state: EditorState) {
  const lines = Array.from({ length: state.doc.lines }, (_, at) => state.doc.line(at + 1))
  return lines.flatMap(({ from, text }) => (text.includes('base') && fenceAt(state, from)) || [])
}

test('no keys break a view or show its YAML, and only a selected view is deleted', async () => {
  const part = fc.constantFrom(fence, fence, quoted, 'ab', '')
  const key = fc.constantFrom(
    'Left',
    'Right',
    'ShiftLeft',
    'ShiftRight',
    'Backspace',
    'Delete',
    'X',
    ' ',
    '\n',
  )
  const run = (parts: string[], end: string, isAtEnd: boolean, keys: string[]): void => {
    const text = parts.join('\n').replaceAll('\n', end)
    let state = opened(isAtEnd ? `${text}|` : `|${text}`)
    for (const each of keys) {
      const { main } = state.selection
      const were = viewsIn(state)
      const isDeleting = each === 'Backspace' || each === 'Delete'
      const isKept = (view: (typeof were)[number]) =>
        /Left|Right/.test(each) ||
        main.from > view.from ||
        main.to < view.to ||
        (!isDeleting && isSelected(view, main))
      state = parsed(pressed(state, each).state)
      const are = viewsIn(state)
      expect(are.length).toBeGreaterThanOrEqual(were.filter(isKept).length)
      expect(`${state.doc}`.split('```')).toHaveLength(2 * are.length + 1)
      for (const view of are) {
        expect(codeOf((from, to) => state.sliceDoc(from, to), view.node).trim()).toBe('views: []')
        expect(showsYaml(view, state.selection.ranges)).toBe(false)
      }
    }
  }
  const parts = fc.array(part, { maxLength: 4 })
  const keys = fc.array(key, { maxLength: 25, size: 'max' })
  await fc.assert(
    fc.property(parts, fc.constantFrom('\n', '\r\n'), fc.boolean(), keys, run),
    cases(100, 51),
  )
})
