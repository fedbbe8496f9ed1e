import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { longMerge } from '../bench/editing/long-merge.ts'
import { longNote } from '../bench/editing/long-note.ts'
import { here, type Place, startGroup } from '../support/headless-device.ts'

test('a long note that both changed in every line is merged in a thread of its own', {
  timeout: 600_000,
}, async () => {
  const { logs } = await longMerge(100_000)
  expect(logs).toContain('advance ran in a thread')
  expect(logs).not.toContain('holds up all other calls')
})

test('a long note is compared, merged, encoded, applied and stored in a thread', async () => {
  const { logs } = await longNote(700_000)
  const works = [
    'rebased',
    'rebasedFile',
    'writeJson',
    'encodeCommand',
    'assemble',
    'encodeFrames',
    'encodeRecord',
  ]
  for (const work of works) expect(logs).toMatch(new RegExp(`${work}(\\$\\d+)? ran in a thread`))
  expect(logs).not.toContain('holds up all other calls')
})

test('a long note is saved also after an update has replaced the files of the program', async () => {
  const copy = mkdtempSync(join(tmpdir(), 'quire-program-'))
  onTestFinished(() => rmSync(copy, { recursive: true, force: true }))
  const spawn: Place['spawn'] = (program, args) => {
    cpSync(dirname(program), copy, { recursive: true })
    cpSync(join(dirname(program), '../package.json'), join(copy, 'package.json'))
    return here.spawn(join(copy, 'serve.js'), args)
  }
  const { device, close } = await startGroup(['Laptop'], { ...here, spawn })
  onTestFinished(close)
  rmSync(join(copy, 'headless'), { recursive: true })
  const made = await device(0).call('POST', '/v1/notes?wait=60000', { body: 'x'.repeat(700_000) })
  expect(made.status).toBe(201)
})
