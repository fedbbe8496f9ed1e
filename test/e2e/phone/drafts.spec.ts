import { expect } from '@playwright/test'
import { fields } from '../fields/fields.ts'
import { acceptOffers, addCases, expectSaved, notesOf, typeWords } from '../fields/typing-run.ts'
import { test } from './support/phone-fixture.ts'

test('offline, Back saves every field, and an app that was ended offers its draft', async ({
  host,
  phone,
}) => {
  const notes = notesOf(host)
  const cases = await addCases(
    notes,
    fields.filter(({ isText }) => !isText),
  )
  const attic = await host.add({ title: 'Attic', body: 'Tiles' })
  await phone.pair()
  await expect(phone.row('Attic')).toBeVisible()
  await phone.goOffline()
  // The list draws only the rows near the screen, and the seed decides their order.
  await phone.page.setViewportSize({ ...phone.page.viewportSize(), height: 1_400 })
  for (const each of cases) {
    await phone.row(`My ${each.field.name}`).click()
    await typeWords(phone.page, each)
    await expect(phone.badge).toHaveText('Editing')
    await phone.page.goBack()
    await phone.showList()
  }

  for (const label of ['Editing', 'Not saved yet']) await expect(phone.row(label)).toHaveCount(0)
  await phone.row('Attic').click()
  await phone.page.getByRole('button', { name: 'Tag', exact: true }).click()
  await phone.freezeWorker()
  await phone.type('urgent')
  await phone.reopen()
  await expect(phone.page.getByText('Unsaved draft: “urgent”')).toBeVisible()
  // From now on, only the worker has it.
  await phone.page.evaluate(() => localStorage.removeItem('quire.drafts.1.phone'))
  await phone.restart()
  await acceptOffers(phone.page, [{ words: 'urgent' }])
  await phone.goOnline()
  await expectSaved(notes, cases)
  await expect.poll(async () => (await host.note(attic))?.tags).toEqual(['urgent'])
})
