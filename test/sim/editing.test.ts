import { expect, test } from 'vitest'
import { isScaledDown, newSeeds, scaled, scaledList } from '../support/volume.ts'
import { runEditing, type Totals } from './editing.ts'
import { assertNoFaults, withCommand } from './seeds.ts'
import { hasPausesInLongRun } from './wall-clock.ts'

function play(seed: number, hasPauses = false): Promise<Totals> {
  return withCommand(`editing --seed ${seed} --runs 1 --pauses ${hasPauses}`, () => {
    const totals = runEditing(1, seed, () => hasPauses)
    assertNoFaults(totals.failed)
    return totals
  })
}

test('worlds of two to five devices converge, with every word exactly once', async () => {
  const worlds: Totals[] = []
  for (let seed = 1; seed <= scaled(20); seed++) worlds.push(await play(seed))
  const total = (name: Exclude<keyof Totals, 'failed'>) =>
    worlds.reduce((sum, world) => sum + world[name], 0)
  // Guards against a vacuous pass: the simulation must really have had crashes, snapshots and many words.
  expect(total('tokens')).toBeGreaterThan(scaled(1_500))
  expect(total('crashes')).toBeGreaterThan(scaled(5))
  expect(total('installs')).toBeGreaterThan(isScaledDown ? 0 : 10)
  expect(total('receipts')).toBeGreaterThan(scaled(15))
  expect(total('entries')).toBeGreaterThan(scaled(100))
  expect(total('reviews')).toBeGreaterThan(scaled(15))
})

test('worlds with pauses, whose devices merge many versions, converge too', async () => {
  for (let seed = 1; seed <= scaled(6); seed++) await play(seed, true)
})

const namedSeedsWithPauses: [number, string][] = [
  [808475664, 'both add an equal line, each within an entry that begins differently'],
  [808475770, 'a word is finished after a merge, and a further remote change conflicts with it'],
]

test.each(scaledList(namedSeedsWithPauses))('seed %i with pauses: %s', async (seed) => {
  await play(seed, true)
})

const namedSeeds: [number, string][] = [
  [124, 'three devices rewrite the same lines again and again'],
  [135, 'one writes a line into the one before it, which the other changes'],
  [311, 'one moves a word within its line, and the other writes beside it'],
  [
    2828,
    'what was sent behind a long paste arrives after the paste was learnt from a snapshot of the note',
  ],
  [30401, 'one moves a line that the other makes another one of'],
  [
    1798139662,
    'one puts a line under a heading that the other rewrites, and it comes back with it',
  ],
  [1798140415, 'one joins a line with the next one, and the other moves it'],
  [1798141659, 'pictures are longer than the words beside them, and weigh less'],
  [1798145422, 'two lines are shortened to one and the same word'],
  [1798145987, 'one line comes to two points, and then stands twice in a row'],
  [1798147213, 'one joins a line with the one before it, and the other moves it'],
  [1798147727, 'one joins two lines between which the other moves others'],
  [1799200473, 'both split a line alike, and one puts a heading before it'],
  [801714771, 'one indents a new line under a line that the other rewrites, which comes back'],
  [801717377, 'one moves an item and writes into it, and the other puts it into another list'],
  [801719632, 'one joins a line with one of plain words, and the other moves it'],
  [801741986, 'a merge waits in the outbox of a device that starts with an older note'],
  [801744694, 'one moves a line that the other has twice, once joined with the line before'],
  [801745806, 'one adds a line below a line that the other takes out of a sentence'],
  [802002689, 'one moves a line between the parts of a split one, and the other writes into it'],
  [802032627, 'both add an equal item, each to another list'],
  [802039382, 'both add a line beside a changed line that begins like it'],
  [803300216, 'one moves the line above a list away, and the other rewrites an item'],
  [803301217, 'one moves a heading past a line that the other moves and rewrites'],
  [803306303, 'one splits a line, and its first part equals a line that the other adds'],
  [803502851, 'one puts a heading between two lines that both rewrite'],
  [803603636, 'one adds lines above a word that the other takes out when joining two lines'],
  [803707275, 'a line seems moved because its heading was copied, and the other joins it'],
  [803707303, 'both split a line alike, and one moves the first part past the next line'],
  [804003528, 'one has a line in both versions from an earlier merge, the other in the new one'],
  [804003784, 'a line under a new heading brings back the heading above that one'],
  [803467716, 'a line that is equal on both sides has a loose match in an earlier entry'],
  [803469157, 'one rewrites the line above a list, and the other edits an item of it'],
  [
    804501253,
    'one moves and rewrites the line between two lists, which an edited item brings back',
  ],
  [804501356, 'both tick in one day, and the next days have the unticked tasks'],
  [804501499, 'both tick the same task and put new days above it'],
  [804594585, 'one puts the first words of a line above it, and the other edits the line'],
  [4715, 'power fails after a choice was refused, with words typed behind it'],
]

test.each(scaledList(namedSeeds))('seed %i: %s', async (seed) => {
  await play(seed)
})

test.each(newSeeds(40))(
  'new seed %i: the devices converge, with every word exactly once',
  async (seed) => {
    await play(seed, hasPausesInLongRun(seed))
  },
)
