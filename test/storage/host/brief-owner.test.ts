/** A start beside a command that has the directory. The clock is read at the start, and after each refused attempt. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import {
  briefOwnerMsMax,
  lockAfterCommands,
  lockDirectory,
  unnamedOwnerMsMax,
} from '../../../src-main/storage/host/directory-lock.ts'
import { lockByFile } from '../../../src-main/storage/host/file-lock.ts'

async function held(isBrief: boolean) {
  const path = mkdtempSync(join(tmpdir(), 'quire-lock-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  const locked = await lockDirectory(path, { isBrief })
  if (!locked.ok) throw new Error('a new directory is in use')
  return { path, lock: locked.value }
}

test('a start gets the directory when the command has finished', async () => {
  const { path, lock } = await held(true)
  let readings = 0
  const locked = await lockAfterCommands(path, () => {
    if (++readings === 2) void lock.release()
    return 0
  })
  expect(locked.ok).toBe(true)
  if (locked.ok) await locked.value.release()
})

test.each([
  { owner: 'another device', times: [0, 0] },
  { owner: 'a command', times: [0, briefOwnerMsMax - 1, briefOwnerMsMax] },
])('a start beside $owner gives up at its limit', async ({ owner, times }) => {
  const { path, lock } = await held(owner === 'a command')
  let readings = 0
  expect(await lockAfterCommands(path, () => times[readings++] ?? briefOwnerMsMax)).toMatchObject({
    error: { kind: 'in-use' },
  })
  expect(readings).toBe(times.length)
  await lock.release()
})

test('a start waits only a moment for an owner without a record', async () => {
  const { path, lock } = await held(false)
  await lock.release()
  const guard = await lockByFile(path)
  const times = [0, unnamedOwnerMsMax - 1, unnamedOwnerMsMax]
  let readings = 0
  expect(await lockAfterCommands(path, () => times[readings++] ?? briefOwnerMsMax)).toMatchObject({
    error: { pid: null },
  })
  expect(readings).toBe(times.length)
  if (typeof guard === 'object') await guard.release()
})
