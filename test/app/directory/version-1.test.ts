/**
 * A data directory in version 1 of every format: snapshot, log, outbox, history, files and a throwaway key. It is frozen at the
 * first release. Until then `QUIRE_REWRITE=1` replaces it after a change of a format.
 */
import { mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device.ts'
import { applied, Household, until, value, wait } from '../support/devices.ts'

/** JSON: the content of each file in base64, by path. */
const archive = join(import.meta.dirname, 'version-1.json.gz')
const household = new Household()
afterAll(() => household.close())

test('a directory of version 1 opens with its text, its pending edit and its file', async () => {
  if (process.env.QUIRE_REWRITE === '1') await rewrite()
  const dir = await household.newDir()
  const files: Record<string, string> = JSON.parse(String(gunzipSync(await readFile(archive))))
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(dir, path)), { recursive: true, mode: 0o700 })
    await writeFile(join(dir, path), content, { encoding: 'base64', mode: 0o600 })
  }
  const device = await household.start('Laptop', dir)
  const [note] = await device.notes.all()
  expect(value(await device.notes.read(note?.id ?? '', { linearizable: false }))).toMatchObject({
    body: '[plan](plan.txt) snapshot, log',
    draft: '[plan](plan.txt) snapshot, log, outbox',
    files: [{ path: 'plan.txt', isHere: true }],
  })
  expect(await device.status()).toMatchObject({ trouble: null, loss: null })
})

async function rewrite(): Promise<void> {
  const dir = await household.newDir()
  const device = await household.start('Laptop', dir)
  const body = '[plan](plan.txt) snapshot'
  value(await device.files.put('plan.txt', [Buffer.from('a plan')], wait))
  const { id } = applied(await device.notes.create({ body }, wait))
  await loseMajority(device)
  value(await device.group.recover((await device.group.recovering()).confirm)) // writes a snapshot
  applied(await device.notes.putText(id, { body: `${body}, log`, baseRev: null }, wait))
  await loseMajority(device)
  value(await device.notes.putText(id, { body: `${body}, log, outbox`, baseRev: null }, { ms: 0 }))
  await household.stop(device)
  const files: Record<string, string> = {}
  for (const path of await readdir(dir, { recursive: true })) {
    const isWanted = !/^(?:logs|lock)|before-recovery/.test(path)
    if (!isWanted || !(await stat(join(dir, path))).isFile()) continue
    files[path] = await readFile(join(dir, path), 'base64')
  }
  await writeFile(archive, gzipSync(JSON.stringify(files)))
}

async function loseMajority(device: Device): Promise<void> {
  const other = await household.start('Desktop')
  await household.pair(device, other)
  await until('it votes', async () => (await other.status()).device.role === 'follower')
  await household.stop(other)
  await until('nobody leads', async () => (await device.status()).cluster.leaderId === null)
}
