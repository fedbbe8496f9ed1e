import { expect, type Page } from '@playwright/test'
import { type Group, leaderOf, startGroup } from '../support/headless-device.ts'
import { test } from './support/page-errors.ts'

/** The badge, the list and the sidebar while real devices are killed and come back. */

test.describe.configure({ timeout: 120_000 })

let group: Group
test.afterEach(() => group?.close())

const onAll = /on (both|all 3) devices/i
/** Below the second that a connected device is given. */
const delayMsMax = 800

const places = (page: Page) => [
  page.locator('.note-actions').getByRole('status'),
  page.getByRole('option', { name: /Diary/ }),
  page.locator('.group-sentence'),
]

/** Types for three seconds. Returns, for each place, how many ms after the first key it last claimed all devices. */
async function lastClaims(page: Page): Promise<number[]> {
  const elements = await Promise.all(places(page).map((place) => place.elementHandle()))
  const claims = await page.evaluateHandle(
    ({ elements, onAll }) => {
      let start = Number.POSITIVE_INFINITY
      addEventListener('keydown', () => (start = performance.now()), { once: true, capture: true })
      const last = elements.map(() => 0)
      setInterval(() => {
        for (const [at, element] of elements.entries())
          if (onAll.test(element.textContent))
            last[at] = Math.max(0, Math.round(performance.now() - start))
      }, 10)
      return last
    },
    { elements, onAll },
  )
  await page.keyboard.type(' word'.repeat(10), { delay: 60 })
  return claims.jsonValue()
}

for (const [size, writerRole, killedRole] of [
  [2, 'leader', 'follower'],
  [2, 'follower', 'leader'],
  [3, 'leader', 'follower'],
  [3, 'follower', 'follower'],
  [3, 'follower', 'leader'],
] as const) {
  test(`of ${size} devices, a ${writerRole} stops counting a killed ${killedRole} at once`, async ({
    page,
  }) => {
    group = await startGroup(['Laptop', 'Desktop', 'NAS'].slice(0, size))
    const leader = await leaderOf(group.devices)
    const followers = group.devices.filter((each) => each !== leader)
    const writer = writerRole === 'leader' ? leader : followers[0]
    const killed = killedRole === 'leader' ? leader : followers.at(-1)
    for (const body of ['Recipes', 'Diary\n\nToday'])
      await writer.call('POST', '/v1/notes', { body })
    await page.goto(`${writer.ready.api}/#token=${writer.apiFile().token}`)
    await page.getByRole('option', { name: /Diary/ }).click()
    await page.locator('.cm-content').focus()
    await page.keyboard.press('ControlOrMeta+End')
    const expectOnAll = async () => {
      for (const place of places(page))
        await expect(place).toContainText(onAll, { timeout: 30_000 })
    }
    await expectOnAll()

    await page.keyboard.type(' we write', { delay: 60 })
    await killed.end('SIGKILL')
    const whileTyping = await lastClaims(page)
    await expect(page.getByRole('option', { name: /Recipes/ })).toContainText(onAll)
    await killed.start()
    await expectOnAll()

    await killed.end('SIGKILL')
    await expect(page.locator('.group-sentence')).toContainText('is offline', { timeout: 30_000 })
    await expect(places(page)[0]).toContainText(onAll)
    const knownOff = await lastClaims(page)
    const claims = [...whileTyping, ...knownOff]
    expect(Math.max(...claims), claims.join()).toBeLessThan(delayMsMax)
  })
}
