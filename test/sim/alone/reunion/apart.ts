/** The time before a reunion: the notes are made, the devices part, and the two authors write. */
import assert from 'node:assert/strict'
import { versionPauseMs } from '../../../../src-main/logic/edits/queue.ts'
import { unsettled } from '../../guests/checks.ts'
import { Desk } from '../desk.ts'
import type { SharedNote, Written } from './judge.ts'
import { castOf, type Role } from './plan.ts'
import { showTheSame } from './screens.ts'
import type { NoteTexts } from './texts.ts'
import type { ReunionWorld } from './world.ts'

const saved = { ms: 0 }
/** Long enough to make a version of each round's text. */
const pauseMs = versionPauseMs + 1_000

export async function writeApart(
  world: ReunionWorld,
  texts: readonly NoteTexts[],
): Promise<SharedNote[]> {
  const { authors, home = [] } = castOf(world.plan)
  const ids = await createNotes(world, texts)
  await part(world)
  const written = texts.map((): Written[][] => [[], []])
  const roundCount = Math.max(...texts.flatMap(({ rounds }) => rounds.map(({ length }) => length)))
  for (let round = 0; round < roundCount; round++) {
    if (round > 0) await world.sleep(pauseMs)
    for (const [side, author] of authors.entries()) {
      for (const [note, { base, rounds }] of texts.entries()) {
        const text = rounds[side][round]
        if (text === undefined || text === (rounds[side][round - 1] ?? base)) continue
        written[note][side].push(await write(world, author, ids[note], text))
      }
      if (world.dice.below(4 * roundCount) === 0) await restart(world, author)
    }
  }
  const isCommittedAtHome = async () => {
    const members = await Promise.all(home.map((role) => world.memberAs(role)))
    return members.every((member) => member && ids.every((id) => !member.documents.pending(id)))
  }
  await world.desk.waitFor('nothing pending at home', isCommittedAtHome)
  await world.desk.waitFor('the same texts at home', () => showTheSame(world, home, ids))
  if (world.dice.chance(50)) await world.sleep(pauseMs)
  return texts.map(({ kind, base }, note) => {
    const sideOf = (side: number) => ({
      author: authors[side],
      versions: written[note][side],
      wasCommitted: home.includes(authors[side]),
    })
    return { id: ids[note], kind, base, sides: [sideOf(0), sideOf(1)] }
  })
}

async function createNotes(world: ReunionWorld, texts: readonly NoteTexts[]): Promise<string[]> {
  const { desk } = world
  const { writes } = await world.memberOf(world.host)
  const ids: string[] = []
  for (const { kind, base } of texts) {
    const fields = kind === null ? {} : { dataKind: kind }
    const note = { title: `Trip ${ids.length}`, body: base, tags: [], origin: null, fields }
    const created = await desk.done('a creation', writes().create(note, saved))
    assert(created.ok)
    ids.push(created.value.id)
  }
  await desk.waitFor('the notes everywhere', async () => (await unsettled(world)) === null)
  return ids
}

async function part(world: ReunionWorld): Promise<void> {
  const { authors, home = [] } = castOf(world.plan)
  if (world.plan.isUnnoticed && world.plan.isBusy) await commitSomethingElse(world)
  world.onlyWithin(home)
  if (world.plan.isUnnoticed) return
  await world.sleep(pauseMs)
  for (const role of authors.filter((each) => each !== 'phone' && !home.includes(each))) {
    const hasNoticed = async () => !(await world.mayPropose(world.machineOf(role)))
    await world.desk.waitFor(`no leader on the ${role}`, hasNoticed)
  }
}

/** Resolves in the moment in which the last device has applied it. */
async function commitSomethingElse(world: ReunionWorld): Promise<void> {
  const { writes } = await world.memberOf(world.host)
  const note = { title: 'Other', body: '', tags: [], origin: null, fields: {} }
  await world.desk.done('a creation', writes().create(note, saved))
  while ((await unsettled(world)) !== null) assert(await world.step())
}

/** By a script, or on a computer also in a window. */
async function write(world: ReunionWorld, role: Role, id: string, text: string): Promise<Written> {
  const { clock, contact, writes } = await world.memberAs(role)
  const from = clock.wall()
  const mayBeProposed = world.plan.isUnnoticed && contact.isProven
  if (role !== 'phone' && world.dice.chance(30)) {
    await new Desk(world, world.machineOf(role)).type(id, text)
  } else {
    const writing = writes().putText(id, { body: text, baseRev: null }, saved)
    const outcome = await world.desk.done('a write', writing)
    assert(outcome.ok, `a write is refused: ${JSON.stringify(outcome)}`)
  }
  return { text, from, to: clock.wall(), mayBeProposed }
}

async function restart(world: ReunionWorld, victim: Role): Promise<void> {
  await world.desk.done('a restart', world.strike({ kind: 'kill', victim, ms: 100 }))
  await world.desk.waitFor('the start', async () => (await world.memberAs(victim)) !== null)
}
