import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { guestsMax } from '../../../src-main/features/guests/guest-host.ts'
import { phonesFile } from '../../../src-main/features/guests/phones/phones-file.ts'
import { usualPortsMax } from '../../../src-main/features/guests/phones/port-choice.ts'
import { encodeJsonFile } from '../../../src-main/storage/disk/json-file.ts'
import { errorOf, value } from '../../app/support/devices.ts'
import { Rig } from './rig.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-ports-'))
afterAll(() => rmSync(root, { recursive: true }))

/** The data folder of a collection that does not run. */
function folderWith(content: string | Uint8Array): string {
  const dataDir = mkdtempSync(join(root, 'collection-'))
  const file = join(dataDir, phonesFile.path)
  mkdirSync(dirname(file))
  writeFileSync(file, content)
  return dataDir
}

function storing(port: number, isOn = true): string {
  const listener = { isOn, port, proxy: null, host: null }
  return folderWith(encodeJsonFile(phonesFile, { listener, guests: [] }))
}

async function beside(...others: string[]): Promise<Rig> {
  const rig = await new Rig().start()
  rig.otherCollections = others
  return rig
}

const chosenBy = async (rig: Rig, options = {}) =>
  value(await rig.phones.invite(options)).listener.port

test('the first port is none that another collection has stored, even with its phone access off', async () => {
  expect(await chosenBy(await beside(storing(7847)))).toBe(7848)
  expect(await chosenBy(await beside(storing(7848)))).toBe(7847)
  const rig = await beside(storing(7847), storing(7848, false))
  rig.busyPorts.add(7849)
  expect(await chosenBy(rig)).toBe(7850)
})

test('beside many collections, as many ports are tried before the system chooses', async () => {
  const taken = Array.from({ length: usualPortsMax }, (_, index) => storing(7847 + index))
  const rig = await beside(...taken)
  await rig.invite()
  expect(rig.request.ports).toEqual([7851, 7852, 7853, 7854, 0])
})

test('a collection whose folder is missing or damaged does not hinder the choice', async () => {
  const missing = join(root, 'unplugged')
  expect(await chosenBy(await beside(missing, folderWith('{"vers'), storing(7847)))).toBe(7848)
  expect(existsSync(missing)).toBe(false)
})

test('a port that is named or stored stays, although another collection has it', async () => {
  const rig = await beside(storing(7847), storing(7848))
  expect(await rig.phones.port()).toBeNull()
  expect(await chosenBy(rig, { port: 7847 })).toBe(7847)
  await rig.crash()
  expect(await chosenBy(rig)).toBe(7847)
  value(await rig.phones.turnOff())
  expect(await rig.phones.port()).toEqual({
    port: 7847,
    hasProxy: false,
    others: [7847, 7848],
    suggested: 7849,
  })
})

test('a change of port leaves phone access off, and holds when it is turned on', async () => {
  const rig = await beside()
  expect(errorOf(await rig.phones.setPort(7900)).message).toBe('Add a phone first.')
  await rig.pair()
  value(await rig.phones.turnOff())
  expect(value(await rig.phones.setPort(7900)).listener).toBeNull()
  await rig.crash()
  expect(rig.request).toBeNull()
  expect(await chosenBy(rig)).toBe(7900)
})

test('the port is changed with the most phones too, shows no code, and stays if the new one is busy', async () => {
  const rig = await beside()
  for (let count = 0; count < guestsMax; count++) await rig.link(await rig.pair())
  expect(value(await rig.phones.setPort(7900))).toMatchObject({
    listener: { port: 7900 },
    invitation: null,
  })
  rig.busyPorts.add(7901)
  expect(errorOf(await rig.phones.setPort(7901)).message).toBe('The port is busy.')
  await rig.crash()
  expect((await rig.phones.state()).listener.port).toBe(7900)
})
