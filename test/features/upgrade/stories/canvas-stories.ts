/** Canvases and bases of 0.5.0, in which they were attachments, and of 0.6.0, the first in which they are notes. */
import { deepStrictEqual } from 'node:assert'
import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { card } from '../../../support/canvases.ts'
import { type HeadlessDevice, until } from '../../../support/headless-device.ts'
import { hasNoLeader } from '../../../support/meetings.ts'
import { base, canvas } from '../../mirror/support/new-files.ts'
import { readFolder } from '../folders.ts'
import { get, settled } from '../observe.ts'
import {
  board,
  books,
  foreignCanvas,
  readFile,
  replaceFile,
  runScript,
  type Vault,
  vaultIn,
  writeVault,
} from './canvas-texts.ts'
import { type Release, type Stage, storeAll } from './stage.ts'
import type { Story } from './story.ts'

function holds(device: HeadlessDevice, path: string, text: string): Promise<void> {
  return until(`${path} on ${device.name}`, async () => (await readFile(device, path)) === text)
}

/** Old has kept the others from converting, and has then replaced and added files while it was alone. */
export async function attachedCanvases(stage: Stage): Promise<Story> {
  const [one, old, two] = await stage.startGroup({ One: '0.8.0', Old: '0.5.0', Two: '0.8.0' })
  await replaceFile(old, 'Plan.canvas', board('a'))
  await replaceFile(old, 'Books.base', books(5, 'read'))
  await holds(one, 'Plan.canvas', board('a'))
  await replaceFile(one, 'Plan.canvas', board('ab'))
  for (const device of stage.devices) {
    await holds(device, 'Plan.canvas', board('ab'))
    await holds(device, 'Books.base', books(5, 'read'))
  }
  await settled(one, two, old)
  deepStrictEqual((await get(one, '/v1/notes?dataNotes=true')).notes, [])
  const home = await storeAll([one, two], 'SIGKILL')
  await hasNoLeader(old)
  for (const [path, text] of [
    ['Plan.canvas', board('abc')],
    ['Plan.canvas', board('bcd')],
    ['Books.base', books(50, 'read')],
    ['Train.canvas', board('x')],
    ['Train.canvas', board('y')],
  ])
    deepStrictEqual(await replaceFile(old, path, text, 0), 202)
  return { devices: { ...home, ...(await storeAll([old], 'SIGKILL')) } }
}

/** `answers` are those that the release then gave to a script. */
export async function scriptedCanvases(stage: Stage): Promise<Story> {
  const device = await stage.start('Laptop', '0.5.0')
  const plums = { nodes: [card('plums', { text: '- [ ] plums #fruit' })] }
  await replaceFile(device, 'Work/Plan.canvas', board('a'))
  await replaceFile(device, 'Work/Plan.canvas', JSON.stringify(plums, null, 3))
  await replaceFile(device, 'Books.base', books(5, 'true').replaceAll('\n', '\r\n'))
  await replaceFile(device, 'Cut.canvas', '{"nodes":[')
  const devices = await storeAll([device], 'SIGKILL')
  await settled(await device.start())
  return { devices, answers: await runScript(device) }
}

async function mirroring(stage: Stage, release: Release, vault: Vault) {
  const dir = join(stage.folder, 'mirror')
  mkdirSync(dir)
  writeVault(dir, vault)
  const device = await stage.start('Laptop', release, ['--mirror', dir])
  const upToDate = () =>
    until('its mirror', async () => (await get(device, '/v1/status')).mirror?.isUpToDate)
  const finish = async (): Promise<Story> => {
    await upToDate()
    return { devices: await storeAll([device], 'SIGTERM'), mirror: readFolder(dir) }
  }
  await upToDate()
  return { device, dir, finish }
}

/** One canvas came from the folder. A canvas and a base went into it. */
export async function mirroredAttachments(stage: Stage): Promise<Story> {
  const vault = { 'Trip/Route.canvas': foreignCanvas }
  const { device, dir, finish } = await mirroring(stage, '0.5.0', vault)
  await replaceFile(device, 'Plan.canvas', board('ab'))
  await replaceFile(device, 'Books.base', books(5, 'read'))
  for (const name of ['Plan.canvas', 'Books.base'])
    await until(name, () => existsSync(join(dir, name)))
  await holds(device, 'Mirror/Trip/Route.canvas', foreignCanvas)
  return finish()
}

export async function mirroredVault(stage: Stage, release: Release): Promise<Story> {
  return (await mirroring(stage, release, vaultIn('Trip'))).finish()
}

/** A canvas, and a base that still has the name of a new one. */
export async function mirroredTemplates(stage: Stage): Promise<Story> {
  const vault = { 'A/Plan.canvas': canvas('boat'), 'A/Untitled.base': base('book') }
  const { device, finish } = await mirroring(stage, '0.6.0', vault)
  const { notes } = await get(device, '/v1/notes?dataNotes=true')
  return { ...(await finish()), notes: notes.map(({ id, title }) => ({ id, title })) }
}
