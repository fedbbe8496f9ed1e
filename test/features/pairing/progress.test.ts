import { setTimeout as wait } from 'node:timers/promises'
import { afterEach, expect, test } from 'vitest'
import { progressIntervalMs } from '../../../src-main/features/pairing/join-progress.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import type { PairingState } from '../../../src-shared/ipc/devices.ts'
import { Household, until } from '../../app/support/devices.ts'
import { fillDirectory } from '../../support/filled-directory.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** More than a log keeps without a snapshot. */
const filling = { notes: 1_000, entries: 6_000, charsPerNote: 2_000 }

/** What comes in as a snapshot takes its time, however quick the machine is. */
class SlowDisk extends NodeDisk {
  override async write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    if (name.includes('snap/')) await wait(progressIntervalMs / 2)
    return super.write(name, at, bytes)
  }
}

test('a joining device reports its download progress, and then that it has joined', async () => {
  const dir = await house.newDir()
  await fillDirectory(dir, filling)
  const full = await house.start('Full', dir)
  const localDir = await house.newDir()
  const joiner = await house.start('New', localDir, { disk: new SlowDisk(localDir) })
  const seen: PairingState[] = []
  joiner.subscribe((event) => {
    if (event.name === 'pairing') seen.push(event.event)
  })
  await house.pair(full, joiner)
  const progressSeen = seen.flatMap(
    ({ state, progress }) => (state === 'joining' && progress) || [],
  )
  expect(progressSeen.length).toBeGreaterThan(0)
  for (const { done, total } of progressSeen) expect(done).toBeLessThanOrEqual(total)
  expect(progressSeen[0]?.total).toBeGreaterThan(filling.notes)
  await until('it says so', async () => (await joiner.pairing.state()).state === 'joined')
  expect((await joiner.pairing.state()).progress).toBe(null)
  expect((await joiner.pairing.close()).state).toBe('closed')
  expect(await joiner.notes.all()).toHaveLength(filling.notes)
})
