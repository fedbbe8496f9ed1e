import { afterEach, expect, test } from 'vitest'
import { handlers } from '../../../../src-main/entry/operations/window-handlers.ts'
import { bulkConfirmMin } from '../../../../src-shared/ipc/contract.ts'
import { applied, Household, wait } from '../../../app/support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

test('more than twenty notes are deleted only when it was confirmed, and come back as one (joplin#3846)', async () => {
  const device = await house.start('Laptop')
  const ids: string[] = []
  for (let n = 0; n <= bulkConfirmMin; n++) {
    ids.push(applied(await device.notes.create({ body: `note ${n}` }, wait)).id)
  }
  const window = handlers(device)
  const trashed = async () => (await device.notes.all()).filter((note) => note.trashed).length
  for (const call of ['notes/trash', 'notes/purge'] as const) {
    for (const request of [{ ids }, { ids, confirmed: false }]) {
      const rejected = await window[call](request, 'w')
      expect(rejected).toMatchObject({ ok: false, error: { kind: 'not-now' } })
    }
  }
  expect(await trashed()).toBe(0)
  const few = ids.slice(0, bulkConfirmMin)
  expect(await window['notes/trash']({ ids: few }, 'w')).toMatchObject({ ok: true })
  expect(await trashed()).toBe(bulkConfirmMin)
  expect(await window['notes/trash']({ ids, confirmed: true }, 'w')).toMatchObject({ ok: true })
  expect(await trashed()).toBe(bulkConfirmMin + 1)
  expect(await window['notes/restore']({ ids }, 'w')).toMatchObject({ ok: true })
  expect(await trashed()).toBe(0)
})
