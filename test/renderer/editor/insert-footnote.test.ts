import { EditorState, type TransactionSpec } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { insertFootnote } from '../../../src-renderer/editor/formatting/insert-footnote.ts'
import { renderMarkdown } from '../../../src-renderer/editor/preview/render-markdown.ts'
import { cases, expectedAtLeast } from '../../support/volume.ts'
import { provideDom } from '../markdown/dom.ts'

provideDom()

function editorOf(doc: string, anchor: number, head = anchor) {
  const notices: string[] = []
  const extensions = EditorState.lineSeparator.of('\n')
  const editor = {
    state: EditorState.create({ doc, selection: { anchor, head }, extensions }),
    notices,
    dispatch: (spec: TransactionSpec): void => {
      editor.state = editor.state.update(spec).state
    },
    press: (): boolean => insertFootnote((text) => notices.push(text))(editor),
    type: (text: string): void => editor.dispatch(editor.state.replaceSelection(text)),
    shown: (): string => editor.state.update(editor.state.replaceSelection('‸')).newDoc.toString(),
  }
  return editor
}

/** `‸` is the cursor, and two enclose a selection. */
function editorAt(marked: string) {
  const [before = '', ...rest] = marked.split('‸')
  const head = before.length + (rest.length > 1 ? rest[0]!.length : 0)
  return editorOf(before + rest.join(''), before.length, head)
}

test.each([
  ['‸', '[^1]\n\n[^1]: ‸'],
  ['- ‸', '- [^1]\n\n[^1]: ‸'],
  ['| a | ‸ |\n|-|-|', '| a | [^1] |\n|-|-|\n\n[^1]: ‸'],
  ['Rye.‸', 'Rye.[^1]\n\n[^1]: ‸'],
  ['Rye.‸\r\n\r\nOats\r\n', 'Rye.[^1]\r\n\r\nOats\r\n\r\n[^1]: ‸\r\n'],
  ['‸Rye and\n‸oats', 'Rye and[^1]\noats\n\n[^1]: ‸'],
  ['A[^7]‸\n\n[^7]: a\n\n## More', 'A[^7][^8]\n\n[^7]: a\n[^8]: ‸\n\n## More'],
  ['`[^1]` and [^2]. A‸', '`[^1]` and [^2]. A[^3]\n\n[^3]: ‸'],
  ['A‸\n\n```\n[^9]: code', 'A[^1]\n\n[^1]: ‸\n\n```\n[^9]: code'],
  ['`co‸de` x', '`code`[^1] x\n\n[^1]: ‸'],
  ['[[Ry‸e]] x', '[[Rye]][^1] x\n\n[^1]: ‸'],
  ['#ry‸e x', '#rye[^1] x\n\n[^1]: ‸'],
  ['https://example.com/a‸', 'https://example.com/a [^1]\n\n[^1]: ‸'],
  ['Rye‸(old) x', 'Rye(old)[^1] x\n\n[^1]: ‸'],
  ['Rye ^id‸', 'Rye[^1] ^id\n\n[^1]: ‸'],
  ['‸## Rye', '## Rye[^1]\n\n[^1]: ‸'],
  ['| a |\n|-|\n| b |‸', '| a |\n|-|\n| b[^1] |\n\n[^1]: ‸'],
  ['A[^sm‸ith]', 'A[^smith]\n\n[^smith]: ‸'],
  ['A[^‸B]\n\n[^b]: one\n\n    two\n\nEnd', 'A[^B]\n\n[^b]: one\n\n    two‸\n\nEnd'],
  ['%%[^1]%% A[^1] B[^1]\n\n[^1]: o‸ne', '%%[^1]%% A[^1]‸ B[^1]\n\n[^1]: one'],
  ['A[^1]\n\n[^1]: ‸', 'A[^1]‸\n\n[^1]: '],
])('Insert footnote makes %j into %j', (before, after) => {
  const editor = editorAt(before)
  editor.press()
  expect(editor.shown()).toBe(after)
})

test.each([
  '```\nco‸de\n```',
  '---\ntitle: A‸\n---\nText',
  '- Rye\n‸\nOats',
  '$$\nx‸\n$$',
  '%%\n\nhid‸den\n\n%%',
  '| a |\n|-‸-|\n| b |',
  '[^spare]: unu‸sed',
])('Insert footnote leaves %j alone, and says why', (marked) => {
  const editor = editorAt(marked)
  expect(editor.press()).toBe(false)
  expect(editor.shown()).toBe(marked)
  expect(editor.notices).toHaveLength(1)
})

test('it comes back to the reference that it left, also after typing above it', () => {
  const editor = editorAt('[^1]: one\n\nA[^1] B[^‸1]')
  editor.press()
  editor.type(' more')
  editor.press()
  expect(editor.shown()).toBe('[^1]: one more\n\nA[^1] B[^1]‸')
})

const blocks = [
  'Rye[^1] and oats.[^2] Rye[^1] again.',
  'Rye[^Note] *and **oats*** (old): `[^3]` [^4] $x$ ^[aside] a\\*b &amp;',
  '[the map](https://example.com) [[Rye|bread]] #grain https://example.com/a [map] end ^id',
  '## Rye',
  'Rye\n===',
  '- [ ] Rye\n  1. Oats[^2]',
  '> [!note] Rye\n> Oats[^q]\n>\n> [^q]: Quoted',
  '| Rye | Oats |\n| --- | --- |\n| a\\|b[^1] |  |',
  'Rye | Oats\n--- | ---\na | b',
  '```\n[^5]: code\n```',
  '    indented',
  '$$\nx\n$$',
  'Rye %%not[^1] yet%% oats',
  '---',
  '[^1]: First',
  '[^1]: First again\n[^2]: Second[^note]',
  '[^note]: Long\n\n    and longer',
  '[map]: https://example.com/map',
]

const note = fc
  .tuple(
    fc.constantFrom('', '---\ntitle: Rye\n---\n'),
    fc.array(fc.constantFrom(...blocks), { minLength: 1, maxLength: 6 }),
    fc.constantFrom('', '\n', '\n\n```\nopen'),
    fc.constantFrom('\n', '\r\n'),
  )
  .map(([matter, body, end, lineBreak]) =>
    (matter + body.join('\n\n') + end).replaceAll('\n', lineBreak),
  )

/** What a reader sees, with each reference replaced by its footnote's text. The footnote `Source` is counted, and left out. */
function reading(text: string): { readonly html: string; readonly sources: number } {
  const { element } = renderMarkdown(text, { isImmediate: true, isDocument: true })
  const all = (selector: string) => Array.from(element.querySelectorAll(selector))
  const items = all('.rendered-footnotes > li')
  const wordsOf = (item: Element) => item.textContent?.replace(/\d/g, '') ?? ''
  const words = new Map(items.map((item) => [`#${item.id}`, wordsOf(item)]))
  let sources = 0
  for (const reference of all('.rendered-footnote')) {
    const cited = words.get(reference.firstElementChild?.getAttribute('href') ?? '')
    if (cited === 'Source') sources++
    reference.replaceWith(cited === 'Source' ? '' : `(${cited})`)
  }
  const listed = items.map(wordsOf).filter((each) => each !== 'Source')
  for (const list of all('.rendered-footnotes')) list.remove()
  // A reference on an empty line is a paragraph or a line of its own.
  const html = element.innerHTML.replace(/<\/?p\b[^>]*>|<br>|\s/g, '')
  return { html: html + listed.sort().join(), sources }
}

function isSubsequence(part: string, whole: string): boolean {
  let at = 0
  for (const unit of whole) if (unit === part[at]) at++
  return at === part.length
}

test('a new footnote only adds itself, gets what is typed, and the same keys come back behind it', async () => {
  const options = cases(400)
  let inserted = 0
  await fc.assert(
    fc.property(note, fc.nat(), fc.constantFrom(0, 0, 5, 40), (text, place, length) => {
      const whole = (at: number) => (text[at - 1] === '\r' ? at - 1 : at)
      const anchor = whole(place % (text.length + 1))
      const editor = editorOf(text, anchor, whole(Math.min(anchor + length, text.length)))
      const isDone = editor.press()
      const after = editor.state.doc.toString()
      expect(editor.notices).toHaveLength(isDone ? 0 : 1)
      if (!isDone) expect(after).toBe(text)
      expect(isSubsequence(text, after)).toBe(true)
      const label = /(\[\^\w+\]): ‸/.exec(editor.shown())?.[1] ?? ''
      // It has only moved, or has defined a label that was there.
      if (after === text || (label !== '' && text.includes(label))) return
      inserted++
      editor.type('Source')
      const typed = editor.state.doc.toString()
      expect(reading(typed)).toEqual({ html: reading(text).html, sources: 1 })
      if (text.includes('\r')) expect(typed).not.toMatch(/(?<!\r)\n/)
      editor.press()
      expect(editor.state.doc.toString()).toBe(typed)
      expect(editor.shown()).toContain(`${label}‸`)
      expect(editor.shown()).toContain(`${label}: Source`)
    }),
    options,
  )
  expect(inserted).toBeGreaterThanOrEqual(expectedAtLeast(0.3, options.numRuns))
})
