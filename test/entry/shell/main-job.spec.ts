/**
 * What Quire is for, with packaged apps on three machines of one network. Every key and click comes from xdotool; the pages' debugger
 * only finds and reads.
 */
import { expect, type Locator, type Page } from '@playwright/test'
import { type Lan, makeLan, namespacesSkipReason } from '../../lan/namespaces.ts'
import type { App } from './support/app.ts'
import type { Display, XWindow } from './support/display.ts'
import { test as base } from './support/fixture.ts'
import type { Machine } from './support/machine.ts'
import { packagedApp } from './support/packaged.ts'
import { hangMs } from './support/until.ts'

const test = base.extend<{ lan: Lan }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's needs from this pattern.
  lan: async ({}, use, info) => {
    const reason = namespacesSkipReason()
    info.skip(reason !== null, reason ?? '')
    const lan = makeLan(3)
    await use(lan)
    lan.remove()
  },
})
const eventually = expect.configure({ timeout: hangMs })

interface Device {
  readonly name: string
  readonly app: App
  readonly page: Page
  readonly display: Display
  readonly window: XWindow
}

async function start(machine: Machine, name: string, namespace: string): Promise<Device> {
  const { display } = machine
  const command = [await packagedApp()]
  const app = machine.start([`--name=${name}`], { command, namespace, showsPages: true })
  const window = await display.window('Quire')
  await display.focus(window)
  return { name, app, page: await app.page(), display, window }
}

/** Moves the mouse onto the element, wherever the layout has put it by then, and clicks. */
async function click({ app, page, display, window }: Device, target: Locator): Promise<void> {
  await app.until(`the mouse on ${target}`, async () => {
    await target.scrollIntoViewIfNeeded()
    const box = await target.boundingBox()
    if (box === null) return false
    const { x, y, height } = await display.bounds(window)
    const top = y + height - (await page.evaluate(() => innerHeight))
    const middle = [x + box.x + box.width / 2, top + box.y + box.height / 2]
    await display.xdotool('mousemove', ...middle.map(Math.round))
    return target.evaluate((element) => element.matches(':hover:not([aria-disabled="true"])'))
  })
  await display.xdotool('click', 1)
}

function press(device: Device, name: string | RegExp): Promise<void> {
  return click(device, device.page.getByRole('button', { name, exact: true }))
}

const editor = ({ page }: Device): Locator => page.locator('.cm-content')
const leaderLine = ({ page }: Device): Locator => page.locator('.group-leader-name')
const noteRow = ({ page }: Device): Locator => page.getByRole('option', { name: /Shopping/ })

async function append(device: Device, text: string): Promise<void> {
  await click(device, editor(device))
  await eventually(editor(device)).toBeFocused()
  await device.display.keys('ctrl+End')
  await device.display.type(text)
}

/** Picks the joiner from the list that mDNS fills. No address is typed. */
async function pair(member: Device, joiner: Device): Promise<void> {
  await press(joiner, 'Manage devices')
  await press(joiner, 'Show a code')
  const digits = joiner.page.locator('.pairing-code-digits [aria-hidden]')
  await eventually(digits).toHaveText(/^\d{3} \d{3}$/)
  const line = member.page.locator('.nearby-line', { hasText: joiner.name })
  await eventually(line).toContainText(/Showing a code · 10\.77\.0\.\d/)
  await click(member, line.getByRole('button', { name: 'Add…' }))
  await eventually(member.page.getByLabel('Pairing code')).toBeFocused()
  await member.display.type(`${(await digits.innerText()).replace(/\D/g, '')}\n`)
  await member.page.getByRole('heading', { name: `${joiner.name} was added` }).waitFor()
  await press(member, 'Done')
}

/** Waits until all windows name the same one of these devices as the leader. */
function agreedLeader(devices: readonly Device[]): Promise<Device> {
  return devices[0].app.until('one leader in every window', async () => {
    const lines = await Promise.all(devices.map((device) => leaderLine(device).innerText()))
    return devices.find(({ name }) => lines.every((line) => line === `Leader: ${name}`))
  })
}

test('three packaged apps find each other, pair, share typing, survive the leader’s death and remove it', async ({
  lan,
  createMachine,
}) => {
  test.slow()
  const devices: Device[] = []
  for (const [index, name] of ['Laptop', 'Desktop', 'Studio'].entries()) {
    devices.push(await start(await createMachine(), name, lan.nameOf(index + 1)))
  }
  const [laptop, desktop, studio] = devices

  await test.step('pair through the windows', async () => {
    await append(laptop, 'Shopping\nmilk')
    await eventually(noteRow(laptop)).toContainText('Saved here')
    await press(laptop, 'Manage devices')
    await pair(laptop, desktop)
    await pair(laptop, studio)
    for (const device of devices) {
      await press(device, /^All notes/)
      await click(device, noteRow(device))
      await eventually(editor(device)).toContainText('milk')
    }
  })

  await test.step('each shows what the others type', async () => {
    for (const writer of devices) {
      await append(writer, `, eggs for the ${writer.name}`)
      for (const device of devices) {
        await eventually(editor(device)).toContainText(`eggs for the ${writer.name}`)
      }
    }
    for (const device of devices)
      await eventually(noteRow(device)).toContainText('On all 3 devices')
  })

  // A device gets its vote only after it has caught up.
  const api = await laptop.app.api()
  await laptop.app.until('three votes', async () => {
    const { members } = await api.call('GET /v1/status')
    return members.every(({ role }) => role === 'voter')
  })
  const leader = await agreedLeader(devices)
  const survivors = devices.filter((device) => device !== leader)
  const [one, other] = survivors

  await test.step('the others go on after kill -9 of the leader', async () => {
    expect(await leader.app.end('SIGKILL')).toBe('SIGKILL')
    await append(one, ', tea')
    await eventually(editor(other)).toContainText(', tea')
    await agreedLeader(survivors)
    await eventually(noteRow(one)).toContainText('Safe (2 of 3)')
    await eventually(one.page.locator('.group-sentence')).toContainText(`${leader.name} is offline`)
  })

  await test.step('remove the dead device through the window', async () => {
    await press(one, 'Manage devices')
    await press(one, `Options for ${leader.name}`)
    await click(one, one.page.getByRole('menuitem', { name: 'Remove…' }))
    await one.page.getByRole('dialog').locator('.consequences li').first().waitFor()
    await press(one, 'Remove device')
    await eventually(one.page.locator('.member-card')).toHaveCount(2)
    await append(other, ', jam')
    await eventually(noteRow(other)).toContainText('On both devices')
  })

  const text =
    'Shopping\nmilk, eggs for the Laptop, eggs for the Desktop, eggs for the Studio, tea, jam'
  for (const { app } of survivors) {
    await eventually.poll(() => app.texts()).toEqual([text])
    const { members } = await (await app.api()).call('GET /v1/status')
    const names = members.filter(({ removed }) => !removed).map(({ name }) => name)
    expect(names.sort()).toEqual(survivors.map(({ name }) => name).sort())
  }
})
