import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import type { HostDisk } from '../../../../src-main/storage/disk/disk.ts'
import { turns } from '../../../app/support/desk.ts'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function withNote(): Promise<{ disk: LyingDisk; device: Device; id: string }> {
  const disk: LyingDisk & HostDisk = Object.assign(new LyingDisk(), {
    close: async () => undefined,
  })
  const device = await house.start('Laptop', undefined, { disk })
  const { id } = applied(await device.notes.create({ body: 'before' }, wait))
  return { disk, device, id }
}

async function stateOf(device: Device, id: string): Promise<string> {
  const { summary } = value(await device.notes.read(id, { linearizable: false }))
  return summary.durability.state
}

test('an edit rejected by a full disk is not shown as saved, in the list either, until it is written', async () => {
  const { disk, device, id } = await withNote()
  const reported: string[] = []
  device.subscribe((event) => {
    if (event.name !== 'notes') return
    for (const note of event.event.changed) reported.push(note.durability.state)
  })
  disk.capacity = 0
  await device.notes.putText(id, { body: 'before and after', baseRev: null }, { ms: 0 })
  expect(await stateOf(device, id)).toBe('unsaved')
  await until('the list is told', () => reported.at(-1) === 'unsaved')
  disk.capacity = Number.POSITIVE_INFINITY
  await until('it is saved', async () => (await stateOf(device, id)) === 'saved')
  await until('the list is told', () => reported.at(-1) === 'saved')
})

test('the disk-full state lasts while the outbox has space and the log has none', async () => {
  const { disk, device, id } = await withNote()
  const { id: other } = applied(await device.notes.create({ body: 'other' }, wait))
  await turns() // The outbox lets go of it.
  let writes = 0
  let go: (fault: null) => void = () => undefined
  const bothAreWritten = new Promise<null>((resolve) => {
    go = resolve
  })
  disk.fault = ({ verb, name }) => {
    if (verb === 'sync' && name.startsWith('outbox/')) return bothAreWritten
    if (verb !== 'write') return null
    const isFull = name.startsWith('wal/') || (name.startsWith('outbox/') && ++writes === 2)
    return isFull ? { kind: 'fail', failure: 'full' } : null
  }
  const first = device.notes.putText(id, { body: 'one', baseRev: null }, { ms: 0 })
  await turns()
  const second = device.notes.putText(other, { body: 'two', baseRev: null }, { ms: 0 })
  await turns()
  go(null)
  await Promise.all([first, second])
  await until(
    'the outbox has both',
    async () => writes > 2 && (await stateOf(device, other)) === 'saved',
  )
  expect((await device.status()).trouble).toContain('full')
  disk.fault = () => null
  await until('it goes on', async () => (await device.status()).trouble === null)
})
