import { cp } from 'node:fs/promises'
import { afterEach, expect, test } from 'vitest'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { applied, errorOf, Household, until, value, wait } from '../../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** Once armed it lets so many verbs that change something through, and then none: the power is gone. */
class DyingDisk extends NodeDisk {
  #left = Number.POSITIVE_INFINITY
  spent = 0

  arm(verbs: number): void {
    this.#left = verbs
    this.spent = 0
  }

  #spend(name: string): void {
    this.spent++
    if (this.#left-- <= 0) throw new DiskFailed('broken', name, 'the power is gone')
  }

  override async write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    this.#spend(name)
    return super.write(name, at, bytes)
  }

  override async rename(from: string, to: string): Promise<void> {
    this.#spend(from)
    return super.rename(from, to)
  }

  override async remove(name: string): Promise<void> {
    this.#spend(name)
    return super.remove(name)
  }

  override async makeDir(dir: string): Promise<void> {
    this.#spend(dir)
    return super.makeDir(dir)
  }
}

/** The directory of one of two devices, the other lost, with one edit agreed and two that are not. */
async function specimen() {
  const dir = await house.newDir()
  const a = await house.start('A', dir)
  const b = await house.start('B')
  await house.pair(a, b)
  await house.settled([a, b])
  const { id } = applied(await a.notes.create({ body: 'agreed' }, wait))
  await house.stop(b)
  await until('nobody leads', async () => (await a.status()).cluster.leaderId === null)
  value(await a.notes.putText(id, { body: 'agreed, and not', baseRev: null }, { ms: 0 }))
  const fresh = value(await a.notes.create({ body: 'only here' }, { ms: 0 }))
  await house.stop(a)
  return { dir, notes: { [id]: 'agreed, and not', [fresh.id]: 'only here' } }
}

/** Recovers on a copy of the directory until the power goes after so many verbs; answers how many it took. */
async function recoverUntil(dir: string, verbs: number) {
  const copy = await house.newDir()
  await cp(dir, copy, { recursive: true })
  const disk = new DyingDisk(copy)
  const device = await house.start('A', copy, { disk })
  const before = device.id
  disk.arm(verbs)
  const recovered = await device.group.recover('A')
  const { spent } = disk
  await house.stop(device).catch(() => undefined)
  return { copy, before, spent, recovered }
}

test('a crash at any step of a recovery leaves the old group whole or the new one, with every word of it', async () => {
  const { dir, notes } = await specimen()
  const { spent, recovered } = await recoverUntil(dir, Number.POSITIVE_INFINITY)
  value(recovered)
  expect(spent).toBeGreaterThan(20)
  const ends = new Set<string>()
  for (const share of [0.05, 0.3, 0.55, 0.75, 0.95]) {
    const { copy, before, recovered } = await recoverUntil(dir, Math.floor(spent * share))
    // What the device writes besides is not the same each time, so the latest of these may come when all is done.
    if (!recovered.ok || share < 0.9) {
      expect(errorOf(recovered).message).toMatch(/Nothing was changed|Restart Quire/)
    }
    const back = await house.start('A', copy)
    for (const [id, text] of Object.entries(notes)) {
      const note = value(await back.notes.read(id, { linearizable: false }))
      expect([share, note.draft ?? note.body]).toEqual([share, text])
    }
    ends.add(back.id === before ? 'old' : 'new')
    await house.stop(back)
  }
  expect([...ends].sort()).toEqual(['new', 'old'])
})
