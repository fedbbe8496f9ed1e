import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { viewSpecFencesIn, withoutViewFences } from '../../../src-shared/markdown/view-fences.ts'
import { outlineOf } from '../../../src-shared/merging/outline.ts'
import { cases } from '../../support/volume.ts'

test('the fences and their YAML are those that a parse finds', async () => {
  const containers = [
    ['', ''],
    ['> ', '> '],
    ['- ', '  '],
    ['> 10. ', '>     '],
  ]
  const fence = fc
    .tuple(
      fc.constantFrom(...containers),
      fc.constantFrom('```', '````', '~~~'),
      fc.constantFrom('base', ' Base', 'base wide', 'basement', 'yaml', ''),
      fc.array(fc.constantFrom('views:', '  - name: "```"', 'a: 1'), { maxLength: 3 }),
    )
    .map(
      ([[first, rest], mark, info, lines]) =>
        first + [mark + info, ...lines, mark].join(`\n${rest}`),
    )
  const block = fc.oneof(
    fence,
    fc.constantFrom('Text', '```base``` is code.', '````md\n```base\na: 1\n```\n````'),
  )
  const holds = (blocks: string[], end: string): void => {
    const text = `${blocks.join('\n\nMore\n\n')}\n`.replaceAll('\n', end)
    expect(viewSpecFencesIn(text).map(({ yaml }) => yaml.split(end).slice(0, -1))).toEqual(
      outlineOf(text).viewSpecs.map(({ lines }) => lines.slice(1, -1)),
    )
  }
  await fc.assert(
    fc.property(fc.array(block, { maxLength: 4 }), fc.constantFrom('\n', '\r\n'), holds),
    cases(300, 51),
  )
})

test('the text around closed fences stays, and so does an open one', () => {
  expect(withoutViewFences('a\n~~~base\nx: 1\n~~~\nb\n> ```base\n> ```\n```base\nc')).toBe(
    'a\n\nb\n\n```base\nc',
  )
})
