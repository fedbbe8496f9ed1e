import { expect, test } from 'vitest'
import {
  hostsPerNameMax,
  lookupMs,
  lookupsWaitingMax,
} from '../../../src-main/network/transport/limits.ts'
import { NameResolver, unresolved } from '../../../src-main/network/transport/name-resolver.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { ManualClock } from './manual-clock.ts'
import { quiet } from './network-scene.ts'

/** A resolver whose lookups end when the test says so. */
function scene() {
  const clock = new ManualClock()
  const lookups: {
    name: string
    end(hosts: readonly string[]): void
    reject(error: Error): void
  }[] = []
  const resolver = new NameResolver(
    (name) => new Promise((end, reject) => lookups.push({ name, end, reject })),
  )
  const started = async () => {
    await quiet(2)
    return lookups.map(({ name }) => name)
  }
  return { clock, lookups, started, resolve: (name: string) => resolver.resolve(name, clock) }
}

test('one lookup runs at a time, also after its caller has given up', async () => {
  const { clock, lookups, started, resolve } = scene()
  const hanging = resolve('nas.local')
  clock.advance(lookupMs - 1)
  const waiting = resolve('home.example.net')
  expect(await started()).toEqual(['nas.local'])
  clock.advance(1)
  expect(await hanging).toEqual(fail(unresolved))
  void resolve('nas.local')
  expect(await started()).toEqual(['nas.local'])
  lookups[0].reject(new Error('EAI_AGAIN'))
  expect(await started()).toEqual(['nas.local', 'home.example.net'])
  lookups[1].end(['203.0.113.7'])
  expect(await waiting).toEqual(ok(['203.0.113.7']))
  expect(clock.alarms).toBe(0)
})

test('[N18] neither an address nor a failure is remembered', async () => {
  const { lookups, started, resolve } = scene()
  for (const [at, hosts] of [['203.0.113.7'], [], ['203.0.113.8']].entries()) {
    const resolving = resolve('home.example.net')
    await started()
    lookups[at].end(hosts)
    expect(await resolving).toEqual(hosts.length === 0 ? fail(unresolved) : ok(hosts))
  }
})

test('a name beyond the limit fails at once, and the others wait', async () => {
  const { lookups, started, resolve } = scene()
  const settled: number[] = []
  for (let n = 0; n <= lookupsWaitingMax; n++) void resolve(`nas${n}`).then(() => settled.push(n))
  await started()
  expect(settled).toEqual([lookupsWaitingMax])
  expect(lookups).toHaveLength(1)
})

test('of many addresses, the best of each family is among those that are tried', async () => {
  const sixes = Array.from({ length: hostsPerNameMax }, (_, n) => `2001:db8::${n + 1}`)
  const resolver = new NameResolver(async () => [...sixes, '203.0.113.7', '203.0.113.8'])
  expect(await resolver.resolve('nas', new ManualClock())).toEqual(
    ok([sixes[0], '203.0.113.7', ...sixes.slice(1, hostsPerNameMax - 1)]),
  )
})
