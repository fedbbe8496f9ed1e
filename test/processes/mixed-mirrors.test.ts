/** [I10] A mirror of the previous release beside today's. */
import * as fs from 'node:fs'
import { join as joinPath } from 'node:path'
import { expect, test } from 'vitest'
import { get, join, send, settled } from '../features/upgrade/observe.ts'
import type { HeadlessDevice } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { devicesPerTest, statusOf } from './upgrade-devices.ts'

const { pathOf, start } = devicesPerTest()
const soon = (read) => expect.poll(read, { timeout: 120_000, interval: 100 })
const folderOf = ({ name }: HeadlessDevice) => pathOf(`${name} mirror`)
const template = 'Write down who came, and what was agreed on.\n\n'

async function textsOn(device: HeadlessDevice): Promise<string[]> {
  const { notes } = await get(device, '/v1/notes')
  const whole = await Promise.all(notes.map(({ id }) => get(device, `/v1/notes/${id}`)))
  return whole.map(({ draft, body }) => draft ?? body).sort()
}

function filesOf(device: HeadlessDevice): string[] {
  const names = fs.readdirSync(folderOf(device)).filter((name) => !name.startsWith('.'))
  return names.map((name) => fs.readFileSync(joinPath(folderOf(device), name), 'utf8')).sort()
}

test.for(['Old', 'New'])(
  'a template gives two notes and a synced file one, if %s writes first',
  { timeout: 600_000 },
  async (first, context) => {
    const program = await releaseOrSkip(context, previousRelease)
    const devices = await Promise.all([start('Old', { program }), start('New')])
    await join(devices[0], devices[1])
    await settled(...devices)
    for (const device of devices) {
      fs.mkdirSync(folderOf(device))
      await send(device, 'PUT', '/v1/mirror', { folder: folderOf(device) })
      await soon(async () => (await statusOf(device)).mirror.isUpToDate).toBe(true)
    }
    for (const device of devices) await device.end('SIGTERM')
    const synced = 'Trip\n\nWe go in June.\n\nAnn comes too.\n'
    const ownOf = ({ name }: HeadlessDevice) => `${template}${name} was here.\n`
    const editOf = ({ name }: HeadlessDevice) =>
      name === 'Old' ? synced.replace('June', 'July') : synced.replace('Ann', 'Bo')
    for (const device of first === 'Old' ? devices : devices.toReversed()) {
      for (const texts of [
        [template, 'Trip\n'],
        [ownOf(device), synced],
        [ownOf(device), editOf(device)],
      ]) {
        // A start between the saves makes each a version.
        await device.start()
        fs.writeFileSync(joinPath(folderOf(device), 'Untitled.md'), texts[0])
        fs.writeFileSync(joinPath(folderOf(device), 'Trip.md'), texts[1])
        await soon(() => textsOn(device)).toEqual(texts.toSorted())
        await device.end('SIGTERM')
      }
    }
    await Promise.all(devices.map((device) => device.start()))
    await settled(...devices)
    const all = [...devices.map(ownOf), 'Trip\n\nWe go in July.\n\nBo comes too.\n'].sort()
    for (const device of devices) {
      await soon(() => textsOn(device)).toEqual(all)
      await soon(() => filesOf(device)).toEqual(all)
    }
  },
)
