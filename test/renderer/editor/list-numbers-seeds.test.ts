/**
 * Runs any key or command in notes with dates, years, amounts and true lists. The judge reads no Markdown: the generator tells it
 * which numbers say something, and a word that stands nowhere else follows each of them.
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { editsOf } from '../../../src-renderer/editor/changes.ts'
import { pastedItems } from '../../../src-renderer/editor/clipboard/pasted-items.ts'
import { toggleFoldAt } from '../../../src-renderer/editor/folding/fold-ranges.ts'
import { expectedAtLeast, seedRange } from '../../support/volume.ts'
import { stubWindow } from './editor-commands.ts'
import { commands, ScreenlessEditor } from './screenless-editor.ts'

stubWindow()

/** `@` becomes a word that marks its number as content. The numbers before `step` are positions. */
const block = fc.constantFrom(
  '5. @\n12. @\n24. @',
  '5. @\n6. @\n24. @',
  '1. @\n2. @\n9. @\n10. @',
  '24. @\n12. @\n5. @',
  '5. @\n7. @',
  '17. @',
  '3) @\n8) @',
  '05. @\n09. @',
  '5. @\n\n12. @\n\n13. @',
  '1. @\n1. @\n1. @',
  '1998. @\n1999. @\n2000. @',
  '1989. @\n2004. @',
  '250. @\n75. @\n76. @',
  '5. [ ] @\n12. [x] @\n13. [ ] @',
  '> 5. @\n> 12. @\n> 13. @',
  '- Days\n  5. @\n  12. @\n- 24. @',
  '5. @\n   1. step\n   2. step\n12. @',
  '1. step\n\n   4. @\n   11. @\n2. step\n3. step',
  '1. step\n\t14. @\n2. step',
  '```\n1. @\n2. @\n3. @\n```',
  'We met on 24. @ and paid 12.50 @ in 1998 @',
  '1. step\n2. step\n3. step',
  '9. step\n10. step\n11. step',
  '1. step\n   1. step\n   2. step\n2. step',
)

const note = fc
  .tuple(
    fc.array(fc.tuple(block, fc.constantFrom('\n\nThen\n\n', '\n\n## Then\n', '\n## Then\n\n')), {
      minLength: 1,
      maxLength: 3,
    }),
    fc.constantFrom('', '\n', '\n\n'),
    fc.constantFrom('\n', '\n', '\r\n'),
  )
  .map(([blocks, end, lineEnd]) => {
    let count = 0
    return `${blocks.flat().slice(0, -1).join('')}${end}`
      .replaceAll('@', () => `Q${String.fromCharCode(97 + count++)}`)
      .replaceAll('\n', lineEnd)
  })

/** These open a panel, leave the editor, or need a real screen. */
const leftOut =
  /^(?:edit\.|find\.|view\.reading|link\.follow|note\.property)|Mod-(?:Shift-)?[fg]$|F3|Page|Ctrl-(?:v|ArrowUp|ArrowDown)|(?:Mod|Alt|Ctrl)-Arrow(?:Left|Right)|Mod-Alt-Arrow|Alt-Enter|Ctrl-m/
const commonKeys = 'Backspace Delete Enter Tab Shift-Tab Alt-ArrowUp Alt-ArrowDown cut type'
const pasted = ['4. step\n', '1. step\n2. step\n', 'words\n', '\n', '3. Qx\n19. Qy\n', '2001. Qz\n']

const key = fc.oneof(
  fc.constantFrom(...[...commands.keys()].filter((name) => !leftOut.test(name))),
  fc.constantFrom(...commonKeys.split(' ')),
  fc.constantFrom(...commonKeys.split(' '), 'Vim dd', 'Vim o', 'Vim J', 'Vim >>'),
  fc.constantFrom(...pasted.map((text) => `paste ${text}`)),
)

const step = fc.record({
  line: fc.nat(),
  place: fc.constantFrom('start', 'words', 'end', 'end', 'line', 'lines', 'anywhere'),
  offset: fc.nat(),
  isFolded: fc.constantFrom(false, false, false, true),
  key,
})

type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never

function prepare(editor: ScreenlessEditor, { line, place, offset, isFolded }: Step): void {
  const { doc } = editor.state
  const { from, to, text, number } = doc.line((line % doc.lines) + 1)
  const behind = (more: number) =>
    Math.min(doc.length, doc.line(Math.min(doc.lines, number + more)).to + 1)
  if (isFolded) toggleFoldAt(editor, from)
  if (place === 'line' || place === 'lines') editor.select(from, behind(place === 'line' ? 0 : 2))
  else {
    const words = from + Math.max(0, text.search(/[a-z]/i))
    editor.select(
      { start: from, words, end: to, anywhere: from + (offset % (text.length + 1)) }[place],
    )
  }
}

function press(editor: ScreenlessEditor, name: string): void {
  const { main } = editor.state.selection
  if (name === 'cut') editor.type('', 'delete.cut')
  else if (name === 'type') editor.type('z')
  else if (name.startsWith('Vim ')) editor.vim(name.slice(4))
  else if (name.startsWith('paste ')) {
    const plain = { from: main.from, text: name.slice(6) }
    const { from, text } = pastedItems(editor.state, main, plain.text) ?? plain
    editor.dispatch({ changes: { from, to: main.to, insert: text }, userEvent: 'input.paste' })
  } else editor.press(name)
}

/** The numbers that say something, each with its word. */
function contentIn(text: string) {
  return [...text.matchAll(/(\d[\d.]*?)\\?[.)]? (?:\[.\] )?(Q[a-z])/g)].map(
    ({ 1: digits, 2: word, index }) => ({
      digits,
      word,
      from: index,
      to: index + digits.length,
    }),
  )
}

/** The story of the first changed number, or else how many keys have changed the note. */
async function play(seed: number): Promise<string | number> {
  const story = fc.tuple(note, fc.array(step, { minLength: 6, maxLength: 6 }))
  const [before, steps] = (
    await fc.sample(story, { seed, numRuns: 1, plugins: [fc.unbiased()] })
  )[0]!
  let edits = 0
  for (const each of steps) {
    const editor = new ScreenlessEditor(before)
    prepare(editor, each)
    const { from, to } = editor.state.selection.main
    editor.watch()
    press(editor, each.key)
    const isPasted = each.key.startsWith('paste ') && !/[\d.]$/.test(before.slice(0, from))
    const outside = contentIn(before).filter((number) => number.to < from || number.from > to)
    const after = contentIn(editor.text)
    const isRewritten = (number: { from: number; to: number }) =>
      editsOf(editor.changes).some((edit) => edit.from < number.to && edit.to > number.from)
    const isKept = ({ word, digits }: (typeof after)[number]) =>
      after.some((now) => now.word === word && now.digits === digits)
    const isAltered = (old: (typeof after)[number]) =>
      !isKept(old) && after.some(({ word }) => word === old.word)
    // A number may go with its line, but not leave its word behind.
    const isDropped = (old: (typeof after)[number]) =>
      !isKept(old) && isRewritten(old) && editor.text.includes(old.word) && old.to + 2 !== from
    const isCutInto = (old: (typeof after)[number]) =>
      from < to && old.to + 2 >= from && old.from <= to
    const changed =
      outside.find((old) => !isCutInto(old) && (isAltered(old) || isDropped(old))) ??
      contentIn(isPasted ? each.key : '').find(isAltered)
    if (changed !== undefined) {
      const texts = [before, editor.text].map((text) => JSON.stringify(text))
      return `seed ${seed}: ${JSON.stringify(each.key)} at ${from}–${to} changed ${changed.digits} ${changed.word}: ${texts.join(' → ')}`
    }
    if (editor.text !== before) edits++
  }
  return edits
}

test('[W4] no key or command changes a digit outside the selection, except in a list that counted up by one', async () => {
  const seeds = seedRange(400)
  const results = await Array.fromAsync(seeds, play)
  const failures = results.filter((result) => typeof result === 'string')
  expect(failures.slice(0, 12), `${failures.length} of ${seeds.length} seeds`).toEqual([])
  const edits = results.reduce((sum: number, result) => sum + Number(result), 0)
  expect(edits).toBeGreaterThanOrEqual(expectedAtLeast(2, seeds.length))
}, 3_600_000)
