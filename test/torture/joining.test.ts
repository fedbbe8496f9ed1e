import { expect, test } from 'vitest'
import { tortureJoining } from './joining.ts'

test('killing a joiner leaves one group or two, each with all its notes and able to continue', async () => {
  const said: string[] = []
  const { counts, failures } = await tortureJoining({
    seed: 1,
    effort: 'short',
    say: (line) => said.push(line),
  })
  expect(failures, said.join('\n')).toEqual([])
  expect(counts).toMatchObject({ moments: 4, stuck: 0, lost: 0 })
})
