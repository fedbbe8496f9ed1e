import { type BrowserContext, expect, type Page } from '@playwright/test'
import { noteAction } from './state-actions.ts'
import { chooseOnCard } from './support/device-cards.ts'
import { test } from './support/page-errors.ts'
import { type Device, Devices } from './support/real-members.ts'

/** Everyday tasks in a group of real devices, each a separate process with a page in Chromium. */

test.describe.configure({ mode: 'serial' })

const devices = new Devices()
let laptop: Device
let desktop: Device
let nas: Device
let pages: Map<Device, Page>
let context: BrowserContext
const complaints: string[] = []

const text = (page: Page) => page.locator('.cm-content')
const pageOf = (device: Device): Page => {
  const page = pages.get(device)
  if (page === undefined) throw new Error(`${device.name} has no page`)
  return page
}

test.beforeAll(async ({ browser }) => {
  ;[laptop, desktop, nas] = await Promise.all([
    devices.start('Laptop'),
    devices.start('Desktop'),
    devices.start('NAS'),
  ])
  context = await browser.newContext()
  pages = new Map()
  for (const device of [laptop, desktop, nas]) {
    const page = await context.newPage()
    page.on('pageerror', (error) => complaints.push(`${device.name}: ${error}`))
    await page.goto(device.open)
    await expect(text(page)).toBeVisible()
    pages.set(device, page)
  }
})

test.afterAll(async () => {
  await context?.close()
  await devices.end()
})

async function linesOn(page: Page): Promise<string> {
  return (await page.locator('.cm-line').allTextContents()).join('\n')
}

/** Reads the code on the new device and types it, with its address, on one of the group. */
async function pair(joiner: Device, member: Device): Promise<void> {
  const there = pageOf(joiner)
  await there.getByRole('button', { name: 'Manage devices' }).click()
  await there.getByRole('button', { name: 'Show a code', exact: true }).click()
  const digits = there.locator('.pairing-code-digits [aria-hidden]')
  await expect(digits).toHaveText(/^\d{3} \d{3}$/)
  const code = (await digits.textContent()) ?? ''
  const here = pageOf(member)
  await here.getByRole('button', { name: 'Manage devices' }).click()
  await here.getByLabel('Not in the list? Enter its address:').fill(joiner.peer)
  await here.getByRole('button', { name: 'Continue' }).click()
  await here.getByLabel('Pairing code').fill(code)
  await here.keyboard.press('Enter')
  await expect(here.getByRole('heading', { name: `${joiner.name} was added` })).toBeVisible()
  await here.getByRole('button', { name: 'Done' }).click()
}

async function showNotes(device: Device): Promise<void> {
  await pageOf(device)
    .getByRole('button', { name: /^All notes/ })
    .click()
}

test('the first note is saved from its first letter on', async () => {
  const page = pageOf(laptop)
  await text(page).focus()
  await page.keyboard.type('# Shopping\n\nmilk')
  await expect(page.getByRole('option', { name: /Shopping/ })).toContainText('Saved here')
})

test('two more devices are added by their codes, and hold the notes', async () => {
  await pair(desktop, laptop)
  await pair(nas, laptop)
  for (const device of [laptop, desktop, nas]) await showNotes(device)
  for (const device of [desktop, nas]) {
    await pageOf(device)
      .getByRole('option', { name: /Shopping/ })
      .click()
    await expect(text(pageOf(device))).toContainText('milk')
  }
  for (const device of [laptop, desktop, nas])
    await pageOf(device).getByRole('button', { name: 'Device list' }).click()
  await expect(pageOf(laptop).locator('.member')).toHaveCount(3)
  await expect(pageOf(laptop).getByRole('option', { name: /Shopping/ })).toContainText(
    'On all 3 devices',
  )
})

test('typing on one device shows live on the others', async () => {
  await text(pageOf(laptop)).focus()
  await pageOf(laptop).keyboard.press('ControlOrMeta+End')
  await pageOf(laptop).keyboard.type(' and eggs')
  for (const device of [desktop, nas])
    await expect(text(pageOf(device))).toContainText('milk and eggs')
  await expect(pageOf(desktop).getByText(/Being edited (on Laptop|elsewhere)/)).toBeVisible()
})

test('two people typing at the same position both keep their text', async () => {
  for (const device of [laptop, desktop]) {
    await text(pageOf(device)).focus()
    await pageOf(device).keyboard.press('ControlOrMeta+End')
  }
  await Promise.all([
    pageOf(laptop).keyboard.type(' [from the laptop]', { delay: 15 }),
    pageOf(desktop).keyboard.type(' [from the desktop]', { delay: 15 }),
  ])
  // No cursor is in the heading, so its mark is hidden.
  const linesOnAll = () => Promise.all([laptop, desktop, nas].map((each) => linesOn(pageOf(each))))
  await expect
    .poll(async () => {
      const all = await linesOnAll()
      return new Set(all).size === 1 && all[0]?.length
    })
    .toBe('Shopping\n\nmilk and eggs [from the laptop] [from the desktop]'.length)
  const letters = (value: string) => [...value].sort().join('')
  const [visible] = await linesOnAll()
  expect(letters(visible ?? '')).toBe(
    letters('Shopping\n\nmilk and eggs [from the laptop] [from the desktop]'),
  )
})

test('killing the leader does not stop typing, shows in the sidebars, and the group recovers', async () => {
  const { cluster, members } = await laptop.status()
  const name = members.find((member) => member.id === cluster.leaderId)?.name
  const leader = [laptop, desktop, nas].find((device) => device.name === name)
  if (leader === undefined) throw new Error('nobody leads')
  const [one, other] = [laptop, desktop, nas].filter((device) => device !== leader) as [
    Device,
    Device,
  ]
  await leader.kill()
  await text(pageOf(one)).focus()
  await pageOf(one).keyboard.press('ControlOrMeta+End')
  await pageOf(one).keyboard.type(' written meanwhile')
  await expect(text(pageOf(other))).toContainText('written meanwhile')
  await expect(pageOf(one).locator('.member', { hasText: leader.name })).toContainText('Offline')
  await expect(pageOf(leader).getByText('Lost connection to Quire')).toBeVisible()
  // The page of the killed one keeps what is typed into it, and is opened again by the new address.
  await text(pageOf(leader)).focus()
  await pageOf(leader).keyboard.press('ControlOrMeta+Home')
  await pageOf(leader).keyboard.type('kept: ')
  await leader.start()
  await expect(pageOf(leader).getByRole('heading', { name: 'Reconnect to Quire' })).toBeVisible({
    timeout: 20_000,
  })
  await pageOf(leader).getByLabel('Quire’s startup link').fill(leader.open)
  await pageOf(leader).keyboard.press('Enter')
  for (const device of [laptop, desktop, nas]) {
    await expect(text(pageOf(device))).toContainText('written meanwhile')
    await expect(text(pageOf(device))).toContainText('kept: # Shopping')
  }
})

test('pin, tag and trash are the same on every device', async () => {
  const page = pageOf(laptop)
  await noteAction(page, 'Pin note')
  await page.getByRole('button', { name: 'Tag', exact: true }).click()
  await page.keyboard.type('errands')
  await page.keyboard.press('Enter')
  for (const device of [desktop, nas]) {
    await expect(pageOf(device).getByRole('button', { name: '#errands' })).toBeVisible()
    await expect(
      pageOf(device)
        .getByRole('option', { name: /Shopping/ })
        .getByLabel('Pinned'),
    ).toBeVisible()
  }
  await noteAction(page, 'Move to Trash')
  await expect(pageOf(desktop).getByText('This note is in Trash.')).toBeVisible()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(pageOf(desktop).getByText('This note is in Trash.')).toBeHidden()
})

test('a removed device leaves the group, and the others continue', async () => {
  const here = pageOf(laptop)
  await here.getByRole('button', { name: 'Manage devices' }).click()
  await chooseOnCard(here, 'NAS', 'Remove…')
  const dialog = here.getByRole('dialog')
  await expect(dialog.locator('.consequences li').first()).toBeVisible()
  await dialog.getByRole('button', { name: 'Remove device', exact: true }).click()
  await expect(here.locator('.member')).toHaveCount(2)
  await showNotes(laptop)
  await text(here).focus()
  await here.keyboard.press('ControlOrMeta+End')
  await here.keyboard.type(' without the NAS')
  await expect(text(pageOf(desktop))).toContainText('without the NAS')
  expect(complaints).toEqual([])
})

/** Types the name of the device, as what cannot be undone asks for. */
async function confirm(page: Page, name: string, action: string): Promise<void> {
  const dialog = page.getByRole('dialog')
  await expect(dialog.locator('.consequences li').first()).toBeVisible()
  await expect(dialog.getByRole('button', { name: action, exact: true })).toHaveAttribute(
    'aria-disabled',
    'true',
  )
  await dialog.getByLabel('To confirm, type the name of this device').fill(name)
  await dialog.getByRole('button', { name: action, exact: true }).click()
}

test('a removed device says so, still shows its notes, is erased, and rejoins with a code', async () => {
  const there = pageOf(nas)
  await there.getByRole('button', { name: 'Manage devices' }).click()
  await expect(there.locator('.devices-lead')).toContainText('Laptop removed this device.')
  await there.getByRole('button', { name: 'Delete notes…' }).click()
  await confirm(there, 'NAS', 'Delete notes')
  const result = there.getByRole('dialog', { name: 'Done' })
  await expect(result).toContainText('All notes were deleted', { timeout: 15_000 })
  await result.getByRole('button', { name: 'Done', exact: true }).click()
  await expect(there.getByRole('heading', { name: 'Join your other devices' })).toBeVisible({
    timeout: 15_000,
  })
  await expect(there.getByRole('option', { name: /Shopping/ })).toHaveCount(0)
  await pair(nas, desktop)
  await showNotes(nas)
  await expect(there.getByRole('option', { name: /Shopping/ })).toBeVisible()
})

test('removing the unreachable one of two devices leads to Recover and keeps edits made meanwhile', async () => {
  const here = pageOf(laptop)
  await here.getByRole('button', { name: 'Manage devices' }).click()
  await chooseOnCard(here, 'NAS', 'Remove…')
  await here.getByRole('dialog').getByRole('button', { name: 'Remove device', exact: true }).click()
  await expect(here.locator('.member')).toHaveCount(2)
  await desktop.kill()
  await expect(here.locator('.group-sentence')).toContainText('Desktop is offline.')
  await expect(here.locator('.group-sentence')).not.toContainText('is lost')
  await expect(here.locator('.member', { hasText: 'Desktop' })).toContainText('Offline')
  await showNotes(laptop)
  await text(here).focus()
  await here.keyboard.press('ControlOrMeta+End')
  await here.keyboard.type(' and alone')
  await here.getByRole('button', { name: 'Manage devices' }).click()
  await chooseOnCard(here, 'Desktop', 'Remove…')
  const dialog = here.getByRole('dialog')
  await expect(dialog).toContainText('choose “This device is lost”')
  await dialog.getByRole('button', { name: 'This device is lost…' }).click()
  await confirm(here, 'Laptop', 'Recover')
  await dialog.getByRole('button', { name: 'Done' }).click()
  await expect(here.locator('.member')).toHaveCount(1)
  await expect(here.locator('.group-sentence')).toContainText('All notes are saved')
  await showNotes(laptop)
  await expect(text(here)).toContainText('without the NAS and alone')
  expect(complaints).toEqual([])
})
