import { expect, test } from 'vitest'
import {
  autoLockSchema,
  DeviceLock,
  idleCheckMs,
} from '../../../src-main/app/encryption/device-lock.ts'
import { idleMinutesMax } from '../../../src-shared/ipc/encryption.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

/** Its timers run only at a `tick`, as after a sleep. */
async function scene({ disk = new LyingDisk(), isEncrypted = true } = {}) {
  let wall = Date.UTC(2027, 0, 5)
  const timers = new Set()
  const changes = []
  const lock = new DeviceLock({
    disk,
    clock: {
      wall: () => new Date(wall).toISOString(),
      every: (_ms, call) => {
        timers.add(call)
        return () => timers.delete(call)
      },
    },
    encryption: { isEncrypted, isSecret: async (secret) => secret === 'right' },
    startsLocked: false,
    changed: ({ isLocked }) => changes.push(isLocked),
  })
  await lock.start()
  const tick = async (ms) => {
    wall += ms
    for (const call of timers) call()
    await new Promise(setImmediate)
  }
  return { lock, disk, timers, changes, tick }
}

const fiveMinutes = { idleMinutes: 5, isWithScreen: false }

test('there is no lock without encryption', async () => {
  const { lock, changes } = await scene({ isEncrypted: false })
  for (const refused of [lock.lock(), lock.unlock('right'), lock.configure(fiveMinutes)])
    expect((await refused).error.kind).toBe('not-now')
  expect([lock.status(), changes]).toEqual([{ isEncrypted: false, isLocked: false }, []])
})

test('[LK9] the windows save once, before any call is refused', async () => {
  const { lock, changes } = await scene()
  const saves = []
  lock.beforeLocking = () => new Promise((resolve) => saves.push(resolve))
  const locking = [lock.lock(), lock.lock()]
  await new Promise(setImmediate)
  expect([lock.isLocked, saves.length]).toEqual([false, 1])
  saves[0]()
  await Promise.all([...locking, lock.lock()])
  expect([lock.isLocked, saves.length, changes]).toEqual([true, 1, [true]])
  expect((await lock.unlock('wrong')).error.kind).toBe('wrong-passphrase')
  expect((await lock.unlock('right')).value.isLocked).toBe(false)
  expect(changes).toEqual([true, false])
})

test('a device locks also if its windows fail', async () => {
  const { lock } = await scene()
  lock.beforeLocking = () => Promise.reject(new Error('a window is gone'))
  await expect(lock.lock()).rejects.toThrow('gone')
  expect(lock.isLocked).toBe(true)
})

test('idleness locks at its limit, counted from the last use, and after a restart too', async () => {
  const first = await scene()
  expect(first.timers.size).toBe(0)
  await first.lock.configure(fiveMinutes)
  const { lock, tick, timers } = await scene({ disk: first.disk })
  expect(lock.autoLock).toEqual(fiveMinutes)
  await tick(299_999)
  lock.markActive()
  await tick(299_999)
  expect(lock.isLocked).toBe(false)
  await tick(1)
  expect(lock.isLocked).toBe(true)
  await tick(600_000)
  await lock.unlock('right')
  await tick(idleCheckMs)
  expect(lock.isLocked).toBe(false)
  await lock.configure({ ...fiveMinutes, idleMinutes: null })
  expect(timers.size).toBe(0)
})

test('a clock that is set back does not put the lock off', async () => {
  const { lock, tick } = await scene()
  await lock.configure(fiveMinutes)
  await tick(-86_400_000)
  await tick(300_000)
  expect(lock.isLocked).toBe(true)
})

test('the idle time has its limits', () => {
  const isTaken = (idleMinutes) => autoLockSchema.safeParse({ ...fiveMinutes, idleMinutes }).success
  expect([0, 1, idleMinutesMax, idleMinutesMax + 1].map(isTaken)).toEqual([
    false,
    true,
    true,
    false,
  ])
})
