/** Reminders through a real notification daemon, on a session bus of the test's own. */
import { expect } from '@playwright/test'
import { reminderFile } from '../../../src-main/entry/shell/reminder-file.ts'
import { needsPrograms, test } from './support/fixture.ts'
import { inEditor } from './support/page.ts'
import { startBus, startDunst } from './support/session-bus.ts'
import { Shell } from './support/shell.ts'
import { until } from './support/until.ts'

/** On a clock in Nepal, which is 5:45 ahead of UTC all year. */
const env = { TZ: 'Asia/Kathmandu' }
const minuteIn = (minutes: number) =>
  new Date(Date.now() + (345 + minutes) * 60_000).toISOString().slice(0, 16)

test('without a window, missed reminders notify, and are done, postponed and opened', async ({
  machine,
}) => {
  needsPrograms('dbus-daemon', 'dunst')
  await startBus(machine)
  const { displayed, clickFirst } = await startDunst(machine)
  machine.addTray()
  machine.configure({})
  reminderFile(machine.profile).change({ since: minuteIn(-120) })
  const shell = Shell.start(machine, [], { env })
  await shell.opened()
  const api = await shell.app.api()
  await api.call(
    'POST /v1/notes',
    {},
    {
      body: `- [ ] Old ⏰ ${minuteIn(-180)}\n- [ ] Soon ⏰ ${minuteIn(180)}`,
    },
  )
  await until('reminders to have started', () =>
    shell.run(({ electron }) => electron.powerMonitor.listenerCount('resume') > 1),
  )
  await shell.closeWindow()
  expect((await shell.question()).detail).toContain('Reminders appear only while Quire is running')
  await shell.answer('Keep running')
  await shell.until('no window is left', ({ windows }) => windows().length === 0)

  const missed = minuteIn(-30).replace('T', ' ')
  const lines = ['Call Mira', 'Pay the rent', 'Water the quince'].map(
    (words) => `- [ ] ${words} due: ${missed}`,
  )
  lines[0] = `- [/] Call Mira 🔁 every week due: ${missed}`
  const body = `${lines.join('\n')}\n\nThe end`
  const { id } = await api.call('POST /v1/notes', {}, { title: 'Home <b> & garden', body })
  const text = async () => (await api.call('GET /v1/notes/{id}', { id })).body
  const wake = () => shell.run(({ electron }) => void electron.powerMonitor.emit('resume'))
  await wake()
  await displayed(3)

  await clickFirst()
  expect(await shell.answer('Done')).toBe('Call Mira')
  await expect.poll(text).toMatch(/^- \[ \] Call Mira.*\n- \[x\] Call Mira.*✅/)
  await displayed(2)

  await clickFirst()
  const earliest = minuteIn(60)
  expect(await shell.answer('Later')).toBe('Pay the rent')
  await expect.poll(text).not.toContain(lines[1])
  const { tasks } = await api.call('GET /v1/tasks', {})
  const { due, dueTime } = tasks.find((task) => task.text === 'Pay the rent') ?? {}
  expect([earliest, `${due}T${dueTime}`, minuteIn(60)].sort()[1]).toBe(`${due}T${dueTime}`)
  await displayed(1)

  await clickFirst()
  expect(await shell.answer('Open')).toBe('Water the quince')
  const page = await shell.opened()
  await inEditor(page, 'Water the quince')
  await page.keyboard.type(' twice')
  await expect.poll(text).toContain(`${lines[2]} twice\n`)

  // As when another device checks the task.
  const post = { body: `- [ ] Post it ⏰ ${missed}` }
  const other = await api.call('POST /v1/notes', {}, post)
  await wake()
  await displayed(1)
  await api.call('PUT /v1/notes/{id}', { id: other.id }, { body: post.body.replace('[ ]', '[x]') })
  await displayed(0)
  expect(await shell.quit()).toBe(0)
  expect(reminderFile(machine.profile).get().shown).toContain(`${missed.replace(' ', 'T')} ${id}`)
})

test('without a notification daemon, a reminder waits in the window and leaves the keyboard alone', async ({
  machine,
}) => {
  const { display } = machine
  machine.configure({})
  reminderFile(machine.profile).change({ since: minuteIn(-120) })
  const shell = Shell.start(machine, [], { env })
  const page = await shell.opened()
  await display.focus(await display.window('Quire'))
  await display.type('Dear')
  await shell.remind(`- [ ] Call Mira ⏰ ${minuteIn(-30)}\n- [ ] Pay ⏰ ${minuteIn(-20)}`)
  const notices = page.locator('.reminder-notice')
  await notices.nth(1).waitFor()
  await display.type(' Ann')
  expect([await display.window('Dear Ann · Quire')]).toEqual(await display.windows())

  await notices.first().getByRole('button', { name: 'Done' }).click()
  await expect.poll(async () => (await shell.app.texts()).join()).toContain('- [x] Call Mira')
  await display.type('a')
  await display.window('Dear Anna · Quire')
  await page.reload()
  await expect(notices).toHaveText([/^Pay/])
})
