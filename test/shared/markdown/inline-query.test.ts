import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { eachQuery } from '../../../src-main/logic/evaluator/query-names.ts'
import { inlineQueryOf, mayHaveInlineQuery } from '../../../src-shared/markdown/inline-query.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { eachNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { cases } from '../../support/volume.ts'

test('a text that only has operators and formulas in code is not parsed for queries', () => {
  const parse = () => expect.unreachable()
  expect([...eachQuery('Use `==`, `=>` or `=SUM(A1)`.\nAnd this.', parse)]).toEqual([])
})

test('the quick check misses no inline query that a parse finds', async () => {
  const pieces = [
    '`= this.rating`',
    '`==`',
    '`=`',
    '`=',
    '`',
    ' ',
    '\n',
    '\r',
    '[[Plan]]',
    'date(today)',
  ]
  const texts = fc.array(fc.constantFrom(...pieces)).map((parts) => parts.join(''))
  const property = fc.property(texts, (text) => {
    const codes = eachNode(parseMarkdown(text), ({ name }) => name === 'InlineCode')
    for (const { node } of codes) {
      if (inlineQueryOf(node, (from, to) => text.slice(from, to)) !== null)
        expect(mayHaveInlineQuery(text)).toBe(true)
    }
  })
  await fc.assert(property, cases())
})
