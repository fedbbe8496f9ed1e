import { expect, type Locator } from '@playwright/test'
import { appVersion } from '../../src-main/app/version.ts'
import { upgradeMessage } from '../../src-main/features/upgrade/upgrade-notice.ts'
import { ok } from '../../src-shared/basics/outcome.ts'
import { cardMenu, chooseOnCard, openAdvanced } from './support/device-cards.ts'
import { test } from './support/device-fixture.ts'
import { groups, nearbyPi } from './support/group-statuses.ts'

/** The Devices screen in states that are overridden on a real device. members.spec.ts has the real groups. */

test('adding a device by code reports a wrong code and asks about its existing notes', async ({
  page,
  device,
}) => {
  const colors: string[] = []
  const colorOf = (text: Locator) => text.evaluate((each) => getComputedStyle(each).color)
  await device.add({ body: 'hello' })
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  await device.proxy.setStatus(groups.allHere)
  device.proxy.responses['devices/add'] = async (request) => {
    if (request.code !== '1234567890') {
      const dialog = page.getByRole('dialog')
      colors.push(await colorOf(dialog.getByRole('status').getByText('Connecting…')))
      return { ok: false, error: { kind: 'wrong-code', message: 'Not that code.' } }
    }
    if (!request.bring)
      return { ok: false, error: { kind: 'newcomer-has-notes', message: 'It has notes.' } }
    await device.proxy.setStatus(groups.catchingUp)
    return { ok: true, value: { id: '44' } }
  }
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('000 000')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Not that code.')).toBeVisible()
  colors.push(await colorOf(page.getByText('Not that code.')))
  expect(new Set(colors).size, 'only the refusal looks like an error').toBe(2)
  await page.keyboard.type('12345 67890') // as after a code was used up
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Add and merge notes' }).click()
  await expect(page.getByRole('dialog').getByText('812 of 1,204 notes')).toBeVisible()
  await device.proxy.setStatus(groups.caughtUp)
  await expect(page.getByRole('heading', { name: 'Pi in the cupboard was added' })).toBeVisible()
  expect(device.proxy.requests('devices/add').at(-1)).toEqual({
    address: '127.0.0.1:47111',
    code: '1234567890',
    bring: true,
    recover: false,
    queue: true,
    checkCollections: false,
  })
})

test('the code of a member connects it, and does not call it added', async ({ page, device }) => {
  await device.add({ body: 'hello' })
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = () => ok({ id: '44', reconnected: true })
  await device.proxy.setStatus(groups.allHere)
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('123 456')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'The devices are connected' })).toBeVisible()
  await page.getByRole('button', { name: 'Done' }).click()
  await expect(page.getByRole('dialog')).toBeHidden()
})

test('collections with different names are joined only after a confirmation', async ({
  page,
  device,
}) => {
  const collections = 'The collection “Work” on Pi joins “Private” on Desktop.'
  await device.add({ body: 'hello' })
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = ({ checkCollections, bring }) => {
    const kind = checkCollections ? 'to-confirm' : 'newcomer-has-notes'
    const error = { kind, message: collections, collections }
    return bring ? ok({ id: '44', collections }) : { ok: false, error }
  }
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('123456')
  await page.keyboard.press('Enter')
  const question = page.getByRole('dialog', { name: 'These are different collections' })
  await expect(question).toContainText(collections)
  await expect(question).toContainText('quire collections new')
  await expect(question.getByRole('button', { name: 'Cancel' })).toBeFocused()
  await question.getByRole('button', { name: 'Merge anyway' }).click()
  await expect(page.getByRole('dialog', { name: /already has notes/ })).toContainText(collections)
  await page.getByRole('button', { name: 'Add and merge notes' }).click()
  await expect(page.getByRole('dialog', { name: /catching up/ })).toContainText(collections)
})

test('a code that takes this device out of its group is used only after a warning', async ({
  page,
  device,
}) => {
  const leaving = 'This device will stop syncing with Desktop.'
  const error = { kind: 'to-confirm', message: leaving, leaving }
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = ({ checkLeaving }) =>
    checkLeaving ? { ok: false, error } : ok({ id: '44' })
  await device.add({ body: 'hello' })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('123456')
  await page.keyboard.press('Enter')
  const question = page.getByRole('dialog', { name: 'Leave the group?' })
  await expect(question).toContainText(leaving)
  await expect(question.getByRole('button', { name: 'Cancel' })).toBeFocused()
  await question.getByRole('button', { name: 'Leave and join' }).click()
  await expect(page.getByRole('dialog', { name: /catching up/ })).toBeVisible()
  expect(device.proxy.requests('devices/add').at(-1)).toMatchObject({ bring: true })
})

test('each device’s card shows its version, and none while it is unknown', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  const versions = page.locator('.member-card').getByText(/^Version/)
  await expect(versions).toHaveText([`Version ${appVersion}`, `Version ${appVersion}`])
  await device.proxy.setStatus(groups.fourDevices)
  await expect(page.locator('.member-card')).toHaveCount(4)
  await expect(versions).toHaveCount(0)
})

test('only a device that has others offers to leave the group', async ({ page, device }) => {
  await device.add({ body: 'hello' })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  const leave = page.getByRole('menuitem', { name: 'Leave the group…' })
  await expect(page.locator('.member-card')).toHaveCount(1)
  await cardMenu(page, 'Laptop').click()
  await expect(page.getByRole('menuitem')).toContainText(['Rename…'])
  await expect(leave).toHaveCount(0)
  await page.keyboard.press('Escape')
  await device.proxy.setStatus(groups.allHere)
  await expect(page.locator('.member-card')).toHaveCount(3)
  await cardMenu(page, 'Laptop').click()
  await expect(leave).toBeVisible()
})

test('a fourth device is shown as a non-voting copy that is up to date', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  await device.proxy.setStatus(groups.fourDevices)
  await page.goto(device.open)
  await expect(page.getByText('catching up')).toBeHidden()
  await page.getByRole('button', { name: 'Manage devices' }).click()
  const card = page.locator('.member-card', { hasText: 'Pi in the cupboard' })
  await expect(card).toContainText('Non-voting')
  await expect(card).toContainText('Up to date')
  await cardMenu(page, 'Pi in the cupboard').click()
  const lead = page.getByRole('menuitem', { name: 'Make leader', disabled: true })
  await expect(lead).toContainText(/starts voting when another device is removed/)
})

test('with five devices the screen explains who votes, and the user can change it', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  await device.proxy.setStatus(groups.fiveDevices)
  device.proxy.responses['devices/vote'] = () => ok(null)
  device.proxy.responses['devices/voters'] = async ({ most }) => {
    await device.proxy.setStatus({ voting: { ...groups.fiveDevices.voting, most } })
    return ok(null)
  }
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await openAdvanced(page)
  await expect(page.getByText('Desktop votes because it is always on')).toBeVisible()
  await chooseOnCard(page, 'Pi in the cupboard', 'Let it vote')
  await expect.poll(() => device.proxy.requests('devices/vote')).toContainEqual({ id: '44' })
  await cardMenu(page, 'Old laptop').click()
  const asleep = page.getByRole('menuitem', { name: 'Let it vote' })
  await expect(asleep).toHaveAttribute('aria-disabled', 'true')
  await page.keyboard.press('Escape')
  const maxVotersField = page.getByLabel('Number of voting devices')
  await maxVotersField.selectOption('5')
  await expect.poll(() => device.proxy.requests('devices/voters')).toContainEqual({ most: 5 })
  await expect(maxVotersField).toHaveValue('5')
  // Who cannot be asked now is not asked.
  await device.proxy.setStatus({ cluster: { ...groups.fiveDevices.cluster, leaderId: null } })
  await expect(maxVotersField).toBeDisabled()
})

test('the unencrypted-key warning yields to errors and stays away once dismissed', async ({
  page,
  device,
}) => {
  await device.proxy.setStatus({
    caution: 'This system has no key ring.',
    trouble: 'The disk is full.',
  })
  await page.goto(device.open)
  await expect(page.getByText('The disk is full.')).toBeVisible()
  await expect(page.getByText('no key ring')).toBeHidden()
  await device.proxy.setStatus({ trouble: null })
  await expect(page.getByText('no key ring')).toBeVisible()
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.getByText('no key ring')).toBeHidden()
  expect(device.proxy.requests('status/dismiss')).toEqual(['caution'])
})

test('a device that is being added shows how much of the notes is here', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Show a code', exact: true }).click()
  await expect(page.getByText('Hide code')).toBeVisible()
  await device.proxy.setPairing({
    state: 'joining',
    code: null,
    detail: 'Desktop is adding this device.',
  })
  const bar = page.getByRole('progressbar', { name: 'Syncing your notes' })
  await expect(bar).not.toHaveAttribute('value')
  await device.proxy.setPairing({
    progress: { unit: 'bytes', done: 12_300_000, total: 23_000_000 },
  })
  await expect(page.getByText('12.3 of 23.0 MB')).toBeVisible()
  await device.proxy.setPairing({ progress: { unit: 'changes', done: 1_204, total: 10_000 } })
  await expect(page.getByText('1,204 of 10,000 changes')).toBeVisible()
  await expect(bar).toHaveAttribute('value', '1204')
  await expect(page.getByText('Hide code')).toBeHidden()
  await device.proxy.setStatus(groups.allHere)
  await device.proxy.setPairing({
    state: 'joined',
    detail: 'This device is in a group with Desktop now.',
  })
  await expect(page.getByText('in a group with Desktop now')).toBeVisible()
  await expect(page.getByText('Already use Quire on another device')).toBeHidden()
  await device.proxy.setStatus(groups.removed)
  await expect(page.getByRole('button', { name: 'Show a code', exact: true })).toBeVisible()
  await expect(page.getByText('in a group with Desktop now')).toBeHidden()
  await device.proxy.setStatus(groups.allHere)
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.getByText('in a group with Desktop now')).toBeHidden()
})

test('the sidebar names the leader, and reports less safety in the same update as the device lines', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  await device.proxy.setStatus(groups.allHere)
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Device list' }).click()
  await expect(page.locator('.member', { hasText: 'Leader' })).toContainText('Up to date · Leader')
  await device.proxy.setStatus(groups.oneBehind)
  const panel = page.getByRole('region', { name: 'Your devices' })
  const firstWithOffline = await page.waitForFunction(
    (region) => {
      const isOffline = region?.querySelector('.members')?.textContent?.includes('Offline')
      return isOffline && region?.querySelector('.group-sentence')?.textContent
    },
    await panel.elementHandle(),
  )
  expect(await firstWithOffline.jsonValue()).toBe('ThinkPad is offline.')
  await expect(panel).toContainText('safe (2 of 3)')
})

test('a device in the sidebar opens its card, which leads to the details', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  await device.proxy.setStatus(groups.fourDevices)
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Device list' }).click()
  for (const name of ['Pi in the cupboard', 'Desktop']) {
    await page.locator('.member', { hasText: name }).click()
    await expect(page.locator('.member-card:focus')).toContainText(name)
  }
  await expect(page.getByText('Commit index')).toBeHidden()
  await chooseOnCard(page, 'Desktop', 'Sync details…')
  await expect(page.getByText('Commit index')).toBeVisible()
})

test('a removed device behind a firewall types the code of a member, and brings its notes', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = () => ok({ id: '44' })
  await device.proxy.setStatus(groups.removed)
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Enter a code here instead' }).click()
  await page.getByRole('button', { name: 'Join…' }).click()
  await page.keyboard.type('123456')
  await page.keyboard.press('Enter')
  const request = {
    address: '127.0.0.1:47111',
    code: '123456',
    bring: true,
    recover: false,
    queue: true,
    checkCollections: true,
    checkLeaving: true,
  }
  await expect.poll(() => device.proxy.requests('devices/add')).toContainEqual(request)
})

test('without a majority the actions that need one are grayed and say why', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  await device.proxy.setStatus(groups.noMajority)
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await cardMenu(page, 'Desktop').click()
  const rename = page.getByRole('menuitem', { name: 'Rename…' })
  await expect(rename).toHaveAttribute('aria-disabled', 'true')
  await expect(rename).toContainText(/online/)
})

test('two devices of one name are told apart, and renamed from their own name', async ({
  page,
  device,
}) => {
  await device.addDevice('Laptop')
  const { id } = (await device.api.status()).members.find(({ isSelf }) => !isSelf)
  const shown = `Laptop (${id.slice(-4)})`
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await expect(page.locator('.group-leader-name')).toHaveText(/^Leader: Laptop \(\d+\)$/)
  await expect(page.locator('.devices h3:visible')).toHaveText(['Add a device'])
  await chooseOnCard(page, shown, 'Rename…')
  await expect(page.getByLabel(`New name for ${shown}`)).toHaveValue('Laptop')
  await page.keyboard.type('Desktop')
  await page.keyboard.press('Enter')
  await expect(cardMenu(page, 'Desktop')).toBeVisible()
  await expect(cardMenu(page, 'Laptop')).toBeVisible()
})

test('without a majority an addition waits, says for what, and can be canceled', async ({
  page,
  device,
}) => {
  const detail = 'Pi will be added when Desktop and Laptop are online together.'
  const waiting = {
    id: '44',
    name: 'Pi',
    state: 'waiting',
    expiresAt: '2031-05-04T12:00:00Z',
    detail,
  }
  await device.add({ body: 'hello' })
  await device.proxy.setStatus(groups.noMajority)
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = async () => {
    await device.proxy.setStatus({ ...groups.noMajority, queuedAdditions: [waiting] })
    return ok({ id: '44', queued: true })
  }
  device.proxy.responses['pairing/cancel-queued'] = async () => {
    await device.proxy.setStatus({ ...groups.noMajority, queuedAdditions: [] })
    return ok(null)
  }
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('123456')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog', { name: 'Code accepted' })).toContainText(detail)
  await page.getByRole('button', { name: 'Done' }).click()
  const line = page.getByRole('region', { name: 'Pairing with Pi' })
  await expect(line).toContainText(detail)
  await expect(line).toContainText(/Waits until .*2031/)
  await line.getByRole('button', { name: 'Cancel pairing' }).click()
  await expect(line).toBeHidden()
  expect(device.proxy.requests('pairing/cancel-queued')).toEqual([{ id: '44' }])
})

test('a converted device shows its notice until it is dismissed, and the dialog says what a device with notes brings', async ({
  page,
  device,
}) => {
  const upgrade = upgradeMessage({ others: ['Desktop', 'Pi'], isDamaged: false }).text
  await device.proxy.setStatus({ ...groups.allHere, upgrade })
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = async () => ({
    ok: false,
    error: { kind: 'newcomer-has-notes', message: 'It has notes.' },
  })
  await page.goto(device.open)
  await expect(page.getByText('no longer syncs with Desktop and Pi')).toBeVisible()
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.getByText(upgrade)).toBeHidden()
  expect(device.proxy.requests('status/dismiss')).toEqual(['upgrade'])
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('000 000')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toContainText('with their version history')
})

test('changes that wait for a majority are listed, and a device whose log has forked offers a code', async ({
  page,
  device,
}) => {
  const here = '3 changes wait until this device is online together with Desktop and NAS.'
  const there = '1 change on Pi waits until it is online together with Desktop and NAS.'
  const waitingChanges = [
    { id: '1', count: 3, detail: here, changes: [{ detail: 'Delete “Plan” permanently' }] },
    { id: '2', count: 1, detail: there, changes: [] },
  ]
  await device.proxy.setStatus({ ...groups.noMajority, waitingChanges })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  const screen = page.getByRole('region', { name: 'Devices' })
  for (const line of [here, 'Delete “Plan” permanently', 'and 2 more', there])
    await expect(screen.getByText(line)).toBeVisible()

  await device.proxy.setStatus({ ...groups.noMajority, waitingChanges: [], copy: 'forked' })
  await expect(screen.getByRole('button', { name: 'Show a code', exact: true })).toBeVisible()
  await expect(screen.getByText('Waiting changes')).toBeHidden()
})

test('a device with discovery off does not claim to search', async ({ page, device }) => {
  await device.add({ body: 'hello' })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  const nearby = page.getByRole('list', { name: 'Nearby' })
  await expect(nearby).toHaveText('Device discovery is turned off on this device.')
  await device.proxy.setStatus({ isDiscoveryOff: undefined })
  await expect(nearby).toHaveText('Searching your network…')
})
