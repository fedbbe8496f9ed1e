/** Typing goes on where it stopped, without a click. Real keys, and no debugger. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'

test('after a quit and a start, keys go to the cursor’s old place', async ({ machine }) => {
  const { display } = machine
  const first = machine.start()
  await display.focus(await display.window('Quire'))
  await display.type('Buy milk')
  await display.window('Buy milk · Quire')
  await display.keys('ctrl+Left', 'ctrl+q')
  expect(await first.ended).toBe(0)

  const second = machine.start()
  await display.focus(await display.window(/Quire$/))
  await display.type('oat ')
  await expect.poll(() => second.texts()).toEqual(['Buy oat milk'])
})

test('after a kill, the note that was open last opens', async ({ machine }) => {
  const { display } = machine
  const settings = join(machine.profile, 'desktop.json')
  const savedNote = () =>
    existsSync(settings) ? JSON.parse(readFileSync(settings, 'utf8')).windows[0]?.note : null
  const app = machine.start()
  await display.focus(await display.window('Quire'))
  await display.type('Earlier')
  await expect.poll(savedNote).toBeTruthy()
  const earlier = savedNote()
  await display.keys('ctrl+n')
  await display.type('Last')
  await expect.poll(() => savedNote() ?? earlier).not.toBe(earlier)
  const api = await app.api()
  const committed = () => api.call('GET /v1/notes/{id}', { id: savedNote() }).catch(() => null)
  await expect.poll(committed).toMatchObject({ body: 'Last' })
  await machine.killAll()
  // Chromium writes this at moments of its own, so it may hold a hang mark from the typing.
  rmSync(join(machine.profile, 'Local Storage'), { recursive: true, force: true })

  machine.start()
  await display.window('Last · Quire')
})

test('after a kill, all tabs are back', async ({ machine }) => {
  const { display } = machine
  const folder = join(machine.profile, 'Local Storage', 'leveldb')
  const stored = () =>
    readdirSync(folder)
      .filter((name) => name.endsWith('.log'))
      .map((name) => readFileSync(join(folder, name), 'latin1'))
      .join()
  machine.start()
  await display.focus(await display.window('Quire'))
  await display.type('First')
  await display.window('First · Quire')
  // By default, Chromium would take a minute for each write after the first.
  for (const tab of [1, 2, 3]) {
    await display.keys('ctrl+t', 'Return')
    await expect.poll(stored).toContain(`"active":${tab},"tabs"`)
  }
  await machine.killAll()

  const page = await machine.start([], { showsPages: true }).page()
  await expect(page.getByRole('tab')).toHaveCount(4)
})

test('keys that follow “Open in a new window” go to that window', async ({ machine }) => {
  const { display } = machine
  const app = machine.start()
  await display.focus(await display.window('Quire'))
  await display.type('Buy milk')
  await display.window('Buy milk · Quire')
  await display.keys('ctrl+k')
  await display.type('Open in a new window')
  await display.keys('Return')
  await expect.poll(async () => (await display.windows()).length).toBe(2)
  await display.keys('Home')
  await display.type('Oh ')
  await expect.poll(() => app.texts()).toEqual(['Oh Buy milk'])
})
