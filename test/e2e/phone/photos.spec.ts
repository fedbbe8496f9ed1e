import { expect } from '@playwright/test'
import { test } from './support/phone-fixture.ts'
import {
  adviceOf,
  expectArrivedOrNamed,
  holdBack,
  pick,
  takePhotos,
  whenHeld,
  whenLeft,
} from './support/photos.ts'

test('photos are called unsaved while they are added, and arrive once though the app is closed meanwhile [V57]', async ({
  host,
  phone,
}) => {
  test.slow()
  const id = await host.add({ body: 'Trip\n\nThe lake\n\nThe end' })
  const photos = takePhotos(3)
  await phone.pair()
  await phone.openNote('Trip')
  await phone.page.locator('.cm-line', { hasText: 'The lake' }).tap()
  await phone.page.keyboard.press('End')
  await holdBack(phone, 'IMG-2.png')
  await pick(phone, photos)
  await expect(phone.badge).toContainText('Not saved yet')
  await whenLeft(phone, 2)
  await whenHeld(phone)
  await expect(phone.text).toContainText('Adding 2 files…')
  await phone.text.press('ControlOrMeta+End')
  await phone.type(' of it')
  await expect.poll(() => host.text(id)).toContain('The end of it')
  await phone.showList()
  await expect(adviceOf(phone, 'Adding 2 files…')).toBeVisible()
  await expect(phone.row('Trip')).toContainText('Not saved yet')
  await expect(phone.syncLine).toContainText('1 note only on this phone')

  await phone.reopen()
  expect(await expectArrivedOrNamed(phone, host, id, photos)).toEqual([])
  expect(await host.text(id)).toMatch(
    /^Trip\n\nThe lake\n(!\[\]\(IMG-\d.*\)\n){3}\n+The end of it$/,
  )
})
