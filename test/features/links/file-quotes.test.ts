import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { unzipSync } from 'fflate'
import { afterEach, expect, test } from 'vitest'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'
import { notesOn, run } from '../../app/support/operations.ts'

const household = new Household()
afterEach(() => household.close())

const fragment = 'page=3&selection=4,0,5,20&color=red'

test('a PDF’s quotes are those of the notes outside Trash, also after each rename', async () => {
  const device = await household.start('Laptop')
  for (const path of ['a.pdf', 'other/a.pdf'])
    value(await device.files.put(path, [Buffer.from(path)], wait))
  const create = async (body: string) => applied(await device.notes.create({ body }, wait)).id
  await create(`Wiki\n\n> The rent [[a.pdf#${fragment}|a, p. 3]]\n\n[[a.pdf#page=2]]`)
  await create(`Markdown\n\n> The deposit [a, p. 3](a.pdf#${fragment})`)
  await create(`Other\n\n> The keys [[other/a.pdf#${fragment}]]`)
  applied(await notesOn(device).trash(await create(`> Gone [[a.pdf#${fragment}]]`), wait))
  let path = 'a.pdf'
  for (const to of ['Papers/Smith & Li (2020).pdf', 'C# [draft] 100%.pdf', '论文.pdf', null]) {
    const quotes = await run(device, 'files/quotes', { path })
    expect(quotes.map((each) => [each.note.title, each.words, each.fragment]).sort()).toEqual([
      ['Markdown', 'The deposit', fragment],
      ['Wiki', 'The rent', fragment],
    ])
    if (to !== null) path = value(await run(device, 'files/rename', { path, to })).path
  }
  expect(await run(device, 'files/quotes', { path: 'gone.pdf' })).toEqual([])
})

test('the mirror and an export keep a quote’s link to a renamed PDF', async () => {
  const device = await household.start('Laptop')
  const folder = await household.newDir()
  const body = (name: string) =>
    `Chapter\n\n> One [[${name}#${fragment}|a, p. 3]] two [a, p. 3](${name}#${fragment})`
  value(await device.files.put('a.pdf', [Buffer.from('paper')], wait))
  applied(await device.notes.create({ body: body('a.pdf') }, wait))
  value(await device.mirror.choose(folder))
  value(await run(device, 'files/rename', { path: 'a.pdf', to: 'b.pdf' }))
  await until('the folder has the repaired links', async () =>
    (await readFile(join(folder, 'Chapter.md'), 'utf8').catch(() => '')).includes(body('b.pdf')),
  )
  const zip = unzipSync(await buffer(device.transfer.exportZip()))
  expect(Buffer.from(zip['Chapter.md']).toString()).toContain(body('b.pdf'))
  expect(Object.keys(zip)).toContain('b.pdf')
})
