import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { applied, until, value, wait } from '../../app/support/devices.ts'
import { unpack } from '../upgrade/fixture.ts'

export const passphrase = 'grüner Tee um vier'
/** Device options that make scrypt cheap. */
export const cheap = { workFactor: 1 }
export const picture = Buffer.from(`\x89PNG\r\n\x1a\n${'water lilies '.repeat(6_000)}`, 'latin1')
export const soup = '# Lentil soup\n\nCumin, then lemon.\n\n![](pond.png)\n'
const fixtureFile = join(import.meta.dirname, 'fixture-2.json.gz')
export const carriedFixtureFile = join(import.meta.dirname, 'fixture-3.json.gz')
export const sealedFixtureFile = join(import.meta.dirname, 'fixture-4.json.gz')

export async function putFile(device: Device, path: string, bytes: Uint8Array): Promise<string> {
  return value(await device.files.put(path, [bytes], { ms: 0 })).info.path
}

/** One note of two versions, with a tag and a picture. Returns its id. */
export async function fill(device: Device): Promise<string> {
  await putFile(device, 'pond.png', picture)
  const first = { body: '# Lentil soup\n\nParsley.\n', tags: ['recipes'] }
  const { id } = applied(await device.notes.create(first, wait))
  applied(await device.notes.putText(id, { body: soup, baseRev: null }, wait))
  await settled(device)
  return id
}

export function settled(device: Device): Promise<unknown> {
  return until('the outbox', async () => (await device.status()).outbox.pending === 0)
}

export function filesIn(dir: string): string[] {
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((each) => each.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .sort()
}

/** Writes a disk with a plain backup and a later encrypted one of what `fill` makes. */
export function unpackFixture(dir: string): { disk: string; plain: string; encrypted: string } {
  const { files, plain, encrypted } = JSON.parse(String(gunzipSync(readFileSync(fixtureFile))))
  return { disk: unpack({ files }, dir), plain: join(dir, plain), encrypted: join(dir, encrypted) }
}

/** Runs the manual's commands, and returns their folder. `age` reads a passphrase only from a terminal, which `script` provides. */
export async function decryptByManual(path: string, secret: string, dir: string): Promise<string> {
  const manual = readFileSync(join(import.meta.dirname, '../../../docs/backup.md'), 'utf8')
  const [, commands] = /### Decrypt without Quire.*?```sh\n(.*?)```/s.exec(manual)
  const out = join(dir, 'plain')
  const env = { PATH: process.env.PATH, SHELL: '/bin/sh', OUT: out }
  const shell = spawn('script', ['-qec', `set -e\n${commands}`, '/dev/null'], { cwd: path, env })
  shell.stdout.once('data', () => shell.stdin.write(`${secret}\n`))
  const [code] = await once(shell, 'close')
  if (code !== 0) throw new Error(`the commands ended with ${code}`)
  return out
}

/** Null if the device lacks the attachment or its bytes. */
export async function bytesOf(device: Device, path: string): Promise<Buffer | null> {
  const opened = await device.files.open(path)
  return opened.ok ? buffer(opened.value.stream(0, opened.value.info.size)) : null
}
