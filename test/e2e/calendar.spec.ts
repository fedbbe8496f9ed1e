/** The calendar of daily notes and tasks, and the calendar layout, west of UTC. */
import { expect, type Page } from '@playwright/test'
import { expectAccessible, press, test } from './support/open-note.ts'

test.use({ timezoneId: 'America/Los_Angeles', viewport: { width: 1440, height: 1000 } })

const dayOf = (page: Page, date: string) => page.locator(`[data-day="${date}"]`)
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

test.beforeEach(({ page }) => page.clock.setSystemTime('2027-05-14T20:00-07:00'))

test('the calendar marks notes and tasks, checks and postpones a task, and creates tomorrow’s note', async ({
  page,
  device,
  note,
}) => {
  const [, , home] = await device.addAll([
    { title: 'Daily', notebook: 'Templates', body: 'Plans for {{date:dddd}}\n' },
    { title: '2027-05-03', body: 'Walked by the river.' },
    { title: 'Home', body: '- [ ] Pay 📅 2027-05-14\n- [ ] Call due: 2027-05-14 09:30\n' },
  ])
  await note.open('Inbox')
  const calendar = page.getByRole('navigation').getByRole('button', { name: 'Calendar' })
  await calendar.click()
  await expect(dayOf(page, '2027-05-03')).toHaveAccessibleName(/3 May 2027, Daily note$/)
  await expect(dayOf(page, '2027-05-14')).toHaveAccessibleName(/14 May 2027, 2 open tasks$/)
  await expect(dayOf(page, '2027-05-14')).toHaveAttribute('aria-current', 'date')
  await expect(dayOf(page, '2027-05-14').locator('.month-entry')).toHaveText(['09:30 Call', 'Pay'])
  await expectAccessible(page)

  await page.getByRole('checkbox', { name: 'Pay' }).check()
  await button(page, 'Remind me later').click()
  await page.getByRole('menuitem', { name: 'The next day' }).click()
  await expect(dayOf(page, '2027-05-15')).toContainText('09:30 Call')
  expect(await device.text(home)).toBe(
    '- [x] Pay 📅 2027-05-14\n- [ ] Call due: 2027-05-15 09:30\n',
  )

  await dayOf(page, '2027-05-14').click()
  await press(page, 'PageDown')
  await expect(dayOf(page, '2027-06-14')).toBeFocused()
  await press(page, 'PageUp', 'ArrowRight', 'Enter')
  await expect(page.locator('.cm-content')).toContainText('Plans for Saturday')
  await calendar.click()
  await expect(dayOf(page, '2027-05-15')).toHaveAccessibleName(/Daily note, 1 open task$/)
  await dayOf(page, '2027-05-03').getByRole('button', { name: 'Open daily note' }).click()
  await expect(page.locator('.cm-content')).toContainText('Walked by the river.')
})

test('a card in a calendar view is moved by pointer, key and menu, and a new note gets its day', async ({
  page,
  device,
  note,
}) => {
  const tripOn = (start: string, end: string) => `---\nstart: ${start} 09:30\nend: ${end}\n---\n`
  const [trip, idea] = await device.addAll([
    { title: 'Trip', body: tripOn('2027-05-03', '2027-05-05') },
    { title: 'Idea', body: '---\nstart:\n---\n' },
  ])
  const view = '  - type: calendar\n    startDate: note.start\n    endDate: note.end'
  await note.open(
    `Plan\n\n\`\`\`base\nfilters: file.hasProperty("start")\nviews:\n${view}\n\`\`\`\n`,
  )
  const card = page.locator('.month-day .card', { hasText: 'Trip' })
  await expect(dayOf(page, '2027-05-03')).toContainText('Trip')
  await expectAccessible(page)
  await card.dragTo(dayOf(page, '2027-05-12'))
  await expect.poll(() => device.text(trip)).toBe(tripOn('2027-05-12', '2027-05-14'))
  await expect(page.locator('.notice')).toContainText('Moved “Trip” to 12 May 2027.')
  await button(page, 'Undo').click()
  await expect.poll(() => device.text(trip)).toBe(tripOn('2027-05-03', '2027-05-05'))

  await expect(dayOf(page, '2027-05-03')).toContainText('Trip')
  await dayOf(page, '2027-05-03').locator('.month-number').click()
  await page.getByRole('article', { name: 'Trip' }).focus()
  await press(page, 'Shift+ArrowUp', 'Shift+ArrowUp', 'Shift+ArrowRight')
  await expect.poll(() => device.text(trip)).toBe(tripOn('2027-04-20', '2027-04-22'))
  await expect(dayOf(page, '2027-04-20')).toContainText('Trip')

  await page.getByText('No date').click()
  await page.getByRole('article', { name: 'Idea' }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Move to a day…' }).click()
  await page.getByRole('textbox', { name: 'Date' }).fill('2028-02-29')
  await press(page, 'Enter')
  await expect.poll(() => device.text(idea)).toBe('---\nstart: 2028-02-29\n---\n')

  await dayOf(page, '2028-02-10').dblclick()
  await page.keyboard.type('Dentist\n')
  await expect
    .poll(async () => {
      const id = new URL(page.url()).hash.replace('#note=', '')
      return id === '' ? null : device.text(id)
    })
    .toBe('---\nstart: 2028-02-10\n---\nDentist')
})
