/** Adding, filtering and counting tasks, the Done list, and repeating tasks in the calendar. */
import { expect, type Page } from '@playwright/test'
import { addDays, localTimeOf } from '../../src-shared/time/local-time.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { press, test } from './support/open-note.ts'

// A check gets its day in the device's zone.
const timezoneId = Intl.DateTimeFormat().resolvedOptions().timeZone
test.use({ timezoneId, viewport: { width: 1440, height: 900 } })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const sidebarRow = (page: Page, name: string) => page.locator(`.nav-item[title="${name}"]`)
const box = (page: Page, name: string) => page.getByRole('checkbox', { name, exact: true })
const day = (days: number) => addDays(localTimeOf(new Date()).date, days)

test('a task is added from anywhere, to today’s note or a chosen one', async ({ page, note }) => {
  await note.open('Inbox\n\n- [ ] Old\n')
  await press(page, 'ControlOrMeta+j')
  await page.keyboard.type('Call Mira today\n')
  await expect(sidebarRow(page, 'Tasks')).toHaveText('Tasks1')
  await sidebarRow(page, 'Tasks').click()
  await expect(page.locator('.tasks section').first()).toContainText(`TodayCall Mira${day(0)}`)

  await button(page, 'Add a task…').click()
  await page.keyboard.type('Pay in 3 days #home')
  await button(page, 'Add to: Today’s note').click()
  await page.keyboard.type('inb\n')
  await expect(button(page, 'Add to: Inbox')).toBeVisible()
  await expectAccessibleInBothThemes(page, 'dialog')
  await button(page, 'Add').click()
  const head = `Inbox\n\n- [ ] Old\n- [ ] Pay #home 📅 ${day(3)}\n`
  await note.becomes(head)

  await button(page, 'Add a task…').click()
  await page.keyboard.type('Ask May')
  await page.getByRole('checkbox', { name: /^Due: / }).uncheck()
  await button(page, 'Add').click()
  await note.becomes(`${head}- [ ] Ask May\n`)
})

test('the agenda is filtered, and Done lists a checked task until it is unchecked', async ({
  page,
  note,
}) => {
  const text = `Home\n\n- [ ] Sow #garden 📅 ${day(-1)}\n- [ ] Pay 📅 ${day(0)}\n- [ ] Mow #garden 📅 ${day(5)}\n- [x] Old\n- [x] Dig ✅ ${day(-2)}\n`
  await note.open(text)
  await expect(sidebarRow(page, 'Tasks')).toHaveText('Tasks2')
  await sidebarRow(page, 'Tasks').click()
  const words = page.locator('.task-text > span')
  await box(page, 'Pay').check()
  await expect(sidebarRow(page, 'Tasks')).toHaveText('Tasks1')
  await page.getByRole('combobox', { name: 'Tag' }).selectOption('garden')
  await expect(words).toHaveText(['Sow #garden', 'Mow #garden'])
  await page.getByLabel('Filter tasks').fill('mow')
  await expect(words).toHaveText(['Mow #garden'])
  await page.getByLabel('Filter tasks').fill('pay')
  await expect(page.locator('.tasks')).toHaveText('No open tasks match the filter.')
  await page.getByLabel('Filter tasks').fill('')
  await page.getByRole('combobox', { name: 'Tag' }).selectOption('')

  await button(page, 'Done').click()
  await expect(words).toHaveText(['Pay', 'Dig'])
  await expect(page.locator('.tasks h3').first()).toHaveText('Today')
  await expectAccessibleInBothThemes(page, '.tasks, .task-filters')
  await box(page, 'Pay').click()
  await note.becomes(text)
  await expect(words).toHaveText(['Dig'])
})

test('the calendar shows a repeating task on each of its days', async ({ page, note }) => {
  await page.clock.install({ time: '2027-05-14T12:00' })
  await note.open(
    'Home\n\n- [ ] Bins ⏰ 07:00 🔁 every 2 weeks 📅 2027-04-05\n- [ ] Sow 🔁 every month ⏳ 2027-05-20\n',
  )
  await sidebarRow(page, 'Calendar').click()
  const daysWith = (words: string) =>
    page
      .locator('[data-day]', { hasText: words })
      .evaluateAll((cells) => cells.map((cell) => cell.getAttribute('data-day')))
  await expect.poll(() => daysWith('Bins')).toEqual(['2027-05-03', '2027-05-17', '2027-05-31'])
  expect(await daysWith('Sow')).toEqual(['2027-05-20'])
  await page.locator('[data-day="2027-05-17"]').click()
  await expect(page.locator('.month-list .task')).toHaveText([/7:00.*BinsHome/])
  await expect(page.locator('.month-list input')).toHaveCount(0)
  await expectAccessibleInBothThemes(page, '.calendar')
})
