/** A text whose lines all end in CR alone must get no LF, or the editor would no longer take its CRs for line ends. */
import { describe, expect, test } from 'vitest'
import { withPassageReplaced } from '../../../src-main/core/notes/writes/passage.ts'
import { matchesIn } from '../../../src-main/features/replace/matches.ts'
import { lineBreakOf } from '../../../src-shared/basics/line-break.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { setProperty } from '../../../src-shared/properties/set-property.ts'

test.each([
  ['one', '\n'],
  ['one\rtwo', '\r'],
  ['one\rtwo\n', '\n'],
  ['one\rtwo\r\n', '\r\n'],
])('a line that is added to %j ends in %j', (text, lineBreak) => {
  expect(lineBreakOf(text)).toBe(lineBreak)
})

describe.each(['\n', '\r\n', '\r'])('a note keeps the line end %j', (end) => {
  const noteOf = (...lines: string[]) => lines.join(end)
  const note = noteOf('Plan', '', 'tea', 'milk')

  test('when it gets its first property, and loses it again', () => {
    const set = setProperty(note, 'done', { kind: 'set', value: true })
    expect(set.value.text).toBe(noteOf('---', 'done: true', '---', note))
    expect(setProperty(set.value.text, 'done', set.value.undo).value.text).toBe(note)
  })

  test('when a script replaces a passage', () => {
    const replaced = withPassageReplaced(note, { find: 'tea\nmilk', replace: 'milk\nfigs\ntea' })
    expect(replaced.value).toBe(noteOf('Plan', '', 'milk', 'figs', 'tea'))
  })

  test('when Replace adds a line', () => {
    const edits = [...matchesIn(note, { find: 'tea', replace: 'tea\nfigs' })]
    expect(applyEdits(note, edits)).toBe(noteOf('Plan', '', 'tea', 'figs', 'milk'))
  })
})
