/** [LK7] The file that an editor gets of an encrypted note does not outlast the command. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, expect, onTestFinished } from 'vitest'
import { Household } from '../../app/support/devices.ts'
import { encryptFolder, testPassphrase } from '../../support/encrypted-folder.ts'
import { testWithShell as test } from '../../support/skipping.ts'
import { quire } from './support.ts'

const house = new Household()
afterAll(() => house.close())

/** The editor notes its file's path, runs `script` and returns. */
async function plainPlace(script = '') {
  const cwd = await house.newDir()
  const dir = join(cwd, 'notes')
  writeFileSync(join(cwd, 'key'), testPassphrase)
  writeFileSync(join(cwd, 'editor'), `#!/bin/sh\nprintf %s "$1" > opened\n${script}\n`, {
    mode: 0o755,
  })
  const env = { EDITOR: join(cwd, 'editor'), QUIRE_KEY_FILE: 'key' }
  const run = (line: string, options = {}) =>
    quire([...line.split(' '), '--data-dir', dir], { cwd, env, ...options })
  await run('add A wombat')
  const opened = () => readFileSync(join(cwd, 'opened'), 'utf8')
  const saving =
    (text: string, keys = '\n') =>
    () => {
      writeFileSync(opened(), text)
      return keys
    }
  return { cwd, dir, run, opened, saving }
}

async function encryptedPlace(script = '') {
  const place = await plainPlace(script)
  await encryptFolder(place.dir)
  return place
}

test('what is saved after the editor has returned reaches the note at Enter, and the file goes', async () => {
  const { run, opened, saving } = await encryptedPlace()
  const edited = await run('edit A wombat', { typed: [saving('A wombat\ndigs')] })
  expect(edited).toMatchObject({ code: 0, stdout: expect.stringContaining('Saved') })
  expect(existsSync(dirname(opened()))).toBe(false)
  expect((await run('show A wombat --raw')).stdout).toBe('A wombat\ndigs')

  const unchanged = await run('edit A wombat --json', { typed: ['\n'] })
  expect(JSON.parse(unchanged.stdout)).not.toHaveProperty('file')
  expect(existsSync(dirname(opened()))).toBe(false)

  await run('today --edit', { typed: [saving('Fed the numbat')] })
  expect(existsSync(dirname(opened()))).toBe(false)
  expect((await run('today --raw')).stdout).toBe('Fed the numbat')
})

test('it waits for Enter in a folder that is not encrypted too', async () => {
  const { run, opened, saving } = await plainPlace()
  await run('edit A wombat', { typed: [saving('A wombat\ndigs')] })
  expect((await run('show A wombat --raw')).stdout).toBe('A wombat\ndigs')
  expect(existsSync(dirname(opened()))).toBe(false)
})

test('Ctrl+C while it waits saves the file too', async () => {
  const { run, opened, saving } = await encryptedPlace()
  const interrupting = () => {
    process.listeners('SIGINT').at(-1)('SIGINT')
    return saving('A wombat\nsleeps', '')()
  }
  await run('edit A wombat', { typed: [interrupting] })
  expect(existsSync(dirname(opened()))).toBe(false)
  expect((await run('show A wombat --raw')).stdout).toBe('A wombat\nsleeps')
})

test('without a terminal, no editor starts and no daily note is made', async () => {
  const { cwd, run } = await encryptedPlace()
  for (const line of ['edit A wombat', 'today --edit'])
    expect(await run(line)).toMatchObject({ code: 1, stderr: expect.stringContaining('terminal') })
  expect(existsSync(join(cwd, 'opened'))).toBe(false)
  expect((await run('list')).lines).toHaveLength(1)
})

test('a killed editor leaves no file', async () => {
  const { run, opened } = await encryptedPlace('kill -9 $PPID')
  expect((await run('edit A wombat', { typed: [] })).stderr).toContain('The editor was stopped.')
  expect(existsSync(dirname(opened()))).toBe(false)
})

test('a killed editor’s recovery file is kept and named', async () => {
  const { run, opened } = await encryptedPlace('echo typed > "$1.swp"; kill -9 $PPID')
  const { stderr } = await run('edit A wombat', { typed: [] })
  const folder = dirname(opened())
  onTestFinished(() => rmSync(folder, { recursive: true }))
  expect(stderr).toContain(`recovery file in ${folder}`)
  expect(readdirSync(folder)).toHaveLength(2)
})
