import { syntaxTree } from '@codemirror/language'
import { EditorState, type Transaction } from '@codemirror/state'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { boundedMarkdown } from '../../../src-renderer/editor/bounded-markdown.ts'
import { pictureMove } from '../../../src-renderer/editor/media/picture-move.ts'
import {
  asUndoGroup,
  undoGroupHistory,
  undoWithGroups,
} from '../../../src-renderer/session/undo-groups.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { blockIdsOf, headingsOf } from '../../../src-shared/markdown/structure.ts'
import { cases, expectedAtLeast, runCount } from '../../support/volume.ts'

// The parser stops by the clock, which on a busy machine is before it has begun.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }))
afterAll(() => void vi.useRealTimers())

const extensions = [EditorState.lineSeparator.of('\n'), boundedMarkdown(), undoGroupHistory()]
const picturesOf = (text: string) => linksOf(text).filter(({ isEmbed }) => isEmbed)

/** `P` is the picture, and `‸` where it is dropped. Without one, it is dropped above all lines. */
function moved(marked: string): string | null {
  const text = marked.replace('P', '![](a.png)')
  const doc = text.replace('‸', '')
  const state = EditorState.create({ doc, extensions })
  const move = pictureMove(state, picturesOf(doc)[0], text.indexOf('‸'))
  return move?.changes.apply(state.doc).toString().replace('![](a.png)', 'P') ?? null
}

test.each([
  ['a\n\nP\n\nb‸\n\nc', 'a\n\nb\n\nP\n\nc'],
  ['a\n\nb\n\nP', 'P\n\na\n\nb'],
  ['P\n\na‸', 'a\n\nP'],
  ['a\nP\nb‸\nc', 'a\nb\nP\nc'],
  ['see P here\n\nb‸', 'see here\n\nb\n\nP'],
  ['P\n\n1. mix‸\n2. bake', '1. mix\n   P\n2. bake'],
  ['P\n\n- [ ] mix‸\n- [ ] bake', '- [ ] mix\n  P\n- [ ] bake'],
  ['P\n\n> a‸\n> b', '> a\n> P\n> b'],
  ['P\n\n```\na‸\nb\n```\nc', '```\na\nb\n```\n\nP\n\nc'],
  ['P\n\n| a |\n|---|‸\n| b |', '| a |\n|---|\n| b |\n\nP'],
  ['P\n\na‸\n---', 'a\n---\n\nP'],
  ['P\n\n**a‸\nb**\nc', '**a\nb**\nc\nP'],
  ['P\n\n- a ^id‸\n- b', '- a ^id\n- b\n\nP'],
  ['[P](https://example.org)\n\na‸', 'a\n\n[P](https://example.org)'],
  ['a\r\n\r\nP\r\n\r\nb‸\r\n', 'a\r\n\r\nb\r\n\r\nP\r\n'],
  ['a‸\n\nP\n\nb', null],
  ['a\n\nP‸\n\nb', null],
  ['a\n- P\n\nb‸', null],
])('%j becomes %j', (before, after) => expect(moved(before)).toBe(after))

const part = fc.constantFrom(
  '![](a.png)',
  '![](a.png)',
  '![[a.png|200]]',
  'See ![](a.png) and ![](b.png) here',
  '[![](a.png)](https://example.org)',
  '- ![](a.png)',
  '- [ ] buy ![](b.png)',
  '> ![](a.png)',
  '  ![](b.png)',
  '| a | b |\n|---|---|\n| ![](a.png) | milk |',
  'milk',
  'milk [[Shop]]',
  'milk ^id',
  '- milk',
  '  - milk',
  '1. milk',
  '> [!note] milk\n> eggs',
  '## Shop',
  'Shop\n===',
  '---',
  '```\nmilk\n\n![](a.png)\n```',
  '$$\nx\n$$',
  '%%\nmilk\n%%',
  '`milk\neggs`',
  '<div>\nmilk\n</div>',
)
const note = fc
  .tuple(fc.array(fc.tuple(part, fc.constantFrom('\n', '\n\n')), { maxLength: 7 }), fc.boolean())
  .map(([parts, isWindows]) => {
    const text = parts.flat().join('').slice(0, -1)
    return isWindows ? text.replaceAll('\n', '\r\n') : text
  })

const letters = (text: string): string => text.replace(/[\s>]/g, '')
const without = (text: string, { from, to }: { from: number; to: number }): string =>
  text.slice(0, from) + text.slice(to)

function codeOf(doc: string): readonly string[] {
  const texts: string[] = []
  syntaxTree(EditorState.create({ doc, extensions })).iterate({
    enter: ({ name, from, to }) => {
      if (/^(?:CodeText|InlineCode|MathBlock)$/.test(name)) texts.push(letters(doc.slice(from, to)))
    },
  })
  return texts
}

const meaning = (text: string) => ({
  links: linksOf(text)
    .map(({ destination, isEmbed }) => `${isEmbed} ${destination}`)
    .sort(),
  headings: headingsOf(text).map(({ level }) => level),
  blocks: blockIdsOf(text).length,
  code: codeOf(text),
})

test('moves change only the picture’s place and white space, and each is one step of Undo', async () => {
  let moveCount = 0
  const drags = fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 1, maxLength: 3 })
  const property = fc.property(note, drags, (doc, steps) => {
    let state = EditorState.create({ doc, extensions })
    const earlier: string[] = []
    for (const [which, where] of steps) {
      const before = state.doc.toString()
      const pictures = picturesOf(before)
      const picture = pictures[which % pictures.length]
      const move = picture && pictureMove(state, picture, (where % (before.length + 2)) - 1)
      if (!move) continue
      moveCount += 1
      earlier.push(before)
      state = asUndoGroup(state, move.changes).state
      const after = state.doc.toString()
      const link = after.slice(move.moved.from, move.moved.to)
      const from = picture.from - link.indexOf(before.slice(picture.from, picture.to))
      const source = { from, to: from + link.length }
      expect(before.slice(source.from, source.to)).toBe(link)
      expect(letters(without(after, move.moved))).toBe(letters(without(before, source)))
      expect(meaning(after)).toEqual(meaning(before))
      if (doc.includes('\r')) expect(after).not.toMatch(/(?<!\r)\n|\r(?!\n)/)
    }
    const dispatch = (transactions: readonly Transaction[]): void => {
      state = transactions.at(-1).state
    }
    for (const text of earlier.toReversed()) {
      undoWithGroups({ state, dispatch })
      expect(state.doc.toString()).toBe(text)
    }
  })
  await fc.assert(property, cases(150))
  expect(moveCount).toBeGreaterThan(expectedAtLeast(1 / 3, runCount(150)))
})
