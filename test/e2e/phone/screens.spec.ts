/** The phone app's screens, by touch and with a phone's keyboard. */
import { expect, type Page } from '@playwright/test'
import { pluginFile, shape } from '../../shared/drawings/scenes.ts'
import { addFiles } from '../support/sample-files.ts'
import { compose, systemBack } from '../support/touch-input.ts'
import { expectFitForPhone } from './support/fit-for-phone.ts'
import { test } from './support/phone-fixture.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

/** Runs in the page, before its scripts. Collects what the worker sends. */
function recordFrames(): void {
  const fromWorker: string[] = []
  Object.assign(globalThis, { fromWorker })
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options)
      this.addEventListener('message', ({ data }) => {
        if (typeof data === 'string') fromWorker.push(data)
      })
    }
  }
}

const framesOf = (page: Page) => page.evaluate<string[]>('fromWorker')

test('at 360 px the screens are accessible, take touches, and offer only what a phone can do', async ({
  host,
  phone,
}) => {
  const { page } = phone
  await addFiles(host)
  await host.add({
    body: '---\nwith: [Mira]\npaid: true\n---\n# Skerry\n\nBy boat\n\n- [ ] Book the ferry\n',
  })
  await page.setViewportSize({ width: 360, height: 740 })
  await page.addInitScript(recordFrames)
  await phone.pair()
  await phone.row('Skerry').waitFor()
  await expectFitForPhone(page, 'list')

  await phone.row('Skerry').tap()
  await page.getByText('By boat', { exact: true }).tap()
  await expect(page.getByRole('toolbar', { name: 'Formatting' })).toBeVisible()
  await page.emulateMedia({ colorScheme: 'dark' })
  await expectFitForPhone(page, 'note')
  await button(page, 'More actions').tap()
  await page.getByRole('menuitem', { name: 'Command palette…' }).tap()
  const palette = page.getByRole('dialog').getByRole('listbox')
  await expect(palette).toContainText('Fold or unfold section')
  await expect(palette).toContainText('Version history…')
  await expect(palette).not.toContainText(/back in time|deleted text|come from/i)
  await expect(palette).not.toContainText(/import|export|backup|device|permanent|\btab\b/i)
  await expectFitForPhone(page, 'palette')
  await systemBack(page, 2)
  await systemBack(page, 1)

  await button(page, 'Show the sidebar').tap()
  await expectFitForPhone(page, 'drawer')
  await button(page, 'Settings').tap()
  await expect(page.getByRole('tab')).toHaveText(['Appearance', 'Editor', 'Language'])
  await expectFitForPhone(page, 'settings')
  await button(page, 'Close').tap()
  await button(page, 'Attachments').tap()
  await expect(button(page, 'Open coast.svg')).toBeVisible()
  await expect(button(page, 'Delete')).toHaveCount(0)
  await expect(page.locator('.file-filters')).not.toContainText('Unused')
  expect((await framesOf(page)).filter((frame) => JSON.parse(frame).problem)).toEqual([])
})

test('at 360 px and offline, a calendar shows dots, and a drawing has the screen and takes a text', async ({
  host,
  phone,
}) => {
  const { page } = phone
  const today = new Date().toLocaleDateString('sv', { timeZone: 'Europe/Berlin' })
  const calendar = '```base\nviews:\n  - type: calendar\n    name: Days\n```\n'
  await host.add({ title: 'Trips', body: `---\ndate: ${today}\n---\n${calendar}` })
  const id = await host.add({
    title: 'Floor plan',
    notebook: 'House/Renovation/Ground floor/Sketches',
    tags: ['excalidraw'],
    body: pluginFile([shape('box')]),
  })
  await page.setViewportSize({ width: 360, height: 740 })
  await phone.pair()
  await phone.row('Floor plan').waitFor()
  await phone.goOffline()

  await phone.row('Trips').tap()
  await expect(page.locator('.month-entry')).toHaveCSS('height', '6px')
  const overflow = (bar: Element) => bar.scrollWidth - bar.clientWidth
  expect(await page.locator('.month-bar').evaluate(overflow)).toBe(0)

  await phone.showList()
  await phone.row('Floor plan').tap()
  await page.getByTestId('toolbar-text').locator('..').tap()
  expect((await page.locator('.drawing-heading').boundingBox())?.height).toBeLessThan(100)
  await page.touchscreen.tap(60, 560)
  await page.locator('.excalidraw textarea').fill('Pantry')
  await expect(phone.badge).toContainText('Only on this phone')
  await phone.goOnline()
  await expect.poll(() => host.text(id)).toContain('Pantry')
})

test('a composed word starts a new line in today’s note, and another device’s edit shows when the word ends', async ({
  host,
  phone,
}) => {
  const { page } = phone
  const today = new Date().toLocaleDateString('sv', { timeZone: 'Europe/Berlin' })
  const id = await host.add({ title: today, notebook: 'Daily', body: '## Notes' })
  await page.addInitScript(recordFrames)
  await phone.pair()
  await phone.row(today).waitFor()
  await button(page, 'Show the sidebar').tap()
  await button(page, 'Today').tap()
  await expect(phone.text).toContainText('Notes')
  await phone.text.focus()
  await compose(page, 'Rain')
  await expect.poll(() => host.text(id)).toBe('## Notes\nRain')
  await host.changeElsewhere(id, 8, 8, ' of the day')
  await expect.poll(async () => (await framesOf(page)).join()).toMatch(/"hear":"note".* of the day/)
  await page.keyboard.insertText('Rain')
  await expect(phone.text).toHaveText('Notes of the dayRain')
})

test('at 360 px and offline, a task gets its date from the bar, from its chip and in the agenda', async ({
  host,
  phone,
}) => {
  const { page } = phone
  const id = await host.add({ body: '# Skerry\n\n- [ ] Book the ferry\n' })
  await page.setViewportSize({ width: 360, height: 740 })
  await phone.pair()
  await phone.row('Skerry').waitFor()
  await phone.goOffline()
  await phone.row('Skerry').tap()
  await phone.text.getByText('Book the ferry').tap()
  await button(page, 'Set due date or reminder…').tap()
  await page.getByLabel('Date in words').fill('3 June 2097')
  await expectFitForPhone(page, 'picker')
  await button(page, 'Save').tap()
  await page.locator('.task-chip').tap()
  await expect(page.getByRole('dialog', { name: 'Due date' })).toBeFocused()
  await systemBack(page, 2)
  await systemBack(page, 1)

  await button(page, 'Show the sidebar').tap()
  await page.getByRole('button', { name: /^Tasks/ }).tap()
  await page.locator('.task-due').waitFor()
  await expectFitForPhone(page, 'agenda')
  await page.locator('.task-due').tap()
  await page.locator('[data-day="2097-06-12"]').tap()
  await button(page, 'Save').tap()
  await phone.goOnline()
  await expect.poll(() => host.text(id)).toContain('ferry 📅 2097-06-12\n')
})
