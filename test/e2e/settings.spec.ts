import { expect, type Page } from '@playwright/test'
import { openSettings } from './settings-states.ts'
import { command } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { refetchLateCode, test } from './support/device-fixture.ts'
import { altKey, isMac, shownKeys } from './support/keys.ts'
import type { TestDevice } from './support/test-device.ts'

refetchLateCode()

test.afterEach(({ consoleErrors }) => {
  expect(consoleErrors.filter((error) => error.includes('Content Security Policy'))).toEqual([])
})

const text = (page: Page) => page.locator('.cm-content')
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function press(page: Page, ...keys: string[]) {
  for (const key of keys) await page.keyboard.press(key)
}

async function openWith(page: Page, device: TestDevice, body: string) {
  await device.add({ body })
  await page.goto(device.open)
  await text(page).click()
}

async function record(page: Page, name: string, keys: string) {
  await page.getByRole('button', { name: `Change shortcut for “${name}”` }).click()
  await press(page, keys)
}

test('the first screen offers import and devices until there is a note', async ({
  page,
  device,
}) => {
  await page.goto(device.open)
  await expect(text(page)).toBeFocused()
  const offer = page.locator('.first-run')
  await expect(offer.locator('kbd')).toHaveText(['/', '[[', 'F1'])
  await offer.getByRole('button', { name: 'Import notes' }).click()
  const chooser = page.waitForEvent('filechooser')
  await button(page, 'Choose a folder…').click()
  expect(await (await chooser).element().getAttribute('aria-label')).toBe('Folder to import')
  await offer.getByRole('button', { name: 'Join your other devices' }).click()
  await expect(page.locator('.devices h3').first()).toHaveText('Join your other devices')
  await expect(page.getByRole('button', { name: /code/ })).toHaveText(['Show a code'])
  await press(page, 'ControlOrMeta+k')
  await page.keyboard.type('Add a device')
  await page.getByRole('option', { name: /^Add a device…/ }).click()
  await expect(page.locator('.by-address input')).toBeFocused()
  await press(page, `${altKey}+n`)
  await expect(text(page)).toBeFocused()
  await page.keyboard.type('Milk')
  await expect.poll(device.text).toBe('Milk')
  await expect(offer).toBeHidden()
})

test('the search finds rows on every page, also on those that load later, and leads to their control', async ({
  page,
  device,
}) => {
  await openWith(page, device, 'Milk')
  await press(page, 'ControlOrMeta+,')
  const tabs = page.getByRole('dialog').getByRole('tab')
  const selected = page.getByRole('dialog').getByRole('tab', { selected: true })
  const field = page.getByRole('searchbox', { name: 'Search settings' })
  const marked = page.getByRole('tabpanel').locator('[data-found]')
  await expect(selected).toBeFocused()
  const count = await tabs.count()
  await press(page, 'ControlOrMeta+f')
  await page.keyboard.type('BINDINGS vim')
  await expect(tabs).toHaveText(['Editor'])
  await expect(marked).toHaveText(['Vim key bindings'])
  await press(page, 'Enter')
  await expect(page.getByRole('switch', { name: 'Vim key bindings' })).toBeFocused()

  await field.fill('erase now')
  await expect(selected).toHaveText('Deleted data')
  await expect(marked).toHaveText(['Erase now'])
  await field.fill('backups')
  await expect(selected).toHaveText('Backups')
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])
  await tabs.filter({ hasText: 'Keyboard shortcuts' }).click()
  await expect(marked.first()).toBeInViewport()
  await field.fill('sync details')
  await expect(marked).toBeInViewport()

  await field.fill('quagga')
  await expect(page.getByText('No results for “quagga”')).toBeVisible()
  await expect(page.getByRole('tabpanel')).toHaveCount(0)
  await press(page, 'Escape')
  await expect(tabs).toHaveCount(count)
  await expect(page.getByRole('tabpanel')).toBeVisible()
  await expect(page.locator('[data-found]')).toHaveCount(0)
})

test('commands open their page of Settings, and the palette skips disabled ones', async ({
  page,
  device,
}) => {
  await openWith(page, device, 'Milk')
  for (const name of [
    'Appearance',
    'Language',
    'Keyboard shortcuts',
    'Backups',
    'Mirror',
    'Assistants',
    'Text in images',
  ]) {
    await command(page, name)
    await expect(page.getByRole('tab', { name, selected: true })).toBeFocused()
    await press(page, 'Escape')
    await expect(text(page)).toBeFocused()
  }
  await press(page, 'ControlOrMeta+k')
  const selected = page.getByRole('dialog').getByRole('option', { selected: true })
  await page.keyboard.type('tab')
  await expect(selected).toContainText('New tab')
  await page.getByRole('combobox').fill('close tab')
  await expect(page.getByRole('dialog').getByRole('option').first()).toContainText(
    'Only one tab is open.',
  )
  await expect(selected).toHaveCount(0)
})

test('changed, removed and reset shortcuts apply in the window and the editor', async ({
  page,
  device,
}) => {
  await openWith(page, device, 'Milk')
  await openSettings(page, 'shortcuts')
  await record(page, 'Bold', 'j')
  await expect(page.getByRole('alert')).toContainText(isMac ? 'Include ⌘' : 'Include Ctrl or Alt')
  await press(page, 'ControlOrMeta+c')
  await expect(page.getByRole('alert')).toHaveText(
    `${shownKeys('Ctrl+C')} is reserved for “Copy”. Try a different shortcut.`,
  )
  await press(page, 'ControlOrMeta+i')
  await expect(page.getByRole('alert')).toHaveText(
    `${shownKeys('Ctrl+I')} is already used by “Italic”.`,
  )
  await button(page, 'Reassign').click()
  await expect(button(page, 'Change shortcut for “Italic”: Not set')).toBeVisible()
  await record(page, 'Redo', 'F4')
  await record(page, 'Pin or unpin', 'ControlOrMeta+Alt+j')
  await record(page, 'Add row below', 'F8')
  await record(page, 'Undo', 'Escape')
  await button(page, 'Remove shortcut for “Find in this note”').click()
  await page
    .getByRole('searchbox', { name: 'Search shortcuts' })
    .fill(shownKeys('Ctrl+Alt+J').toLowerCase())
  await expect(page.locator('.shortcut-name')).toHaveText(['Pin or unpin'])

  await page.reload()
  await expect(text(page)).toHaveAttribute('contenteditable', 'true')
  await text(page).click()
  await press(
    page,
    'ControlOrMeta+a',
    'ControlOrMeta+b',
    'ControlOrMeta+f',
    'ControlOrMeta+d',
    'ControlOrMeta+i',
  )
  await expect.poll(device.text).toBe('**Milk**')
  await expect(page.locator('.cm-panels')).toHaveCount(0)
  await expect(button(page, 'Bold')).toHaveAttribute('title', isMac ? /⌘I$/ : /Ctrl\+I$/)
  await press(page, 'ControlOrMeta+z')
  await expect.poll(device.text).toBe('Milk')
  await press(page, 'F4')
  await expect.poll(device.text).toBe('**Milk**')
  await press(page, 'ControlOrMeta+Alt+j')
  const pin = page.getByRole('option').getByLabel('Pinned', { exact: true })
  await expect(pin).toBeVisible()
  await page.getByRole('option').click({ button: 'right' })
  await expect(page.getByRole('menuitem', { name: 'Unpin note' })).toContainText(
    shownKeys('Ctrl+Alt+J'),
  )
  await press(page, 'Escape', 'ControlOrMeta+k')
  await expect(page.getByRole('option', { name: 'Unpin note' })).toContainText(
    shownKeys('Ctrl+Alt+J'),
  )
  await press(page, 'Escape')
  await text(page).click()
  await press(page, 'End', 'Enter', 'Enter')
  await command(page, 'Insert table')
  const rows = async () => (await device.text()).match(/^\|/gm)?.length ?? 0
  await expect.poll(rows).toBeGreaterThan(1)
  const before = await rows()
  await press(page, 'Alt+Shift+ArrowDown', 'F8')
  await page.keyboard.type('x')
  await expect.poll(device.text).toContain('x')
  expect(await rows()).toBe(before + 1)

  await openSettings(page, 'shortcuts')
  await button(page, 'Reset shortcut for “Redo”').click()
  await expect(
    button(page, `Change shortcut for “Redo”: ${shownKeys('Ctrl+Shift+Z')}`),
  ).toBeFocused()
  await button(page, 'Reset all…').click()
  await press(page, 'Escape')
  await button(page, 'Reset all…').click()
  await button(page, 'Reset all').click()
  await expect(button(page, `Change shortcut for “Italic”: ${shownKeys('Ctrl+I')}`)).toBeVisible()
  await press(page, 'Escape', 'ControlOrMeta+d')
  await expect(pin).toBeHidden()
})

test('editor settings apply at once and at the next start', async ({ page, context, device }) => {
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.type('**Milk** and eggs')
  await expect(text(page)).toHaveText('Milk and eggs')
  await openSettings(page, 'editor')
  await page.getByLabel('Source mode').check()
  await expect(text(page)).toHaveText('**Milk** and eggs')
  await page.getByLabel('Open today’s note at startup').check()
  await button(page, 'Edit template').click()
  await expect(text(page)).toHaveText('# {{date}}')
  await expect(text(page)).toBeFocused()
  await page.keyboard.type('Plans')
  await expect(page.getByRole('option', { name: /Plans/ })).toBeVisible()
  await openSettings(page, 'editor')
  await button(page, 'Edit template').click()
  await expect(page.getByRole('option')).toHaveCount(2)
  await openSettings(page, 'editor')
  await page.getByRole('radio', { name: 'Reading view' }).check()
  await page.close()

  const next = await context.newPage()
  await next.goto(device.open)
  await expect(next.getByLabel('Title')).toHaveValue(/^\d{4}-\d\d-\d\d$/)
  await expect(text(next)).toHaveText('Plans')
  await expect(text(next)).toHaveAttribute('contenteditable', 'false')
})

test('the formatting toolbar can be turned off', async ({ page, device }) => {
  await page.clock.install()
  await openWith(page, device, 'Milk')
  await press(page, 'ControlOrMeta+a')
  await expect(page.getByRole('toolbar')).toBeVisible()
  await openSettings(page, 'editor')
  await page.getByLabel('Formatting toolbar').uncheck()
  await press(page, 'Escape', 'End', 'ControlOrMeta+a')
  await expect(text(page)).toBeFocused()
  await page.clock.runFor(1_000)
  await expect(page.getByRole('toolbar')).toBeHidden()
})

test('a change of language keeps what was typed and returns to Settings, but waits for the device', async ({
  page,
  device,
}) => {
  await openWith(page, device, 'Milk')
  await page.keyboard.type(' and eggs')
  await openSettings(page, 'language')
  await page.addInitScript(() => {
    new MutationObserver(() => {
      if (document.querySelector('.window') === null) return
      document.body.dataset.firstDialogs ??= String(
        document.querySelectorAll('dialog[open]').length,
      )
    }).observe(document, { childList: true, subtree: true })
  })
  await page.getByRole('radio', { name: 'Deutsch Machine-translated' }).click()
  await expect(page.locator('html')).toHaveAttribute('lang', 'de')
  await expect(page.getByRole('radio', { name: /^Deutsch/ })).toBeChecked()
  await expect(page.locator('body')).toHaveAttribute('data-first-dialogs', '1')
  expect(await device.text()).toBe('Milk and eggs')

  await press(page, 'Escape')
  await expect(text(page)).toHaveAttribute('contenteditable', 'true')
  device.proxy.cut()
  await text(page).click()
  await page.keyboard.type('!')
  await openSettings(page, 'language')
  await page.getByRole('radio', { name: 'English', exact: true }).click()
  await expect(page.locator('.settings-error')).not.toBeEmpty()
  await expect(page.getByRole('radio', { name: /^Deutsch/ })).toBeChecked()
  await expect(text(page)).toHaveText('Milk and eggs!')
})

test('the desktop app shows its options as the shell reports them, and learns of changed shortcuts', async ({
  page,
  device,
}) => {
  const received: unknown[] = []
  const options = {
    keepsRunning: null,
    asksBeforeQuitting: true,
    atLogin: false,
    quickNoteKeys: false,
    reminders: true,
    spelling: true,
    quickNoteKeysLabel: 'Super+Alt+N',
  }
  await page.exposeFunction('ask', (name: never, request: unknown) => device.call(name, request))
  await page.exposeFunction('tell', (...call: unknown[]) => {
    received.push(call)
    // The quick note's keys are taken by another app.
    if (call[1] === 'atLogin') options.atLogin = call[2] === true
    return options
  })
  await page.addInitScript(() => {
    const shell = window as unknown as Record<string, unknown> & {
      tell(...call: unknown[]): unknown
    }
    const names = ['getOptions', 'setOption', 'setLanguage', 'setShortcuts', 'pauseShortcuts']
    const calls = names.map((name) => [name, (...given: unknown[]) => shell.tell(name, ...given)])
    const preferences = { ...Object.fromEntries(calls), onOptions: () => () => {} }
    const menus = { setDisabled: async () => {}, onContextMenu: () => {}, onManual: () => {} }
    shell.quire = { call: shell.ask, subscribe: () => () => {}, preferences, menus }
  })
  await page.goto(device.open.replace(/#.*/, ''))
  await text(page).waitFor()
  await openSettings(page, 'shortcuts')
  await record(page, 'New note', 'F4')
  await record(page, 'Select line', 'F7')
  await page.getByRole('tab', { name: 'Desktop app' }).click()
  await expect(page.getByRole('switch')).toHaveCount(5)
  await page.getByLabel('Quick note shortcut').click()
  await page.getByLabel('Start at login').click()
  await expect(page.getByLabel('Start at login')).toBeChecked()
  await expect(page.getByLabel('Quick note shortcut')).not.toBeChecked()
  const last = (name: string) => received.findLast((call) => (call as unknown[])[0] === name)
  expect(last('setLanguage')).toEqual(['setLanguage', 'system'])
  expect(last('setShortcuts')).toEqual(['setShortcuts', { 'note.new': 'F4' }])
  expect(received).toContainEqual(['pauseShortcuts', true])
  expect(last('pauseShortcuts')).toEqual(['pauseShortcuts', false])
})

test('every page is accessible and fits a narrow window with longer texts', async ({
  page,
  device,
}, info) => {
  await page.addInitScript(() => localStorage.setItem('quire.language', 'en-XA'))
  await page.setViewportSize({ width: 420, height: 800 })
  await page.goto(device.open)
  await text(page).waitFor()
  await openSettings(page, 'appearance')
  for (const [at, tab] of (await page.getByRole('dialog').getByRole('tab').all()).entries()) {
    await tab.click()
    const panel = page.getByRole('dialog').getByRole('tabpanel')
    await expect(panel).toHaveCount(1)
    await expect(panel).not.toHaveText(/^$|Loading/)
    await page.screenshot({ path: info.outputPath(`${at}.png`) })
    expect(await panel.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0)
    expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  }
})
