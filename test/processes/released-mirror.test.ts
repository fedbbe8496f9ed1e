/** A release mirrors a vault with canvases and bases. The folder changes while Quire is off, and today's device resumes. */
import * as fs from 'node:fs'
import { join } from 'node:path'
import { expect, type TestContext, test } from 'vitest'
import { Household, until } from '../app/support/devices.ts'
import { base, canvas } from '../features/mirror/support/new-files.ts'
import { type Vault, vaultIn, writeVault } from '../features/upgrade/stories/canvas-texts.ts'
import { readStory, unpackMirrored } from '../features/upgrade/stories/story.ts'

function read(dir: string): Vault {
  const paths = fs.readdirSync(dir, { recursive: true, encoding: 'utf8' })
  return Object.fromEntries(
    paths
      .filter((path) => /^[^.].*\./.test(path))
      .map((path) => [path.replaceAll('\\', '/'), fs.readFileSync(join(dir, path), 'utf8')]),
  )
}

async function mirrored(context: TestContext, name: string) {
  const house = new Household()
  context.onTestFinished(() => house.close())
  const story = readStory(name)
  const { dataDir, dir } = unpackMirrored(story, await house.newDir())
  const resume = async () => {
    const device = await house.start('Laptop', dataDir)
    const places = async () =>
      (await device.notes.all({ dataNotes: true }))
        .map(({ notebook, title }) => `${notebook}/${title}`)
        .sort()
    const settled = () => until('the mirror', () => device.mirror.status?.isUpToDate)
    return { device, places, settled }
  }
  return { story, dir, resume }
}

const placesOf = (vault: Vault) => Object.keys(vault).map((path) => path.replace(/\.\w+$/, ''))

test.concurrent.for(['0.5.0', '0.6.0'])(
  '[I14] a folder that is renamed after the last run of %s has each canvas and base once',
  async (release, context) => {
    const { dir, resume } = await mirrored(context, `mirrored-vault-${release}`)
    fs.renameSync(join(dir, 'Trip'), join(dir, 'Italy'))
    writeVault(dir, vaultIn('Italy'))
    const { places, settled } = await resume()
    await until('the notes have moved', async () => (await places()).includes('Italy/Rome'))
    await settled()
    expect([read(dir), await places()]).toEqual([vaultIn('Italy'), placesOf(vaultIn('Italy'))])
  },
)

test.concurrent('[I16] the records of 0.6.0 still tell each file’s note, and a new file from an old one', async (context) => {
  const { story, dir, resume } = await mirrored(context, 'mirrored-templates-0.6.0')
  fs.renameSync(join(dir, 'A/Untitled.base'), join(dir, 'A/Books.base'))
  // Only its record can tell whose this canvas is.
  const changes = { 'A/Plan.canvas': canvas('train'), 'A/Untitled.base': base('film') }
  writeVault(dir, changes)
  const { device, places, settled } = await resume()
  await until('the new note', async () => (await places()).length > 2)
  await settled()
  const titles = new Map(
    (await device.notes.all({ dataNotes: true })).map(({ id, title }) => [id, title]),
  )
  expect(story.notes.map(({ id, title }) => [title, titles.get(id)]).sort()).toEqual([
    ['Plan', 'Plan'],
    ['Untitled', 'Books'],
  ])
  expect([read(dir), titles.size]).toEqual([{ ...changes, 'A/Books.base': base('book') }, 3])
})
