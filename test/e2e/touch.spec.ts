import { expect } from '@playwright/test'
import { openSettings } from './settings-states.ts'
import { command, devices, reveal } from './state-actions.ts'
import { test } from './support/device-fixture.ts'
import { groups } from './support/group-statuses.ts'
import { addFiles } from './support/sample-files.ts'
import { addTextConflict } from './support/sample-history.ts'
import { expectLargeTargets } from './support/touch-targets.ts'

test.use({ hasTouch: true, viewport: { width: 420, height: 800 } })

test('on a touch screen, rows, buttons, menus, tabs and chips take touches across 44 px', async ({
  page,
  device,
}) => {
  page.setDefaultTimeout(60_000)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await addFiles(device)
  const body =
    '---\nwith: [Mira, Jo]\nday: 2026-05-01\npaid: true\n---\nTrip\n\n- [ ] Book the ferry\n'
  await device.add({ body, title: 'Island', notebook: 'Travel/North', tags: ['sea', 'summer'] })
  await device.proxy.setStatus(groups.oneBehind)
  await page.goto(device.open)
  await page.getByLabel('Search all notes').fill('island')
  await page.locator('mark').first().waitFor()
  await expectLargeTargets(page, 'list')
  await page
    .getByRole('option', { name: /ferry|Trip/ })
    .first()
    .tap()
  await page.locator('.property-chip').first().waitFor()
  await expectLargeTargets(page, 'note')
  await page.locator('.note-actions [aria-haspopup=menu]').last().tap()
  await page.getByRole('menuitem').first().waitFor()
  await expectLargeTargets(page, 'menu')
  await page.keyboard.press('Escape')
  await page.locator('.cm-content').press('ControlOrMeta+f')
  await page.locator('.find-field').first().waitFor()
  await expectLargeTargets(page, 'find')
  await page.keyboard.press('Escape')
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('option').first().waitFor()
  await expectLargeTargets(page, 'palette')
  await page.keyboard.press('Escape')
  await command(page, 'version history')
  await page.getByRole('listbox', { name: 'Versions' }).getByRole('option').first().waitFor()
  await expectLargeTargets(page, 'history')
  await page.keyboard.press('Escape')
  await command(page, 'new tab')
  await page
    .getByRole('dialog')
    .getByRole('option', { name: /^New note/ })
    .tap()
  await command(page, 'show tasks')
  await page.getByText('Book the ferry').last().waitFor()
  await expectLargeTargets(page, 'tasks')
  await command(page, 'show attachments')
  await button('Open coast.svg').waitFor()
  await expectLargeTargets(page, 'attachments')
  for (const name of ['appearance', 'editor', 'backups'] as const) {
    await openSettings(page, name)
    await expectLargeTargets(page, name)
    await page.keyboard.press('Escape')
  }
  await reveal(page, 'sidebar')
  await expectLargeTargets(page, 'sidebar')
  await page.setViewportSize({ width: 1280, height: 800 })
  await button('Show the list').tap()
  await page
    .getByRole('option', { name: /ferry|Trip/ })
    .first()
    .tap()
  await page.locator('.property-chip').first().waitFor()
  await expectLargeTargets(page, 'wide')
  await devices(page)
  await page.locator('.member-card').first().waitFor()
  await expectLargeTargets(page, 'devices')
})

test('on a touch screen, the buttons of conflicts take touches across 44 px', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  await addTextConflict(device)
  await page.goto(device.open)
  await page.getByRole('option').first().tap()
  await page.getByRole('button', { name: 'Review conflict 2' }).waitFor()
  await expectLargeTargets(page, 'conflicts')
})

test('by touch: the sidebar scrolls as a whole, a list has a menu, taps select, and trashing returns to the list', async ({
  page,
  device,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
  const row = (name: string) => page.getByRole('option', { name: new RegExp(name) })
  const tags = [...'abcdefgh']
  await device.addAll(
    ['one', 'two', 'three', 'four'].map((body, age) => ({ body, age, tags, notebook: 'Work' })),
  )
  await page.goto(device.open)
  await row('one').waitFor()
  await reveal(page, 'sidebar')
  const hidden = await page
    .locator('.nav-rows')
    .last()
    .evaluate((rows) => rows.scrollHeight - rows.clientHeight)
  expect(hidden).toBe(0)
  await button(/^Work/).tap()
  await button('List actions').tap()
  await expect(page.getByRole('menuitem', { name: 'Rename this notebook…' })).toBeVisible()
  await page.getByRole('menuitem', { name: 'Select notes' }).tap()
  for (const name of ['two', 'three', 'four', 'two']) await row(name).tap()
  await expect(page.getByRole('option', { selected: true })).toHaveText([/three/, /four/])
  await page.locator('.selection-bar').getByRole('button', { name: /trash/i }).tap()
  await expect(page.getByRole('option')).toHaveText([/one/, /two/])
  await row('one').tap()
  await expect(page.locator('.cm-content')).toBeVisible()
  await command(page, 'move to trash')
  await expect(page.getByRole('option')).toHaveText([/two/])
  await expect(page.locator('.cm-content')).toBeHidden()
})
