import { expect, test } from 'vitest'
import { wholeMergesLengthMax } from '../../src-main/logic/edits/merge-versions.ts'
import { newSeeds, scaled } from '../support/volume.ts'
import { Judge, judgesOf } from './alone/reunion/judge.ts'
import { casts } from './alone/reunion/plan.ts'
import { play } from './alone/reunion/play.ts'
import { expectKinds } from './seeds.ts'

const seedCount = 40

test('a reunion gives one merge of the last texts, and keeps every version', async () => {
  const runs: Record<string, number>[] = []
  for (let seed = 1; seed <= scaled(seedCount); seed++) runs.push(await play(seed))
  const faults = ['kill', 'power-cut', 'cut', 'leave', 'loss', 'recoveries']
  expectKinds([...Object.keys(casts), ...faults, 'many', 'conflicts'], runs)
})

test.each([
  [270104141, 'a host that is alone commits a phone’s versions together'],
  [270104162, 'versions that pile up while no majority answers go together'],
  [270104428, 'a device that recovers commits the parcels of a lost one together'],
])('seed %i: %s', async (seed) => {
  await play(seed)
})

test.each(newSeeds(50))('new seed %i: a reunion gives one merge', async (seed) => {
  await play(seed)
})

test('the judge excuses no doubled line, no deletion that returns, no slip and no lost version', () => {
  const base = 'We meet at the harbor.\n\n- socks\n\n- tent\n'
  const onDesk = base.replace('harbor', 'beach')
  const onLaptop = base.replace('\n- tent\n', '')
  const merged = onLaptop.replace('harbor', 'beach')
  const history = [onDesk, 'x', onLaptop].map((text, day) => ({ text, at: `2026-05-0${day + 1}` }))
  const versions = history.map(({ text, at }) => ({ text, from: at, to: at }))
  const judge = new Judge({
    id: 'trip',
    kind: null,
    base,
    sides: [
      { author: 'desk', versions: versions.slice(0, 1) },
      { author: 'laptop', versions: versions.slice(1) },
    ],
  })
  const nobody = new Set<never>()
  const laptop = new Set(['laptop'] as const)
  expect(judge.faultInResult(merged, [], nobody)).toBeNull()
  expect(judge.faultInResult(`${merged}\n- socks\n`, [], nobody)).toContain('wrong text')
  expect(judge.faultInResult(onDesk, [], nobody)).toContain('wrong text')
  expect(judge.faultInResult(onDesk, [], laptop)).toBeNull()
  expect([judge.mayShow('server', onLaptop), judge.mayShow('server', 'x')]).toEqual([true, false])
  expect(judge.faultInHistory(history, nobody)).toBeNull()
  expect(judge.faultInHistory(history.toSpliced(1, 1), nobody)).toContain('lost version')
  expect(judge.faultInHistory(history.slice(0, 1), laptop)).toBeNull()
})

const trip = (place: string, day: string) => `We meet at the ${place}.\n\n- socks\n\nOn ${day}.\n`

/** The desk writes "beach" and then "market". The laptop changes the day. */
function noteWith(desk: object, firstVersion: object = {}) {
  const version = (text: string) => ({ text, from: '2026-05-01', to: '2026-05-01' })
  const first = { ...version(trip('beach', 'Monday')), ...firstVersion }
  return {
    id: 'trip',
    kind: null,
    base: trip('harbor', 'Monday'),
    sides: [
      { author: 'desk', versions: [first, version(trip('market', 'Monday'))], ...desk },
      { author: 'laptop', versions: [version(trip('harbor', 'Friday'))] },
    ],
  } as const
}

test('a replaced version may be merged with only if it was proposed in the moment of a cut', () => {
  const mayShow = (note, role, text) => judgesOf(note).some((judge) => judge.mayShow(role, text))
  const proposed = noteWith({}, { mayBeProposed: true })
  expect(mayShow(noteWith({}), 'laptop', trip('beach', 'Friday'))).toBe(false)
  expect(mayShow(proposed, 'laptop', trip('beach', 'Friday'))).toBe(true)
  expect(mayShow(proposed, 'desk', trip('beach', 'Friday'))).toBe(false)
  for (const judge of judgesOf(proposed)) {
    expect(judge.faultInResult(trip('market', 'Friday'), [], new Set())).toBeNull()
    expect(judge.faultInResult(trip('beach', 'Friday'), [], new Set())).toContain('wrong text')
  }
})

test('a carrier may show its parcels on an earlier committed version only after a restart', () => {
  const atHome = new Judge(noteWith({ wasCommitted: true }))
  expect(atHome.mayShow('carrier', trip('beach', 'Friday'), true)).toBe(true)
  expect(atHome.mayShow('carrier', trip('beach', 'Friday'), false)).toBe(false)
  expect(atHome.mayShow('desk', trip('beach', 'Friday'), true)).toBe(false)
  expect(new Judge(noteWith({})).mayShow('carrier', trip('beach', 'Friday'), true)).toBe(false)
})

test('the judge excuses no lost or changed version beside a huge one', () => {
  const base = trip('harbor', 'Monday')
  const onDesk = trip('beach', 'Monday')
  const versionsOf = (texts: string[]) =>
    texts.map((text, day) => ({ text, at: `${day}`, from: `${day}`, to: `${day}` }))
  const written = [trip('harbor', 'Friday'), 'x'.repeat(wholeMergesLengthMax + 1), base]
  const versions = versionsOf([onDesk, ...written])
  const sides = [
    { author: 'desk', versions: versions.slice(0, 1) },
    { author: 'laptop', versions: versions.slice(1) },
  ] as const
  const judge = new Judge({ id: 'trip', kind: null, base, sides })
  const faultWith = (text: string) =>
    judge.faultInHistory(versions.with(1, { ...versions[1], text }), new Set())
  expect(faultWith(`${trip('beach', 'Friday')}\n`)).toBeNull()
  expect(faultWith(onDesk)).toContain('changed version')
  expect(judge.faultInHistory(versions.toSpliced(1, 1), new Set())).toContain('lost version')
})
