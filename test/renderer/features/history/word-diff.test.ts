import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { markedLengths } from '../../../../src-renderer/features/history/version-text.tsx'
import { wordDiff } from '../../../../src-renderer/features/history/word-diff.ts'

test.for([
  ['plan', 'planned'],
  ['happy', 'unhappy'],
  ['1000', '1050'],
  ['internationalism', 'internationalize'],
  ['Übernachtungskosten', 'Übernachtungspreise'],
])('%s and %s are marked as whole words', ([old, fresh]) => {
  expect(markedLengths(`The ${old} here`, `The ${fresh} here`)).toEqual({
    removed: old.length,
    added: fresh.length,
  })
})

test('a character that is added to a text without spaces is marked alone', () => {
  expect(markedLengths('今天去公园', '今天不去公园')).toEqual({ removed: 0, added: 1 })
})

test('the changes lead from one text to the other, and split no word', async () => {
  const texts = fc
    .array(fc.constantFrom('plan', 'ned', 'international', '10', '0', ' ', ' ', '\n', '🙂'), {
      size: 'medium',
    })
    .map((parts) => parts.join(''))
  await fc.assert(
    fc.property(texts, texts, (before, after) => {
      const parts: string[] = []
      let at = 0
      for (const { fromA, toA, fromB, toB } of wordDiff(before, after)) {
        parts.push(before.slice(at, fromA), after.slice(fromB, toB))
        at = toA
      }
      parts.push(before.slice(at))
      expect(parts.join('')).toBe(after)
      expect(parts.join('|')).not.toMatch(/\w\|+\w/)
    }),
  )
})
