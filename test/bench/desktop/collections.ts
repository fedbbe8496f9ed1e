/** The memory that a second, empty collection adds to the desktop app: with its window, and in the background. */
import { mkdirSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import { changeCollections } from '../../../src-main/entry/collections/changes.ts'
import { findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { Machine } from '../../entry/shell/support/machine.ts'
import { until } from '../../entry/shell/support/until.ts'
import { inTurns } from '../speed/turns.ts'
import { fillWithNotes, MeasuredApp } from './measured-app.ts'

const settlingMs = 8_000

export async function measureCollections(print: (line: object) => void): Promise<void> {
  const machine = await Machine.create()
  try {
    machine.addTray()
    await fillWithNotes(machine, 1)
    const work = (await changeCollections(machine.notes, { kind: 'create', name: 'Work' })).value
    mkdirSync(`${work}-window`)
    new SettingsFile(`${work}-window`).change({ isOpenKeyAgreed: true, keepsRunning: 'yes' })
    const first = new MeasuredApp(machine)
    await first.reached('editor')
    const added = async (args: readonly string[]) => {
      await wait(settlingMs)
      const beforeMiB = first.memoryMiB()
      const second = machine.start(['--collection=Work', ...args])
      await until('the second collection', () => findRunningDevice(work))
      await wait(settlingMs)
      const addedMiB = first.memoryMiB() - beforeMiB
      await second.end()
      return { addedMiB }
    }
    print({
      part: 'collections',
      ...(await inTurns({ window: [], background: ['--background'] }, added)),
    })
  } finally {
    await machine.close()
  }
}
