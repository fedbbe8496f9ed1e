/** Folds at random, selects, and runs any key or command. The judge knows only which characters were hidden before the key. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { editsOf } from '../../../src-renderer/editor/changes.ts'
import { toggleFoldAt } from '../../../src-renderer/editor/folding/fold-ranges.ts'
import { uncollapsedLengthMax } from '../../../src-renderer/editor/shortened-lines.ts'
import { tableAt } from '../../../src-renderer/editor/tables/find-table.ts'
import { fenceAt } from '../../../src-renderer/features/views/hosts/fence-span.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { expectedAtLeast, seedRange } from '../../support/volume.ts'
import { stubWindow } from './editor-commands.ts'
import { commands, ScreenlessEditor } from './screenless-editor.ts'

stubWindow()

const block = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.constantFrom('## Birds', '## Birds', '### Owls', '# Part', 'Bats\n----'),
  },
  {
    weight: 24,
    arbitrary: fc.constantFrom(
      'Kestrels hover.',
      'Kestrels hover.\nOwls do **not**.',
      'See [the atlas](https://example.org/atlas) and [[Field notes|mine]] too',
      'Lift is $v^2 s$ or so',
      '- Beds\n  - north\n  - south\n- Beds\n  - north',
      '1. Dig\n   1. deep\n   1. wide\n2. Sow\n3. Water\n   daily',
      '- [ ] Count\n\t- [ ] owls\n- [x] Count',
      '> [!tip]- Hint\n> Look up.\n> Then wait.',
      '> - Quoted\n>   - owls',
      '$$\na + b\n$$',
      '```mermaid\ngraph TD\nA --> B\n```',
      '```base\nviews: []\n```',
      '```js\nrun()\n```',
      '| Bird | Seen |\n| --- | --- |\n| Owl | 2 |',
    ),
  },
  { weight: 1, arbitrary: fc.constant('on and on '.repeat(uncollapsedLengthMax / 9)) },
)

const note = fc
  .tuple(
    fc.constantFrom('', '', '---\nkind: plan\n---\n'),
    fc.array(fc.tuple(block, fc.constantFrom('\n\n', '\n\n', '\n')), {
      minLength: 4,
      maxLength: 9,
    }),
    fc.constantFrom('\n', '\n', '\n', '\r\n'),
    fc.boolean(),
  )
  .map(([head, blocks, lineEnd, isTrimmed]) => {
    const text = head + blocks.flat().join('')
    return (isTrimmed ? text.trimEnd() : text).replaceAll('\n', lineEnd)
  })

/** These aim elsewhere, select everything, leave the editor, or need a real screen. */
const leftOut =
  /^(?:edit\.|find\.|view\.reading|link\.follow|note\.property)|Mod-(?:Shift-)?[azyfg]$|F3|Page|Ctrl-(?:v|ArrowUp|ArrowDown)|(?:Mod|Alt|Ctrl)-Arrow(?:Left|Right)|Mod-Alt-Arrow|Alt-Enter|Ctrl-m/
const moves = [
  'End',
  'Home',
  'Shift-End',
  'Shift-Home',
  'Shift-ArrowDown',
  'Shift-ArrowUp',
  'ArrowDown',
  'ArrowLeft',
  'Shift-ArrowRight',
  'Shift-Mod-End',
]
const commonKeys = [
  'Backspace',
  'Delete',
  'Enter',
  'Tab',
  'Mod-b',
  'Alt-ArrowUp',
  'Alt-ArrowDown',
  'Mod-Backspace',
  'Mod-Delete',
]
const vimKeys =
  'dd dj dk d} dG dgg D x X J 3J cc cj C >j <j >> gUU gUj g~} db dw de o O ddp yyP Vd Vjd vjU rx ~'

const key = fc.oneof(
  fc.constantFrom(...[...commands.keys()].filter((name) => !leftOut.test(name))),
  fc.constantFrom(...commonKeys),
  fc.constantFrom('type', 'compose', 'paste', 'cut'),
  fc.constantFrom(...vimKeys.split(' ').map((keys) => `Vim ${keys}`)),
)

const step = fc.record({
  folds: fc.array(fc.nat(), { maxLength: 3 }),
  /** Chooses a hidden range, and a place near it. */
  near: fc.nat(),
  place: fc.constantFrom('row', 'start', 'end', 'above', 'below', 'after', 'triple click', 'drag'),
  moves: fc.array(fc.constantFrom(...moves), { maxLength: 2 }),
  key,
})

type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never

function prepare(editor: ScreenlessEditor, { folds, near, place, moves }: Step): void {
  const { length } = editor.state.doc
  if (folds.length === 0) editor.press('fold.all')
  for (const at of folds) toggleFoldAt(editor, at % (length + 1))
  const { hidden } = editor
  const { from, to } = hidden[near % hidden.length] ?? { from: 0, to: 0 }
  const row = editor.lineBlockAt(from)
  const above = Math.max(0, row.from - 1)
  const below = Math.min(length, row.to + 1)
  const after = Math.min(length, to + 1)
  if (place === 'triple click') editor.tripleClick(from)
  else if (place === 'drag') editor.select(above, below, 'select.pointer')
  else {
    const at = { row: row.from, start: from, end: to, above, below, after }[place]
    editor.select(at, at, 'select.pointer')
  }
  editor.press(...moves)
}

const written = { type: 'input.type', compose: 'input.type.compose', paste: 'input.paste' }

/** The keys of one step. Each is judged by what was hidden before it. */
function keysOf(editor: ScreenlessEditor, name: string): (() => unknown)[] {
  if (name in written) return [() => editor.type('Zz', written[name as keyof typeof written])]
  if (name === 'cut') return [() => editor.type('', 'delete.cut')]
  if (!name.startsWith('Vim ')) return [() => editor.press(name)]
  const keys = name.slice(4).match(/^(?:Vj?|vj|dd|yy)(?=.)|.+/g) ?? []
  return keys.map((each, index) => () => editor.vim(each, index < keys.length - 1))
}

/** A move may shift lines sideways. */
const withoutMargins = (text: string): string => text.replace(/\n[ \t>]*/g, '\n').trim()
const count = (text: string, part: string): number =>
  withoutMargins(text).split(withoutMargins(part)).length - 1

/** Why the key has harmed this hidden range. Null if it has not. */
function harm(editor: ScreenlessEditor, before: string, span: Span): string | null {
  const source = before.slice(span.from, span.to).replace(/\r$/, '')
  const { from } = span
  const to = from + source.length
  const edits = editsOf(editor.changes)
  const isTouched = edits.some((edit) => edit.from < to && edit.to > from)
  const isMoved = edits.some(({ insert }) => insert.includes(source))
  if (!isTouched || isMoved || count(editor.text, source) >= count(before, source)) return null
  // A formula, a diagram, a view or a link is seen to go. What is collapsed is not.
  const isCollapsed = /^[\r\n]/.test(source) || source.length > 1_000
  const cover = edits.find((edit) => edit.from <= from && edit.to >= to)
  const isGone = cover !== undefined && !cover.insert.toLowerCase().includes(source.toLowerCase())
  const isLabelLeft = source.startsWith('](') && cover?.from === from
  return !isCollapsed && isGone && !isLabelLeft ? null : JSON.stringify(source.slice(0, 60))
}

/** The story of the first harm, or else how many keys changed a note that had hidden text. */
async function play(seed: number): Promise<string | number> {
  const story = fc.tuple(note, fc.array(step, { minLength: 6, maxLength: 6 }))
  const [text, steps] = (await fc.sample(story, { seed, numRuns: 1, plugins: [fc.unbiased()] }))[0]!
  const editor = new ScreenlessEditor(text)
  let edits = 0
  for (const each of steps) {
    prepare(editor, each)
    for (const press of keysOf(editor, each.key)) {
      const { text: before, hidden, state } = editor
      editor.watch()
      press()
      const harmed = hidden.map((span) => harm(editor, before, span)).find((why) => why !== null)
      const { anchor, head } = state.selection.main
      // Tables and views have guards of their own, which refuse an edit that would break them.
      const mayRefuse = [anchor, head].some((at) => tableAt(state, at) ?? fenceAt(state, at))
      const isDropped = each.key in written && !mayRefuse && !editor.text.includes('Zz')
      if (harmed !== undefined || isDropped) {
        const note = JSON.stringify(
          before.replace(/(?:on and on ){9,}/g, (all) => `<${all.length}>`),
        )
        return `seed ${seed}: ${each.key} at ${anchor}–${head} of ${note} ${isDropped ? 'was dropped' : `changed ${harmed}`}`
      }
      if (hidden.length > 0 && editor.text !== before) edits++
    }
  }
  return edits
}

test('[W3] no key changes text that was hidden before it, and no typed text is dropped', async () => {
  const seeds = seedRange(300)
  const results = await Array.fromAsync(seeds, play)
  const failures = results.filter((result) => typeof result === 'string')
  expect(failures.slice(0, 12), `${failures.length} of ${seeds.length} seeds`).toEqual([])
  const edits = results.reduce((sum: number, result) => sum + Number(result), 0)
  expect(edits).toBeGreaterThanOrEqual(expectedAtLeast(1, seeds.length))
}, 3_600_000)
