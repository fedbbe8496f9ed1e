import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { readApiFile, removeApiFile, writeApiFile } from '../../../src-main/entry/serve/api-file.ts'
import { HeadlessDevice, until } from '../../support/headless-device.ts'
import {
  canMount,
  cannotMount,
  clearDisk,
  fillDisk,
  mountSmallDisks,
} from '../../support/small-disks.ts'

const dir = mkdtempSync(join(tmpdir(), 'quire-api-file-'))
afterAll(() => rmSync(dir, { recursive: true, force: true }))

const content = {
  api: 'http://127.0.0.1:1',
  token: 'abc',
  peer: '127.0.0.1:2',
  deviceId: '7',
  pid: 9,
}

test('api.json is written with its version, read back and removed', async () => {
  expect(await readApiFile(dir)).toBe(null)
  await writeApiFile(dir, content)
  expect(JSON.parse(readFileSync(join(dir, 'api.json'), 'utf8'))).toEqual({
    version: 1,
    ...content,
  })
  expect(await readApiFile(dir)).toEqual(content)
  await removeApiFile(dir)
  expect(await readApiFile(dir)).toBe(null)
})

test('an api.json of a newer version is rejected with a clear error', async () => {
  writeFileSync(join(dir, 'api.json'), JSON.stringify({ version: 2, ...content }))
  await expect(readApiFile(dir)).rejects.toThrow(/api\.json was written by a newer version/)
})

test('a device that starts on a full disk is found by scripts as soon as there is space', async ({
  skip,
}) => {
  skip(!canMount(), cannotMount)
  const folder = mkdtempSync(join(tmpdir(), 'quire-full-'))
  const disk = mountSmallDisks([folder])
  const device = new HeadlessDevice('Shoebox', join(folder, 'data'))
  try {
    await device.start()
    await device.end('SIGKILL')
    fillDisk(folder)
    await device.start()
    clearDisk(folder)
    await until('a script to be answered', async () => {
      return (await device.call('GET', '/v1/status')).status === 200
    })
  } finally {
    await device.end('SIGKILL')
    disk.unmount()
    rmSync(folder, { recursive: true, force: true })
  }
})
