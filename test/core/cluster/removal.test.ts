import { cp } from 'node:fs/promises'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { commitFlushTicks } from '../../../src-main/consensus/replica/log-writer.ts'
import { tickMs } from '../../../src-main/core/cluster/timing/raft-settings.ts'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { membersOn } from '../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** A commit index is written by then, with time to spare. */
const owedMs = 2 * commitFlushTicks * tickMs

/** A disk that takes so many more writes to the log; the next one never comes back, until it is let go, and then fails. */
class StuckDisk extends NodeDisk {
  #left = Number.POSITIVE_INFINITY
  #release: () => void = () => undefined
  readonly #stuck = new Promise<void>((resume) => {
    this.#release = resume
  })
  isStuck = false
  /** When the log was written last, by `performance.now`. */
  wroteAt = 0

  acceptOnly(writes: number): void {
    this.#left = writes
  }

  release(): void {
    this.#release()
  }

  override async write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    if (!/^wal\/\d/.test(name)) return super.write(name, at, bytes)
    this.wroteAt = performance.now()
    if (this.#left-- > 0) return super.write(name, at, bytes)
    this.isStuck = true
    await this.#stuck
    throw new DiskFailed('broken', name, 'the power is gone')
  }
}

const isRemoved = async (device: Device): Promise<boolean> =>
  (await device.status()).device.role === 'removed'

test('the last voter crashes before learning of the other’s removal, and learns it from that one’s longer log (etcd#7625)', async () => {
  const dirOfA = await house.newDir()
  const dirOfB = await house.newDir()
  const disk = new StuckDisk(dirOfA)
  const a = await house.start('A', dirOfA, { disk })
  const b = await house.start('B', dirOfB)
  await house.pair(a, b)
  await house.settled([a, b])
  value(await membersOn(b).lead(a.id))
  const { id } = applied(await a.notes.create({ body: 'shared' }, wait))
  await until('B has it', async () => (await textOf(b, id)) === 'shared')
  await until('nothing is owed to the disk', () => performance.now() - disk.wroteAt > owedMs)

  disk.acceptOnly(1)
  const removing = membersOn(a).remove(b.id)
  await until('the disk is stuck behind the entry', () => disk.isStuck)
  await a.notes.putText(id, { body: 'shared, and only on B', baseRev: null }, { ms: 0 })
  await until('B knows that it was removed', () => isRemoved(b))
  expect((await a.status()).members.filter(({ removed }) => removed)).toEqual([])

  const copy = await house.newDir()
  await cp(dirOfA, copy, { recursive: true, filter: (path) => !path.endsWith('/lock') })
  disk.release()
  await removing
  await house.stop(a)
  const back = await house.start('A', copy)
  const removed = b.id
  await until('it leads alone', async () => {
    const { cluster, members } = await back.status()
    return (
      cluster.leaderId === back.id &&
      members.find((member) => member.id === removed)?.removed === true
    )
  })
  applied(await back.notes.create({ body: 'it goes on' }, wait))
  expect(await isRemoved(b)).toBe(true)
  await house.stop(b)
  expect(await isRemoved(await house.start('B', dirOfB))).toBe(true)
})
