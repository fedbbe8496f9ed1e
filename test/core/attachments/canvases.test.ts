import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { readText, replaceText } from '../../../src-main/core/attachments/text-files.ts'
import { canvasLengthMax } from '../../../src-shared/canvas/canvas.ts'
import { applied, errorOf, Household, until, value, wait } from '../../app/support/devices.ts'
import { linksOn, run } from '../../app/support/operations.ts'
import { canvasText, card, edge, fileCard, nodeValues } from '../../support/canvases.ts'
import { addDataNote } from '../../support/data-notes.ts'
import { holdConversion } from '../../support/held-conversion.ts'

const household = new Household()
afterEach(() => household.close())

const path = 'Board.canvas'
const board = (...ids: string[]) => canvasText(ids.map((id) => card(id)))

const forms = ['attachment', 'note']

/** A device whose canvas has this form. */
async function start(form: string): Promise<Device> {
  const device = await household.start('Laptop')
  if (form === 'note') await addDataNote(device, path, '{ }')
  else holdConversion()
  return device
}

async function put(device: Device, path: string, text: string): Promise<string> {
  return value(await device.files.put(path, [Buffer.from(text)], wait, true)).info.hash
}

async function textAt(device: Device, at = path): Promise<string> {
  const file = await readText(await device.member(), at)
  return file.kind === 'text' ? file.text : ''
}

async function save(device: Device, text: string, baseHash: string) {
  return value(await replaceText(await device.member(), { path, text, baseHash }))
}

async function activePaths(device: Device, unused: boolean | null = null) {
  const files = await device.files.list({ note: null, unused })
  return files.filter(({ isTrashed }) => !isTrashed).map((file) => file.path)
}

const isCommitted = async (device: Device) => (await device.member()).attachments.isCommitted(path)

test.each(forms)(
  '%s: a save from an older content is merged, and its writer can go on from its own text',
  async (form) => {
    const device = await start(form)
    const base = await put(device, path, board('a'))
    await save(device, board('a', 'b'), base)
    const late = await save(device, board('a', 'c'), base)
    expect(late.isConflict).toBe(false)
    await save(device, board('c', 'd'), late.hash)
    expect(nodeValues(await textAt(device))).toEqual(['b', 'c', 'd'])
    await until('it is committed', () => isCommitted(device))
    expect(await activePaths(device)).toEqual([path])
  },
)

test('a content that is no canvas stays as a conflict copy', async () => {
  const device = await start('attachment')
  const base = await put(device, path, board('a'))
  await put(device, path, '{"nodes":[')
  expect((await save(device, board('a', 'b'), base)).isConflict).toBe(true)
  await until('it is committed', () => isCommitted(device))
  const [copy] = await activePaths(device)
  expect(copy).toMatch(/^Board \(conflict /)
  expect([await textAt(device, copy), await textAt(device)]).toEqual([
    '{"nodes":[',
    board('a', 'b'),
  ])
})

test.each(forms)('%s: a canvas is read and saved up to the limit', async (form) => {
  const device = await start(form)
  const longest = '{}'.padEnd(canvasLengthMax)
  const { hash: baseHash } = await save(device, longest, await put(device, path, '{}'))
  expect(await textAt(device)).toHaveLength(canvasLengthMax)
  errorOf(await replaceText(await device.member(), { path, text: `${longest} `, baseHash }))
  await put(device, path, `${longest} `)
  expect(await readText(await device.member(), path)).toEqual({ kind: 'too-large' })
})

test.each(forms)('%s: an edit in the mirror’s folder merges with one in Quire', async (form) => {
  const device = await start(form)
  const folder = await household.newDir()
  const mirrored = () => readFile(join(folder, path), 'utf8').catch(() => '')
  const spaced = JSON.stringify({ nodes: [card('a')] }, null, 4)
  const base = await put(device, path, spaced)
  value(await device.mirror.choose(folder))
  await until('the folder has its bytes', async () => (await mirrored()) === spaced)
  await writeFile(join(folder, path), board('a', 'outside'))
  await save(device, board('a', 'inside'), base)
  await until('the folder has both', async () => nodeValues(await mirrored())?.length === 3)
  expect(nodeValues(await textAt(device)).toSorted()).toEqual(['a', 'inside', 'outside'])
  expect(await activePaths(device)).toEqual([path])
})

test.each(forms)('%s: a file on a canvas is used, until it is taken off', async (form) => {
  const device = await start(form)
  for (const name of ['pics/a.png', 'b.png', 'c.png', 'd.png']) await put(device, name, name)
  const group = { id: 'g', type: 'group', background: 'c.png' }
  await put(
    device,
    path,
    canvasText([fileCard('a', 'pics/a.png'), card('b', { text: '![[b.png]]' }), group]),
  )
  expect(await activePaths(device, true)).toEqual(['d.png'])
  const { files } = await run(device, 'GET /v1/files', { note: null, unused: false })
  expect(files.map(({ canvases }) => canvases)).toEqual([[path], [path], [path]])
  await put(device, path, canvasText([group]))
  expect(await activePaths(device, false)).toEqual(['c.png'])
})

test.each(forms)(
  '%s: renames and moves follow into cards, and so does their undo',
  async (form) => {
    const device = await start(form)
    const note = { title: 'Rome', body: 'Forum', notebook: 'Trip' }
    const { id } = applied(await device.notes.create(note, wait))
    const withRome = (file: string, name: string) =>
      canvasText([
        fileCard('a', file, { subpath: '#Day 1', own: 1 }),
        card('b', { text: `See [[${name}]], not \`[[Rome]]\`.` }),
        fileCard('c', 'Gone.md'),
      ])
    await put(device, path, withRome('Trip/Rome.md', 'Rome'))
    await put(device, 'Other.canvas', '{ "nodes": [] }')
    const { undo } = value(await linksOn(device).rename(id, 'Roma'))
    expect(await textAt(device)).toBe(withRome('Trip/Roma.md', 'Roma'))
    value(await linksOn(device).undo(undo))
    expect(await textAt(device)).toBe(withRome('Trip/Rome.md', 'Rome'))
    value(await run(device, 'names/rename', { what: 'notebook', from: 'Trip', to: 'Italy/2026' }))
    expect(await textAt(device)).toBe(withRome('Italy/2026/Rome.md', 'Rome'))
    // Another note has the path that this one is about to get.
    const namesake = { title: 'Rome', body: '[[Italy/2026/Rome]]', notebook: 'Italy/Old/2026' }
    applied(await device.notes.create(namesake, wait))
    value(await run(device, 'names/rename', { what: 'notebook', from: 'Italy', to: 'Italy/Old' }))
    expect(await textAt(device)).toBe(withRome('Italy/Old/2026/Rome.md', 'Rome'))
    expect(await textAt(device, 'Other.canvas')).toBe('{ "nodes": [] }')
  },
)

test.each(forms)('%s: the rename of a heading follows into cards', async (form) => {
  const device = await start(form)
  const { id } = applied(await device.notes.create({ title: 'Rome', body: 'Hi\n\n## Day 1' }, wait))
  const withDay = (day: string) =>
    canvasText([
      fileCard('a', 'Rome.md', { subpath: `#${day}` }),
      card('b', { text: `[[Rome#${day}]] [[Pisa#Day 1]]` }),
    ])
  await put(device, path, withDay('Day 1'))
  const request = { id, heading: { words: 'Day 1', twins: 0 }, words: 'Monday' }
  value(await run(device, 'links/rename-heading', request))
  expect(await textAt(device)).toBe(withDay('Monday'))
})

test.each(forms)(
  '%s: a search finds the words of cards and labels, and not the data',
  async (form) => {
    const device = await start(form)
    const nodes = [card('a', { text: 'Buy **ripe** plums' }), card('b')]
    await put(device, path, canvasText(nodes, [edge('a', 'b', { label: 'afterwards' })]))
    const search = (query: string) =>
      run(device, 'GET /v1/search', { query, limit: 9, files: true })
    const hit = { path, page: 1, excerpt: expect.stringContaining('Buy ripe plums') }
    expect((await search('"ripe plums"')).unlinkedFiles).toMatchObject([hit])
    expect((await search('afterwards')).unlinkedFiles).toHaveLength(1)
    expect((await search('ripes')).unlinkedFiles).toMatchObject([hit])
    const exact = { query: 'ripes', limit: 9, files: true, forms: false }
    expect((await run(device, 'GET /v1/search', exact)).unlinkedFiles).toEqual([])
    for (const query of ['width', 'plums -ripe'])
      expect((await search(query)).unlinkedFiles).toEqual([])
    const { id } = applied(await device.notes.create({ body: `Market\n\n![[${path}]]` }, wait))
    expect((await search('market plums')).notes).toMatchObject([{ id, files: [hit] }])
  },
)
