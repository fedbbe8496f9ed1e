import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import type { HostDisk } from '../../../../src-main/storage/disk/disk.ts'
import { openOutbox } from '../../../../src-main/storage/outbox/outbox.ts'
import { applied, Household, value, wait } from '../../../app/support/devices.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

function hosted(disk: LyingDisk): LyingDisk & HostDisk {
  return Object.assign(disk, { close: async () => undefined })
}

/** The log gets nothing more to the platter, the commit index of what was applied just now included. */
function holdLog(disk: LyingDisk): () => void {
  let free: () => void = () => undefined
  const held = new Promise<null>((resolve) => {
    free = () => resolve(null)
  })
  disk.fault = ({ verb, name }) => (verb === 'sync' && name.startsWith('wal/') ? held : null)
  return () => {
    disk.fault = () => null
    free()
  }
}

async function visibleText(device: Device, id: string): Promise<string> {
  const { body, draft } = value(await device.notes.read(id, { linearizable: false }))
  return draft ?? body
}

test('a device killed right after a commit shows those edits when started alone', async () => {
  const disk = hosted(new LyingDisk())
  const b = await house.start('B', undefined, { disk })
  const a = await house.start('A')
  await house.pair(b, a)
  await house.settled([a, b])
  const { id } = applied(await b.notes.create({ body: 'early' }, wait))
  applied(await b.notes.putText(id, { body: 'early and late', baseRev: null }, wait))
  const free = holdLog(disk)
  const { id: fresh } = value(await b.notes.create({ body: 'saved' }, { ms: 0 }))
  const image = hosted(disk.crash(() => false))
  free()
  await house.stop(b)
  await house.stop(a)
  const again = await house.start('B', undefined, { disk: image })
  expect(await visibleText(again, id)).toBe('early and late')
  expect(await visibleText(again, fresh)).toBe('saved')
  expect((await again.status()).cluster.leaderId).toBe(null)
  const all = { query: null, tag: null, trashed: null, limit: 10, cursor: null }
  const { notes } = value(await again.notes.list(all))
  expect(notes.map((note) => note.id).sort()).toEqual([id, fresh].sort())
})

test('a group of one that was killed shows its newest edits from the first moment', async () => {
  const disk = hosted(new LyingDisk())
  const only = await house.start('Only', undefined, { disk })
  const { id } = applied(await only.notes.create({ body: 'early' }, wait))
  applied(await only.notes.putText(id, { body: 'early and late', baseRev: null }, wait))
  const free = holdLog(disk)
  value(await only.notes.create({ body: 'saved' }, { ms: 0 }))
  const image = hosted(disk.crash(() => false))
  free()
  await house.stop(only)
  const again = await house.start('Only', undefined, { disk: image })
  expect(await visibleText(again, id)).toBe('early and late')
})

test('a device closed right after its newest edit committed leaves an empty outbox', async () => {
  const disk = hosted(new LyingDisk())
  const b = await house.start('B', undefined, { disk })
  const a = await house.start('A')
  await house.pair(b, a)
  await house.settled([a, b])
  const { id } = applied(await b.notes.create({ body: 'early' }, wait))
  applied(await b.notes.putText(id, { body: 'early and late', baseRev: null }, wait))
  await house.stop(b)
  expect(value(await openOutbox(disk, { dir: 'outbox' })).pending).toEqual([])
})
