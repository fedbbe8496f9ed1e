import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { samplePdf } from '../../support/sample-pdfs.ts'
import { test } from './support/fixture.ts'
import { listed } from './support/page.ts'
import { root } from './support/runtime.ts'
import { Shell } from './support/shell.ts'

test('the quire command works beside the desktop app, and after it has quit', async ({
  machine,
}) => {
  const run = (...args: string[]) =>
    spawnSync(
      process.execPath,
      [join(root, 'dist/quire.cjs'), ...args, '--data-dir', machine.notes],
      { encoding: 'utf8' },
    )
  const channelFile = join(machine.notes, 'channel.json')
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await shell.app.until('the channel', () => existsSync(channelFile))
  expect(run('add', 'From the terminal').status).toBe(0)
  expect(run('status').stdout).toContain('this device')
  expect(existsSync(join(machine.notes, 'api.json'))).toBe(false)
  await listed(page, 'From the terminal')
  // The app itself reads the PDF, with the reader and the character maps of its own build.
  const papers = join(machine.home, 'papers')
  mkdirSync(papers)
  writeFileSync(join(papers, 'Lease.md'), '![[lease.pdf]]')
  writeFileSync(join(papers, 'lease.pdf'), samplePdf('reportlab-chinese'))
  expect(run('import', papers).status).toBe(0)
  expect(run('search', '--files', '房租').stdout).toContain('lease.pdf\t2')
  expect(await shell.quit()).toBe(0)
  expect(existsSync(channelFile)).toBe(false)
  expect(run('show', 'from the terminal').stdout).toBe('From the terminal')
})
