/** The preview of an import: it counts what the report will, and knows the notebook that an earlier import went into. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { applied, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { thirdParty } from '../../support/third-party.ts'
import { enexNote, enexOf, filesIn, zipOf } from './exports.ts'
import { household, importVault, noteOn, pathsOn } from './vault.ts'

async function previewOf(device, path: string, data) {
  const { staged } = await device.transfer.importing()
  const part = { source: '', path, from: 0, isLast: true, bytes: Buffer.from(data) }
  value(await staged.add('test', 'run', true, [part]))
  return value(await run(device, 'imports/preview', { run: 'run', language: 'en' }))
}

async function start(device, notebook = null) {
  return value(await (await device.transfer.importing()).staged.start('test', 'run', notebook))
}

async function expectSameCounts(device, path: string, data) {
  const preview = await previewOf(device, path, data)
  const { files, refused } = await start(device)
  const pathsOf = (lines) => lines.map((line) => line.path).sort()
  expect({ ...preview, refused: pathsOf(preview.refused) }).toMatchObject({
    notes: files.created.length + files.changed.length + files.unchanged.length,
    unchanged: files.unchanged.length,
    trashed: files.trashed.length,
    attachments: files.attached.length,
    dataNotes: files.attached.filter((each) => dataKindOfPath(each) !== null).length,
    refused: pathsOf(refused),
  })
}

const root = thirdParty('import')
const list = join(root, 'expected.json')
const samples = existsSync(list)
  ? [...JSON.parse(readFileSync(list, 'utf8')), { path: 'obsidian/kepano' }]
  : []

test.for(samples)(
  '$path: preview and report agree, also the second time',
  async ({ path }, context) => {
    const device = await household(context).start('Laptop')
    const file = join(root, path)
    const [name, data] = statSync(file).isDirectory()
      ? [`${basename(path)}.zip`, zipOf(filesIn(file))]
      : [basename(path), readFileSync(file)]
    await expectSameCounts(device, name, data)
    await expectSameCounts(device, name, data)
  },
)

test('preview and report agree on canvases, a name that is too long, and a changed tag', async (context) => {
  const device = await household(context).start('Laptop')
  const vault = { 'a.md': '', 'a.canvas': '{}', 'b.canvas': '{', [`${'ü'.repeat(200)}.png`]: 'png' }
  await expectSameCounts(device, 'Vault.zip', zipOf(vault))
  for (const tag of ['food', 'vegan'])
    await expectSameCounts(
      device,
      'Home.enex',
      enexOf(enexNote('Soup', 'Leeks', `<tag>${tag}</tag>`)),
    )
})

const vault = { 'Inbox.md': 'Call Ann', 'Trips/Rome.md': 'Go early', 'Trips/Oslo.md': 'Fjord' }

test.for(['Old/2020', null])(
  'the rest of a vault is offered the notebook %s of its first notes',
  async (notebook, context) => {
    const device = await household(context).start('Laptop')
    const { 'Trips/Oslo.md': _, ...first } = vault
    await importVault(device, first, { notebook })
    const { id } = await noteOn(device, 'Inbox')
    applied(await run(device, 'PATCH /v1/notes/{id}', { id, notebook: 'Today' }, wait))
    const { destination } = await previewOf(device, 'Vault.zip', zipOf(vault))
    expect(destination).toBe(notebook)
    await start(device, destination)
    const inside = notebook === null ? 'Trips' : `${notebook}/Trips`
    expect(await pathsOn(device)).toEqual(
      [`${inside}/Oslo`, `${inside}/Rome`, 'Today/Inbox'].sort(),
    )
    expect((await previewOf(device, 'Other.zip', zipOf({ 'New.md': 'New' }))).destination).toBe(
      null,
    )
  },
)

test('the rest of an ENEX is offered the notebook of its first notes', async (context) => {
  const device = await household(context).start('Laptop')
  const notes = [enexNote('Soup', 'Leeks'), enexNote('Rome', 'Go early')]
  await previewOf(device, 'Home.enex', enexOf(notes[0]))
  await start(device, 'Evernote')
  expect((await previewOf(device, 'Home.enex', enexOf(...notes))).destination).toBe('Evernote')
})
