import { expect, test } from 'vitest'
import { burstPauseMs } from '../../../../src-main/features/history/past/moments.ts'
import { Household, value, wait } from '../../../app/support/devices.ts'
import { notesOn, run } from '../../../app/support/operations.ts'
import { rawZip } from '../../export/raw-zip.ts'
import { atRest, steppedClock } from './support.ts'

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
