/** Chips, the picker, dates in words and the agenda, on a Friday evening west of UTC. */
import { expect, type Page } from '@playwright/test'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { expectAccessible, press, runCommand, test } from './support/open-note.ts'

test.use({ timezoneId: 'America/Los_Angeles', viewport: { width: 1440, height: 1000 } })
test.beforeEach(({ page }) => page.clock.install({ time: '2027-05-14T20:00-07:00' }))

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const pickerOf = (page: Page) => page.getByRole('dialog', { name: /date$/i })
const dayOf = (page: Page, date: string) => page.locator(`[data-day="${date}"]`)

test('a chip turns overdue at midnight, and its picker changes its line while the note changes', async ({
  page,
  note,
}) => {
  const rest = '\n- [ ] Sow ⏳ 2027-06-01 due: 2027-02-30\n\n```\n- [ ] Code due: 2027-05-01\n```\n'
  await note.open(`Home\n\n- [ ] Call due: 2027-05-14${rest}`)
  const chips = page.locator('.task-chip')
  const picker = pickerOf(page)
  await expect(chips).toHaveText(['Today', /^Tue,? 1 Jun$/])
  await page.clock.setSystemTime('2027-05-15T00:00-07:00')
  await page.clock.fastForward(20_000)
  await expect(chips.first()).toHaveText(/^Overdue, Fri,? 14 May$/)

  await chips.first().click()
  await dayOf(page, '2027-05-20').click()
  await picker.getByLabel('Time', { exact: true }).fill('00:30')
  await picker.getByLabel('Repeat').selectOption('Custom…')
  await picker.getByLabel('Rule').fill('every full moon')
  await expect(button(page, 'Save')).toBeDisabled()
  await picker.getByLabel('Rule').fill('every 3 days')
  await expect(picker).toContainText(/Next: Sunday,? 23 May 2027/)
  await expectAccessibleInBothThemes(page, '.popup, .cm-content')
  await note.insertElsewhere('Call', 'Ask\n- [ ] ')
  await note.insertElsewhere(' due', ' Mira')
  await expect(page.locator('.cm-content')).toContainText('Call Mira')
  await button(page, 'Save').click()
  const head = 'Home\n\n- [ ] Ask\n- [ ] Call Mira'
  await note.becomes(`${head} 🔁 every 3 days due: 2027-05-20 00:30${rest}`)
  await press(page, 'ControlOrMeta+z')
  await note.becomes(`${head} due: 2027-05-14${rest}`)

  await chips.last().click()
  await dayOf(page, '2027-06-09').dblclick()
  await chips.first().click()
  await button(page, 'Remove').click()
  await note.becomes(head + rest.replace('06-01', '06-09'))
  await chips.click()
  await picker.waitFor()
  await page.mouse.click(1400, 900)
  await expect(picker).toHaveCount(0)
})

test('dates are typed in words and picked by keys, and other typing goes on as ever', async ({
  page,
  note,
}) => {
  await note.open('Home\n\n- [ ] Call')
  await press(page, 'ControlOrMeta+End')
  await page.keyboard.type(' due: tomorrow 3pm\n\nPay due: 2027-06-01\nAsk due: to\nMow')
  const head =
    'Home\n\n- [ ] Call due: 2027-05-15 15:00\n- [ ] Pay due: 2027-06-01\n- [ ] Ask due: to\n'
  await note.becomes(`${head}- [ ] Mow`)

  await press(page, 'ArrowUp', 'ArrowUp', 'End', 'ArrowLeft', 'Backspace', '1', 'End')
  await page.keyboard.type(' 09:30 cash')
  await note.becomes(`${head.replace('06-01', '06-11 09:30 cash')}- [ ] Mow`)
  await press(page, 'ControlOrMeta+End')

  await runCommand(page, 'due')
  await page.keyboard.type('soon\n')
  await expect(pickerOf(page)).toContainText('This isn’t understood as a date.')
  await press(page, 'Shift+Tab')
  await expect(button(page, 'Save')).toBeFocused()
  await press(page, 'Escape')
  await runCommand(page, 'remind')
  await page.keyboard.type('next friday 9am')
  await press(page, 'ArrowDown', 'ArrowRight', 'Enter')
  await page.keyboard.type('\n\n/due\nsunday\nRest')
  await expect.poll(note.text).toMatch(/Mow ⏰ 09:00 📅 2027-05-22\n+- \[ \] Rest 📅 2027-05-16$/)
})

test('words that were finished while their reader was loading are offered as a date', async ({
  page,
  note,
}) => {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(/date-words/, (route) => released.then(() => route.continue()))
  await note.open('Home\n\n- [ ] Call due: monday a')
  await press(page, 'ControlOrMeta+End')
  // The first query is for words that are no date yet.
  const requested = page.waitForRequest(/date-words/)
  await page.keyboard.type('t')
  await requested
  await page.keyboard.type(' 14:30')
  release()
  await expect(page.locator('.cm-completionLabel')).toHaveText([/^Mon,? 17 May 14:30$/])
  await press(page, 'Enter')
  await note.becomes('Home\n\n- [ ] Call due: 2027-05-17 14:30')
})

test('a full-width colon offers dates too, and stays unless one is taken', async ({
  page,
  note,
}) => {
  await note.open('家\n\n- [ ] 交房租')
  await press(page, 'ControlOrMeta+End')
  await page.keyboard.type(' due：')
  await expect(page.getByRole('option', { name: /^Tomorrow/ })).toBeVisible()
  await page.keyboard.type('\n买菜 due：tomorrow\n')
  await note.becomes('家\n\n- [ ] 交房租 due：\n- [ ] 买菜 due:2027-05-15')
})

test('the agenda draws formulas, postpones and repeats, the calendar moves a task, and each is undone', async ({
  page,
  note,
}) => {
  const text = `Home

- [ ] Prove **that** $x^2$ costs $5
- [/] Paint 📅 2027-05-01
- [ ] Call due: 2027-05-14 21:00
- [ ] Pills 🔁 every day 📅 2027-05-14
- [ ] Howl 🔁 every full moon 📅 2027-05-21
- [ ] Move 📅 2027-05-22
- [-] Dropped 📅 2027-05-14`
  const row = (words: string) => page.locator('.task', { hasText: words })
  const undo = async (): Promise<void> => {
    await button(page, 'Undo').click()
    await note.becomes(text)
  }
  await note.open(text)
  await runCommand(page, 'Show tasks')
  await expect(page.locator('.tasks section')).toHaveText([
    /^OverduePaint.*In progress/,
    /^TodayCall.*Pills.*Every day/,
    /^Next 7 daysHowl.*Won’t repeat/,
    /^LaterMove/,
    /^No dateProve that .* costs \$5/,
  ])
  await expect(page.getByRole('checkbox', { checked: false })).toHaveCount(6)
  await expect(row('Prove').locator('math')).toHaveCount(1)
  await expectAccessible(page)

  await button(page, 'Remind me later').click()
  await page.getByRole('menuitem', { name: 'An hour later' }).click()
  await expect(row('Call')).toContainText('Today 22:00')
  await expect(row('Call').getByRole('checkbox')).not.toBeChecked()
  await undo()

  await row('Pills').getByRole('checkbox').check()
  await expect(row('Pills').locator('time')).toHaveText(['Today', 'Tomorrow'])
  await expect(row('Pills').getByRole('checkbox', { checked: true })).toHaveCount(1)
  await undo()
  await expect(row('Pills').locator('time')).toHaveText(['Today'])
  await expect(row('Pills').getByRole('checkbox')).not.toBeChecked()

  await row('Prove').getByRole('button', { name: 'Set due date' }).press('Enter')
  await page.keyboard.type('tomorrow\n')
  await expect(row('Prove')).toContainText('Tomorrow')
  await expect(row('Prove').getByRole('checkbox')).toBeFocused()
  await undo()

  await runCommand(page, 'Show calendar')
  await dayOf(page, '2027-05-01').getByText('Paint').dragTo(dayOf(page, '2027-05-18'))
  await expect(dayOf(page, '2027-05-18')).toContainText('Paint')
  await note.becomes(text.replace('05-01', '05-18'))
  await undo()
  await row('Call').dragTo(dayOf(page, '2027-05-19'))
  await expect(dayOf(page, '2027-05-19')).toContainText('21:00 Call')
  await row('Pills').getByRole('button', { name: 'Today' }).press('Enter')
  await press(page, 'ArrowDown', 'ArrowDown', 'Enter')
  await expect(pickerOf(page)).toHaveCount(0)
  await expect(dayOf(page, '2027-05-21')).toContainText('Pills')
})

test('a scheduled day takes a time and places its task, unless that has a due date', async ({
  page,
  note,
}) => {
  const rest = '\n- [ ] Rent ⏳ 2027-06-01 📅 2027-06-05'
  await note.open(`Home\n\n- [ ] Sow ⏳ 2027-05-14${rest}`)
  for (const index of [0, 1]) {
    await page.locator('.task-chip[data-field="scheduled"]').nth(index).click()
    await pickerOf(page).getByLabel('Date in words').fill('tomorrow 3pm')
    await press(page, 'Enter')
  }
  await expect(pickerOf(page)).toContainText('This date can’t have a time.')
  await press(page, 'Escape')
  await note.becomes(`Home\n\n- [ ] Sow ⏰ 15:00 ⏳ 2027-05-15${rest}`)
  await runCommand(page, 'Show tasks')
  await expect(page.locator('.tasks section')).toHaveText([/^Next 7 daysSow/, /^LaterRent/])
  await runCommand(page, 'Show calendar')
  await dayOf(page, '2027-05-15').getByText('Sow').dragTo(dayOf(page, '2027-05-18'))
  await note.becomes(`Home\n\n- [ ] Sow ⏰ 15:00 ⏳ 2027-05-18${rest}`)
})

test.describe('with a clock of twelve hours', () => {
  test.use({ locale: 'en-US' })

  test('both hours are offered, and every spelling is drawn alike until the cursor reaches it', async ({
    page,
    note,
  }) => {
    const tasks = [
      '- [x] Pay [scheduled:: 2027-05-12] 📅 2027-05-13 ✅ 2027-05-14',
      '- [ ] **Sow (due:: 2027-05-21)** `🛫 2027-05-20`',
    ].join('\n')
    const head = `Home\n\n~~~tasks\nsort by description\n~~~\n\n${tasks}\n- [ ] Write`
    const labels = ['Wed, May 12', 'Thu, May 13', 'Today', 'Fri, May 21']
    const chips = page.locator('.cm-line > .task-chip, .cm-line .md-strong .task-chip')
    await note.open(head)
    await expect(page.locator('.list-task .task-chip')).toHaveText(labels)
    await expect(chips).toHaveText(labels)
    await expect(page.locator('.md-struck')).toHaveText(['Pay'])
    await expectAccessible(page)

    await press(page, 'ControlOrMeta+End')
    await page.keyboard.type(' due: monday at 2:30')
    await expect(page.locator('.cm-completionLabel')).toHaveText([
      /^Mon, May 17 2:30\sPM$/,
      /^Mon, May 17 2:30\sAM$/,
    ])
    await press(page, 'Enter', 'ArrowUp', 'ArrowUp', 'End')
    await expect(chips).toHaveText([
      '[scheduled:: 2027-05-12]',
      '📅 2027-05-13',
      '✅ 2027-05-14',
      'Fri, May 21',
      /^Mon, May 17 2:30\sPM$/,
    ])
    await note.becomes(`${head} due: 2027-05-17 14:30`)

    await chips.last().click()
    await pickerOf(page).getByLabel('Date in words').fill('every tuesday at 6')
    await page.getByRole('button', { name: /^Or Tue, May 18 6:00\sAM$/ }).click()
    await press(page, 'Enter')
    await note.becomes(`${head} 🔁 every Tuesday due: 2027-05-18 06:00`)
    await runCommand(page, 'Toggle reading view')
    await expect(chips).toHaveText([...labels, 'Every Tuesday', /^Tue, May 18 6:00\sAM$/])
  })
})
