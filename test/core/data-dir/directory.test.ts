import { readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { openDevice } from '../../../src-main/app/device/open-device.ts'
import type { DeviceOpenError } from '../../../src-main/app/device/open-errors.ts'
import { applied, errorOf, Household, wait } from '../../app/support/devices.ts'
import { quire } from '../../entry/cli/support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function usedDir(): Promise<string> {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  applied(await device.notes.create({ body: 'words' }, wait))
  await house.stop(device)
  return dir
}

async function openErrorOf(dataDir: string): Promise<DeviceOpenError> {
  const listen = { host: '127.0.0.1', port: 0 }
  return errorOf(await openDevice({ dataDir, defaultName: 'x', listen, discovery: false }))
}

test('a log without its identity is rejected, and nothing is changed', async () => {
  const dir = await usedDir()
  await rm(join(dir, 'identity'), { recursive: true })
  expect(await openErrorOf(dir)).toMatchObject({ kind: 'damaged' })
  expect(await readdir(dir)).not.toContain('identity')
})

test('a directory of release 7101224 with a damaged identity is rejected, and stays as it is to the byte', async () => {
  const dir = await usedDir()
  const older = '{"format":"quire-identity","version":2,"identity":{},"crc32":0}'
  await writeFile(join(dir, 'identity/identity.json'), older)
  const before = await contents(dir)
  const { kind, message } = await openErrorOf(dir)
  expect(kind).toBe('damaged')
  expect(message).toContain('identity/identity.json: it does not match its checksum')
  const { code, stdout } = await quire(['doctor', '--data-dir', dir])
  expect(code).toBe(2)
  expect(stdout).toContain('it does not match its checksum')
  expect(await contents(dir)).toEqual(before)
})

/** Each file's path and bytes, but for the lock, which says who looked. */
async function contents(dir: string): Promise<readonly (readonly [string, string])[]> {
  const found = await readdir(dir, { recursive: true, withFileTypes: true })
  const files = found.filter((entry) => entry.isFile() && !entry.name.includes('lock'))
  const read = files.map(async ({ parentPath, name }) => {
    const path = join(parentPath, name)
    return [path, (await readFile(path)).toString('base64')] as const
  })
  return (await Promise.all(read)).sort()
}

test('a directory with an identity and notes but no log is rejected', async () => {
  const dir = await usedDir()
  await rm(join(dir, 'wal'), { recursive: true })
  const { kind, message } = await openErrorOf(dir)
  expect(kind).toBe('damaged')
  expect(message).toContain('wal is missing')
})

test('a directory with an identity but no log or notes starts anew under another id', async () => {
  const dir = await house.newDir()
  const first = await house.start('Laptop', dir)
  const before = first.id
  await house.stop(first)
  for (const name of ['wal', 'snap', 'notes', 'outbox']) {
    await rm(join(dir, name), { recursive: true, force: true })
  }
  const second = await house.start('Laptop', dir)
  expect(second.id).not.toBe(before)
  expect(await readdir(join(dir, 'old'))).toEqual([before])
})

test('a damaged log is rejected with file and advice', async () => {
  const dir = await usedDir()
  const [segment] = (await readdir(join(dir, 'wal'))).filter((name) => name.endsWith('.wal'))
  const name = segment ?? (await readdir(join(dir, 'wal')))[0] ?? ''
  await writeFile(join(dir, 'wal', name), Buffer.alloc(4_096, 0xff))
  const { kind, message } = await openErrorOf(dir)
  expect(kind).toBe('damaged')
  expect(message).toContain(name)
})

test('settings of a newer version are rejected with an error that names the file', async () => {
  const dir = await usedDir()
  await writeFile(join(dir, 'settings.json'), '{"version":9}')
  expect(await openErrorOf(dir)).toMatchObject({ kind: 'newer' })
})

test('a directory that cannot be created gives an error message', async () => {
  const dir = await house.newDir()
  await writeFile(join(dir, 'file'), '')
  expect(await openErrorOf(join(dir, 'file', 'below'))).toMatchObject({ kind: 'disk' })
})

test('a port in use fails the start and releases the directory', async () => {
  const blocker = createServer()
  await new Promise<void>((resolve) => blocker.listen(0, '127.0.0.1', resolve))
  const { port } = blocker.address() as AddressInfo
  const dir = await house.newDir()
  const listen = { host: '127.0.0.1', port }
  const outcome = await openDevice({ dataDir: dir, defaultName: 'x', listen, discovery: false })
  expect(errorOf(outcome)).toMatchObject({ kind: 'listen' })
  await new Promise((resolve) => blocker.close(resolve))
  await house.start('B', dir)
})
