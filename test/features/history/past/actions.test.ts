import { expect, test } from 'vitest'
import { burstPauseMs } from '../../../../src-main/features/history/past/moments.ts'
import { add } from '../../../app/guest/saved/home.ts'
import { Household, value, wait } from '../../../app/support/devices.ts'
import { notesOn, run } from '../../../app/support/operations.ts'
import { rawZip } from '../../export/raw-zip.ts'
import { atRest, changesOn, steppedClock } from './support.ts'

test.for([1, 2])(
  'an import and a rename are listed as such in a group of %i',
  async (size, { onTestFinished }) => {
    const household = new Household()
    onTestFinished(() => household.close())
    const clock = steppedClock()
    const device = await household.start('Laptop', undefined, { clock })
    if (size > 1)
      await household.pair(device, await household.start('Desktop', undefined, { clock }))
    const files = ['Work/A.md', 'Work/B.md', 'C.md'].map((name) => ({
      name,
      data: Buffer.from(name),
    }))
    const importing = await device.transfer.importing()
    value(await importing.upload([rawZip(files)], { source: 'Vault', isConfirmed: true }))
    await atRest(device)
    clock.skip(burstPauseMs)
    const rename = { what: 'notebook', from: 'Work', to: 'Job' }
    value(await notesOn(device).renameAll(rename, wait))
    await atRest(device)
    expect(await run(device, 'past/bursts', null)).toMatchObject([
      { notes: 2, renames: [rename], actions: [{ kind: 'moved', notes: 2 }] },
      { notes: 3, renames: [], actions: [{ kind: 'imported', notes: 3 }] },
    ])
  },
)

test('a merge is listed as such, and Trash only for other notes', async ({ onTestFinished }) => {
  const household = new Household()
  onTestFinished(() => household.close())
  const clock = steppedClock()
  const device = await household.start('Laptop', undefined, { clock })
  const id = await add(device, 'Packing\n- socks')
  const into = await add(device, 'Trip\nTo the coast.')
  const namesake = await add(device, 'Packing\n- boxes', { notebook: 'Move' })
  const before = await atRest(device)
  const latest = async () => {
    await atRest(device)
    const [burst] = await run(device, 'past/bursts', null)
    clock.skip(burstPauseMs)
    return burst
  }
  const writes = (await device.member()).writes()
  const edit = async (note, kind) => value(await writes.editMetadata(note, { kind }, wait))
  clock.skip(burstPauseMs)

  value(await run(device, 'links/merge', { id, into }))
  await edit(namesake, 'trash')
  expect(await latest()).toMatchObject({
    merges: [{ id, into }],
    actions: [{ kind: 'trashed', notes: 1, firstNote: namesake }],
  })
  const mergedInto = async () =>
    (await changesOn(device, before)).flatMap((change) => change.mergedInto ?? [])
  expect(await mergedInto()).toEqual(['Trip'])

  await edit(id, 'restore')
  await edit(id, 'trash')
  expect(await latest()).toMatchObject({ merges: [], actions: [{ kind: 'trashed', notes: 1 }] })
  expect(await mergedInto()).toEqual([])
  expect((await run(device, 'past/bursts', null))[1].merges).toEqual([{ id, into }])
})
