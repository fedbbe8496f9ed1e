import type { Page } from '@playwright/test'
import { ok } from '../../src-shared/basics/outcome.ts'
import { value, wait } from '../app/support/devices.ts'
import {
  devices,
  fill,
  getRemoved,
  loseMajority,
  openNote,
  type State,
  shareEdits,
} from './state-actions.ts'
import { chooseOnCard, openAdvanced } from './support/device-cards.ts'
import { groups, nearbyPi } from './support/group-statuses.ts'
import type { TestDevice } from './support/test-device.ts'

/** Starts a device that shows a code, and chooses it from those nearby. Resolves with the device and the code. */
async function choosePi(page: Page, device: TestDevice) {
  const pi = await device.startStranger(nearbyPi.name)
  const { address, code } = value(await pi.pairing.open())
  device.proxy.responses['devices/nearby'] = () => [{ ...nearbyPi, address: address ?? '' }]
  await devices(page)
  await page.getByRole('button', { name: 'Add…' }).click()
  return { pi, code: code ?? '' }
}

/** ThinkPad is lost. `answer` is that for Desktop. */
async function reportLost(page: Page, answer?: string): Promise<void> {
  await devices(page)
  await chooseOnCard(page, 'ThinkPad', 'This device is lost…')
  if (answer === undefined) return
  await page.getByRole('radio', { name: answer }).check()
  await page.getByRole('dialog').getByRole('button', { name: 'Continue' }).click()
}

async function enterCode(page: Page, code: string): Promise<void> {
  await page.getByLabel('Pairing code').fill(code)
  await page.keyboard.press('Enter')
}

/** The screen of devices, and what is done there. */
export const deviceStates: readonly State[] = [
  { name: 'devices', set: fill, go: devices },
  {
    name: 'devices-alone',
    isAlone: true,
    set: async (device) => {
      await fill(device)
      device.proxy.responses['devices/nearby'] = () => [
        { ref: 'a', name: 'Desktop', address: '127.0.0.1:47111', state: 'waiting' },
        { ref: 'b', name: 'Kitchen tablet', address: '127.0.0.1:47112', state: 'other' },
      ]
    },
    go: async (page) => {
      await devices(page)
      await page.getByText('Showing a code ·').waitFor()
    },
  },
  { name: 'devices-four', status: groups.fourDevices, set: fill, go: devices },
  { name: 'devices-five', status: groups.fiveDevices, set: fill, go: devices },
  { name: 'devices-no-majority', set: loseMajority, go: devices },
  { name: 'devices-sharing', set: shareEdits, go: devices },
  {
    name: 'sharing',
    set: shareEdits,
    go: async (page, device) => {
      const { title } = (await device.note(0)) ?? { title: '' }
      await openNote(page, title)
      await page.locator('.saved-button', { hasText: 'Saved here and on' }).click()
    },
  },
  { name: 'devices-new', isAlone: true, go: devices },
  {
    name: 'devices-code-shown',
    isAlone: true,
    set: fill,
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Show a code', exact: true }).click()
      await page.getByText('left ·').waitFor()
    },
  },
  {
    name: 'devices-code-typed',
    set: fill,
    go: async (page, device) => {
      await choosePi(page, device)
      await page.getByLabel('Pairing code').fill('4819')
    },
  },
  {
    name: 'devices-wrong-code',
    set: fill,
    go: async (page, device) => {
      const { code } = await choosePi(page, device)
      await enterCode(page, code === '481905' ? '481906' : '481905')
      await page.getByText('Wrong code').waitFor()
    },
  },
  {
    name: 'devices-has-notes',
    set: fill,
    go: async (page, device) => {
      const { pi, code } = await choosePi(page, device)
      value(await pi.notes.create({ body: 'First thoughts' }, wait))
      await enterCode(page, code)
      await page.getByRole('button', { name: 'Add and merge notes' }).waitFor()
    },
  },
  {
    name: 'devices-joining',
    isAlone: true,
    set: async (device) => {
      await device.add({ body: 'First thoughts' })
    },
    go: async (page, device) => {
      await devices(page)
      await page.getByRole('button', { name: 'Show a code', exact: true }).click()
      await page.getByText('Hide code').waitFor()
      await device.proxy.setPairing({
        state: 'joining',
        code: null,
        expiresAt: null,
        detail: 'Desktop is adding this device.',
        progress: { unit: 'bytes', done: 12_300_000, total: 23_000_000 },
      })
      await page.getByText('12.3 of 23.0 MB').scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'devices-joined',
    set: async (device) => {
      await fill(device)
      await device.proxy.setPairing({
        state: 'joined',
        detail: 'This device is in a group with Desktop now.',
      })
    },
    go: devices,
  },
  {
    name: 'devices-catching-up',
    status: groups.allHere,
    set: fill,
    go: async (page, device) => {
      const { code } = await choosePi(page, device)
      device.proxy.responses['devices/add'] = () => ok({ id: '44' })
      await device.proxy.setStatus(groups.catchingUp)
      await enterCode(page, code)
      await page.getByText('You can keep writing').waitFor()
    },
  },
  {
    name: 'devices-done',
    set: fill,
    go: async (page, device) => {
      await enterCode(page, (await choosePi(page, device)).code)
      await page.getByText('was added').first().waitFor()
    },
  },
  {
    name: 'devices-remove',
    set: fill,
    go: async (page) => {
      await devices(page)
      await chooseOnCard(page, 'ThinkPad', 'Remove…')
      await page.getByText('will stop syncing').waitFor()
    },
  },
  {
    name: 'devices-rename',
    set: fill,
    go: async (page) => {
      await devices(page)
      await chooseOnCard(page, 'Desktop', 'Rename…')
    },
  },
  {
    name: 'devices-removed',
    set: getRemoved,
    go: async (page) => {
      await devices(page)
      await page.getByText('Unsynced edits', { exact: true }).waitFor()
    },
  },
  {
    name: 'devices-erase',
    set: getRemoved,
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Delete notes…' }).click()
      await page.getByText('2 unsynced edits').waitFor()
    },
  },
  {
    name: 'devices-lost-remove',
    set: async (device) => {
      await fill(device)
      await device.member('ThinkPad').stop()
    },
    go: async (page) => {
      await reportLost(page)
      await page.getByRole('button', { name: 'Remove device' }).waitFor()
    },
  },
  {
    name: 'devices-lost-questions',
    set: loseMajority,
    go: async (page) => {
      await reportLost(page)
      await page.getByRole('radio', { name: 'It never meets' }).check()
    },
  },
  {
    name: 'devices-lost-wait',
    set: loseMajority,
    go: async (page) => {
      await reportLost(page, 'It can be online')
      await page.getByRole('button', { name: 'Wait and remove' }).waitFor()
    },
  },
  {
    name: 'devices-recover',
    set: loseMajority,
    go: async (page) => {
      await reportLost(page, 'It never meets')
      await page.getByLabel('To confirm, type').fill('Lap')
    },
  },
  {
    name: 'devices-needs-update',
    set: async (device) => {
      await fill(device)
      await device.proxy.setStatus(groups.oneTooOld)
    },
    go: devices,
  },
  {
    name: 'devices-follow',
    set: loseMajority,
    go: async (page) => {
      await devices(page)
      await openAdvanced(page)
      await page.getByRole('button', { name: 'Show a code', exact: true }).click()
      await page.getByText('Hide code').scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'devices-advanced',
    set: loseMajority,
    go: async (page) => {
      await devices(page)
      await openAdvanced(page)
      await page.getByRole('button', { name: 'Show a code', exact: true }).scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'devices-checkup',
    set: async (device) => {
      await fill(device)
      await device.member('ThinkPad').stop()
    },
    go: async (page) => {
      await devices(page)
      await openAdvanced(page)
      await page.getByRole('button', { name: 'Check connection' }).click()
      await page.getByText('Connection to ThinkPad').scrollIntoViewIfNeeded()
    },
  },
]
