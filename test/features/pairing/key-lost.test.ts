import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { openDevice } from '../../../src-main/app/device/open-device.ts'
import type { Vault } from '../../../src-main/network/identity/vault.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** A key ring that opens what it sealed itself, unless it is locked. */
function ring(): Vault & { isLocked: boolean } {
  const mark = Math.floor(Math.random() * 2 ** 32)
  const turned = (bytes: Uint8Array) => bytes.map((byte) => byte ^ 0x5a)
  const deviceRing = {
    name: 'ring',
    isLocked: false,
    seal: async (secret: Uint8Array) => {
      const sealed = Buffer.alloc(4 + secret.length)
      sealed.writeUInt32LE(mark)
      sealed.set(turned(secret), 4)
      return new Uint8Array(sealed)
    },
    open: async (sealed: Uint8Array, by: string) => {
      if (by === 'file') return sealed
      const isOurs = Buffer.from(sealed).readUInt32LE() === mark
      return isOurs && !deviceRing.isLocked ? turned(sealed.subarray(4)) : null
    },
  }
  return deviceRing
}

function startOn(dataDir: string, vault: Vault) {
  const listen = { host: '127.0.0.1', port: 0 }
  return openDevice({ dataDir, vault, listen, discovery: false })
}

test('a locked key is reported, and nothing changes until it is unlocked', async () => {
  const dir = await house.newDir()
  const vault = ring()
  const first = await house.start('A', dir, { vault })
  const { id } = applied(await first.notes.create({ body: 'kept' }, wait))
  await house.stop(first)
  const file = join(dir, 'identity/identity.json')
  const before = await readFile(file)
  vault.isLocked = true
  expect(errorOf(await startOn(dir, vault)).kind).toBe('locked')
  expect(await readFile(file)).toEqual(before)
  vault.isLocked = false
  expect(await textOf(await house.start('A', dir, { vault }), id)).toBe('kept')
})

test('a device alone whose key is lost goes on with all its notes under a new one', async () => {
  const dir = await house.newDir()
  const first = await house.start('A', dir, { vault: ring() })
  const notes: string[] = []
  for (const body of ['one', 'two', 'three']) {
    notes.push(applied(await first.notes.create({ body }, wait)).id)
  }
  await house.stop(first)
  const again = await house.start('A', dir, { vault: ring(), isKeyLost: true })
  expect(again.id).not.toBe(first.id)
  for (const [at, id] of notes.entries()) {
    expect(await textOf(again, id)).toBe(['one', 'two', 'three'][at])
  }
  applied(await again.notes.create({ body: 'and on' }, wait))
  const archived = await readdir(join(dir, 'old'))
  const old = join(dir, 'old', archived[0] ?? '', 'identity/identity.json')
  expect(JSON.parse(await readFile(old, 'utf8')).identity.key.vault).toBe('ring')
})

test('a member whose key is lost keeps its unsent edits, and rejoins with a code', async () => {
  const dirOfA = await house.newDir()
  const a = await house.start('A', dirOfA)
  const dir = await house.newDir()
  const b = await house.start('B', dir, { vault: ring() })
  await house.pair(a, b)
  await house.settled([a, b])
  const { id } = applied(await a.notes.create({ body: 'agreed' }, wait))
  await until('B has it', async () => (await textOf(b, id)) === 'agreed')
  await house.stop(a)
  const fresh = value(await b.notes.create({ body: 'only on B' }, { ms: 0 }))
  await house.stop(b)

  const again = await house.start('B', dir, { vault: ring(), isKeyLost: true })
  expect(await textOf(again, id)).toBe('agreed')
  await until('what only B had', async () => (await textOf(again, fresh.id)) === 'only on B')
  // A cannot lead alone while the old B counts: it goes on with its copy, as after a device that was lost.
  const back = await house.start('A', dirOfA)
  await until('nobody leads', async () => (await back.status()).cluster.leaderId === null)
  const { confirm } = await back.group.recovering()
  value(await back.group.recover(confirm))
  await house.pair(back, again, true)
  await house.settled([back, again])
  await until('A has both', async () => (await textOf(back, fresh.id)) === 'only on B')
  expect(await textOf(back, id)).toBe('agreed')
  expect(await back.notes.all()).toHaveLength(2)
})

test('a lost key is handled when the snapshot has one member and the log ends with uncommitted entries', async () => {
  const dir = await house.newDir()
  await house.stop(await house.start('A', dir, { vault: ring() }))
  const a = await house.start('A', dir, { vault: ring(), isKeyLost: true })
  const b = await house.start('B')
  await house.pair(a, b)
  await house.settled([a, b])
  await house.stop(b)
  const { id } = value(await a.notes.create({ body: 'never agreed' }, { ms: 200 }))
  await house.stop(a)
  const again = await house.start('A', dir, { vault: ring(), isKeyLost: true })
  await until('the note', async () => (await textOf(again, id)) === 'never agreed')
})

test('a device alone gets a new key although it is still committing its own edits', async () => {
  const dir = await house.newDir()
  const first = await house.start('A', dir, { vault: ring() })
  const { replica } = await first.member()
  // They stay in the outbox.
  vi.spyOn(replica, 'propose').mockReturnValue({ ok: false, error: { kind: 'dropped' } })
  const { id } = value(await first.notes.create({ body: 'Milk' }, { ms: 0 }))
  await house.stop(first)
  const again = await house.start('A', dir, { vault: ring(), isKeyLost: true })
  expect(await textOf(again, id)).toBe('Milk')
})
