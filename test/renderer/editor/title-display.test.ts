import { codeFolding, foldEffect } from '@codemirror/language'
import { EditorState } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { modes, setMode } from '../../../src-renderer/editor/preview/mode.ts'
import { propertiesField } from '../../../src-renderer/editor/properties/properties-state.ts'
import {
  blankLinesMax,
  openingPosition,
  repeatedWords,
  repeatingEdit,
  setOwnTitle,
  titleDisplay,
  titleDisplayOf,
  titleLineLengthMax,
  withoutTitleLine,
} from '../../../src-renderer/editor/title/title-display.ts'
import { cases } from '../../support/volume.ts'

function stateOf(doc: string, own: string | null): EditorState {
  const extensions = [
    EditorState.lineSeparator.of('\n'),
    modes(),
    codeFolding(),
    propertiesField,
    titleDisplay,
  ]
  return EditorState.create({ doc, extensions }).update({ effects: setOwnTitle.of(own) }).state
}

const matter = '---\nkind: fruit\n---\n'

test.each([
  ['', null, 'line'],
  ['Plums\nripe', null, 'line'],
  ['# [[Plums]]\nripe', null, 'line'],
  ['a'.repeat(titleLineLengthMax), null, 'line'],
  ['a'.repeat(titleLineLengthMax + 1), null, 'field'],
  [`${'\n'.repeat(blankLinesMax)}Plums`, null, 'line'],
  [`${'\n'.repeat(blankLinesMax + 1)}Plums`, null, 'field'],
  ['- [ ] plums', null, 'field'],
  ['![[plums.png]]', null, 'field'],
  ['a | b\n--|--', null, 'field'],
  [`${matter}# Plums\nripe`, null, 'instead'],
  [`${matter}# [[Plums]]\nripe`, null, 'above'],
  [`${matter}Plums`, null, 'instead'],
  [matter, null, 'above'],
  ['---\ntitle: Pears\n---\nPlums\n', null, 'field'],
  ['---\ntitle: Plums\n---\n# Plums\n', null, 'instead'],
  ['', 'Plums', 'field'],
  ['# Pears\n', 'Plums', 'field'],
  ['# plums\r\nripe', 'Plums', 'instead'],
  ['**Plums**\n', 'Plums', 'instead'],
  ['Plums\n===\nripe', 'Plums', 'instead'],
  ['# Plums', 'Plums', 'instead'],
])('%j with the own title %j: %s', (doc, own, kind) => {
  expect(titleDisplayOf(stateOf(doc, own)).kind).toBe(kind)
})

test('the heading shows in source mode, and while it is folded', () => {
  const state = stateOf('# Plums\nripe', 'Plums')
  for (const effects of [setMode.of('source'), foldEffect.of({ from: 7, to: 12 })]) {
    expect(titleDisplayOf(state.update({ effects }).state).kind).toBe('line')
  }
})

test.for([null, 'Plums'])('the title %j stays above the properties while its line shows', (own) => {
  const state = stateOf(`${matter}# Plums\nripe`, own)
  const fold = foldEffect.of({ from: matter.length + 7, to: state.doc.length })
  for (const effects of [setMode.of('source'), fold]) {
    expect(titleDisplayOf(state.update({ effects }).state)).toMatchObject({
      kind: 'above',
      title: 'Plums',
    })
  }
})

test('a rename changes only the words of a line that repeats the title, and can be taken back', async () => {
  const line = fc.constantFrom(
    '',
    'Plums',
    '# plums ',
    '## **Plums**',
    '# Plums\r',
    '# Pears',
    '===',
  )
  const title = fc.constantFrom(
    'Pears',
    'plums',
    'Issue #12',
    '',
    '- a',
    '1. Plan',
    '```',
    'a #b',
    '[[a]]',
    '*a*',
    '%% a',
  )
  const lines = fc.array(line, { maxLength: 4 })
  await fc.assert(
    fc.property(fc.constantFrom('', matter), lines, title, (head, lines, title) => {
      const before = stateOf(head + lines.join('\n'), 'Plums')
      const changes = repeatingEdit(before, 'Plums', title)
      const isHidden = titleDisplayOf(before).kind === 'instead'
      expect(changes !== null).toBe(isHidden && /^(?:Pears|plums|Issue)/.test(title))
      if (changes === null) return
      const insert = before.sliceDoc(changes.from, changes.to)
      expect(insert.toLowerCase()).toBe('plums')
      const after = before.update({ changes, effects: setOwnTitle.of(title) }).state
      expect(titleDisplayOf(after).kind).toBe('instead')
      const undone = after.update({ changes: { ...repeatedWords(after, title)!, insert } })
      expect(undone.newDoc.toString()).toBe(before.doc.toString())
    }),
    cases(500),
  )
})

test('a hidden line has only the words of the title', async () => {
  const line = fc.constantFrom(
    '',
    'Plums',
    '# Plums',
    '# Plums #ripe',
    '*Plums*',
    '[Plums](a)',
    'Plums %%b%%',
    '===',
    '- Plums',
  )
  const letters = (text: string) => text.replace(/[\s#*=]/g, '')
  await fc.assert(
    fc.property(
      fc.constantFrom('', matter),
      fc.array(line, { maxLength: 4 }),
      fc.constantFrom(null, 'Plums'),
      (head, lines, own) => {
        const doc = head + lines.join('\n')
        const display = titleDisplayOf(stateOf(doc, own))
        if (display.kind !== 'instead') return
        expect(letters(doc.slice(display.line.from, display.line.to))).toBe(letters(display.title))
        expect(doc[display.line.to] ?? '\n').toBe('\n')
      },
    ),
    cases(300),
  )
})

test.each([
  'Plums\n‸',
  '# Plums\r\n\r\n‸',
  `${matter}Plums\n‸`,
  `${matter}Ask [[Anna]]\n‸`,
  `Plums${'\n'.repeat(blankLinesMax)}‸`,
  `Plums\n‸${'\n'.repeat(blankLinesMax)}`,
  'Plums\n‸ripe\n',
  '# Plums\r\n‸\r\nripe',
  '\nPlums\n===\n‸ripe',
  'Plums\n- [ ] ‸pick',
  `${matter}# Plums\n‸ripe`,
  `${matter}Ask [[Anna]]\n‸today`,
  'Plums‸',
  `${matter}# Plums‸`,
  'Plums‸\r\n```js\r\n```',
  'Plums‸\n## Sorts',
  'Plums‸\n![[plums.png]]',
  'Plums‸\n| a |\n| - |',
  'Plums‸\nhttps://example.org',
  '‸',
  '# ‸',
  `${matter}‸`,
  '‸\n',
])('a note opens with its cursor at %j', (marked) => {
  expect(openingPosition(stateOf(marked.replace('‸', ''), null))).toBe(marked.indexOf('‸'))
})

test.for(['Old Rome', '# Old Rome', '\nOld *Rome*\r', '**old rome**', 'Old Rome\n==='])(
  'a preview leaves out the title line %j',
  (line) => {
    expect(withoutTitleLine(`${line}\nForum`, 'Old Rome')).toBe('\nForum')
  },
)

test.for(['Old Rome is far', '- [ ] Old Rome', '> Old Rome', 'Old [[Rome]]', '    Old Rome'])(
  'a preview keeps %j, which is more than the title',
  (line) => {
    expect(withoutTitleLine(line, 'Old Rome')).toBe(line)
  },
)
