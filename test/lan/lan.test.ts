import { afterAll, beforeAll, expect, test } from 'vitest'
import { until } from '../support/headless-device.ts'
import { skipped } from '../support/skipping.ts'
import { faults } from './faults.ts'
import { filtersSkipReason } from './namespaces.ts'
import { round } from './round.ts'
import { areLinked, makeScene, pairByRef, type Scene } from './scene.ts'

/** A small piece of `npm run test:lan`. */
const brokenMs = 1_500
/** Only catches a group that never heals: `npm run test:lan` checks how long healing takes. */
const hangMs = 120_000
const chosen = [
  'one way: the leader hears nobody',
  'another device comes back at a new address',
  'the leader killed',
]

const reason = filtersSkipReason()
if (reason !== null) skipped('a group on a network of its own', reason)
else lanTests()

function lanTests(): void {
  let scene: Scene

  beforeAll(async () => {
    scene = await makeScene(['anna', 'bert', 'cleo'])
  })

  afterAll(async () => {
    await scene?.close()
  })

  test('three machines find one another by multicast and become one group', async () => {
    const [first, ...joiners] = scene.machines
    if (first === undefined) throw new Error('a network without a device')
    for (const joiner of joiners) await pairByRef(first, joiner)
    await until('all links', () => areLinked(scene.machines))
    await scene.ledger.begin(first)
  })

  test.each(chosen)('%s: the group recovers, and nothing is lost', async (name) => {
    const fault = faults.find((each) => each.name === name)
    if (fault === undefined) throw new Error(`there is no fault ${name}`)
    const { machines, ledger } = scene
    const before = ledger.acknowledged
    await round({ ...fault, linkedMsMax: hangMs }, { machines, ledger, ms: brokenMs }, hangMs)
    expect(ledger.acknowledged).toBeGreaterThan(before)
    for (const machine of machines) expect(await ledger.missing(machine)).toEqual([])
  })
}
