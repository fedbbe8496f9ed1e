/** [K14] `kill -9` at seeded moments of a restore in the real app. */
import { existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { expect } from '@playwright/test'
import { readCollections } from '../../../src-main/entry/collections/list.ts'
import { filesWithWord } from '../../support/marker-words.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed, runCount } from '../../support/volume.ts'
import { test } from './support/fixture.ts'
import { addNotes } from './support/locked.ts'
import type { Machine } from './support/machine.ts'
import {
  backupPassphrase,
  everything,
  filesBelow,
  lostLaptop,
  markerWord,
  restoreDialog,
} from './support/restoring.ts'
import { Shell } from './support/shell.ts'

test.describe.configure({ timeout: 1_800_000 })

/** The switch is a small part of a restore, so a third of the kills follow its first file by up to this many ms. */
const switchMsMax = 60

async function beginRestore(shell: Shell, backup: string) {
  const page = await shell.opened()
  await shell.choose('app', 'backups.restore')
  const dialog = restoreDialog(page)
  await dialog.choose(backup)
  await dialog.declineEncryption()
  await dialog.secret.fill(backupPassphrase)
  await page.keyboard.press('Enter')
  return dialog
}

function traces({ home }: Machine): string[] {
  const files = filesBelow(join(home, '.config')).filter(([path]) => !path.includes('-window/'))
  const staged = files.map(([path]) => path).filter((path) => /joining|backup-keys/.test(path))
  return [...staged, ...filesWithWord(files, markerWord)]
}

test('a killed restore leaves the empty collection, or all of the backup', async ({ machine }) => {
  const { encrypted, shown } = await lostLaptop(machine.home, { notes: 40, megabytes: 6 })
  const random = seededRandom(firstSeed())
  const startEmpty = async (): Promise<Shell> => {
    await machine.killAll()
    for (const folder of [machine.notes, join(machine.profile, 'Local Storage')])
      rmSync(folder, { recursive: true, force: true })
    return Shell.start(machine)
  }
  const timed = await beginRestore(await startEmpty(), encrypted)
  const begunAt = performance.now()
  await timed.restored()
  const restoreMs = Math.ceil(performance.now() - begunAt)

  const outcomes: string[] = []
  let shell = await startEmpty()
  for (let kill = 0; kill < runCount(20); kill++) {
    const { device } = await (await shell.app.api()).call('GET /v1/status')
    await beginRestore(shell, encrypted)
    if (kill % 3 === 0) {
      while (!existsSync(join(machine.notes, 'old'))) await wait(1)
      await wait(random.below(switchMsMax))
    } else await wait(random.below(restoreMs))
    process.kill(-Number(shell.app.child.pid), 'SIGKILL')
    await machine.killAll()
    const isSwitching = existsSync(join(machine.notes, 'switch.json'))
    const hadBegun = traces(machine).length > 0

    shell = Shell.start(machine)
    await shell.opened()
    const api = await shell.app.api()
    const found = await everything(api)
    if ((await api.call('GET /v1/status')).device.id === device.id) {
      outcomes.push(hadBegun ? 'cleaned up' : 'not begun')
      expect(found).toEqual({ notes: {}, files: {} })
      expect(traces(machine)).toEqual([])
    } else {
      outcomes.push(isSwitching ? 'completed by the start' : 'restored')
      expect(found).toEqual(shown)
      expect((await api.call('GET /v1/status')).backup.isEncrypted).toBe(true)
      expect(filesBelow(join(machine.notes, 'joining'))).toEqual([])
      shell = await startEmpty()
    }
  }
  console.info(`A restore took ${restoreMs} ms. After the kills: ${outcomes.join(', ')}.`)
})

test('a restore into a new collection that is killed leaves none', async ({ machine }) => {
  const { encrypted } = await lostLaptop(machine.home, { megabytes: 20 })
  await addNotes(machine.notes, ['My own note'])
  const folder = `${machine.notes}-collections`
  const killed = Shell.start(machine)
  await beginRestore(killed, encrypted)
  const hasContents = () =>
    existsSync(folder) &&
    readdirSync(folder, { recursive: true }).some((name) => /files\/[0-9a-f]{64}$/.test(name))
  while (!hasContents()) await wait(1)
  process.kill(-Number(killed.app.child.pid), 'SIGKILL')
  await machine.killAll()
  expect(traces(machine)).not.toEqual([])

  const { app } = Shell.start(machine)
  await app.until('the cleanup', () => readdirSync(folder).length === 0)
  expect(readCollections(machine.notes).all).toHaveLength(1)
  expect(await app.texts()).toEqual(['My own note'])
})
