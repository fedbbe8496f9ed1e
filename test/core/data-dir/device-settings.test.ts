import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { appVersion } from '../../../src-main/app/version.ts'
import {
  readSettings,
  settingsFile,
  writeSettings,
} from '../../../src-main/core/data-dir/device-settings.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const settings = {
  install: 'abc',
  name: 'Laptop',
  removals: [{ id: '7', index: 3, by: null }],
  peerPort: 4711,
  apiPort: 4712,
  presence: false,
  isCautionRead: true,
  isGuessedAt: true,
}
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)

test('saved settings are read back, also after a crash', async () => {
  const disk = new LyingDisk()
  expect(await readSettings(disk)).toEqual({ ok: true, value: null })
  await writeSettings(disk, settings)
  const after = disk.crash(() => false)
  expect(await readSettings(after)).toEqual({ ok: true, value: settings })
})

test('the settings are written as version 4, whatever they hold', async () => {
  const disk = new LyingDisk()
  for (const each of [
    settings,
    { ...settings, pictureLanguages: ['eng', 'deu'], attachmentBytesMax: 0 },
  ]) {
    await writeSettings(disk, each)
    expect(JSON.parse(String(disk.files().get(settingsFile.path)))).toEqual({ version: 4, ...each })
    expect(await readSettings(disk)).toEqual({ ok: true, value: each })
  }
})

test('a newer or damaged settings file is rejected with an error that names it', async () => {
  const disk = new LyingDisk()
  disk.tamper(settingsFile.path, bytes('{"version":5,"name":"x"}'))
  expect(await readSettings(disk)).toEqual({
    ok: false,
    error: { kind: 'newer', file: settingsFile.path, version: 5 },
  })
  for (const text of ['', '{', 'null', '{"version":1,"name":""}', '{"version":"1"}']) {
    disk.tamper(settingsFile.path, bytes(text))
    expect(await readSettings(disk)).toMatchObject({ ok: false, error: { kind: 'unreadable' } })
  }
})

test('the version sent to peers is the package version', () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'))
  expect(appVersion).toBe(version)
})
