import { expect, type Page } from '@playwright/test'
import { backup, openSettings } from './settings-states.ts'
import { test } from './support/device-fixture.ts'
import { groupStatus, groups, threeMembers } from './support/group-statuses.ts'
import { addFiles } from './support/sample-files.ts'
import { manyNotebooks } from './support/sample-library.ts'

const sidebar = (page: Page) => page.getByRole('navigation', { name: 'Notes' })
const row = (page: Page, name: string | RegExp) => sidebar(page).getByRole('button', { name })

test('the status takes two lines, keeps them while edits sync, unfolds, and never hides trouble', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  await device.proxy.setStatus(groups.allHere)
  await page.goto(device.open)
  const panel = page.getByRole('region', { name: 'Your devices' })
  const lines = panel.getByRole('listitem')
  await expect(panel).toHaveText('All notes are on all 3 devices.Leader: Desktop')
  await expect(panel.getByText('Leader: Desktop')).toBeInViewport({ ratio: 1 })
  const box = await panel.boundingBox()
  expect(box?.height).toBeLessThan(3 * 18)
  await device.proxy.setStatus(groupStatus(threeMembers, { pending: 12 }))
  await expect(panel).toContainText('12 edits are saved on this device and syncing.')
  expect(await panel.boundingBox()).toEqual(box)

  await device.proxy.setStatus(groups.oneBehind)
  await expect(panel.getByRole('status')).toHaveText('ThinkPad is offline.')
  expect(await panel.boundingBox()).toEqual(box)
  await expect(page.getByText(/offline/i)).toHaveCount(1)
  await device.proxy.setStatus(groups.noMajority)
  await expect(panel.getByRole('status')).toHaveText('2 devices are offline.')
  await expect(panel.locator('.is-trouble')).toHaveCount(0)
  await expect(panel.getByText('Waiting for 1 device')).toBeInViewport({ ratio: 1 })
  await expect(lines).toHaveCount(0)

  await panel.getByRole('button', { name: 'Device list' }).press('Enter')
  await expect(lines).toHaveText([/3 edits not synced/, /Desktop.*Offline/, /ThinkPad.*Offline/])
  await expect(panel).toContainText('Desktop and ThinkPad are offline. 3 edits are saved here.')
  await device.proxy.setStatus(groups.longApart)
  await expect(panel.locator('.is-trouble').getByRole('status')).toHaveText(
    'Some edits have been only on this device for 4 days.',
  )
  await device.proxy.setStatus(groups.allHere)
  await page.reload()
  await expect(lines).toHaveCount(3)
  await panel.getByRole('button', { name: 'Device list' }).click()
  await expect(lines).toHaveCount(0)

  await page.setViewportSize({ width: 900, height: 700 })
  const belowList = page.getByRole('button', { name: /only on this device/ })
  await device.proxy.setStatus(groups.longApart)
  await expect(belowList).toBeInViewport({ ratio: 1 })
  await device.proxy.setStatus(groups.noMajority)
  await expect(belowList).toHaveCount(0)
})

test('the sidebar scrolls as one column, sections stay collapsed, and one row is highlighted', async ({
  page,
  device,
}) => {
  await device.addAll(manyNotebooks)
  await page.goto(device.open)
  await expect(row(page, /^Project/).nth(12)).toBeInViewport()
  await row(page, /^topic/)
    .last()
    .focus()
  await expect(row(page, /^All notes/)).not.toBeInViewport()
  await expect(row(page, 'Tags')).toBeInViewport()
  const scrolling = await sidebar(page).evaluate((nav) =>
    [nav, ...nav.querySelectorAll('*')]
      .filter(({ scrollTop }) => scrollTop > 0)
      .map(({ tagName }) => tagName),
  )
  expect(scrolling).toEqual(['NAV'])
  await row(page, 'Notebooks').click()
  await page.reload()
  await expect(row(page, /^topic/).nth(12)).toBeInViewport()
  await expect(row(page, /^Project/)).toHaveCount(0)
  await row(page, 'Tags').press('ArrowUp')
  await page.keyboard.press('ArrowRight')
  await expect(row(page, /^Project/)).toHaveCount(40)

  const current = sidebar(page).locator('[aria-current]')
  for (const name of [/^Tasks/, /^Pinned/, /^Tasks/, /^Graph/, /^All notes/, /^Attachments/]) {
    await row(page, name).click()
    await expect(current).toHaveText([name])
  }
  await page.reload()
  await expect(page.getByText('No attachments yet')).toBeVisible()
  await expect(current).toHaveText(['Attachments'])
  await page.getByRole('button', { name: 'Show the list' }).click()
  await page.getByRole('option').first().click()
  await expect(current).toHaveText([/^All notes/])
})

test('entries are hidden and brought back, and notebooks and tags are pinned through a rename and a restart', async ({
  page,
  device,
}) => {
  const choose = async (name: string | RegExp, item: string): Promise<void> => {
    await row(page, name).last().click({ button: 'right' })
    await page.getByRole('menuitem', { name: item }).click()
  }
  const pinned = page.locator('.nav-section', { hasText: 'Pinned notebooks' }).locator('.nav-item')
  await device.addAll([
    { body: 'Offer', notebook: 'Work/Clients', tags: ['soon'] },
    { body: 'Soup', notebook: 'Kitchen' },
  ])
  await page.goto(device.open)
  await choose('Graph', 'Hide from the sidebar')
  await choose('Trash', 'Hide from the sidebar')
  await choose(/^soon/, 'Pin this tag')
  await row(page, /^Work/).press('ArrowRight')
  await choose(/^Clients/, 'Pin this notebook')
  await choose(/^Work/, 'Rename this notebook…')
  await page.getByRole('dialog').getByRole('textbox').fill('Job')
  await page.keyboard.press('Enter')
  await expect(pinned.last()).toHaveAttribute('title', 'Job/Clients')

  await page.reload()
  await expect(pinned).toHaveText(['soon1', 'Clients1'])
  await expect(row(page, /^(Graph|Trash)/)).toHaveCount(0)
  await page.getByRole('option', { name: /Soup/ }).dragTo(pinned.first())
  await expect(pinned.first()).toHaveText('soon2')
  await pinned.last().click()
  await expect(page.getByRole('option')).toHaveText([/Offer/])
  await expect(sidebar(page).locator('[aria-current]')).toHaveCount(1)
  await expect(pinned.last()).toHaveAttribute('aria-current', 'page')
  await choose(/^soon/, 'Unpin this tag')
  await expect(pinned).toHaveText(['Clients1'])

  await choose(/^Notebooks/, 'Customize the sidebar…')
  await page.getByRole('checkbox', { name: 'Graph', checked: false }).click()
  await page.keyboard.press('Escape')
  await expect(row(page, /^(Graph|Trash)/)).toHaveText(['Graph'])
})

test('the foot has Settings and Commands, and backups only while they need attention', async ({
  page,
  device,
}) => {
  await device.proxy.setStatus({ backup: { ...backup, isOverdue: true } })
  await page.goto(device.open)
  await expect(page.getByRole('button', { name: 'Import notes' })).toBeVisible()
  await expect(page.locator('.sidebar-foot button')).toHaveCount(2)
  const line = page.locator('.backup-line')
  await expect(line).toHaveText('Backup is overdue')
  await device.proxy.setStatus({ backup: { ...backup, error: 'No disk.', isRunning: true } })
  await expect(line).toHaveText('The last backup failed')
  await line.click()
  await expect(page.getByRole('tab', { name: 'Backups', selected: true })).toBeVisible()
  await device.proxy.setStatus({ backup })
  await expect(line).toHaveCount(0)
})

test('an attachment shows its picture and its notes, and is deleted for good only after a question', async ({
  page,
  device,
}) => {
  await addFiles(device)
  await page.goto(device.open)
  await row(page, 'Attachments').click()
  const tile = (name: string) => page.locator('.file-tile', { hasText: name })
  await expect(tile('coast.svg').locator('img')).toHaveJSProperty('naturalWidth', 900)
  await page.getByRole('button', { name: 'Open coast.svg' }).click()
  await expect(page.getByRole('dialog').getByRole('button')).toContainText(['Copy', 'Save…'])
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Replace…' })).toBeVisible()
  await page.keyboard.press('Escape')

  await page.getByLabel('Filter by file or note name').fill('coast')
  await tile('coast.svg').getByRole('button', { name: 'and 1 more' }).click()
  await page.getByRole('menuitem').click()
  await expect(page.locator('.cm-content')).toBeVisible()
  await page.keyboard.press('Alt+ArrowLeft')
  await expect(page.locator('.file-tile')).toHaveText([/coast\.svg/])
  await page.getByLabel('Filter by file or note name').clear()

  await expect(tile('receipt.pdf')).toContainText('Not used in any note')
  await device.add({ body: 'Taxes\n\n![](receipt.pdf)' })
  await expect(tile('receipt.pdf')).toContainText('Taxes')
  await tile('receipt.pdf').getByRole('button', { name: 'Delete' }).click()
  await page.getByRole('button', { name: 'Deleted' }).click()
  await tile('receipt.pdf').getByRole('button', { name: 'Delete permanently…' }).click()
  await expect(page.getByRole('dialog')).toContainText('is used in 1 note')
  await page.getByRole('dialog').getByRole('button', { name: 'Delete permanently' }).click()
  await expect(page.getByText('No deleted files')).toBeVisible()
  await page.getByLabel('Filter by file or note name').fill('coast')
  await expect(page.getByText('No matching files')).toBeVisible()
})

test('line width and accent color apply at once and are remembered', async ({ page, device }) => {
  await device.add({ body: 'hello\n\nworld' })
  await page.setViewportSize({ width: 1800, height: 800 })
  await page.goto(device.open)
  const line = page.locator('.cm-line').last()
  const width = () => line.evaluate(({ clientWidth }) => clientWidth)
  let before = 0
  await line.waitFor()
  await openSettings(page, 'appearance')
  for (const name of ['Narrow', 'Medium', 'Wide', 'Full width']) {
    await page.getByRole('radio', { name }).check()
    await expect.poll(width).toBeGreaterThan(before)
    before = await width()
  }
  await page.getByRole('radio', { name: 'Blue' }).check()
  await page.reload()
  await expect(page.locator('.cm-content')).toHaveCSS('--accent', '#265fae')
  await expect.poll(width).toBe(before)
})
