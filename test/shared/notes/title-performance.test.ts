import { expect, test } from 'vitest'
import { headOf } from '../../../src-shared/notes/title.ts'

/** Each took seconds while a pattern read it again from every position. Processor time, so that a busy machine does not count. */
test.each([
  ['a line of front matter with a long gap', `---\na${' '.repeat(100_000)}b`],
  ['a long rule between two words', `a${'_'.repeat(19_000)}b`],
])('%s gets its title at once', (_what, body) => {
  const before = process.cpuUsage()
  headOf({ title: null, body, origin: null })
  expect(process.cpuUsage(before).user / 1_000).toBeLessThan(1_000)
})
