import { expect, test } from 'vitest'
import {
  jsonContainersMax,
  jsonDepthMax,
  jsonLimitError,
} from '../../../src-main/entry/serve/json-limits.ts'

const nested = (depth) => '['.repeat(depth) + ']'.repeat(depth)
const flat = (count) => `[${'[],'.repeat(count - 1)}0]`

test('JSON is accepted up to the depth and the number of containers, and rejected beyond', () => {
  expect(jsonLimitError(nested(jsonDepthMax))).toBeNull()
  expect(jsonLimitError(nested(jsonDepthMax + 1))).toContain('nested')
  expect(jsonLimitError(flat(jsonContainersMax))).toBeNull()
  expect(jsonLimitError(flat(jsonContainersMax + 1))).toContain('arrays and objects')
})

test('brackets inside strings do not count, whatever is escaped before them', () => {
  const body = `\\"${'['.repeat(100)}\\`
  expect(jsonLimitError(JSON.stringify({ body, title: body }))).toBeNull()
  expect(jsonLimitError(`[${JSON.stringify(body)},${nested(jsonDepthMax)}]`)).toContain('nested')
})
