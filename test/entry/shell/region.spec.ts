/** The system's formats in the real app, whose display language is another. */
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import { type } from './support/page.ts'
import { Shell } from './support/shell.ts'

const american = { LANG: 'en_US.UTF-8', LANGUAGE: 'en_US' }
const cases = [
  { env: { ...american, LC_TIME: 'de_DE.UTF-8' }, day: '06-03', weekStart: '2026-12-28' },
  { env: { ...american, LC_TIME: 'en_FR.UTF-8' }, day: '06-03', weekStart: '2026-12-28' },
  { env: { ...american, LC_ALL: 'POSIX' }, day: '03-06', weekStart: '2026-12-27' },
]

for (const { env, day, weekStart } of cases) {
  test(`with ${Object.values(env).at(-1)}, 3/6 is ${day} and a week starts on ${weekStart}`, async ({
    machine,
  }) => {
    const shell = Shell.start(machine, [], { env })
    const page = await shell.opened()
    expect(await page.evaluate(() => navigator.language)).toBe('en-US')
    await type(page, 'Plans\n- [ ] Mow due: 3/6')
    await page.locator('.cm-tooltip-autocomplete').getByRole('option').first().click()
    await expect.poll(() => shell.app.texts()).toEqual([expect.stringContaining(`-${day}`)])
    const api = await shell.app.api()
    const week = await api.call('POST /v1/daily', {}, { date: '2027-01-01', period: 'week' })
    expect(week.date).toBe(weekStart)
  })
}
