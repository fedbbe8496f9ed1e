import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { checkUp } from '../../../src-main/app/doctor/inspect.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'

const house = new Household()
let closed = ''
let dir = ''

/** A device that was closed while three of its edits had reached nobody; each test has a copy of it. */
beforeAll(async () => {
  closed = await house.newDir()
  const a = await house.start('A', closed)
  const b = await house.start('B')
  await house.pair(a, b)
  await house.settled([a, b])
  applied(await a.notes.create({ body: 'on both' }, wait))
  await house.stop(b)
  await until('nobody leads', async () => (await a.status()).cluster.leaderId === null)
  for (const body of ['one', 'two', 'three']) value(await a.notes.create({ body }, { ms: 0 }))
  await house.stop(a)
})
beforeEach(async () => {
  dir = await house.newDir()
  cpSync(closed, dir, { recursive: true })
})
afterAll(() => house.close())

async function examined(): Promise<{ verdict: string; output: string }> {
  const disk = new NodeDisk(dir)
  const { verdict, findings } = await checkUp(disk)
  await disk.close()
  return { verdict, output: findings.map(({ message }) => message).join(' ') }
}

test('pending edits that survive restarts are never reported as lost', async () => {
  expect(await examined()).toMatchObject({ verdict: 'sound' })
  for (let start = 0; start < 2; start++) {
    const a = await house.start('A', dir)
    expect(await a.status()).toMatchObject({ loss: null, outbox: { pending: 3 } })
    await house.stop(a)
  }
})

test('a dismissed loss notice is not shown again', async () => {
  rmSync(join(dir, 'outbox'), { recursive: true })
  const a = await house.start('A', dir)
  a.dismiss('caution')
  expect((await a.status()).loss).toContain('3 unsynced edits')
  a.dismiss('loss')
  expect((await a.status()).loss).toBe(null)
  await house.stop(a)
})

test('a deleted outbox is reported by the check and by the next start only', async () => {
  rmSync(join(dir, 'outbox'), { recursive: true })
  const { verdict, output } = await examined()
  expect(verdict).toBe('damaged')
  expect(output).toContain('3 unsynced edits on this device can no longer be read.')
  const a = await house.start('A', dir)
  expect((await a.status()).loss).toContain('3 unsynced edits')
  await house.stop(a)
  expect(await examined()).toMatchObject({ verdict: 'sound' })
  const again = await house.start('A', dir)
  expect((await again.status()).loss).toBe(null)
  await house.stop(again)
})

test('an outbox truncated after a clean stop is not mistaken for a crash', async () => {
  const [name = ''] = readdirSync(join(dir, 'outbox'))
  const file = join(dir, 'outbox', name)
  writeFileSync(file, readFileSync(file).subarray(0, -3))
  const { verdict, output } = await examined()
  expect(verdict).toBe('damaged')
  expect(output).toContain('1 unsynced edit on this device can no longer be read.')
  expect(output).not.toContain('never reported as saved')
})

test('a corrupt outbox is kept under another name, and the loss is reported', async () => {
  const [name = ''] = readdirSync(join(dir, 'outbox'))
  writeFileSync(join(dir, 'outbox', name), 'nonsense')
  const a = await house.start('A', dir)
  const { loss } = await a.status()
  expect(loss).toContain('3 unsynced edits on this device')
  expect(loss).toContain(`outbox/${name}.damaged`)
  await house.stop(a)
})
