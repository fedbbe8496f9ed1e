import { execFileSync } from 'node:child_process'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import AxeBuilder from '@axe-core/playwright'
import { chromium, type Page } from '@playwright/test'
import { type Picture, pictures } from './manual-pictures.ts'
import { BrowserPhone } from './phone/support/browser-phone.ts'
import { PhoneNetwork } from './phone/support/phone-network.ts'
import { reveal, type State } from './state-actions.ts'
import { states } from './states.ts'
import { buildWindow } from './support/build.ts'
import { findTestBrowser } from './support/chromium.ts'
import { savePicture } from './support/save-picture.ts'
import { TestDevice } from './support/test-device.ts'

/**
 * Takes a screenshot of every designed state in three sizes, light and dark, and checks each with axe. `node test/e2e/screenshots.ts
 * [name, or beginning* …]` With `--manual`, it takes the pictures in docs/ instead, which needs ImageMagick.
 */

const root = fileURLToPath(new URL('../..', import.meta.url))
const folder = join(root, 'screenshots')
/** From the narrowest on, where each pane is gone to by itself. */
const sizes = [
  { width: 420, height: 800 },
  { width: 900, height: 700 },
  { width: 1440, height: 900 },
]
const manualSize = { width: 1200, height: 760 }
const phoneSize = { width: 390, height: 640 }

const everyRule = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']

const isForManual = process.argv.includes('--manual')
const requested = process.argv.slice(2).filter((word) => word !== '--manual')
const chosen = (isForManual ? pictures : states).filter(
  ({ name }) =>
    requested.length === 0 ||
    requested.some((part) =>
      part.endsWith('*') ? name.startsWith(part.slice(0, -1)) : name === part,
    ),
)
let violations = 0

await mkdir(folder, { recursive: true })
buildWindow()
const browser = await chromium.launch({ executablePath: findTestBrowser(), args: ['--no-sandbox'] })
for (const state of chosen) {
  if (isForManual) {
    await illustrate(state)
    continue
  }
  const rounds = state.isBrief === true ? sizes.map((size) => [size]) : [sizes]
  for (const round of rounds) violations += await photograph(state, round)
}
await browser.close()
console.log(`${chosen.length} states, ${violations} complaints`)
process.exitCode = violations === 0 ? 0 : 1

/** In one page, which grows. Answers how many complaints there were. */
async function photograph(state: State, round: typeof sizes): Promise<number> {
  const device = await TestDevice.start()
  const context = await browser.newContext({ viewport: round[0] ?? null, locale: 'en-GB' })
  const page = await context.newPage()
  const complaints: string[] = []
  page.on('pageerror', (error) => complaints.push(String(error)))
  page.on('console', (message) => {
    // Chromium itself complains of every address that does not answer, which is what these two states are about.
    const isExpected =
      /^(lost|locked)$/.test(state.name) && /WebSocket|resource/.test(message.text())
    if (message.type() === 'error' && !isExpected) complaints.push(message.text())
  })
  try {
    await prepare(device, state)
    await show(page, device, state)
    for (const size of round) {
      await page.setViewportSize(size)
      if (state.pane !== undefined) await reveal(page, state.pane)
      const at = `${state.name}-${size.width}`
      const axes = {
        light: new AxeBuilder({ page }).withTags(everyRule),
        dark: new AxeBuilder({ page }).withRules('color-contrast'),
      }
      // Both pictures first, for some states pass.
      for (const colorScheme of ['light', 'dark'] as const) {
        await turn(page, colorScheme)
        await page.screenshot({
          path: join(folder, `${at}-${colorScheme}.png`),
          animations: 'disabled',
        })
      }
      for (const colorScheme of ['dark', 'light'] as const) {
        await turn(page, colorScheme)
        const found = await runAxe(axes[colorScheme])
        complaints.push(...found.map((each) => `${at}-${colorScheme}: ${each}`))
      }
    }
  } catch (error) {
    complaints.push(`not reached: ${String(error).slice(0, 400)}`)
  }
  for (const complaint of complaints) console.log(`${state.name}: ${complaint}`)
  await context.close()
  await device.close()
  return complaints.length
}

async function illustrate(picture: Picture): Promise<void> {
  const device = await TestDevice.start()
  const page = await browser.newPage({ viewport: manualSize, locale: 'en-US' })
  try {
    await prepare(device, picture)
    const input = picture.onPhone
      ? await phoneScreens(device, picture.onPhone)
      : await windowScreen(page, device, picture)
    savePicture(join(root, 'docs', `${picture.name}.png`), input)
  } finally {
    await page.close()
    await device.close()
  }
}

async function windowScreen(page: Page, device: TestDevice, picture: Picture): Promise<Buffer> {
  await show(page, device, picture)
  const subject = picture.part === undefined ? page : page.locator(picture.part)
  return subject.screenshot({ animations: 'disabled' })
}

async function phoneScreens(host: TestDevice, steps: NonNullable<Picture['onPhone']>) {
  const network = new PhoneNetwork()
  const phone = await BrowserPhone.start(network, host, { viewport: phoneSize, locale: 'en-US' })
  try {
    await phone.pair()
    const files: string[] = []
    for (const [at, go] of steps.entries()) {
      await go(phone)
      await settled(phone.page)
      const path = join(folder, `phone-${at}.png`)
      await phone.page.screenshot({ path, animations: 'disabled' })
      files.push(path)
    }
    const frame = ['-bordercolor', '#ccc', '-border', '1']
    return execFileSync('convert', [...files, ...frame, '+smush', '24', 'PNG:-'])
  } finally {
    await phone.close()
    network.remove()
  }
}

async function prepare(device: TestDevice, state: State): Promise<void> {
  if (state.isAlone !== true)
    for (const name of ['Desktop', 'ThinkPad']) await device.addDevice(name)
  await state.set?.(device)
  await device.proxy.setStatus({ isDiscoveryOff: undefined, ...state.status })
}

async function show(page: Page, device: TestDevice, state: State): Promise<void> {
  page.setDefaultTimeout(60_000)
  await page.goto(device.open)
  await page.locator('.panes').waitFor()
  if (state.isEmpty !== true)
    await page.locator('.cm-content').first().waitFor({ state: 'attached' })
  if (state.pane !== undefined) await reveal(page, state.pane)
  else if (state.go === undefined && state.isEmpty !== true) await reveal(page, 'main')
  await state.go?.(page, device)
  await page.evaluate(() => document.fonts.ready)
  await settled(page)
}

async function turn(page: Page, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme })
  await settled(page)
}

/** Lets the caret and what slides come to rest. */
function settled(page: Page): Promise<void> {
  return page.waitForTimeout(250)
}

async function runAxe(axe: AxeBuilder): Promise<readonly string[]> {
  const found = await axe.analyze()
  return found.violations.map(
    ({ id, help, nodes }) =>
      `${id}: ${help} (${nodes
        .slice(0, 2)
        .map((node) => node.html.slice(0, 140))
        .join(' | ')})`,
  )
}
