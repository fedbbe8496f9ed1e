/** What an export says about the rest of the collection, and what it lists as left out. */
import { buffer } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { resolveLinks } from '../../../src-main/core/link-index/link-queries.ts'
import { applied, textOf, value, wait } from '../../app/support/devices.ts'
import { linksOn, notesOn, run } from '../../app/support/operations.ts'
import { canvasText, fileCard } from '../../support/canvases.ts'
import { addDataNote } from '../../support/data-notes.ts'
import { cases } from '../../support/volume.ts'
import { hashesOn, sha256 } from '../import/exports.ts'
import { agreed, household, importVault, liveNotes, noteOn } from '../import/vault.ts'

async function create(device, title: string, body: string, notebook = null) {
  return applied(await run(device, 'POST /v1/notes', { title, body, tags: [], notebook }, wait)).id
}

async function move(device, id, notebook) {
  applied(await run(device, 'PATCH /v1/notes/{id}', { id, notebook }, wait))
}

async function exportOf(device, ids = null) {
  await agreed(device)
  const files = unzipSync(await buffer(device.transfer.exportZip(ids)))
  const texts = Object.entries(files).map(([path, bytes]) => [path, strFromU8(bytes)])
  return Object.fromEntries(texts)
}

/** Writes the note's old text again after the change, so that its link uses a former name. */
async function keepingText(device, id, change) {
  const body = await textOf(device, id)
  await change()
  applied(await device.notes.putText(id, { body, baseRev: null }, wait))
}

async function targetOf(device, from, name) {
  const { index } = (await device.member()).links
  return (await resolveLinks(index, from, [{ form: 'wiki', name }]))[0]?.id
}

test.for(['selection', 'whole'])(
  '[I71] a %s export has only the former name that its link uses, without the former notebook',
  async (kind, context) => {
    const house = household(context)
    const there = await house.start('Desktop')
    const plan = await create(there, 'Draft', 'Two phases\n', 'Slow payers')
    const letter = await create(there, 'Letter', 'See [[Draft]]\n')
    await keepingText(there, letter, async () => {
      value(await linksOn(there).rename(plan, 'Rate 950'))
      value(await linksOn(there).rename(plan, 'Plan'))
      await move(there, plan, 'Clients')
    })
    const files = await exportOf(there, kind === 'whole' ? null : [plan, letter])
    expect(JSON.stringify(files)).not.toMatch(/Rate 950|Slow payers/i)
    const { names } = JSON.parse(files['quire.json']).notes.find(({ id }) => id === plan)
    const paths = Object.values(names).map((record) => record.split('\n').slice(1).join('/'))
    expect(paths.sort()).toEqual(['Clients/Draft', 'Clients/Plan'])

    expect(await importVault(there, files)).toMatchObject({ imported: 0, unchanged: 2 })
    const here = await house.start('Laptop')
    await importVault(here, files)
    expect((await noteOn(here, 'Letter')).text).toBe('See [[Draft]]\n')
    expect(await targetOf(here, letter, 'Draft')).toBe(plan)
  },
)

test('a former name stays out if its link is not exported, or means the note that has it now', async (context) => {
  const device = await household(context).start('Desktop')
  const plan = await create(device, 'Draft', 'Two phases\n')
  const diary = await create(device, 'Diary', '[[Draft]]\n')
  await keepingText(device, diary, async () => value(await linksOn(device).rename(plan, 'Offer')))
  value(await linksOn(device).rename(plan, 'Plan'))
  await create(device, 'Offer', 'Another one\n')
  const letter = await create(device, 'Letter', 'See [[Offer]]\n')
  const files = await exportOf(device, [plan, letter])
  expect(files['Letter.md']).toBe('See [[Offer]]\n')
  expect(files['quire.json']).not.toMatch(/Draft|Offer|Diary/)
})

test('a selection does not name the file and the folder that a note was imported from', async (context) => {
  const house = household(context)
  const there = await house.start('Desktop')
  const vault = {
    'Difficult/Slow payer.md': 'Two phases, and a review\n',
    'Trips/Rome.md': '![](img/map.png)\n',
    'Trips/img/map.png': 'Rome',
    'img/map.png': 'Home',
    'Home.md': '![](img/map.png)\n',
  }
  await importVault(there, vault)
  const ids = []
  for (const title of ['Slow payer', 'Rome', 'Home']) ids.push((await noteOn(there, title)).id)
  value(await linksOn(there).rename(ids[0], 'Plan'))
  for (const id of ids.slice(0, 2)) await move(there, id, 'Clients')
  const files = await exportOf(there, ids)
  expect(JSON.stringify(files)).not.toMatch(/Slow payer|Difficult/)

  expect(await importVault(there, files)).toMatchObject({ imported: 0, unchanged: 3 })
  expect(await importVault(there, vault)).toMatchObject({ imported: 0, unchanged: 3 })
  const here = await house.start('Laptop')
  await importVault(here, files)
  expect(await noteOn(here, 'Plan')).toMatchObject({ id: ids[0], notebook: 'Clients' })
  expect(await hashesOn(here, ids[1])).toEqual([sha256('Rome')])
  await importVault(here, vault)
  expect(await liveNotes(here)).toHaveLength(3)
})

test('an attachment has only the former path that a link uses', async (context) => {
  const device = await household(context).start('Desktop')
  value(await device.files.put('image.png', [Buffer.from('meter')], wait))
  const gas = await create(device, 'Gas', '![](image.png)\n')
  const { renames } = (await device.member()).attachments
  await keepingText(device, gas, async () => {
    value(await renames.rename('image.png', 'overdue.png'))
    value(await renames.rename('overdue.png', 'meter.png'))
  })
  const { files } = JSON.parse((await exportOf(device, [gas]))['quire.json'])
  expect(files).toMatchObject([{ name: 'meter.png', formerPaths: ['image.png'] }])
})

test('a link to a deleted picture does not bring another note’s picture of that name', async (context) => {
  const device = await household(context).start('Desktop')
  await importVault(device, {
    'Client/Offer.md': '![](scan.png)\n',
    'Client/scan.png': 'offer',
    'Private/Health.md': '![](scan.png)\n',
    'Private/scan.png': 'x-ray',
  })
  value(await device.files.mark('Vault/Client/scan.png', 'trashed', wait))
  const { id } = await noteOn(device, 'Offer')
  expect(Object.keys(await exportOf(device, [id]))).toEqual(['Client/Offer.md', 'quire.json'])
  expect(await run(device, 'files/missing', { ids: [id] })).toMatchObject({
    deleted: ['Client/scan.png'],
  })
})

test('the embedded notes and the deleted attachments that an export lacks are listed', async (context) => {
  const device = await household(context).start('Desktop')
  for (const name of ['kept.png', 'deleted.png', 'purged.png', 'unused.png'])
    value(await device.files.put(name, [Buffer.from(name)], wait))
  const ids = {}
  for (const title of ['Chosen', 'Terms', 'Old', 'Linked', 'Card'])
    ids[title] = await create(device, title, '# Part\n')
  await addDataNote(device, 'Board.canvas', canvasText([fileCard('a', 'Card.md')]))
  const body = [
    '![[Chosen]] ![[Terms#Part]] ![](Terms.md) ![[Old]] [[Linked]] `![[Linked]]` ![[#Top]] ![[Gone]]',
    '![](kept.png) ![[deleted.png]] ![](purged.png) ![[Board.canvas]]',
  ].join('\n\n')
  const offer = await create(device, 'Offer', body)
  applied(await notesOn(device).trash(ids.Old, wait))
  for (const name of ['deleted.png', 'purged.png', 'unused.png'])
    value(await device.files.mark(name, 'trashed', wait))
  value(await device.files.mark('purged.png', 'purged', wait))
  const deleted = ['deleted.png', 'purged.png']
  expect(await run(device, 'files/missing', { ids: [offer, ids.Chosen] })).toEqual({
    notes: ['Card', 'Gone', 'Old', 'Terms'],
    deleted,
    missing: [],
  })
  expect(await run(device, 'files/missing', { ids: null })).toEqual({
    notes: ['Gone', 'Old'],
    deleted,
    missing: [],
  })
})

test('[I71] after any renames, a selection has no unlinked former name, and its links lead where they did', async (context) => {
  const house = household(context)
  const there = await house.start('Desktop')
  const here = await house.start('Laptop')
  const words = ['Alder', 'Birch', 'Cedar', 'Elm', 'Fir']
  const word = fc.constantFrom(...words)
  const story = fc.record({
    renames: fc.array(fc.tuple(fc.nat(2), word), { minLength: 1, maxLength: 6 }),
    linked: fc.subarray(words),
    chosen: fc.subarray([0, 1, 2]),
  })
  let round = 0
  const check = async ({ renames, linked, chosen }) => {
    round++
    const named = (name) => `${name} ${round}x`
    const titles = words.slice(0, 3)
    const ids = []
    for (const title of titles) ids.push(await create(there, named(title), 'Text\n'))
    const body = linked.map((name) => `[[${named(name)}]]`).join(' ')
    const letter = await create(there, named('Letter'), body)
    await keepingText(there, letter, async () => {
      for (const [at, name] of renames) {
        if (titles.includes(name)) continue
        titles[at] = name
        value(await linksOn(there).rename(ids[at], named(name)))
      }
    })
    const selected = chosen.map((at) => ids[at])
    const files = await exportOf(there, [letter, ...selected])
    await importVault(here, files)
    const { text } = await noteOn(here, named('Letter'))
    for (const name of words) {
      const isLinked = text.includes(named(name))
      if (!isLinked && !chosen.some((at) => titles[at] === name))
        expect(JSON.stringify(files)).not.toContain(named(name))
      if (!isLinked) continue
      const target = await targetOf(there, letter, named(name))
      const expected = selected.includes(target) ? target : undefined
      expect(await targetOf(here, letter, named(name))).toBe(expected)
    }
  }
  await fc.assert(fc.asyncProperty(story, check), { ...cases(12), endOnFailure: true })
})
