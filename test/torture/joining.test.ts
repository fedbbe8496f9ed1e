import { expect, test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { tortureJoining } from './joining.ts'
import { runShort } from './short-run.ts'

test('killing a joiner leaves one group or two, each with all its notes and able to continue', async () => {
  const counts = await runShort('joining', tortureJoining, 1)
  expect(counts).toMatchObject({ moments: 2 * scaled(2), stuck: 0, lost: 0 })
})

test.each(newSeeds(1))('new seed %i: killing a joiner loses nothing', async (seed) => {
  await runShort('joining', tortureJoining, seed)
})
