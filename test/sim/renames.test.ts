import { expect, test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { Judge } from './renames/judge.ts'
import { describeOutcome, playRenames } from './renames/story.ts'
import { expectKinds, withCommand } from './seeds.ts'

const seeds = [3, 9, 10, 1, 27, 18]

function play(seed: number): Promise<Record<string, number>> {
  return withCommand(`renames --seed ${seed}`, async () => {
    const outcome = await playRenames(seed)
    if (outcome.faults.length > 0) throw new Error(describeOutcome(outcome))
    return outcome.counts
  })
}

test('after renames, queries keep their rows, links their targets and notes their dates', async () => {
  const runs: Record<string, number>[] = []
  for (const seed of seeds.slice(0, scaled(seeds.length, 2))) runs.push(await play(seed))
  const total = (what: string) => runs.reduce((sum, counts) => sum + counts[what], 0)
  expect(total('exempt')).toBeLessThan(total('queries') / 2)
  const renames = ['rename-notebook', 'rename-tag', 'rename-note', 'rename-picture']
  expectKinds([...renames, 'trash', 'restore', 'undo', 'meetings', 'rivals', 'kills'], runs)
})

const hardSeeds = Object.entries({
  'a rewrite keeps the date that another device’s rewrite has given for a moment': 1104,
  'a picture is renamed while both devices rewrite its note': 1006,
  'both devices make the same rename, and one undoes it': 1210,
  'a notebook gets the former name of another, and a kill comes': 3016,
  'a device renames a tag apart, and gives its name to another': 13800027,
  'a tag and its parent are renamed apart, and a note in Trash has both': 13800065,
  'a query links to a note in Trash, whose notebook both devices rename': 13800077,
  'a rename and its undo meet another rename of that link as live edits': 13800132,
  'a rewrite keeps the date that a later one has given for a moment': 13800011,
  'the loser of two renames also renames the parent tag': 13800218,
})

test.each(hardSeeds.slice(0, scaled(hardSeeds.length, 1)))('%s', async (_what, seed) => {
  await play(seed)
})

test.each(newSeeds(40))('new seed %i: all that named a thing still means it', async (seed) => {
  await play(seed)
})

const plan = { label: 'n1', title: 'Plan', text: '', updatedAt: 'May', links: [] }
const query = {
  ...plan,
  label: 'n2',
  title: 'Query 2',
  links: [{ word: 'w2', opens: 'n1' }],
  query: { source: 'LIST FROM #soon', rows: ['n1'] },
}
const empty = { ...query, query: { ...query.query, rows: [] } }
const dead = { ...query, links: [{ word: 'w2', opens: null }] }

test.each([
  ['no change', [plan, query], []],
  ['a lost row', [plan, empty], ['rows']],
  ['one that a message has named', [plan, empty], [], 'Check the query in “Query 2”.'],
  ['a message about another', [plan, empty], ['rows'], 'Check the query in “Query 21”.'],
  ['a merge of its name', [plan, empty], [], '', ['soon', 'later']],
  ['a merge of others', [plan, empty], ['rows'], '', ['urgent', 'later']],
  ['a dead link', [plan, dead], ['link']],
  ['a target in Trash', [{ ...plan, trashed: true }, dead], []],
  ['another date', [{ ...plan, updatedAt: 'June' }, query], ['date']],
  ['a doubled line', [plan, { ...query, text: '\n' }], ['conflict']],
  ['a missing note', [query], ['lost']],
])('the judge on %s', (_what, notes, expected, message = '', merged = []) => {
  const judge = new Judge()
  const before = { notes: [plan, query] }
  judge.noteTexts(before)
  judge.check('before', before)
  judge.exemptNamedIn(message, before)
  judge.exemptMerge(...merged)
  judge.checkAtRest('after', new Map([['laptop', { notes }]]))
  expect(judge.faults.map(({ kind }) => kind)).toEqual(expected)
})
