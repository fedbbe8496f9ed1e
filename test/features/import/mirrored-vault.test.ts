/** One vault that is imported and mirrored. */
import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, type TestContext, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { applied, type Household, until, value, wait } from '../../app/support/devices.ts'
import { FastClock } from '../../app/support/fast-clock.ts'
import { scaledList } from '../../support/volume.ts'
import { type Files, filesIn, hashesOn, sha256 } from './exports.ts'
import { below, rome, soup, vault, vaultPaths, without } from './sample-vault.ts'
import { agreed, filesOn, household, importVault, liveNotes, noteOn, pathsOn } from './vault.ts'

const upToDate = (device: Device) => until('the mirror', () => device.mirror.status.isUpToDate)

/** Mirrors a new copy of the vault, whose files are old enough to be final. */
async function mirror(house: Household, device: Device): Promise<string> {
  const folder = await house.newDir()
  const yesterday = new Date(Date.now() - 86_400_000)
  for (const [path, text] of Object.entries(vault)) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
    fs.writeFileSync(join(folder, path), text)
    fs.utimesSync(join(folder, path), yesterday, yesterday)
  }
  value(await device.mirror.choose(folder))
  await upToDate(device)
  return folder
}

function textsIn(folder: string): Files {
  const files = Object.entries(filesIn(folder)).filter(([path]) => !path.startsWith('.'))
  return Object.fromEntries(files.map(([path, data]) => [path.replaceAll('\\', '/'), `${data}`]))
}

type Step = `${'import' | 'mirror'} on ${'member' | 'joiner'}` | 'pair'

function ordersOf(steps: readonly Step[]): Step[][] {
  if (steps.length === 0) return [[]]
  return steps.flatMap((step, at) =>
    ordersOf(steps.toSpliced(at, 1)).map((rest) => [step, ...rest]),
  )
}

const orders = (
  [
    ['import on member', 'mirror on joiner'],
    ['import on joiner', 'mirror on member'],
    ['import on member', 'mirror on member'],
    ['import on joiner', 'mirror on joiner'],
    ['mirror on member', 'mirror on joiner'],
  ] as const
).flatMap((steps) => ordersOf([...steps, 'pair']))

// Most of the time goes to waiting for the mirror.
test.concurrent.for(scaledList(orders))(
  'the order makes no difference: %s, %s, %s',
  async (steps, context) => {
    const house = household(context)
    const member = await house.start('Laptop')
    const joiner = await house.start('Desktop')
    const mirrors = new Map<Device, string>()
    let isPaired = false
    for (const step of steps) {
      const device = step.endsWith('member') ? member : joiner
      if (step.startsWith('import')) expect((await importVault(device, vault)).refused).toEqual([])
      else if (step.startsWith('mirror')) mirrors.set(device, await mirror(house, device))
      else await house.pair(member, joiner, true)
      isPaired ||= step === 'pair'
      if (!isPaired) continue
      await house.settled([member, joiner])
      await agreed(member, joiner)
      await until(
        'the same files',
        async () => `${await filesOn(member)}` === `${await filesOn(joiner)}`,
      )
    }
    // An edit that reaches every folder shows that each mirror has looked at the final state.
    const edited = soup.replace('four', 'six')
    const { id } = await noteOn(member, 'Soup')
    applied(await member.notes.putText(id, { body: edited, baseRev: null }, wait))
    for (const [device, folder] of mirrors) {
      await until('the edit', () => Object.values(textsIn(folder)).includes(edited))
      await upToDate(device)
      expect(textsIn(folder)).toEqual({ ...vault, 'Food/Soup.md': edited })
    }
    await agreed(member, joiner)
    expect(await pathsOn(member)).toEqual(vaultPaths)
    expect((await liveNotes(member)).map(({ reviews }) => reviews)).toEqual([0, 0, 0])
    expect((await hashesOn(member)).sort()).toEqual([sha256('forum'), sha256('tomato')].sort())
    expect(await hashesOn(joiner, (await noteOn(joiner, 'Rome')).id)).toEqual([sha256('forum')])
  },
)

test('a vault that two devices keep under different names has each attachment once after pairing', async (context) => {
  const house = household(context)
  const member = await house.start('Laptop')
  const joiner = await house.start('Desktop')
  await importVault(member, vault, { source: 'Vault' })
  await importVault(joiner, vault, { source: 'Vault copy' })
  const folders = [await mirror(house, member), await mirror(house, joiner)]
  const files = await filesOn(member)
  await house.pair(member, joiner, true)
  await house.settled([member, joiner])
  await agreed(member, joiner)
  const edited = soup.replace('four', 'six')
  const { id } = await noteOn(member, 'Soup')
  applied(await member.notes.putText(id, { body: edited, baseRev: null }, wait))
  for (const [at, device] of [member, joiner].entries()) {
    await until('the edit', () => textsIn(folders[at])['Food/Soup.md'] === edited)
    await upToDate(device)
    expect(textsIn(folders[at])).toEqual({ ...vault, 'Food/Soup.md': edited })
    expect(await filesOn(device)).toEqual(files)
    expect(await hashesOn(device, (await noteOn(device, 'Rome')).id)).toEqual([sha256('forum')])
  }
})

test.concurrent.for([
  ['with its top folder and no source', below('Top', vault), { source: '' }],
  ['into a notebook', vault, { notebook: 'Old/Archive' }],
])(
  'a vault that was imported %s is mirrored with its layout unchanged',
  async ([, files, from], context) => {
    const house = household(context)
    const device = await house.start('Laptop')
    await importVault(device, files, from)
    const folder = await mirror(house, device)
    expect([textsIn(folder), await pathsOn(device)]).toEqual([vault, vaultPaths])
  },
)

async function mirroringDevice(context: TestContext): Promise<[Device, string]> {
  const house = household(context)
  const clock = new FastClock()
  const device = await house.start('Laptop', undefined, { clock })
  const folder = await mirror(house, device)
  clock.hurry(8)
  return [device, folder]
}

test.for([
  ['Vault', (files: Files) => files],
  ['', (files: Files) => files],
  ['Backup', (files: Files) => below('Top', files)],
])(
  'a mirrored vault is imported as "%s" after its files were edited and moved',
  async ([source, pack], context) => {
    const [device] = await mirroringDevice(context)
    value(await device.mirror.choose(null))
    const edited = rome.replace('Three', 'Four')
    const files = {
      ...without(vault, 'Food/Soup.md', 'img/tomato.png'),
      'Recipes/Stew.md': soup,
      'Recipes/tomato.png': 'tomato',
      'Trips/Rome.md': edited,
      'Trips/forum.jpg': 'forum at night',
    }
    expect(await importVault(device, pack(files), { source })).toMatchObject({
      refused: [],
      files: { created: [] },
    })
    expect(await pathsOn(device)).toEqual(['Inbox', 'Recipes/Stew', 'Trips/Rome'])
    expect(await noteOn(device, 'Rome')).toMatchObject({ text: edited, reviews: 0 })
    expect(await filesOn(device)).toEqual(['Mirror/Recipes/tomato.png', 'Mirror/Trips/forum.jpg'])
    expect(await hashesOn(device)).toContain(sha256('forum at night'))
  },
)

test('an edit that came through the mirror is not merged again by an import', async (context) => {
  const [device, folder] = await mirroringDevice(context)
  const saved = soup.replace('four', 'six')
  fs.writeFileSync(join(folder, 'Food/Soup.md'), saved)
  await until('the save', async () => (await noteOn(device, 'Soup')).text === saved)
  const mine = soup.replace('four', 'eight')
  const { id } = await noteOn(device, 'Soup')
  applied(await device.notes.putText(id, { body: mine, baseRev: null }, wait))
  expect(await importVault(device, { ...vault, 'Food/Soup.md': saved })).toMatchObject({
    unchanged: 3,
  })
  expect(await noteOn(device, 'Soup')).toMatchObject({ text: mine, reviews: 0 })
})

test('a folder with hidden and temporary files is imported and then mirrored', async (context) => {
  const house = household(context)
  const device = await house.start('Laptop')
  const folder = await house.newDir()
  const files = {
    'Plan.md': 'Plan\n',
    '.NET.md': 'Generics\n',
    'Old/Plan.bak': 'Old plan\n',
    '.github/FUNDING.yml': 'github: ann\n',
    'Work/.drafts/Letter.md': 'Dear Bob\n',
  }
  for (const [path, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
    fs.writeFileSync(join(folder, path), text)
  }
  const report = await importVault(device, files)
  expect([report.files.created.toSorted(), report.files.attached]).toEqual([
    ['.NET.md', 'Plan.md'],
    ['Old/Plan.bak'],
  ])
  value(await device.mirror.choose(folder))
  await upToDate(device)
  const after = Object.entries(filesIn(folder)).filter(([path]) => !path.startsWith('.quire-'))
  expect(
    Object.fromEntries(after.map(([path, data]) => [path.replaceAll('\\', '/'), `${data}`])),
  ).toEqual(files)
  expect(await device.notes.all()).toHaveLength(2)
})
