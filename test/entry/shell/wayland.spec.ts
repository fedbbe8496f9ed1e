/** The app as a Wayland client of sway, with real keys, and with Waybar's tray. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { reminderFile } from '../../../src-main/entry/shell/reminder-file.ts'
import { needsPrograms, test } from './support/fixture.ts'
import type { Machine } from './support/machine.ts'
import { startBus, startDunst } from './support/session-bus.ts'
import { Shell } from './support/shell.ts'
import { Sway } from './support/sway.ts'
import { until } from './support/until.ts'

const yesterday = new Date(Date.now() - 86_400_000).toISOString().slice(0, 16)

test('on Wayland the keys reach the window that was asked for, and the last one closes without a tray', async ({
  machine,
}) => {
  needsPrograms('sway', 'dbus-daemon', 'dunst')
  const { display } = machine
  await startBus(machine)
  const sway = await Sway.start(machine)
  const dunst = await startDunst(machine)
  machine.configure({})
  reminderFile(machine.profile).change({ since: yesterday })
  const shell = Shell.start(machine)
  expect((await sway.focused('Quire')).app_id).toBe('app.quire.Quire')
  await display.type('Buy')

  // Neither a reminder nor the shortcut for Minimize takes the keyboard away.
  await shell.remind(`- [ ] Call Mira ⏰ ${yesterday}\n- [ ] Retire ⏰ 2099-01-01T09:00`)
  await dunst.displayed(1)
  await display.keys('ctrl+m')
  await display.type(' tea')
  await sway.focused('Buy tea · Quire')

  machine.start(['--quick-note'])
  await sway.focused('Quire')
  await display.type('Idea')
  const quick = await sway.focused('Idea · Quire')
  // sway refuses the focus to a window that is already there.
  machine.start()
  await sway.focused('Buy tea · Quire')
  await display.type(' now')
  await sway.focused('Buy tea now · Quire')
  await sway.close(quick)
  await sway.windowCountIs(1)

  await shell.choose('app', 'switch.quickNoteKeys')
  expect((await shell.question()).detail).toContain('quire --quick-note')
  await sway.focused('Quire')
  await display.keys('Return')

  await sway.close(await sway.focused('Buy tea now · Quire'))
  await sway.focused('Quire')
  expect((await shell.question()).buttons).toContain('Keep running')
  await display.keys('Return')
  await sway.windowCountIs(0)
  machine.start()
  await sway.focused('Buy tea now · Quire')
  await display.keys('ctrl+q')
  expect(await shell.app.ended).toBe(0)
})

/** The panel has only its tray, in the screen's upper left corner. */
function startPanel(machine: Machine): void {
  const config = join(machine.home, 'panel.json')
  const style = join(machine.home, 'panel.css')
  writeFileSync(config, JSON.stringify({ layer: 'top', height: 30, 'modules-left': ['tray'] }))
  writeFileSync(style, '')
  machine.spawn(['waybar', '--config', config, '--style', style])
}

test('a tray that starts after Quire gets the icon, which reopens the window and quits', async ({
  machine,
}) => {
  needsPrograms('sway', 'waybar', 'dbus-daemon')
  const { display } = machine
  await startBus(machine)
  const sway = await Sway.start(machine)
  const drawn = (what: string, x: number, y: number) =>
    until(what, async () => (await sway.colorsIn({ x, y, width: 30, height: 30 })) > 10)
  machine.configure({ keepsRunning: 'yes' })
  const shell = Shell.start(machine, ['--background'])
  await shell.until('the icon', ({ seen }) => seen.trayMenu !== null)
  expect(await sway.windows()).toEqual([])
  startPanel(machine)
  await drawn('the icon in the tray', 0, 0)

  await sway.click(8, 15)
  await sway.focused('Quire')
  await display.type('Kept')
  await sway.close(await sway.focused('Kept · Quire'))
  await sway.windowCountIs(0)
  await sway.click(8, 15)
  await sway.close(await sway.focused('Kept · Quire'))
  await sway.windowCountIs(0)

  await sway.click(8, 15, 3)
  await drawn('the menu’s last row, Quit', 45, 97)
  await sway.click(60, 112)
  expect(await shell.app.ended).toBe(0)
})
