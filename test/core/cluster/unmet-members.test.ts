import { expect, test } from 'vitest'
import {
  hangUpsMin,
  readInformed,
  refusedKeyMs,
  UnmetMembers,
} from '../../../src-main/core/cluster/unmet-members.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const record = (id: string, addedAt: number, more = {}) => [
  id,
  { id, addedAt, removedAt: null, reads: 5, ...more },
]
const household = [record('1', 1), record('2', 5), record('3', 10), record('4', 20)]

/** On device 4, unless `ports` say otherwise. */
function unmet(table = household, ports = {}) {
  return new UnmetMembers({
    selfId: '4',
    stored: [],
    peers: { on: () => undefined },
    table: () => new Map(table),
    isOnline: () => false,
    hasMet: () => false,
    heldIndex: () => 19,
    isKnownKey: () => false,
    changed: () => undefined,
    ...ports,
  })
}

test.each([
  ['nothing is known of it', {}, true],
  ['it holds this device’s addition', { heldIndex: () => 20 }, false],
  ['a peer has said that it does', { stored: ['3'] }, false],
  ['the two have met', { hasMet: () => true }, false],
  ['the leader sees it', { isOnline: () => true }, false],
  ['it was added later', { selfId: '2' }, false],
])('[E35] whether a member counts as unmet if %s', (_, ports, isUnmet) => {
  expect(unmet(household, ports).has('3')).toBe(isUnmet)
})

test('[E35] one of only two earlier members has taken part in the addition', () => {
  const removedAt = (index: number) => household.with(1, record('2', 5, { removedAt: index }))
  expect([unmet(removedAt(19)).has('3'), unmet(removedAt(21)).has('3')]).toEqual([false, true])
})

test('[E35] a refused key is reported until it is known, or has stopped asking', () => {
  const scene = { now: 0, isKnown: false, changes: 0 }
  const members = unmet(household, {
    clock: { now: () => scene.now },
    isKnownKey: () => scene.isKnown,
    changed: () => scene.changes++,
  })
  members.onRefusedKey('key')
  members.onRefusedKey('key')
  scene.now = refusedKeyMs - 1
  expect([members.unknownCaller, scene.changes]).toEqual(['key', 1])
  scene.isKnown = true
  expect(members.unknownCaller).toBe(null)
  Object.assign(scene, { isKnown: false, now: refusedKeyMs })
  members.tick()
  expect([members.unknownCaller, scene.changes]).toEqual([null, 2])
})

test('[E35] a member that was met counts as unmet while it keeps hanging up before its hello', async () => {
  const scene = { now: 0, changes: 0 }
  const members = unmet(household.with(2, record('3', 10, { pin: 'key' })), {
    clock: { now: () => scene.now },
    hasMet: () => true,
    changed: () => scene.changes++,
  })
  const hangUp = (times: number) => {
    for (let time = 0; time < times; time++) members.onHungUp('key')
    return members.has('3')
  }
  expect(hangUp(hangUpsMin - 1)).toBe(false)
  await members.onConnected('3')
  expect([hangUp(hangUpsMin - 1), hangUp(1)]).toEqual([false, true])
  const tickAt = (now: number) => {
    scene.now = now
    members.tick()
    return [members.has('3'), scene.changes]
  }
  expect(tickAt(refusedKeyMs - 1)).toEqual([true, 1])
  expect(tickAt(refusedKeyMs)).toEqual([false, 2])
})

test('[E35] a device’s own former id does not count as unmet, also after a restart', async () => {
  const disk = new LyingDisk()
  await disk.makeDir('identity')
  const members = unmet(household, { disk, log: console })
  members.recordFormerId('3')
  await members.close()
  const restarted = unmet(household, { stored: await readInformed(disk) })
  expect([members.has('3'), restarted.has('3'), restarted.has('2')]).toEqual([false, false, true])
})
