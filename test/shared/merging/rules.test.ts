import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'

const readme = readFileSync(
  new URL('../../../src-shared/merging/README.md', import.meta.url),
  'utf8',
)
const examples = [...readme.matchAll(/From `(.+)`, `(.+)` and `(.+)` give `(.+)`(.*)/g)]
const textOf = (lines: string) => `${lines.replaceAll(' / ', '\n')}\n`

test('every example in the README is one that runs here', () => {
  expect(examples.length).toBeGreaterThan(0)
  expect(examples).toHaveLength(readme.split('From `').length - 1)
})

test.for(examples.map((each) => [...each]))('%s', ([, base, committed, ours, result, rest]) => {
  const { text, conflicts } = merge(textOf(base), textOf(committed), textOf(ours), null)
  expect(text).toBe(textOf(result))
  expect(conflicts).toHaveLength(rest.includes('with a conflict') ? 1 : 0)
})
