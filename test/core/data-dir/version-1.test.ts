/** A data directory in version 1 of every format: snapshot, log, outbox, history, files and a throwaway key. It never changes. */
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { Household, value } from '../../app/support/devices.ts'

/** JSON: the content of each file in base64, by path. */
const archive = join(import.meta.dirname, 'version-1.json.gz')
const household = new Household()
afterAll(() => household.close())

test('a directory of version 1 opens with its text, its pending edit and its file', async () => {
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
