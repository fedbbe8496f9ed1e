import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { union } from '../../../src-main/logic/edits/union.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'

const lines = fc.array(fc.constantFrom('eggs', 'milk', 'oil', 'salt'), { maxLength: 6 })
const text = fc.tuple(lines, fc.constantFrom('\n', '')).map(([all, end]) => all.join('\n') + end)

test('the union of two unrelated texts has every line of both, none joined', async () => {
  await fc.assert(
    fc.property(text, text, (theirs, mine) => {
      const { fromTheirs, fromMine } = union(theirs, mine)
      const both = splice(theirs, fromTheirs)
      expect(splice(mine, fromMine)).toBe(both)
      const found = both.split('\n')
      for (const line of [...theirs.split('\n'), ...mine.split('\n')]) {
        if (line !== '') expect(found).toContain(line)
      }
    }),
  )
})
