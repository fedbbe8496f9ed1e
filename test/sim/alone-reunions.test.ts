import { expect, test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { Judge } from './alone/reunion/judge.ts'
import { casts } from './alone/reunion/plan.ts'
import { playReunion } from './alone/reunion/run.ts'
import { expectKinds, withCommand } from './seeds.ts'

const seedCount = 40

function play(seed: number): Promise<Record<string, number>> {
  return withCommand(`alone --part reunion --seed ${seed} --runs 1`, () => playReunion(seed))
}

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
