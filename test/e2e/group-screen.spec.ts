import { expect, test } from '@playwright/test'
import { leftBehind } from '../../src-main/pairing/inviting.ts'
import { upgradeMessage } from '../../src-main/upgrade/upgrade-notice.ts'
import { type FakeMain, startFakeMain } from './support/fake-main.ts'
import { groups } from './support/worlds.ts'

/** The screen of devices, in front of a main process that does what it is told. */

let main: FakeMain

test.beforeEach(async () => {
  main = await startFakeMain(groups.allHere)
})

test.afterEach(() => main.close())

test('adding a device by code reports a wrong code and asks about its existing notes', async ({
  page,
}) => {
  main.notes.add({ body: 'hello' })
  main.state.nearby = [{ ref: 'a', name: 'Pi', address: '127.0.0.1:47111', state: 'waiting' }]
  const asked: unknown[] = []
  main.answers['devices/add'] = async (request) => {
    asked.push(request)
    if (request.code !== '1234567890') {
      return { ok: false, error: { kind: 'wrong-code', message: 'Not that code.' } }
    }
    if (!request.bring)
      return { ok: false, error: { kind: 'newcomer-has-notes', message: 'It has notes.' } }
    main.setStatus(groups.catchingUp)
    return { ok: true, value: { id: '44' } }
  }
  await page.goto(main.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('000 000')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Not that code.')).toBeVisible()
  await page.keyboard.type('12345 67890') // as after a code was used up
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Add and merge notes' }).click()
  await expect(page.getByRole('dialog').getByText('812 of 1,204 notes')).toBeVisible()
  main.setStatus({
    members: groups.catchingUp.members.map((member) => ({
      ...member,
      role: 'voter',
      holds: 1_204,
    })),
  })
  await expect(page.getByRole('heading', { name: 'Pi in the cupboard was added' })).toBeVisible()
  expect(asked.at(-1)).toEqual({ address: '127.0.0.1:47111', code: '1234567890', bring: true })
})

test('a fourth device is shown as a non-voting copy that is up to date', async ({ page }) => {
  main.notes.add({ body: 'hello' })
  main.setStatus(groups.fourDevices)
  await page.goto(main.open)
  await expect(page.getByText('catching up')).toBeHidden()
  await page.getByRole('button', { name: 'Manage devices' }).click()
  const card = page.locator('.member-card', { hasText: 'Pi in the cupboard' })
  await expect(card).toContainText('Non-voting')
  await expect(card).toContainText('Up to date')
  const lead = page.getByRole('button', { name: 'Make Pi in the cupboard the leader' })
  await expect(lead).toHaveAttribute('title', /starts voting when another device is removed/)
})

test('with five devices the screen explains who votes, and the user can change it', async ({
  page,
}) => {
  main.notes.add({ body: 'hello' })
  main.setStatus(groups.fiveDevices)
  await page.goto(main.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await expect(page.getByText('Desktop votes because it is always on')).toBeVisible()
  await page.getByRole('button', { name: 'Make Pi in the cupboard a voting device' }).click()
  await expect.poll(() => main.received).toContainEqual({ call: 'devices/vote', ask: { id: '44' } })
  const asleep = page.getByRole('button', { name: 'Make Old laptop a voting device' })
  await expect(asleep).toHaveAttribute('aria-disabled', 'true')
  const most = page.getByLabel('Number of voting devices')
  await most.selectOption('5')
  await expect
    .poll(() => main.received)
    .toContainEqual({ call: 'devices/voters', ask: { most: 5 } })
  await expect(most).toHaveValue('5')
  // Who cannot be asked now is not asked.
  main.setStatus({ cluster: { ...groups.fiveDevices.cluster, leaderId: null } })
  await expect(most).toBeDisabled()
})

test('the unencrypted-key warning yields to errors and stays away once dismissed', async ({
  page,
}) => {
  main.setStatus({ caution: 'This system has no key ring.', trouble: 'The disk is full.' })
  await page.goto(main.open)
  await expect(page.getByText('The disk is full.')).toBeVisible()
  await expect(page.getByText('no key ring')).toBeHidden()
  main.setStatus({ trouble: null })
  await expect(page.getByText('no key ring')).toBeVisible()
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.getByText('no key ring')).toBeHidden()
  expect(main.received).toContainEqual({ call: 'status/dismiss', ask: 'caution' })
})

test('a device that is being added shows how much of the notes is here', async ({ page }) => {
  main.notes.add({ body: 'hello' })
  main.setStatus(groups.alone)
  await page.goto(main.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Show a code', exact: true }).click()
  main.setPairing({ state: 'joining', code: null, detail: 'Desktop is adding this device.' })
  const bar = page.getByRole('progressbar', { name: 'Syncing your notes' })
  await expect(bar).not.toHaveAttribute('value')
  main.setPairing({ progress: { unit: 'bytes', done: 12_300_000, total: 23_000_000 } })
  await expect(page.getByText('12.3 of 23.0 MB')).toBeVisible()
  main.setPairing({ progress: { unit: 'changes', done: 1_204, total: 10_000 } })
  await expect(page.getByText('1,204 of 10,000 changes')).toBeVisible()
  await expect(bar).toHaveAttribute('value', '1204')
  await expect(page.getByText('Hide code')).toBeHidden()
  main.setStatus(groups.allHere)
  main.setPairing({ state: 'joined', detail: 'This device is in a group with Desktop now.' })
  await expect(page.getByText('in a group with Desktop now')).toBeVisible()
  await expect(page.getByText('Already use Quire on another device')).toBeHidden()
  main.setStatus(groups.removed)
  await expect(page.getByRole('button', { name: 'Show a code', exact: true })).toBeVisible()
  await expect(page.getByText('in a group with Desktop now')).toBeHidden()
  main.setStatus(groups.allHere)
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.getByText('in a group with Desktop now')).toBeHidden()
})

test('the sidebar names the leader, and reports less safety in the same update as the device lines', async ({
  page,
}) => {
  main.notes.add({ body: 'hello' })
  main.setStatus(groups.allHere)
  await page.goto(main.open)
  await expect(page.locator('.member', { hasText: 'Leader' })).toContainText('Up to date · Leader')
  main.setStatus(groups.oneAsleep)
  const panel = page.getByRole('region', { name: 'Your devices' })
  const firstWithOffline = await page.waitForFunction(
    (region) => {
      const isOffline = region?.querySelector('.members')?.textContent?.includes('Offline')
      return isOffline && region?.querySelector('.group-sentence')?.textContent
    },
    await panel.elementHandle(),
  )
  expect(await firstWithOffline.jsonValue()).toContain('safe (2 of 3)')
})

test('a removed device behind a firewall types the code of a member, and brings its notes', async ({
  page,
}) => {
  main.notes.add({ body: 'hello' })
  main.state.nearby = [{ ref: 'a', name: 'Pi', address: '127.0.0.1:47111', state: 'waiting' }]
  main.setStatus(groups.removed)
  await page.goto(main.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Enter a code here instead' }).click()
  await page.getByRole('button', { name: 'Join…' }).click()
  await page.keyboard.type('123456')
  await page.keyboard.press('Enter')
  const request = { address: '127.0.0.1:47111', code: '123456', bring: true }
  await expect.poll(() => main.received).toContainEqual({ call: 'devices/add', ask: request })
})

test('without a majority the actions that need one are greyed and say why', async ({ page }) => {
  main.notes.add({ body: 'hello' })
  main.setStatus(groups.noMajority)
  await page.goto(main.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  const rename = page.getByRole('button', { name: 'Rename Desktop' })
  await expect(rename).toHaveAttribute('aria-disabled', 'true')
  await expect(rename).toHaveAttribute('title', /online/)
})

test('a converted device shows its notice until it is dismissed, and the dialog says what an older device leaves behind', async ({
  page,
}) => {
  const upgrade = upgradeMessage({ others: ['Desktop', 'Pi'], isDamaged: false }).text
  const warning =
    leftBehind({ id: '44', name: 'Pi', addresses: [], pin: '', hasNotes: true })?.text ?? ''
  const dismissed: unknown[] = []
  main.setStatus({ upgrade })
  main.answers['status/dismiss'] = async (notice) => {
    dismissed.push(notice)
    main.setStatus({ upgrade: undefined })
    return null
  }
  main.state.nearby = [{ ref: 'a', name: 'Pi', address: '127.0.0.1:47111', state: 'waiting' }]
  main.answers['devices/add'] = async () => ({
    ok: false,
    error: { kind: 'newcomer-has-notes', message: 'It has notes.', warning },
  })
  await page.goto(main.open)
  await expect(page.getByText('no longer syncs with Desktop and Pi')).toBeVisible()
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.getByText(upgrade)).toBeHidden()
  expect(dismissed).toEqual(['upgrade'])
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('000 000')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toContainText(
    'version history of its notes won’t be included',
  )
  await expect(page.getByRole('dialog')).not.toContainText('with their version history')
})
