import { execFile } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect } from '@playwright/test'
import { zipOf } from '../../features/import/exports.ts'
import { test } from './support/fixture.ts'
import { listed } from './support/page.ts'
import { root } from './support/runtime.ts'
import { Shell } from './support/shell.ts'

test('a file that takes too much memory ends only the reader, and the files beside it are imported', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await shell.app.until('the channel', () => existsSync(join(machine.notes, 'channel.json')))
  // One call of `JSON.parse`, which nothing interrupts, makes all these lists.
  const roam = `[{"title":"Big","edit-time":1,"children":[{"string":"a","uid":"b"}${',[[[]]]'.repeat(1.5e7)}]}]`
  const zip = join(machine.home, 'Mixed.zip')
  writeFileSync(zip, zipOf({ 'roam.json': roam, 'Harbor.html': '<p>A page</p>' }))
  const args = ['import', zip, '--yes', '--data-dir', machine.notes]
  const run = promisify(execFile)(process.execPath, [join(root, 'dist/quire.cjs'), ...args])
  const { stdout, stderr } = await run.catch((failed) => failed)
  expect(stdout + stderr).toContain('roam.json: Reading it takes more than 1,024 MiB of memory')
  await listed(page, 'Harbor')
  expect(await shell.quit()).toBe(0)
})
