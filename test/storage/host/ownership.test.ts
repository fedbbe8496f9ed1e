/** The order of a takeover on a share without locks. Real processes are in directory-lock.test.ts. */

import { expect, test } from 'vitest'
import {
  acquireOwnership,
  type SharedDirectory,
  signMsMax,
} from '../../../src-main/storage/host/ownership.ts'
import { turns } from '../../app/support/desk.ts'
import { value } from '../../app/support/devices.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { Machine } from '../../sim/joining/machine.ts'
import { Share } from '../../sim/joining/share.ts'

/** A share with an owner whose clock stands still until it is moved. */
async function scene() {
  const share = new Share()
  const ownersClock = new ManualClock()
  const clock = new ManualClock()
  const did: string[] = []
  const pass = async (ms: number, of = clock): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 250) {
      await turns()
      of.advance(250)
    }
    await turns()
  }
  const start = (name: string, of = clock) => {
    const renewFiles: SharedDirectory['renewFiles'] = async () => void did.push(`${name} renews`)
    const directory = { ...share.seenBy(new Machine(1), of), renewFiles }
    return acquireOwnership(directory, () => did.push(`${name} ends`))
  }
  const owning = start('the owner', ownersClock)
  await pass(1_000, ownersClock)
  expect((await owning).ok).toBe(true)
  return { did, pass, start, ownersClock, directory: share.seenBy(new Machine(1), clock) }
}

test('an owner that could not reach the share for a while ends before the files are renewed', async () => {
  const { did, pass, start, ownersClock } = await scene()
  const acquiring = start('the second')
  await pass(signMsMax + 500)
  await pass(1_000, ownersClock)
  await pass(signMsMax)
  expect([(await acquiring).ok, did]).toEqual([true, ['the owner ends', 'the second renews']])
})

test('of two processes that start together, one renews the files', async () => {
  const { did, pass, start } = await scene()
  const both = [start('one'), start('the other')]
  await pass(2 * signMsMax)
  expect((await Promise.all(both)).filter(({ ok }) => ok)).toHaveLength(1)
  expect(did).toHaveLength(1)
})

test('a process that has the system lock and cannot write its record is not ended by the record of a dead one', async () => {
  const clock = new ManualClock()
  const dead = { pid: 9, mark: '-', owner: 'dead', isLocked: true, beat: 0 }
  const directory: SharedDirectory = {
    ...new Share().seenBy(new Machine(1), clock),
    guard: async () => ({ release: async () => undefined }),
    record: () => dead,
    write: async () => false,
  }
  const lost: unknown[] = []
  const owned = await acquireOwnership(directory, (pid) => lost.push(pid))
  clock.advance(signMsMax)
  expect([owned.ok, lost]).toEqual([true, []])
})

test('an owner also stops if a successor started and exited during its pause', async () => {
  const directory = new Share().seenBy(new Machine(1), new ManualClock())
  const lost: unknown[] = []
  let pausedMs = 0
  const paused = { ...directory, now: () => pausedMs, wait: async () => null }
  const owned = value(await acquireOwnership(paused, (pid) => lost.push(pid)))
  pausedMs = signMsMax
  await directory.remove()
  owned.check()
  expect(lost).toEqual([null])
})

test('a record that is deleted under a running owner is written again', async () => {
  const { did, pass, ownersClock, directory } = await scene()
  const record = directory.record()
  await directory.remove()
  await pass(2 * signMsMax, ownersClock)
  expect([did, directory.record()]).toEqual([[], record])
})

test('a process that released the directory neither reclaims it nor exits', async () => {
  const directory = new Share().seenBy(new Machine(1), new ManualClock())
  const lost: unknown[] = []
  let now = 0
  const timed = { ...directory, now: () => now, wait: async () => null }
  const owned = value(await acquireOwnership(timed, (pid) => lost.push(pid)))
  await owned.release()
  for (now of [signMsMax / 2, 2 * signMsMax]) owned.check()
  expect([lost, directory.record()]).toEqual([[], null])
})
