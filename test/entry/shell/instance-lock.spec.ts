/** The single-instance lock where Chromium cannot make it. */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { test } from './support/fixture.ts'
import { listed, type } from './support/page.ts'
import { Shell } from './support/shell.ts'

/** As on exFAT, the symbolic link fails (`ProcessSingleton::Create` in Chromium's process_singleton_posix.cc). Returns what is in its way. */
function refuseLinks(profile: string): string {
  const obstacle = join(profile, 'SingletonLock')
  mkdirSync(obstacle, { recursive: true })
  return obstacle
}

test('on a drive without symbolic links the app starts, is reached, and keeps its profile there', async ({
  machine,
}) => {
  const notes = join(machine.home, 'drive/My notes')
  const profile = `${notes}-window`
  const obstacle = refuseLinks(profile)
  new SettingsFile(profile).change({ isOpenKeyAgreed: true })
  const args = [`--data-dir=${notes}`]
  const first = Shell.start(machine, args)
  const page = await first.opened()
  await type(page, 'Kestrels')
  await page.getByText('Saved here').first().waitFor()
  await page.evaluate(() => localStorage.setItem('kept', 'half a thought'))
  expect(await machine.start([...args, 'add', 'Owls']).output()).toBe('Added.\n')
  await listed(page, 'Owls')
  // As when a full disk has room again.
  rmSync(obstacle, { recursive: true })
  expect(await machine.start([...args, '--quick-note']).ended).toBe(0)
  await first.until('the quick note', ({ windows }) => windows().length === 2)
  expect(await first.quit()).toBe(0)
  expect(readdirSync(profile)).toContain('Local Storage')
  expect(new SettingsFile(profile).get().windows).toHaveLength(1)

  refuseLinks(profile)
  expect(await machine.start([...args, 'add', 'Wrens']).output()).toContain('when Quire starts')
  const again = await Shell.start(machine, args).opened()
  await listed(again, 'Wrens')
  expect(await again.evaluate(() => localStorage.getItem('kept'))).toBe('half a thought')

  await machine.killAll()
  await listed(await Shell.start(machine, args).opened(), 'Kestrels')
})

test('a lock that can be made nowhere is reported', async ({ machine }) => {
  refuseLinks(machine.profile)
  writeFileSync(join(machine.env.XDG_RUNTIME_DIR ?? '', 'quire-locks'), '')
  const shell = Shell.start(machine)
  expect((await shell.question()).detail).toContain(`Couldn’t lock ${machine.profile}.`)
  await shell.answer('Quit')
  expect(await shell.app.ended).toBe(1)
})
