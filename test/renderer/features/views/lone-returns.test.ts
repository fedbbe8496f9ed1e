/** The fences of views in a note whose lines end in CR alone are read like those of any other note. */
import { describe, expect, test } from 'vitest'
import { eachQuery } from '../../../../src-main/logic/evaluator/query-names.ts'
import { refusalsInNote } from '../../../../src-main/logic/evaluator/refusals.ts'
import { codeOf } from '../../../../src-renderer/editor/preview/code-text.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import { viewSpecFenceEdits } from '../../../../src-shared/views/editing/view-spec-texts.ts'

describe.each(['\n', '\r\n', '\r'])('with the line end %j', (end) => {
  const noteOf = (...lines: string[]) => ['Plans', '', ...lines, '', 'Run `this`.'].join(end)
  const note = noteOf('> ```tasks', '> not done', '> path includes Work', '> ```')

  test('a query is found, and a name in it has its place in the note', () => {
    const [{ source, spanOf }] = eachQuery(note)
    const at = source.indexOf('Work')
    const { from, to } = spanOf({ from: at, to: at + 'Work'.length })
    expect(note.slice(from, to)).toBe('Work')
  })

  test('a line that is not understood is named', () => {
    expect(refusalsInNote(note)).toEqual([])
    expect(refusalsInNote(noteOf('~~~tasks', '{{x}}', 'nonsense', '~~~'))).toHaveLength(1)
  })

  test('a rendered note draws the query from its lines', () => {
    const fence = parseMarkdown(note).resolveInner(note.indexOf('tasks'), 1).parent
    expect(codeOf((from, to) => note.slice(from, to), fence)).toBe('not done\npath includes Work')
  })

  test('a rename in a `base` fence keeps the line ends', () => {
    const base = (name: string) => noteOf('```base', 'filters:', `  and: ["${name}"]`, '```')
    const edits = viewSpecFenceEdits(base('Work'), (yaml) => yaml.replace('Work', 'Job'))
    expect(applyEdits(base('Work'), edits)).toBe(base('Job'))
  })
})
