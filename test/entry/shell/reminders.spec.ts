/** Reminders through a real notification daemon, on a session bus of the test's own. */
import { execFile } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect } from '@playwright/test'
import { reminderFile } from '../../../src-main/entry/shell/reminder-file.ts'
import { test } from './support/fixture.ts'
import type { Machine } from './support/machine.ts'
import { inEditor } from './support/page.ts'
import { isOnPath } from './support/runtime.ts'
import { Shell } from './support/shell.ts'
import { until } from './support/until.ts'

/** Starts a bus that activates no service, and dunst on it. Returns a function that runs `dunstctl`. */
async function startDaemon(machine: Machine) {
  const { env, home } = machine
  const config = join(home, 'bus.conf')
  const rules = '<allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/>'
  const listen = `<listen>${env.DBUS_SESSION_BUS_ADDRESS}</listen>`
  writeFileSync(
    config,
    `<busconfig>${listen}<policy context="default">${rules}</policy></busconfig>`,
  )
  machine.spawn(['dbus-daemon', `--config-file=${config}`])
  await until('the bus', () => existsSync(join(home, 'tmp/bus')))
  machine.spawn(['dunst'])
  const control = async (...args: string[]) =>
    (await promisify(execFile)('dunstctl', args, { env })).stdout.trim()
  await until('the daemon', () => control('count', 'displayed').catch(() => null))
  return control
}

/** On a clock in Nepal, which is 5:45 ahead of UTC all year. */
const env = { TZ: 'Asia/Kathmandu' }
const minuteIn = (minutes: number) =>
  new Date(Date.now() + (345 + minutes) * 60_000).toISOString().slice(0, 16)

test('without a window, missed reminders notify, and are done, postponed and opened', async ({
  machine,
}) => {
  const missing = ['dbus-daemon', 'dunst'].find((program) => !isOnPath(program))
  test.info().skip(missing !== undefined, `${missing} is not installed`)
  const dunst = await startDaemon(machine)
  const displayed = (count: number) =>
    until(`${count} notifications`, async () => (await dunst('count', 'displayed')) === `${count}`)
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

  await dunst('action', '0')
  expect(await shell.answer('Done')).toBe('Call Mira')
  await expect.poll(text).toMatch(/^- \[ \] Call Mira.*\n- \[x\] Call Mira.*✅/)
  await displayed(2)

  await dunst('action', '0')
  const earliest = minuteIn(60)
  expect(await shell.answer('Later')).toBe('Pay the rent')
  await expect.poll(text).not.toContain(lines[1])
  const { tasks } = await api.call('GET /v1/tasks', {})
  const { due, dueTime } = tasks.find((task) => task.text === 'Pay the rent') ?? {}
  expect([earliest, `${due}T${dueTime}`, minuteIn(60)].sort()[1]).toBe(`${due}T${dueTime}`)
  await displayed(1)

  await dunst('action', '0')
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
