import { expect, test } from 'vitest'
import { tortureJoining } from './joining.ts'

test('killing a joiner leaves one group or two, each with all its notes and able to continue', async () => {
  const printed: string[] = []
  const { counts, failures } = await tortureJoining({
    seed: 1,
    effort: 'short',
    print: (line) => printed.push(line),
  })
  expect(failures, printed.join('\n')).toEqual([])
  expect(counts).toMatchObject({ moments: 4, stuck: 0, lost: 0 })
})
