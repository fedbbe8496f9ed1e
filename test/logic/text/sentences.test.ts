import { expect, test } from 'vitest'
import { contextOf } from '../../../src-main/logic/text/sentences.ts'

test.each([
  ['---\nyear: 1994\nauthor: "[[Kelly]]"\n---\n', 'author: ', ''],
  ["---\nauthor:\n  - '[[Ann]]'\n  - '[[Kelly]]'\nyear: 1994\n---\n", 'author: ', ''],
  ['---\nyear: 1994\n---\nBy "[[Kelly]]" alone', 'By "', '" alone'],
])('the context of the link in %j shows no YAML', (text, before, after) => {
  const from = text.indexOf('[[Kelly]]')
  const span = { from, to: from + '[[Kelly]]'.length }
  expect(contextOf(text, span, 'Kelly')).toMatchObject({ before, match: 'Kelly', after })
})
