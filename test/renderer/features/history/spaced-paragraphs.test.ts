import { Chunk } from '@codemirror/merge'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  withoutSpacedParagraphs,
  withSpacedParagraphs,
} from '../../../../src-renderer/features/history/version-text.tsx'
import { textOf } from '../../../../src-renderer/session/difference.ts'
import { cases } from '../../../support/volume.ts'

test('changes in neighboring paragraphs are separate parts', () => {
  const [before, after] = [
    'We meet on Monday.\n\nThe hotel is near the river.\n',
    'We meet on Friday.\n\nThe hotel is near the castle.\n',
  ].map((text) => textOf(withSpacedParagraphs(text)))
  expect(Chunk.build(before, after)).toHaveLength(2)
})

test('taking the spaces out gives the text again', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', ' ', '\n', '\r') })
  await fc.assert(
    fc.property(text, (each) => withoutSpacedParagraphs(withSpacedParagraphs(each)) === each),
    cases(100),
  )
})
