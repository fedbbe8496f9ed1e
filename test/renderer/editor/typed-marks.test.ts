/** Enter and paired marks, on generated text. */
import { markdown, markdownLanguage } from '@codemirror/lang-markdown'
import { syntaxTree } from '@codemirror/language'
import { EditorState } from '@codemirror/state'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { enter } from '../../../src-renderer/editor/enter-key.ts'
import { wrapping } from '../../../src-renderer/editor/pairs.ts'
import { cases } from '../../support/volume.ts'

// The parser stops by the clock.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }))
afterAll(() => void vi.useRealTimers())

const word = fc.constantFrom('milk', 'two eggs', 'tea', 'Straße', '茶葉')
const marked = fc
  .tuple(fc.constantFrom('', '**', '*', '***', '~~', '`'), word)
  .map(([mark, words]) => mark + words + mark)
const line = fc
  .tuple(
    fc.constantFrom('', '- ', '- [ ] ', '1. ', '> ', '> - ', '# '),
    fc.array(marked, { minLength: 1, maxLength: 3 }),
  )
  .map(([lead, parts]) => lead + parts.join(' '))
const text = fc.array(line, { minLength: 1, maxLength: 4 }).map((lines) => lines.join('\n'))

function stateOf(doc: string, anchor: number, head = anchor): EditorState {
  const extensions = markdown({ base: markdownLanguage })
  return EditorState.create({ doc, selection: { anchor, head }, extensions })
}

/** Each letter with the marks that apply to it. */
function letters(state: EditorState): string[] {
  return [...state.doc.toString().matchAll(/\p{L}/gu)].map(({ 0: letter, index }) => {
    const names: string[] = []
    for (let node = syntaxTree(state).resolveInner(index, 1); node !== null; node = node.parent)
      if (/Emphasis|Strikethrough|InlineCode/.test(node.name)) names.push(node.name)
    return [letter, ...names.sort()].join(' ')
  })
}

test('Enter keeps every letter, and whether it is bold, italic, struck or code', async () => {
  await fc.assert(
    fc.property(text, fc.nat(), (doc, seed) => {
      const before = stateOf(doc, seed % (doc.length + 1))
      let after = before
      enter({ state: before, dispatch: (transaction) => (after = transaction.state) })
      expect(letters(after)).toEqual(letters(before))
    }),
    cases(1_000),
  )
})

test('a mark that is typed over a selection removes nothing, and the words stay selected', async () => {
  await fc.assert(
    fc.property(text, fc.nat(), fc.nat(), fc.constantFrom(...'[({"*_`~='), (doc, a, b, typed) => {
      const state = stateOf(doc, a % (doc.length + 1), b % (doc.length + 1))
      const selected = ({ selection: { main }, doc }) => doc.sliceString(main.from, main.to).trim()
      fc.pre(selected(state) !== '')
      const wrapped = state.update(wrapping(state, typed))
      wrapped.changes.iterChanges((from, to) => expect(to).toBe(from))
      expect(wrapped.newDoc.length).toBeGreaterThanOrEqual(doc.length + 2)
      expect(selected(wrapped.state)).toBe(selected(state))
    }),
    cases(500),
  )
})
