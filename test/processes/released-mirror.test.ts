/** A release mirrors a vault with canvases and bases. The folder changes while Quire is off, and today's device resumes. */
import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, type TestContext, test } from 'vitest'
import { Household, until } from '../app/support/devices.ts'
import { base, canvas } from '../features/mirror/support/new-files.ts'
import { get } from '../features/upgrade/observe.ts'
import { canvasText, fileCard } from '../support/canvases.ts'
import { HeadlessDevice } from '../support/headless-device.ts'
import { releaseOrSkip } from '../support/releases.ts'

type Vault = Record<string, string>

const vaultIn = (folder: string): Vault => ({
  [`${folder}/Books.base`]: `filters: file.inFolder("${folder}")\n${base()}`,
  [`${folder}/Day 1/Untitled.canvas`]: canvas(),
  [`${folder}/Day 2/Untitled.canvas`]: canvas(),
  [`${folder}/Ideas.canvas`]: canvas('boat'),
  [`${folder}/Plan.canvas`]: canvasText([fileCard('a', `${folder}/Rome.md`)]),
  [`${folder}/Rome.md`]: 'See ![[Plan.canvas]]\n',
})

function write(dir: string, vault: Vault): void {
  for (const [path, text] of Object.entries(vault)) {
    const file = join(dir, path)
    fs.mkdirSync(dirname(file), { recursive: true })
    if (!fs.existsSync(file) || fs.readFileSync(file, 'utf8') !== text) fs.writeFileSync(file, text)
  }
}

function read(dir: string): Vault {
  const paths = fs.readdirSync(dir, { recursive: true, encoding: 'utf8' })
  return Object.fromEntries(
    paths
      .filter((path) => /^[^.].*\./.test(path))
      .map((path) => [path.replaceAll('\\', '/'), fs.readFileSync(join(dir, path), 'utf8')]),
  )
}

async function mirroredBy(context: TestContext, release: string, vault: Vault) {
  const program = await releaseOrSkip(context, release)
  const house = new Household()
  const dir = await house.newDir()
  const dataDir = join(await house.newDir(), 'data')
  const old = new HeadlessDevice('Laptop', dataDir, ['--mirror', dir]).use(program)
  context.onTestFinished(async () => {
    await old.end('SIGKILL')
    await house.close()
  })
  write(dir, vault)
  await old.start()
  await until('its mirror', async () => (await get(old, '/v1/status')).mirror?.isUpToDate)
  const resume = async () => {
    const device = await house.start('Laptop', dataDir)
    const places = async () =>
      (await device.notes.all({ dataNotes: true }))
        .map(({ notebook, title }) => `${notebook}/${title}`)
        .sort()
    const settled = () => until('the mirror', () => device.mirror.status?.isUpToDate)
    return { device, places, settled }
  }
  return { old, dir, resume }
}

const placesOf = (vault: Vault) => Object.keys(vault).map((path) => path.replace(/\.\w+$/, ''))

test.concurrent.for(['85a4073', '8b723e2'])(
  '[I14] a folder that is renamed after the last run of %s has each canvas and base once',
  async (release, context) => {
    const { old, dir, resume } = await mirroredBy(context, release, vaultIn('Trip'))
    await old.end('SIGTERM')
    fs.renameSync(join(dir, 'Trip'), join(dir, 'Italy'))
    write(dir, vaultIn('Italy'))
    const { places, settled } = await resume()
    await until('the notes have moved', async () => (await places()).includes('Italy/Rome'))
    await settled()
    expect([read(dir), await places()]).toEqual([vaultIn('Italy'), placesOf(vaultIn('Italy'))])
  },
)

test.concurrent('[I16] the records of 8b723e2 still tell each file’s note, and a new file from an old one', async (context) => {
  const vault = { 'A/Plan.canvas': canvas('boat'), 'A/Untitled.base': base('book') }
  const { old, dir, resume } = await mirroredBy(context, '8b723e2', vault)
  const { notes } = await get(old, '/v1/notes?dataNotes=true')
  await old.end('SIGTERM')
  fs.renameSync(join(dir, 'A/Untitled.base'), join(dir, 'A/Books.base'))
  // Only its record can tell whose this canvas is.
  const changes = { 'A/Plan.canvas': canvas('train'), 'A/Untitled.base': base('film') }
  write(dir, changes)
  const { device, places, settled } = await resume()
  await until('the new note', async () => (await places()).length > 2)
  await settled()
  const titles = new Map(
    (await device.notes.all({ dataNotes: true })).map(({ id, title }) => [id, title]),
  )
  expect(notes.map(({ id, title }) => [title, titles.get(id)]).sort()).toEqual([
    ['Plan', 'Plan'],
    ['Untitled', 'Books'],
  ])
  expect([read(dir), titles.size]).toEqual([{ ...changes, 'A/Books.base': base('book') }, 3])
})
