import { expect, test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { Judge } from './clashes/judge.ts'
import { Ledger } from './clashes/ledger.ts'
import { describeOutcome, playClashes } from './clashes/run.ts'
import { expectKinds, withCommand } from './seeds.ts'

/** Without the repair of links, each has a link that opens another note, another picture or nothing. */
const seeds = [12, 2, 30, 16, 7, 24, 6, 19, 4, 10]

function play(seed: number): Promise<Record<string, number>> {
  return withCommand(`clashes --seed ${seed}`, async () => {
    const outcome = await playClashes(seed)
    if (outcome.faults.length > 0) throw new Error(describeOutcome(outcome))
    return outcome.counts
  })
}

test('among three names, every link keeps its target, and few are only reported', async () => {
  const runs: Record<string, number>[] = []
  for (const seed of seeds.slice(0, scaled(seeds.length, 3))) runs.push(await play(seed))
  const total = (what: string) => runs.reduce((sum, counts) => sum + (counts[what] ?? 0), 0)
  // Without any repair, about a fifth of these links miss.
  expect(total('only reported')).toBeLessThanOrEqual(total('links') / 50)
  const steps = ['rename', 'move', 'trash', 'restore', 'import', 'mirror-picture', 'create-canvas']
  expectKinds([...steps, 'joins', 'partings', 'kills', 'phones', 'respelled'], runs)
})

const hardSeeds = Object.entries({
  'a note in Trash joins with a link to itself': 2000,
  'a note returns from Trash under the number that its link has': 2058,
  'a note in Trash moves to the name that its link has': 2106,
  'a note and a namesake of its target return together': 2080,
  'two devices take a link in Trash for one to different notes': 2108,
  'a link is committed before the creation that it followed, and a kill comes': 2137,
  'a new link has the spelling that its neighbor had before a repair': 1068,
  'a kill follows a clashing creation and a link to it': 2010,
  'a namesake arrives while a rename rewrites the link': 2079,
  'a phone keeps a link that a device other than its host would infer': 2017,
  'a link in Trash is right again, and another device has inferred another target': 2047,
  'a repair is committed before the rename that it followed, whose device is killed': 2054,
  'a new link is committed while a repair of that spelling waits on a phone': 167,
  'a link is renamed with its notebook, which joins another, and a kill comes': 161,
  'a link is committed between two changes of a device that its author has not met yet': 70135,
  'a move is taken back after a link’s former spelling has passed to another note': 70106,
  'the mirror places a namesake between a save and its scan': 1901827255,
  'a third device moves a namesake, and a link that it has not met yet was renamed': 7722,
  'a note is created and renamed apart, while a link is written for its first name': 910105,
  'a reported link and its neighbor of one spelling are rewritten differently': 910031,
  'a report does not name another reported link that was rewritten to the same name': 920172,
  'a picture joins with a former name that another picture has': 920204,
  'the mirror removes a link’s target between a save and its scan': 920049,
  'a note moves while its relative link waits for a note in Trash': 940148,
  'a notebook is renamed while a link waits for one of its notes in Trash': 930011,
  'a link is typed, and then its name as the first line of its note': 1252367802,
  'a picture moves to another folder while the note that shows it is in Trash': 959468119,
  'a namesake arrives between a rename’s plan and its edits': 593755172,
  'an import’s notebook is renamed on another device during the import': 930120,
  'a file card is added to a canvas while a namesake is made apart': 145,
  'a reported link follows a namesake, and then its target returns': 110,
  'a kill ends an import, and its target goes to Trash right after the start': 213,
  'the mirror gives a file the name that it had asked for': 294,
  'a picture is renamed to the name of another import’s': 319,
  'a phone gets an imported note before its picture': 345,
  'a notebook is renamed right after an import has arrived': 402,
  'one device alone sees a link in Trash lose its target': 444,
  'a rename is resumed after a kill, beside a namesake': 524,
  'a kill comes between a save in the mirror and the pins of its links': 525,
  'a picture that was added here hides behind one of the mirror': 630,
  'an imported link’s target goes to Trash right after both have arrived': 768,
  'a parcel brings an imported note before its picture': 13720087,
  'one repair is made twice, while a device has half of a typed name': 13720556,
  'one of two namesakes that a notebook’s rename has moved goes to Trash': 13700390,
  'a phone sees a respelled link before the picture’s new name': 13700429,
})

test.each(hardSeeds.slice(0, scaled(hardSeeds.length, 1)))('%s', async (_what, seed) => {
  await play(seed)
})

test.each(newSeeds(60))('new seed %i: every link keeps its target', async (seed) => {
  await play(seed)
})

const plan = { id: '1', label: 'n1', title: 'Plan', notebook: null, text: '', links: [], rev: 1 }
const namesake = { ...plan, id: '2', label: 'n2' }
const link = { word: 'w3', source: '[[Plan]]', opens: 'n1' }
const agenda = { ...plan, id: '3', label: 'n3', title: 'Agenda', reviews: 0, links: [link] }
const withLinks = (...links) => ({ ...agenda, links })
const astray = withLinks({ ...link, opens: 'n2' })
const dead = withLinks({ ...link, opens: null })
const trashed = { ...plan, trashed: true }
const report = { kind: 'link', isProblem: true, notes: [{ id: '3' }], sentence: 'See [[Plan]].' }

test.each([
  ['a kept link', [plan, agenda], [], []],
  ['a captured link', [plan, astray], [], ['opens another note']],
  ['a reported one', [plan, astray], [report], []],
  ['a report of another note', [plan, astray], [{ ...report, notes: [] }], ['opens another note']],
  ['one of another link', [plan, astray], [{ ...report, sentence: '' }], ['opens another note']],
  ['a dead link', [plan, dead], [], ['dead link']],
  ['a dead link into Trash', [trashed, dead], [], []],
  ['a namesake of its target', [trashed, astray], [], ['namesake of a target in Trash']],
  ['a missing link', [plan, withLinks()], [], ['lost']],
  ['a repeated link', [plan, withLinks(link, link)], [], ['doubled']],
  ['half a link', [plan, withLinks({ ...link, source: '[[Plan]]an]]' })], [], ['garbled']],
])('the judge on %s', async (_what, notes, events, expected) => {
  const ledger = new Ledger()
  ledger.newLink(link.word, agenda.label, link.source, plan.label).isSaved = true
  const judge = new Judge(ledger, false)
  const computer = { name: 'laptop', call: async () => ({ events }) }
  const screen = { notes: [...notes, namesake], pictures: [] }
  await judge.checkEnd('at rest', new Map([[computer, screen]]))
  expect(judge.faults.map(({ kind }) => kind)).toEqual(expected)
})

test('the judge finds a write to a note in Trash', () => {
  const judge = new Judge(new Ledger(), false)
  for (const text of ['[[Plan]]', '[[Work/Plan]]'])
    judge.watchTrash('later', new Map([['laptop', { notes: [{ ...trashed, pending: 0, text }] }]]))
  expect(judge.faults.map(({ kind }) => kind)).toEqual(['written in Trash'])
})
