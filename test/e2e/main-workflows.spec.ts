import { expect, type Locator, type Page } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { cardMenu } from './support/device-cards.ts'
import { test } from './support/device-fixture.ts'
import { addTextConflict } from './support/sample-history.ts'
import { someNotes } from './support/sample-library.ts'
import type { TestDevice } from './support/test-device.ts'

/**
 * The main workflows, each by keyboard alone and by mouse alone, through the same controls. Letters are typed in both. README.md
 * beside this file describes them in prose.
 */

interface Hands {
  /** Presses what is on the screen. */
  press(target: Locator): Promise<void>
  /** Puts the cursor there. */
  into(target: Locator): Promise<void>
}

const mouse: Hands = { press: (target) => target.click(), into: (target) => target.click() }

/** So many keys lead from anywhere to anywhere; more would be a maze. */
const keysMax = 80

function keyboard(page: Page): Hands {
  const into = async (target: Locator): Promise<void> => {
    await target.waitFor()
    for (let keys = 0; keys < keysMax; keys++) {
      const { isThere, isInText, isInMenu } = await target.evaluate((element) => ({
        isThere: element === document.activeElement,
        isInText: document.activeElement?.closest('.cm-content') !== null,
        isInMenu: document.activeElement?.role === 'menuitem',
      }))
      if (isThere) return
      // Tab belongs to the text; after Escape it leaves it.
      if (isInText) await page.keyboard.press('Escape')
      await page.keyboard.press(isInMenu ? 'ArrowDown' : 'Tab')
    }
    throw new Error(`no key leads to ${target}`)
  }
  return {
    into,
    press: async (target) => {
      await into(target)
      await page.keyboard.press('Enter')
    },
  }
}

const text = (page: Page) => page.locator('.cm-content')
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })

async function chooseCommand(page: Page, hands: Hands, name: string): Promise<void> {
  await hands.press(button(page, /^Commands/))
  await page.keyboard.type(name)
  const option = page.getByRole('dialog').getByRole('option', { name, selected: true })
  await option.waitFor()
  hands === mouse ? await option.click() : await page.keyboard.press('Enter')
}

type Job = (page: Page, hands: Hands, device: TestDevice) => Promise<void>

const jobs: Readonly<Record<string, Job>> = {
  '1 write the first note': async (page, hands, device) => {
    await page.goto(device.open)
    await expect(text(page)).toBeFocused()
    await page.keyboard.type('Milk')
    await expect.poll(device.text).toBe('Milk')
    await hands.press(page.getByRole('button', { name: 'New note', exact: true }))
    await expect(text(page)).toBeFocused()
    await page.keyboard.type('Eggs')
    await expect.poll(async () => (await device.notes()).length).toBe(2)
  },
  '2 add a second machine': async (page, hands, device) => {
    const pi = await device.startStranger('Pi')
    const { address } = value(await pi.pairing.open())
    // Discovery is off in tests.
    device.proxy.responses['devices/nearby'] = () => [
      { ref: 'a', name: 'Pi', address: address ?? '', state: 'waiting' },
    ]
    await page.goto(device.open)
    await expect(text(page)).toBeFocused()
    await hands.press(button(page, 'Manage devices'))
    await hands.press(button(page, 'Add…'))
    await page.keyboard.type((await pi.pairing.state()).code ?? '')
    await hands.press(page.getByRole('dialog').getByRole('button', { name: 'Add', exact: true }))
    await expect(page.getByRole('dialog')).toContainText(/catching up|was added/)
  },
  '3 go on writing where another machine writes too': async (page, hands, device) => {
    const id = await device.add({ body: 'one two' })
    const desktop = await device.addDevice('Desktop')
    await device.synced()
    await page.goto(device.open)
    await hands.into(text(page))
    await desktop.changeElsewhere(id, 0, 0, 'zero ')
    await expect(text(page)).toHaveText('zero one two')
    await expect(page.getByText('Being edited on Desktop')).toBeVisible()
    await page.keyboard.type('x')
    await expect.poll(device.text).toContain('x')
  },
  '4 look at what was edited on two machines': async (page, hands, device) => {
    await device.addDevice('Desktop')
    await device.addAll(someNotes)
    await addTextConflict(device, { pinned: true })
    await page.goto(device.open)
    await hands.press(page.getByRole('button', { name: 'Review', exact: true }))
    await expect(page.getByRole('dialog')).toBeVisible()
    await hands.press(page.getByRole('dialog').getByRole('button', { name: 'Close' }))
  },
  '5 see where the notes are safe': async (page, hands, device) => {
    await device.addDevice('Desktop')
    await device.addDevice('ThinkPad')
    await device.add({ body: 'hello' })
    await page.goto(device.open)
    await expect(page.getByText('All notes are on all 3 devices.')).toBeVisible()
    await hands.press(button(page, 'Device list'))
    await hands.press(button(page, /Laptop/))
    const card = page.locator('[data-device]', { hasText: 'Laptop' })
    await expect(card).toBeFocused()
    await hands.press(cardMenu(page, 'Laptop'))
    await hands.press(page.getByRole('menuitem', { name: 'Sync details…' }))
    await expect(page.getByRole('dialog')).toContainText('Commit index')
  },
  '6 remove a machine that is lost': async (page, hands, device) => {
    await device.addDevice('ThinkPad')
    await page.goto(device.open)
    await expect(text(page)).toBeFocused()
    await hands.press(button(page, 'Manage devices'))
    await hands.press(cardMenu(page, 'ThinkPad'))
    await hands.press(page.getByRole('menuitem', { name: 'Remove…' }))
    await expect(page.getByRole('dialog')).toContainText('ThinkPad')
  },
  '7 add a box without a screen, by its address': async (page, hands, device) => {
    await page.goto(device.open)
    await expect(text(page)).toBeFocused()
    await hands.press(button(page, 'Manage devices'))
    await hands.into(page.getByLabel(/Enter its address/))
    await page.keyboard.type('192.168.1.20:4711')
    await hands.press(button(page, 'Continue'))
    await expect(page.getByRole('dialog')).toContainText('Enter the code')
  },
  '8 take everything out, and bring a folder in': async (page, hands, device) => {
    await device.add({ body: 'hello' })
    await page.goto(device.open)
    await chooseCommand(page, hands, 'Export all notes')
    await expect(page.getByText(/^Downloading as/)).toBeVisible()
    await chooseCommand(page, hands, 'Import notes')
    const chooser = page.waitForEvent('filechooser')
    await hands.press(button(page, 'Choose files…'))
    await (await chooser).setFiles({
      name: 'a.md',
      mimeType: 'text/markdown',
      buffer: Buffer.from('brought in'),
    })
    await expect(page.getByLabel('Import into notebook')).toBeVisible()
    await hands.press(page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }))
    await expect(page.getByRole('heading', { name: 'Import complete' })).toBeVisible()
  },
  '9 find a note again': async (page, hands, device) => {
    await device.addAll(someNotes)
    await page.goto(device.open)
    await expect(text(page)).toBeVisible()
    await hands.into(page.getByRole('searchbox'))
    await page.keyboard.type('quince')
    const found = page.getByRole('option', { name: /Garden/ })
    await expect(found).toBeVisible()
    hands === mouse ? await found.click() : await page.keyboard.press('Enter')
    await expect(text(page)).toContainText('quince')
  },
  '10 put notes in order, and throw one away': async (page, hands, device) => {
    await device.addAll(['one', 'two', 'three'].map((body, age) => ({ body, age })))
    await page.goto(device.open)
    await expect(text(page)).toBeVisible()
    await hands.press(button(page, 'Add a notebook'))
    await page.keyboard.type('Letters')
    await hands.press(page.getByRole('button', { name: 'Create', exact: true }))
    const sidebar = page.getByRole('navigation', { name: 'Notes' })
    await hands.press(sidebar.getByRole('button', { name: /^All notes/ }))
    if (hands === mouse) {
      await page
        .getByRole('option', { name: 'one' })
        .dragTo(sidebar.getByRole('button', { name: 'Letters' }))
    } else {
      await page.keyboard.press('ControlOrMeta+k')
      await page.keyboard.type('move to a notebook')
      await page.keyboard.press('Enter')
      await page.keyboard.type('Letters')
      await page.keyboard.press('Enter')
    }
    await expect.poll(async () => (await device.note(0))?.notebook).toBe('Letters')
    await hands.press(button(page, 'More actions'))
    await hands.press(page.getByRole('menuitem', { name: 'Move to Trash' }))
    await expect
      .poll(async () => (await device.notes()).filter(({ trashed }) => trashed))
      .toHaveLength(1)
    // Whoever goes on by keyboard starts from what took its place, and not from nowhere.
    expect(await page.evaluate(() => document.activeElement?.tagName)).not.toBe('BODY')
  },

  '11 delete a note for good, with the files that only it uses': async (page, hands, device) => {
    for (const name of ['own.txt', 'shared.txt']) await device.attach(name, name)
    await device.add({ body: 'Kept\n[a](shared.txt)\n' })
    await device.add({ body: 'Old\n[a](own.txt) [b](shared.txt)\n', trashed: true })
    await page.goto(device.open)
    await expect(text(page)).toBeVisible()
    const sidebar = page.getByRole('navigation', { name: 'Notes' })
    await hands.press(sidebar.getByRole('button', { name: /^Trash/ }))
    const old = page.getByRole('option', { name: /^Old/ })
    if (hands === mouse) await old.click()
    else {
      await old.waitFor()
      await hands.into(page.getByRole('listbox'))
      await page.keyboard.press('ArrowDown')
    }
    await expect(text(page)).toContainText('Old')
    await hands.press(button(page, 'Delete permanently'))
    const dialog = page.getByRole('dialog', { name: 'Permanently delete this note?' })
    await hands.into(dialog.getByRole('checkbox', { name: /1 attachment that .*: “own\.txt”$/ }))
    if (hands !== mouse) await page.keyboard.press('Space')
    await hands.press(dialog.getByRole('button', { name: 'Delete permanently' }))
    const files = () => device.api.files.list({ note: null, unused: null })
    await expect.poll(files).toMatchObject([{ path: 'shared.txt' }])
    expect(await device.notes()).toMatchObject([{ title: 'Kept' }])
  },
}

for (const [name, job] of Object.entries(jobs)) {
  test(`by mouse: ${name}`, async ({ page, device }) => {
    await job(page, mouse, device)
  })
  test(`by keyboard: ${name}`, async ({ page, device }) => {
    await job(page, keyboard(page), device)
  })
}
