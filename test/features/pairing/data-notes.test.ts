/** Canvases in joins and recoveries. Each letter is a card. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { addText } from '../../../src-main/core/attachments/text-files.ts'
import { addressOf } from '../../../src-shared/files/file.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { canvasText, fileCard, nodeValues } from '../../support/canvases.ts'
import {
  fileText,
  lettered,
  noteAt,
  saveLettered,
  settledCanvases,
} from '../../support/data-notes.ts'
import {
  allowConversion,
  holdConversion,
  releaseConversion,
} from '../../support/held-conversion.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

type Form = 'note' | 'attachment'

function held(name: string, dir?: string): Promise<Device> {
  holdConversion()
  return house.start(name, dir)
}

async function save(device: Device, saves: Record<string, string>): Promise<void> {
  for (const [path, texts] of Object.entries(saves))
    await saveLettered(device, path, ...texts.split(' '))
  await settledCanvases(device)
}

async function become(device: Device, form: Form): Promise<void> {
  if (form === 'note') allowConversion(await device.member())
  await settledCanvases(device)
}

/** The joiner converts from then on if the group does. */
async function pairInto(home: Device, away: Device, theirs: Form): Promise<void> {
  if (theirs === 'note') releaseConversion()
  await house.pair(home, away, true)
}

async function mark(device: Device, path: string, as: 'trashed' | 'purged'): Promise<void> {
  const { attachments } = await device.member()
  value(await attachments.mark(attachments.at(path), 'trashed'))
  if (as === 'purged') value(await attachments.mark(attachments.at(path), as))
}

async function addFrom(
  device: Device,
  source: string,
  path: string,
  letters: string,
): Promise<string> {
  const { attachments } = await device.member()
  return addressOf(value(await attachments.put({ source, path }, [Buffer.from(lettered(letters))])))
}

/** Leaves the device without a majority, so that its group never converts. */
async function strand(device: Device): Promise<void> {
  const other = await held('Lost')
  await house.pair(device, other)
  await house.settled([device, other])
  await house.stop(other)
  await until('there is no leader', async () => (await device.status()).cluster.leaderId === null)
}

const combinations: [Form, Form][] = [
  ['note', 'note'],
  ['note', 'attachment'],
  ['attachment', 'note'],
  ['attachment', 'attachment'],
]

test.each(combinations)(
  '[P9] a joiner’s %s and the group’s %s become one canvas',
  async (ours, theirs) => {
    const [home, away] = await Promise.all([held('Home'), held('Away')])
    const imported = await addFrom(home, 'Vault', 'Work/Twin.canvas', 'abc')
    const mirrored = await addFrom(away, 'Mirror', 'Work/Twin.canvas', 'abc')
    const both = { 'Same.canvas': 'ab', 'Later.canvas': 'abc' }
    await save(home, {
      ...both,
      'Early.canvas': 'abc bcx',
      'Behind.canvas': 'ab b',
      'Undone.canvas': 'a ab',
      'Other.canvas': 'x',
    })
    await save(away, {
      ...both,
      'Early.canvas': 'abc acy',
      'Behind.canvas': 'ab',
      'Undone.canvas': 'a ab a',
      'Other.canvas': 'y',
      'New.canvas': 'n',
      'Deleted.canvas': 'd',
    })
    await mark(away, 'Deleted.canvas', 'trashed')
    await Promise.all([become(home, theirs), become(away, ours)])
    if (ours === 'attachment') await strand(away)
    await save(home, { 'Later.canvas': 'bcx', [imported]: 'bcx' })
    for (const path of ['Later.canvas', mirrored]) await saveLettered(away, path, 'acy')

    await pairInto(home, away, theirs)
    const expected = {
      'Same.canvas': 'ab',
      'Later.canvas': 'cxy',
      'Early.canvas': 'cxy',
      'Behind.canvas': 'b',
      'Undone.canvas': 'a',
      'Other.canvas': 'x',
      // An attachment gets the suffix that every device would choose.
      [ours === 'attachment' && theirs === 'attachment'
        ? 'Other-26ea40210f.canvas'
        : 'Other-2.canvas']: 'y',
      'New.canvas': 'n',
      [imported]: 'cxy',
    }
    expect(await settledCanvases(away)).toEqual(expected)
    const { attachments } = await away.member()
    expect(attachments.at('Deleted.canvas').state).toBe('trashed')
    // Whatever has no counterpart arrives as a note, except an attachment whose name an attachment has.
    expect(attachments.dataFiles.size).toBe(theirs === 'note' ? 10 : ours === 'note' ? 3 : 2)
  },
)

test.each<Form>(['note', 'attachment'])(
  'after a recovery, notes return to a group that has each %s',
  async (theirs) => {
    const dirs = [await house.newDir(), await house.newDir()]
    const pair = [await held('Home', dirs[0]), await house.start('Away', dirs[1])]
    await house.pair(pair[0], pair[1])
    await house.settled(pair)
    await save(pair[1], {
      'Plan.canvas': 'abc',
      'Same.canvas': 'ab',
      'Trashed.canvas': 't',
      'Purged.canvas': 'p',
    })
    await until(
      'both have all',
      async () => Object.keys(await settledCanvases(pair[0])).length === 4,
    )
    await house.stop(pair[0])
    await saveLettered(pair[1], 'Plan.canvas', 'ac')
    await house.stop(pair[1])
    const away = await house.start('Away', dirs[1])
    value(await away.group.recover('Away'))
    allowConversion(await away.member())
    await noteAt(away, 'Plan.canvas')
    expect(await settledCanvases(away)).toMatchObject({ 'Plan.canvas': 'ac' })
    await save(away, { 'Plan.canvas': 'acy' })
    const home = await house.start('Home', dirs[0])
    value(await home.group.recover('Home'))
    await save(home, { 'Plan.canvas': 'bcx' })
    await mark(home, 'Purged.canvas', 'purged')
    await become(home, theirs)
    await mark(home, 'Trashed.canvas', 'trashed')

    await pairInto(home, away, theirs)
    expect(await settledCanvases(away)).toEqual({ 'Plan.canvas': 'cxy', 'Same.canvas': 'ab' })
  },
)

test('two canvases that were made as notes stay two, and links and cards keep their targets', async () => {
  const devices = await Promise.all([house.start('Home'), house.start('Away')])
  for (const [at, device] of devices.entries()) {
    value(await device.files.put('map.png', [Buffer.from(`map ${at}`)], wait))
    const text = canvasText([fileCard(`card ${at}`, 'map.png')])
    value(await addText(await device.member(), { kind: 'canvas', name: 'Trip', text }))
  }
  const [home, away] = devices
  const { id } = applied(await away.notes.create({ body: '![[Trip.canvas]]' }, wait))
  await house.pair(home, away, true)
  await until('the link is respelled', async () => (await textOf(away, id)) !== '![[Trip.canvas]]')
  await (await away.member()).links.settled()
  await settledCanvases(away)
  expect(await textOf(away, id)).toBe('![[Trip-2.canvas]]')
  expect(nodeValues(await fileText(away, 'Trip.canvas'), 'file')).toEqual(['map.png'])
  expect(nodeValues(await fileText(away, 'Trip-2.canvas'), 'file')).toEqual(['map-f15de772b8.png'])
})

test.each([
  ['one id', ['Vault', 'Vault']],
  ['two ids', ['Vault', 'Mirror']],
])(
  '[E39] in a canvas that a join merges from %s, each card keeps its picture',
  async (_, sources) => {
    const devices = await Promise.all([house.start('Home'), house.start('Away')])
    const start = fileCard('start', 'Notes.md')
    for (const [at, device] of devices.entries()) {
      value(await device.files.put('map.png', [Buffer.from(`map ${at}`)], wait))
      const { attachments } = await device.member()
      const file = { source: sources[at], path: 'Trip.canvas' }
      const address = addressOf(file)
      value(await attachments.put(file, [Buffer.from(canvasText([start]))]))
      await noteAt(device, address)
      const text = canvasText([start, fileCard(`card ${at}`, 'map.png')])
      const baseHash = attachments.at(address).hash
      value(await attachments.replace(address, [Buffer.from(text)], { baseHash }))
      await settledCanvases(device)
    }
    const [home, away] = devices
    await house.pair(home, away, true)
    const merged = () => fileText(away, 'Vault/Trip.canvas')
    await expect.poll(merged, { timeout: 20_000 }).toContain('map-')
    await (await away.member()).links.settled()
    await settledCanvases(away)
    const { nodes } = JSON.parse(await merged())
    expect(Object.fromEntries(nodes.map(({ id, file }) => [id, file]))).toEqual({
      start: 'Notes.md',
      'card 0': 'map.png',
      'card 1': 'map-f15de772b8.png',
    })
  },
)

test.each<Form>(['note', 'attachment'])(
  'a joiner’s mirror keeps one file for the canvas that the group has imported as its %s',
  async (theirs) => {
    const folder = await house.newDir()
    const file = join(folder, 'Plan.canvas')
    const mirrored = () =>
      existsSync(file) && nodeValues(readFileSync(file, 'utf8'))?.toSorted().join('')
    const [home, away] = await Promise.all([
      held('Home'),
      house.start('Away', undefined, { mirror: folder }),
    ])
    allowConversion(await away.member())
    writeFileSync(file, lettered('abc'))
    const imported = await addFrom(home, 'Vault', 'Plan.canvas', 'abc')
    await become(home, theirs)
    await save(home, { [imported]: 'bcx' })
    const own = await until(
      'the mirror has found it',
      async () => Object.keys(await settledCanvases(away))[0],
    )
    await save(away, { [own]: 'acy' })
    await until('the mirror has the edit', () => mirrored() === 'acy')

    await pairInto(home, away, theirs)
    await until(
      'the mirror has the merge',
      () => mirrored() === 'cxy' && away.mirror.status.isUpToDate,
    )
    expect(readdirSync(folder).filter((name) => name.endsWith('.canvas'))).toEqual(['Plan.canvas'])
    expect(await settledCanvases(away)).toEqual({ [imported]: 'cxy' })
  },
)

test('[P18] two mirrors with an Ideas.canvas each end with both canvases in both folders', async () => {
  const folders = [await house.newDir(), await house.newDir()]
  const [home, away] = await Promise.all(
    ['Home', 'Away'].map((name, at) => {
      writeFileSync(join(folders[at], 'Ideas.canvas'), lettered('xy'[at]))
      return house.start(name, undefined, { mirror: folders[at] })
    }),
  )
  for (const device of [home, away]) await noteAt(device, 'Mirror/Ideas.canvas')
  await house.pair(home, away, true)
  const cardsIn = (folder: string) =>
    readdirSync(folder)
      .filter((name) => /^[^.].*\.canvas$/.test(name))
      .map((name) => `${name} ${nodeValues(readFileSync(join(folder, name), 'utf8'))}`)
      .sort()
  const expected = ['Ideas-2.canvas y', 'Ideas.canvas x']
  await expect.poll(() => folders.map(cardsIn), { timeout: 60_000 }).toEqual([expected, expected])
  await until('both mirrors rest', () =>
    [home, away].every(({ mirror }) => mirror.status.isUpToDate),
  )
  expect(await settledCanvases(away)).toEqual({
    'Mirror/Ideas.canvas': 'x',
    'Mirror/Ideas-2.canvas': 'y',
  })
})
