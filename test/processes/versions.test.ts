/** The version of Quire that the status gives for each member, beside a released app. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { appVersion } from '../../src-main/app/version.ts'
import { get, join, settled } from '../features/upgrade/observe.ts'
import { HeadlessDevice } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

test('a member’s version is unknown while it is offline, and follows its update', async (context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const folder = mkdtempSync(joinPath(tmpdir(), 'quire-versions-'))
  const laptop = new HeadlessDevice('Laptop', joinPath(folder, 'Laptop'))
  const desktop = new HeadlessDevice('Desktop', joinPath(folder, 'Desktop')).use(program)
  onTestFinished(async () => {
    await Promise.all([laptop.end('SIGKILL'), desktop.end('SIGKILL')])
    rmSync(folder, { recursive: true, force: true })
  })
  const versions = async () => {
    const members: { name: string; version: unknown }[] = (await get(laptop, '/v1/status')).members
    return Object.fromEntries(members.map(({ name, version }) => [name, version]))
  }
  const expectDesktop = (version: string | null) =>
    expect.poll(versions, { timeout: 120_000 }).toEqual({ Laptop: appVersion, Desktop: version })

  await Promise.all([laptop.start(), desktop.start()])
  await join(laptop, desktop)
  await settled(laptop, desktop)
  await expectDesktop('0.8.0')
  await desktop.end('SIGTERM')
  await expectDesktop(null)
  await desktop.use(undefined).start()
  await expectDesktop(appVersion)
})
