import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { until } from '../../support/headless-device.ts'
import { samplePdf } from '../../support/sample-pdfs.ts'
import { Machine, root } from './shell.ts'

test.describe.configure({ timeout: 300_000 })

let machine: Machine
test.beforeEach(() => {
  machine = new Machine()
})
test.afterEach(() => machine.close())

test('the quire command works beside the desktop app, and after it has quit', async () => {
  const run = (...args: string[]) =>
    spawnSync(
      process.execPath,
      [join(root, 'dist/quire.cjs'), ...args, '--data-dir', machine.notes],
      { encoding: 'utf8' },
    )
  const channelFile = join(machine.notes, 'channel.json')
  const app = machine.start()
  await app.opened()
  await until('the channel', () => existsSync(channelFile))
  expect(run('add', 'From the terminal').status).toBe(0)
  expect(run('status').stdout).toContain('this device')
  expect(existsSync(join(machine.notes, 'api.json'))).toBe(false)
  await app.until('the note is listed', ({ stand }) =>
    stand.pages[0]?.getByText('From the terminal').first().isVisible(),
  )
  // The app itself reads the PDF, with the thread and the character maps of its own build.
  const papers = join(machine.home, 'papers')
  mkdirSync(papers)
  writeFileSync(join(papers, 'Lease.md'), '![[lease.pdf]]')
  writeFileSync(join(papers, 'lease.pdf'), samplePdf('reportlab-chinese'))
  expect(run('import', papers).status).toBe(0)
  expect(run('search', '--files', '房租').stdout).toContain('lease.pdf\t2')
  expect(await app.quit()).toBe(0)
  expect(existsSync(channelFile)).toBe(false)
  expect(run('show', 'from the terminal').stdout).toBe('From the terminal')
})
