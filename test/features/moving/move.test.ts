import { afterEach, beforeEach, expect, test } from 'vitest'
import { movedBytesMax } from '../../../src-main/features/moving/departure.ts'
import type { MoveTarget } from '../../../src-main/features/moving/move.ts'
import { previewMove } from '../../../src-main/features/moving/preview.ts'
import { readDrawing } from '../../../src-shared/drawings/read.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { errorOf, until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { canvasText, card, fileCard, nodeValues } from '../../support/canvases.ts'
import { drawingText, words } from '../../support/drawing-samples.ts'
import type { LyingDisk } from '../../support/lying-disk.ts'
import { scaledList } from '../../support/volume.ts'
import { importVault } from '../import/vault.ts'
import { type Collection, Collections } from './collections.ts'

let all: Collections
let home: Collection
let work: Collection

beforeEach(async () => {
  all = new Collections()
  home = await all.open()
  work = await all.open()
})
afterEach(() => all.close())

const now = { ms: 0 }
const preview = (ids: string[], isCopy = false) =>
  run(home.device, 'moves/preview', { ids, isCopy })

/** The target, with `act` before the copies are read back. */
function interrupted(act: () => Promise<unknown>): MoveTarget {
  let acted: Promise<unknown> | undefined
  const read: MoveTarget['read'] = async (id) => {
    acted ??= act()
    await acted
    return work.target.read(id)
  }
  return { ...work.target, read }
}

async function pairedWith(collection: Collection): Promise<Collection> {
  const other = await all.open()
  await all.house.pair(collection.device, other.device)
  await all.house.settled([collection.device, other.device])
  return other
}

test('a move keeps text, fields, dates and attachments, and leaves history and other notes behind', async () => {
  await home.attach('img/map.png', 'the map')
  await home.attach('secret.png', 'x-ray')
  await home.add('Diary\n\nzebra ![](secret.png) [[Trip]]')
  const fields = { notebook: 'Travel', pinned: true, icon: '🧭', tags: ['rome'] }
  const id = await home.add('Trip\n\nwalrus', { ...fields, createdAt: '2020-01-02T03:04:05.000Z' })
  const body = 'Trip\r\n\r\n![](img/map.png) ![[Diary]] 旅行'
  value(await home.device.notes.putText(id, { body, baseRev: null }, wait))
  const { createdAt, updatedAt } = await home.read(id)
  const outgoing = { from: 'Trip', to: 'Diary' }
  const incoming = { from: 'Diary', to: 'Trip' }
  expect(value(await preview([id]))).toEqual({
    attachments: 1,
    cleanable: 0,
    uncleanable: [],
    cutLinks: [outgoing, incoming],
    titles: ['Trip'],
    formerNames: [],
    files: ['map.png'],
    notebooks: ['Travel'],
    tags: ['rome'],
    hidden: [{ title: 'Trip', parts: ['link-details'] }],
    deletedFiles: [],
    digest: expect.any(String),
  })
  expect(value(await preview([id], true)).cutLinks).toEqual([outgoing])

  const { result, copies } = await home.send(work.target, [id])
  expect(value(result)).toEqual({ changed: [] })
  expect(await work.notes()).toMatchObject([
    { text: body, ...fields, createdAt, updatedAt, titleDerived: true },
  ])
  expect(copies).not.toEqual([id])
  expect(await work.linksOf(copies[0])).toEqual(['the map', null])
  expect(await home.read(id)).toMatchObject({ trashed: true, text: body })
  expect(await home.linksOf(id)).toContain('the map')
  expect(['旅行', 'zebra', 'walrus', 'x-ray', id].filter((word) => work.holds(word))).toEqual([
    '旅行',
  ])
})

test('reused names of notes, attachments and canvases merge nothing and redirect no link', async () => {
  const ids: string[][] = []
  for (const [side, name] of [
    [home, 'home'],
    [work, 'work'],
  ] as const) {
    await side.attach('photo #1.png', `${name} photo`)
    const plan = await side.add('Plan', side === work ? { notebook: 'Old' } : {})
    const board = await side.add(canvasText([]), { title: 'Board', dataKind: 'canvas' })
    const links = `[[Plan#Day|p]] [p](Plan.md) ![[Board.canvas]] <img src="photo%20%231.png"> [id](quire-note:${plan})`
    ids.push([
      await side.add(`Index\n\n${links} ![](<photo %231.png>) <quire-note:${plan}>`),
      plan,
      board,
    ])
  }
  const [index, plan, board] = ids[1]
  const before = await work.read(index)
  const { result, copies } = await home.send(work.target, ids[0])
  value(result)
  expect(await work.read(index)).toMatchObject({ text: before.text })
  expect(await work.linksOf(index)).toEqual([plan, plan, board, plan, 'work photo'])
  expect(await work.linksOf(copies[0])).toEqual([
    copies[1],
    copies[1],
    copies[2],
    copies[1],
    'home photo',
  ])
  expect((await work.read(copies[0])).text).toBe(
    `Index\n\n[[Plan 2#Day|p]] [p](Plan%202.md) ![[Board 2.canvas]] <img src="photo%20%231-2.png"> [id](quire-note:${copies[1]}) ![](<photo %231-2.png>) <quire-note:${copies[1]}>`,
  )
})

test('canvases, bases and drawings arrive as what they are, with their pictures', async () => {
  await home.attach('tent.png', 'home tent')
  await work.attach('tent.png', 'work tent')
  const base = 'views:\n  - type: table\n    name: Table\n'
  const cards = [
    fileCard('a', 'tent.png'),
    fileCard('b', 'Route.md'),
    card('c', { text: '![[Books.base]]' }),
  ]
  const ids = [
    await home.add(canvasText(cards), { title: 'Camp', dataKind: 'canvas' }),
    await home.add(base, { title: 'Books', dataKind: 'base' }),
    await home.add(drawingText([words('k3Jd8xQa', 'North')], ['5f2c: [[tent.png]]']), {
      title: 'Route',
    }),
  ]
  const { result, copies } = await home.send(work.target, ids)
  value(result)
  const [canvas, books, route] = await Promise.all(copies.map((id) => work.read(id)))
  expect(canvas).toMatchObject({ title: 'Camp', dataKind: 'canvas' })
  expect(nodeValues(canvas.text, 'file')).toEqual(['tent-2.png', 'Route.md', undefined])
  expect(await work.linksOf(canvas.id)).toEqual(['home tent', route.id, books.id])
  expect(books).toMatchObject({ title: 'Books', dataKind: 'base', text: base })
  expect(route.text).toBe((await home.read(ids[2])).text.replace('tent.png', 'tent-2.png'))
  expect(readDrawing(route.text)).toMatchObject({ ok: true })
})

const booksIn = (notebook: string) =>
  `filters: file.inFolder("${notebook}")\nviews:\n  - type: table\n    name: Books\n`

test('views and queries follow their notes into the chosen notebook', async () => {
  const page = (notebook: string) =>
    [
      'Shelf of Books ![[Books.base]]',
      `\`\`\`base\n${booksIn(notebook)}\`\`\``,
      `\`\`\`dataview\nLIST FROM "${notebook}" OR "Films"\n\`\`\``,
      `\`\`\`tasks\nfolder includes ${notebook}/\n\`\`\``,
    ].join('\n\n')
  await home.add(booksIn('Books'), { title: 'Books', dataKind: 'base' })
  const ids = [await home.add(page('Books')), await home.add('Dune', { notebook: 'Books/Read' })]
  const { result, copies } = await home.send(work.target, ids, false, { notebook: 'Club' })
  expect(value(result)).toEqual({ changed: [] })
  const texts = await Promise.all(copies.map(async (id) => (await work.read(id)).text))
  expect(texts).toEqual([page('Club'), 'Dune', booksIn('Club')])
  expect(await home.texts()).toEqual([booksIn('Books')])
})

test('a filter by the folder of an imported vault gets the notebook’s whole name', async () => {
  await importVault(home.device, { 'Books/Dune.md': 'Dune', 'Up.md': 'Up' }, { notebook: 'Old' })
  const base = await home.add(booksIn('Books'), { title: 'Books', dataKind: 'base' })
  const ids = [...new Set([base, ...(await home.notes()).map(({ id }) => id)])]
  const { copies } = await home.send(work.target, ids)
  expect((await work.read(copies[0])).text).toBe(booksIn('Old/Books'))
})

test.for(['Club', null])(
  'a move into the notebook %s is refused if a filter could not tell its notes from the others',
  async (notebook) => {
    const ids = [
      await home.add(booksIn('Books'), { title: 'Shelf', dataKind: 'base' }),
      await home.add('Dune', { notebook: 'Books' }),
      await home.add('Up', { notebook: 'Films' }),
    ]
    const { result } = await home.send(work.target, ids, false, { notebook })
    expect(errorOf(result).message).toContain('“Shelf” picks notes by the notebook “Books”')
    expect([await work.texts(), (await home.texts()).length]).toEqual([[], 3])
    const { copies } = await home.send(work.target, ids)
    expect((await work.read(copies[0])).text).toBe(booksIn('Books'))
  },
)

test('an imported note keeps its title, its file name and the picture of its own vault', async () => {
  await home.import('One', { 'a/z1.md': '---\ntitle: Bees\n---\n![](../p.png)', 'p.png': 'bee' })
  await home.import('Two', { 'Cats.md': 'See ![[p.png]] and [[z1]]', 'p.png': 'cat' })
  const notes = (await home.notes()).sort((a, b) => a.title.localeCompare(b.title))
  const { copies } = await home.send(
    work.target,
    notes.map(({ id }) => id),
  )
  expect(await work.read(copies[0])).toMatchObject({ title: 'Bees', text: notes[0].text })
  expect(await work.read(copies[1])).toMatchObject({
    title: 'Cats',
    text: 'See ![[p-2.png]] and [[z1]]',
  })
  expect(await work.linksOf(copies[0])).toEqual(['bee'])
  expect(await work.linksOf(copies[1])).toEqual(['cat', copies[0]])
})

test('the same move again finds its copy, unless that was edited or deleted; a copy is always new', async () => {
  const id = await home.add('Milk')
  const again = async (): Promise<string> => {
    value(await home.device.notes.mark('restore', id, wait))
    const { result, copies } = await home.send(work.target, [id])
    value(result)
    return copies[0]
  }
  const first = await again()
  expect(errorOf((await home.send(work.target, [id])).result).message).toContain('is in Trash')
  expect(await again()).toBe(first)
  value(await work.device.notes.appendText(first, 'Eggs', wait))
  value(await work.device.notes.mark('trash', await again(), wait))
  value(await work.device.notes.mark('purge', await again(), wait))
  await again()
  expect(await work.texts()).toEqual(['Milk', 'Milk\nEggs'])

  const bread = await home.add('Bread')
  for (const _ of [1, 2]) value((await home.send(work.target, [bread], true)).result)
  expect(await work.texts()).toEqual(['Bread', 'Bread', 'Milk', 'Milk\nEggs'])
  expect(await home.texts()).toEqual(['Bread'])
})

test('a note stays if its text, title, tags or attachment changes during the move', async () => {
  await home.attach('scan.png', 'first')
  const ids: string[] = []
  for (const body of ['Text', 'Title', 'Tags', '![](scan.png)', 'Same'])
    ids.push(await home.add(body))
  const { notes, files } = home.device
  const target = interrupted(async () => {
    value(await notes.appendText(ids[0], 'more', now))
    value(await notes.edit(ids[1], { title: 'Other' }, now))
    value(await notes.edit(ids[2], { tags: ['new'] }, now))
    value(await files.put('scan.png', [Buffer.from('second')], wait, true))
  })
  expect(value((await home.send(target, ids)).result)).toEqual({ changed: ids.slice(0, 4) })
  expect(await home.texts()).toEqual(['![](scan.png)', 'Tags', 'Text\nmore', 'Title'])
})

test('another device’s edit keeps the note if it comes during the move, and is marked if it comes later', async () => {
  const ids = [await home.add('During'), await home.add('After')]
  const desktop = await pairedWith(home)
  const target = interrupted(async () => {
    value(await desktop.device.notes.appendText(ids[0], 'remote', wait))
    await until('the edit is here', async () => (await home.read(ids[0])).text.includes('remote'))
  })
  expect(value((await home.send(target, ids)).result)).toEqual({ changed: [ids[0]] })
  value(await desktop.device.notes.appendText(ids[1], 'late', wait))
  await until('the edit is marked', async () => (await home.read(ids[1])).editedInTrash)
  expect(await home.read(ids[1])).toMatchObject({ text: 'After\nlate' })
})

test('a move works while the second device of each collection is off, and reaches them later', async () => {
  await home.attach('map.png', 'home map')
  await work.attach('map.png', 'work map')
  const id = await home.add('Trip ![](map.png)')
  const others = [await pairedWith(home), await pairedWith(work)]
  for (const other of others) await other.close()
  value(await home.device.notes.appendText(id, 'unsynced', now))
  const { result, copies } = await home.send(work.target, [id])
  value(result)
  expect(await work.read(copies[0])).toMatchObject({ durability: { state: 'saved' } })
  const [desktop, office] = await Promise.all(others.map(({ disk }) => all.open(disk)))
  await until('the original is in Trash', async () => (await desktop.notes()).length === 0)
  await until('the copy has its picture', async () => {
    const read = await office.device.notes.read(copies[0], { linearizable: false })
    return read.ok && read.value.files[0]?.isHere
  })
  expect(await office.texts()).toEqual([expect.stringMatching(/^Trip .*\nunsynced$/)])
  expect(await office.linksOf(copies[0])).toEqual(['home map'])
})

test('a note with an open conflict can be copied, but not moved', async () => {
  const id = await home.add('Dose 5 mg')
  for (const body of ['Dose 6 mg', 'Dose 7 mg'])
    value(await home.device.notes.putText(id, { body, baseRev: 1 }, wait))
  expect(errorOf((await home.send(work.target, [id])).result).message).toContain('has conflicts')
  expect(await work.texts()).toEqual([])
  value((await home.send(work.target, [id], true)).result)
  expect(await work.texts()).toEqual(await home.texts())
})

test('a move is refused while an attachment is missing here', async () => {
  await home.attach('scan.png', 'a scanned page')
  const id = await home.add('![](scan.png)')
  await home.close()
  for (const [name, bytes] of home.disk.files())
    if (Buffer.from(bytes).includes('a scanned page')) await home.disk.remove(name)
  home = await all.open(home.disk)
  expect(errorOf(await preview([id])).message).toContain('doesn’t have “scan.png”')
  expect((await home.send(work.target, [id])).result.ok).toBe(false)
  expect(await work.texts()).toEqual([])
})

test('originals stay if a copy has another text or other bytes', async () => {
  await home.attach('scan.png', 'page')
  const id = await home.add('Scan ![](scan.png)')
  const { addFile, addNotes } = work.target
  const faults: Partial<MoveTarget>[] = [
    {
      addFile: (name) =>
        addFile(
          name,
          (async function* () {
            yield Buffer.from('pa')
          })(),
        ),
    },
    { addNotes: ([note]) => addNotes([{ ...note, body: `${note.body}!` }]) },
  ]
  for (const fault of faults) {
    const { result } = await home.send({ ...work.target, ...fault }, [id])
    expect(errorOf(result).message).toContain('differs from the original')
  }
  expect(await home.texts()).toEqual(['Scan ![](scan.png)'])
})

test('one move takes `movedBytesMax` of text, and no more', async () => {
  const { links, ...member } = await home.device.member()
  const ids: string[] = []
  for (let bytes = 0; bytes <= movedBytesMax; bytes += bodyBytesMax) ids.push(await home.add('a'))
  // Storing such texts would take seconds.
  const text = (id: string) => (id === ids.at(-1) ? 'a' : 'a'.repeat(bodyBytesMax))
  const parts = { ...member, links: { ...links, notes: { ...links.notes, text } } }
  expect((await previewMove(parts, { ids: ids.slice(0, -1), isCopy: true })).ok).toBe(true)
  expect(errorOf(await previewMove(parts, { ids, isCopy: true })).message).toContain('too much')
})

const trip = ['Route\n\n![](map.png)', 'Trip\n\n[[Route]] ![](ticket.pdf)']

async function addTrip(): Promise<string[]> {
  await home.attach('map.png', 'the map')
  await home.attach('ticket.pdf', 'the ticket')
  return [await home.add(trip[0]), await home.add(trip[1])]
}

/** Checks that each note is whole in one of the two, and that moving what is left ends the move without doubles. */
async function expectNothingLost(source: Collection, target: Collection, label: string) {
  const left = await source.notes()
  if (left.length > 0)
    value(
      (
        await source.send(
          target.target,
          left.map(({ id }) => id),
        )
      ).result,
    )
  const notes = (await target.notes()).sort((a, b) => a.text.localeCompare(b.text))
  expect(
    notes.map(({ text }) => text),
    label,
  ).toEqual(trip)
  expect(await target.linksOf(notes[0].id), label).toEqual(['the map'])
  expect(await target.linksOf(notes[1].id), label).toEqual([notes[0].id, 'the ticket'])
  expect(await source.texts(), label).toEqual([])
}

test('[MV1] a kill or a power cut of both sides at any sync of a move loses no note', async () => {
  const ids = await addTrip()
  const moments: [label: string, source: LyingDisk, target: LyingDisk][] = []
  const record = (label: string): void => {
    moments.push([`kill at ${label}`, home.disk.copy(), work.disk.copy()])
    moments.push([`cut at ${label}`, home.disk.crash(() => false), work.disk.crash(() => false)])
  }
  for (const { disk } of [home, work]) {
    disk.fault = ({ verb, name }) => {
      if (verb === 'sync' || verb === 'syncDir') record(`${verb} ${name}`)
      return null
    }
  }
  value((await home.send(work.target, ids)).result)
  record('the end')
  await Promise.all([home.close(), work.close()])
  const during = moments.slice(0, moments.findIndex(([label]) => label === 'cut at the end') + 1)
  expect(during.length).toBeGreaterThan(12)
  for (const [label, ...disks] of scaledList(during)) {
    const [source, target] = await Promise.all(disks.map((disk) => all.open(disk)))
    await expectNothingLost(source, target, label)
    await Promise.all([source.close(), target.close()])
  }
})

test.each(
  [1, 2, 3, 4, 5].flatMap(
    (step) =>
      [
        [step, 'before'],
        [step, 'after'],
      ] as const,
  ),
)(
  '[MV1] the originals stay if the target alone is killed at request %i, %s it is carried out',
  async (step, when) => {
    const ids = await addTrip()
    let count = 0
    let disk = work.disk
    const dying =
      (request) =>
      async (...args) => {
        if (++count !== step) return request(...args)
        if (when === 'after') await request(...args)
        disk = work.disk.crash(() => false)
        await work.close()
        return request(...args)
      }
    const { addFile, addNotes, read } = work.target
    const target = { addFile: dying(addFile), addNotes: dying(addNotes), read: dying(read) }
    expect(errorOf((await home.send(target, ids)).result).message).toContain('still here')
    expect(await home.texts()).toEqual(trip)
    await expectNothingLost(home, await all.open(disk), when)
  },
)

test('[MV1] an upload that the source breaks off leaves no attachment', async () => {
  async function* brokenOff(): AsyncIterable<Uint8Array> {
    yield Buffer.alloc(2 ** 20, 'half')
    await until('bytes have arrived', () => work.holds('halfhalf'))
    throw new Error('killed')
  }
  await expect(work.target.addFile('map.png', brokenOff())).rejects.toThrow('killed')
  await until('the part is removed', () => !work.holds('halfhalf'))
  expect(await work.device.files.list({ note: null, unused: null })).toEqual([])
})
