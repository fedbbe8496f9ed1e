import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { codeOf } from '../../../../src-renderer/editor/preview/code-text.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import { fenceEdits } from '../../../../src-shared/views/editing/fence-edits.ts'
import { cases } from '../../../support/volume.ts'

function yamlIn(note: string): string | null {
  const node = parseMarkdown(note).resolveInner(note.indexOf('```') + 1, 1).parent
  return node?.name === 'FencedCode' ? codeOf((from, to) => note.slice(from, to), node) : null
}

/** What stands before the opening mark, and before the other lines. */
const containers = [
  ['', ''],
  ['  ', '  '],
  ['> ', '> '],
  ['> > ', '> > '],
  ['- ', '  '],
  ['10. ', '    '],
  ['> - ', '>   '],
  ['- > ', '  > '],
  ['>', '> '],
] as const

test('[Y3] a fence in any container holds the new YAML, and nothing else changes', async () => {
  const lines = fc.array(
    fc.constantFrom('views:', '  - type: table', '    name: A', '', '# note', '  - a'),
    { maxLength: 6 },
  )
  const holds = (
    [lead, prefix]: readonly [string, string],
    end: string,
    old: string[],
    now: string[],
  ) => {
    const open = `${lead}\`\`\`base${end}`
    const close = `${prefix}\`\`\``
    const text = open + old.map((line) => prefix + line + end).join('') + close
    const after = ['filters: a', ...now, 'limit: 1'].join('\n')
    const edited = applyEdits(
      text,
      fenceEdits({ text, markAt: lead.length }, old.join('\n'), after),
    )
    expect(yamlIn(edited)).toBe(after)
    expect(edited.startsWith(open) && edited.endsWith(end + close)).toBe(true)
    expect(edited.split(end)).toHaveLength(now.length + 4)
  }
  await fc.assert(
    fc.property(fc.constantFrom(...containers), fc.constantFrom('\n', '\r\n'), lines, lines, holds),
    cases(300, 51),
  )
})

test('the lines between two changes are not touched', () => {
  const text = '```base\na: 1\nb: 2\nc: 3\n```'
  expect(fenceEdits({ text, markAt: 0 }, 'a: 1\nb: 2\nc: 3', 'a: 0\nb: 2')).toEqual([
    { from: 8, to: 13, insert: 'a: 0\n' },
    { from: 18, to: 23, insert: '' },
  ])
})
