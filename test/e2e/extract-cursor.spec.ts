/** Apart from extract-and-merge.spec.ts so that the gate can afford it: a fault here puts typed words in the wrong place. */
import { expect } from '@playwright/test'
import { press, runCommand, test } from './support/open-note.ts'

test('typing goes on behind the link even if the response overtakes the edit, as it can in Electron', async ({
  page,
  device,
  note,
}) => {
  await note.open('Trip\n\nSee [[Map]]\n\nPack the tent.')
  const late: (() => void)[] = []
  device.proxy.delivery.toPage = (deliver, name) =>
    name === 'note' ? late.push(deliver) : deliver()
  await press(page, 'ControlOrMeta+End', 'Shift+Home')
  await runCommand(page, 'Extract selection')
  await page.getByRole('dialog').getByLabel('Title').fill('Packing')
  await press(page, 'Enter')
  await expect(page.locator('.notice')).toContainText('Extracted to “Packing”.')
  device.proxy.delivery.toPage = (deliver) => deliver()
  for (const deliver of late) deliver()
  // In one piece, because a busy machine can pause long enough between two keys to start another undo step.
  await page.keyboard.insertText(' Soon')
  await note.becomes('Trip\n\nSee [[Map]]\n\n[[Packing]] Soon')
  await press(page, 'ControlOrMeta+z', 'ControlOrMeta+z')
  await note.becomes('Trip\n\nSee [[Map]]\n\nPack the tent.')
})
