import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import { EditorState } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { boundedMarkdown } from '../../../src-renderer/editor/bounded-markdown.ts'
import { blockBuilder } from '../../../src-renderer/editor/preview/block-builder.ts'
import { numberedLengthMax, numberOf } from '../../../src-renderer/editor/preview/footnotes.ts'
import { livePreview } from '../../../src-renderer/editor/preview/live-preview.ts'
import { setMode } from '../../../src-renderer/editor/preview/mode.ts'
import { redraw, setFocused } from '../../../src-renderer/editor/preview/revealing.ts'
import { safeStyle } from '../../../src-renderer/markdown/sanitize.ts'
import { cases } from '../../support/volume.ts'

const extensions = [EditorState.lineSeparator.of('\n'), boundedMarkdown(), livePreview()]

function parsed(state: EditorState): EditorState {
  ensureSyntaxTree(state, state.doc.length, 60_000)
  return state.update({}).state
}

function blocksOf(state: EditorState) {
  const found = []
  for (const each = state.field(blockBuilder).decorations.iter(); each.value; each.next()) {
    found.push({ from: each.from, to: each.to, value: each.value })
  }
  return found
}

const fragments = [
  '$$\nx\n$$\n',
  '$$',
  '```mermaid\npie\n```\n',
  '```',
  '> [!tip]- a\n> b\n',
  '```ad-tip\ntitle: a\ncollapse: closed\nb\n```\n',
  '````ad-note\n',
  'title: a\n',
  '> ',
  '- ',
  '<div>a</div>\n',
  '%%\na\n%%\n',
  '%%',
  '[a]: b\n',
  '---\n',
  'a $$x$$ b',
  'word',
  '\n',
  '\n\n',
  '\r\n',
  '  ',
]
/** Longer than the reach of an edit, so that some blocks lie beyond it. */
const filler = `${'word '.repeat(700)}\n\n`.repeat(5)
const text = (maxLength: number) =>
  fc
    .array(
      fc.oneof({ arbitrary: fc.constantFrom(...fragments), weight: 200 }, fc.constant(filler)),
      {
        maxLength,
      },
    )
    .map((parts) => parts.join(''))
const step = fc.record({ at: fc.nat(), cut: fc.nat(6), insert: text(2), cursor: fc.nat() })

test('drawing only the changed blocks equals drawing everything', async () => {
  const mode = fc.constantFrom('live' as const, 'reading' as const)
  const property = fc.property(
    text(20),
    fc.array(step, { maxLength: 8 }),
    mode,
    (doc, steps, mode) => {
      const effects = [setFocused.of(true), setMode.of(mode)]
      let state = parsed(EditorState.create({ doc, extensions }).update({ effects }).state)
      for (const { at, cut, insert, cursor } of steps) {
        const from = at % (state.doc.length + 1)
        state = parsed(
          state.update({ changes: { from, to: Math.min(from + cut, state.doc.length), insert } })
            .state,
        )
        state = state.update({ selection: { anchor: cursor % (state.doc.length + 1) } }).state
        const incremental = blocksOf(state)
        const all = blocksOf(state.update({ effects: redraw.of(null) }).state)
        expect(incremental.map(({ from, to }) => [from, to])).toEqual(
          all.map(({ from, to }) => [from, to]),
        )
        expect(incremental.every(({ value }, index) => value.eq(all[index]?.value ?? value))).toBe(
          true,
        )
      }
    },
  )
  await fc.assert(property, { ...cases(700), endOnFailure: true })
})

test('a footnote is numbered in a note of up to `numberedLengthMax` characters, and shows its label in a longer one', () => {
  const drawnIn = (length: number) => {
    const doc = '[^rye]\n\n[^rye]: Rye.\n\n'.padEnd(length, `${'word '.repeat(200)}\n\n`)
    const state = parsed(EditorState.create({ doc, extensions }))
    const reference = ensureSyntaxTree(state, length)?.topNode.firstChild?.firstChild
    return reference && numberOf(state, reference)
  }
  expect([drawnIn(numberedLengthMax), drawnIn(numberedLengthMax + 1)]).toEqual(['1', 'rye'])
})

test('a style keeps colors and alignment, and nothing that loads or positions', () => {
  const style =
    'color: rgb(1, 2, 3); position: fixed; background: url(a.png); text-align:center; color: var(--ink)'
  expect(safeStyle(style)).toBe('color: rgb(1, 2, 3); text-align: center')
})

test('a block stays drawn while the parser has not yet reached its edit', () => {
  const doc = 'Above\n\nMore\n\nStill more\n\n```mermaid\npie\n```\n\nBelow'
  const before = parsed(EditorState.create({ doc, extensions }))
  expect(blocksOf(before)).toHaveLength(1)
  // On a busy machine the parser's time can be over after its first step.
  let now = Date.now()
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => (now += 1_000))
  const { state } = before.update({ changes: { from: doc.indexOf('pie'), insert: ' ' } })
  clock.mockRestore()
  expect(syntaxTree(state).length).toBeLessThan(doc.indexOf('```'))
  expect(blocksOf(state)).toHaveLength(1)
  expect(blocksOf(parsed(state))[0].value.eq(blocksOf(before)[0].value)).toBe(false)
})

test.each(['', '> ', '> > '])(
  'a block stays drawn wherever a slow parse stops before it: “%s”',
  (lead) => {
    const blocks = '[!note]\n```mermaid\npie\n```\nMore\n\n$$\ny\n$$'.replace(/^/gm, lead)
    const doc = `Above\n\n${blocks}\n\nBelow`
    const before = parsed(EditorState.create({ doc, extensions }))
    const starts = (state: EditorState) =>
      blocksOf(state).map(({ from }) => state.doc.length - from)
    expect(starts(before)).toHaveLength(2)
    const stops = new Set<number>()
    for (let steps = 1; steps < 10; steps++) {
      let calls = 0
      const clock = vi
        .spyOn(Date, 'now')
        .mockImplementation(() => (calls++ < steps ? 0 : calls * 100))
      const { state } = before.update({ changes: { from: 0, insert: 'Far ' } })
      clock.mockRestore()
      stops.add(syntaxTree(state).length)
      expect(starts(state), `parsed to ${syntaxTree(state).length}`).toEqual(starts(before))
      expect(starts(parsed(state))).toEqual(starts(before))
    }
    expect(stops.size).toBeGreaterThan(2)
  },
)
