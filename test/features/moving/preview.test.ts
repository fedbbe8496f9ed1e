/** [MV4] Nothing goes along that the preview does not name. `SEED` and `RUNS` try other collections. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { moveRequest } from '../../../src-main/entry/operations/tables/moves.ts'
import type { HiddenPart } from '../../../src-shared/ipc/moves.ts'
import { notebookLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { errorOf, value, wait } from '../../app/support/devices.ts'
import { Dice } from '../../sim/editing/dice.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { drawingText } from '../../support/drawing-samples.ts'
import { seedRange } from '../../support/volume.ts'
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

const mark = async (path: string, as: 'trashed' | 'kept', waiting = wait) =>
  value(await home.device.files.mark(path, as, waiting))

describe.each([
  ['move', false],
  ['copy', true],
])('a %s', (_name, isCopy) => {
  test('leaves a deleted attachment behind, however a note shows it', async () => {
    await home.attach('scan.png', 'my knee')
    await home.attach('map.png', 'the map')
    const ids = [
      await home.add('Visit ![](scan.png) ![[scan.png]] <img src="scan.png"> ![](map.png)'),
      await home.add('---\ncover: scan.png\n---\nCover'),
      await home.add(canvasText([fileCard('a', 'scan.png')]), { title: 'B', dataKind: 'canvas' }),
      await home.add(drawingText([], ['5f2c: [[scan.png]]']), { title: 'Sketch' }),
    ]
    await mark('scan.png', 'trashed')
    for (const id of ids) expect((await home.preview([id])).deletedFiles).toEqual(['scan.png'])
    expect(await home.preview(ids, { isCopy })).toMatchObject({
      attachments: 1,
      files: ['map.png'],
    })
    const texts = await home.texts()
    expect(value((await home.send(work.target, ids, isCopy)).result)).toEqual({ changed: [] })
    expect(await work.texts()).toEqual(texts)
    expect(['my knee', 'the map'].filter((bytes) => work.holds(bytes))).toEqual(['the map'])
  })

  test.each(['Inbox/New', null])(
    'into the notebook %s carries no other’s name',
    async (notebook) => {
      const ids = [
        await home.add('Visit\n\n[[Health/Dentist/Bill]]', { notebook: 'Health/Clinic' }),
        await home.add('Bill', { notebook: 'Health/Dentist' }),
      ]
      expect((await home.preview(ids)).notebooks).toEqual(['Health/Clinic', 'Health/Dentist'])
      const { notebooks, digest } = await home.preview(ids, { notebook })
      expect(notebooks).toEqual(notebook === null ? [] : [notebook])
      const sent = await home.send(work.target, ids, isCopy, { notebook, previewed: digest })
      expect(value(sent.result)).toEqual({ changed: [] })
      expect(await work.notes()).toMatchObject([{ notebook }, { notebook }])
      expect(await work.linksOf(sent.copies[0])).toEqual([sent.copies[1]])
      expect(work.holds('Clinic')).toBe(false)
      expect(await home.read(ids[0])).toMatchObject({ notebook: 'Health/Clinic', trashed: !isCopy })
    },
  )
})

test('an attachment stays that was deleted without a majority', async () => {
  await home.attach('scan.png', 'my knee')
  const id = await home.add('![](scan.png)')
  const desktop = await all.open()
  await all.house.pair(home.device, desktop.device)
  await all.house.settled([home.device, desktop.device])
  await desktop.close()
  await mark('scan.png', 'trashed', { ms: 0 })
  value((await home.send(work.target, [id])).result)
  expect(work.holds('my knee')).toBe(false)
})

test('an attachment arrives that the target has deleted before', async () => {
  for (const side of [home, work]) await side.attach('scan.png', 'my knee')
  value(await work.device.files.mark('scan.png', 'trashed', wait))
  const { result, copies } = await home.send(work.target, [await home.add('![](scan.png)')])
  value(result)
  expect(await work.preview(copies)).toMatchObject({ attachments: 1, deletedFiles: [] })
})

test('a folder’s other files stay, and a note that stays keeps a shared one', async () => {
  await home.attach('assets/map.png', 'the map')
  await home.attach('assets/scan.png', 'my knee')
  const id = await home.add('Trip ![](assets/map.png)')
  const staying = await home.add('Clinic ![](assets/map.png) ![](assets/scan.png)')
  expect((await home.preview([id])).files).toEqual(['map.png'])
  value((await home.send(work.target, [id])).result)
  value(await home.device.notes.mark('purge', id, wait))
  expect(await home.linksOf(staying)).toEqual(['the map', 'my knee'])
  expect(work.holds('my knee')).toBe(false)
})

test('embedded canvases and bases are copied along, once, and the preview names them', async () => {
  await home.attach('tent.png', 'the tent')
  await home.add('Diary\n\nzebra')
  const addBase = (title: string, view: string) =>
    home.add(`views:\n  - type: table\n    name: ${view}\n`, { title, dataKind: 'base' })
  await addBase('Books', 'Shelf')
  await addBase('Bills', 'walrus')
  value(await home.device.notes.mark('trash', await addBase('Old', 'narwhal'), wait))
  const shown = ['tent.png', 'Books.base', 'Diary.md', 'Camp.canvas']
  const cards = shown.map((path, at) => fileCard(`c${at}`, path))
  await home.add(canvasText(cards), { title: 'Camp', dataKind: 'canvas' })
  const ids = [
    await home.add('List\n\n[[Camp.canvas]] [[Bills.base]] ![[Old.base]]'),
    await home.add('Trip\n\n![[Camp.canvas]]'),
  ]
  const { digest, titles, files, cutLinks } = await home.preview(ids)
  expect([titles, files]).toEqual([['List', 'Trip', 'Camp', 'Books'], ['tent.png']])
  expect(cutLinks.map(({ to }) => to)).toEqual(['Bills', 'Old', 'Diary'])

  const { result, copies } = await home.send(work.target, ids, false, { previewed: digest })
  expect(value(result)).toEqual({ changed: [] })
  const [list, trip, camp, books] = copies
  expect(await work.linksOf(list)).toEqual([camp, null, null])
  expect(await work.linksOf(trip)).toEqual([camp])
  expect(await work.linksOf(camp)).toEqual(['the tent', books, null, camp])
  expect(['zebra', 'walrus', 'narwhal'].filter((word) => work.holds(word))).toEqual([])
  const left = (await home.notes()).map(({ title }) => title)
  expect(left.sort()).toEqual(['Bills', 'Books', 'Camp', 'Diary'])

  const later = await home.send(work.target, [await home.add('Read\n\n![[Books.base]]')])
  expect(await work.linksOf(later.copies[0])).toEqual([books])
})

test('a cut link finds no namesake, but a link to what was moved earlier finds its copy', async () => {
  for (const side of [home, work]) {
    await side.add('Plan')
    await side.attach('scan.png', 'my knee')
  }
  const earlier = [
    await home.add('Route'),
    await home.add(canvasText([]), { title: 'Camp', dataKind: 'canvas' }),
  ]
  const id = await home.add('Trip\n\n[[Plan]] ![[scan.png]] [[Route]] ![[Camp.canvas]]')
  await mark('scan.png', 'trashed')
  const moved = (await home.send(work.target, earlier)).copies
  const { result, copies } = await home.send(work.target, [id])
  value(result)
  expect(await work.linksOf(copies[0])).toEqual([null, null, ...moved])
})

test('a move that is repeated into another notebook arrives there', async () => {
  const id = await home.add('Visit', { notebook: 'Clinic' })
  const moveTo = async (notebook: string) => {
    value(await home.device.notes.mark('restore', id, wait))
    return (await home.send(work.target, [id], false, { notebook })).copies[0]
  }
  const first = await moveTo('Inbox')
  expect(await moveTo('Inbox')).toBe(first)
  expect(await work.read(await moveTo('Later'))).toMatchObject({ notebook: 'Later' })
})

test('a request with an invalid notebook is refused', () => {
  const isValid = (notebook: unknown) =>
    moveRequest.safeParse({ ids: ['a'.repeat(32)], isCopy: false, notebook }).success
  const longest = 'a'.repeat(notebookLengthMax)
  const valid = [undefined, null, longest]
  expect([...valid, '', 'a//b', 'a\nb', `${longest}a`, 7].filter(isValid)).toEqual(valid)
})

test('nothing is sent if the preview no longer names all, but more words do not matter', async () => {
  await home.attach('scan.png', 'my knee')
  await mark('scan.png', 'trashed')
  const id = await home.add('Visit\n\n![](scan.png)')
  const { notes } = home.device
  const changes = [
    () => mark('scan.png', 'kept'),
    () => notes.edit(id, { tags: ['knee'] }, wait),
    () => notes.edit(id, { notebook: 'Clinic' }, wait),
    () => notes.edit(id, { title: 'Surgery' }, wait),
    () => notes.appendText(id, '%%why%%', wait),
  ]
  for (const change of changes) {
    const previewed = (await home.preview([id])).digest
    await change()
    const { result } = await home.send(work.target, [id], false, { previewed })
    expect(errorOf(result).message).toContain('changed since the preview')
  }
  expect([work.holds('my knee'), await work.texts()]).toEqual([false, []])
  const previewed = (await home.preview([id])).digest
  value(await notes.appendText(id, 'Went well.', wait))
  value((await home.send(work.target, [id], false, { previewed })).result)
})

/** Fills a collection with marker words, and remembers only where a reader can find those of each text. */
class Marked {
  readonly words: string[] = []
  readonly inText = new Map<string, { readonly id: string; readonly part: HiddenPart | null }>()
  readonly fileNameOfBytes = new Map<string, string>()
  readonly deletedBytes: string[] = []
  readonly ids: string[] = []
  readonly #dice: Dice

  constructor(dice: Dice) {
    this.#dice = dice
  }

  #word(): string {
    this.words.push(`mark${this.words.length}x`)
    return this.words.at(-1)
  }

  async addNote(): Promise<void> {
    const dice = this.#dice
    const { notes } = home.device
    const own = new Map<string, HiddenPart | null>()
    const word = (part: HiddenPart | null): string => {
      own.set(this.#word(), part)
      return this.words.at(-1)
    }
    const file = await this.#addFile()
    const lines = [
      () => word(null),
      () => `#${this.#word()}`,
      () => `%%${word('comments')} #${this.#word()}%%`,
      () => `<!-- ${word('comments')} -->`,
      () => `[see](https://example.com/${word('link-details')})`,
      () => `<u title="${word('source')}">so</u>`,
      () => `![[${file}]]`,
      () => `![[${file}]]`,
    ].flatMap((line) => (dice.chance(40) ? line() : []))
    const matter = () => `---\naliases: ${word('properties')}\ntags: ${this.#word()}\n---\n`
    const kind = dice.pick(['note', 'imported', 'canvas'])
    const body =
      kind === 'canvas'
        ? canvasText(lines.map((text, at) => card(`c${at}`, { text })))
        : `${dice.chance(40) ? matter() : ''}Visit\n\n${lines.join('\n\n')}`
    const id = await this.#create(kind)
    value(await notes.putText(id, { body, baseRev: null }, wait))
    for (const _ of [1, 2]) {
      if (dice.chance(50)) value(await notes.edit(id, { title: this.#word() }, wait))
      if (dice.chance(50)) value(await notes.edit(id, { notebook: this.#word() }, wait))
      if (dice.chance(50)) value(await notes.edit(id, { tags: [this.#word()] }, wait))
    }
    for (const [each, part] of own) this.inText.set(each, { id, part })
    this.ids.push(id)
  }

  /** With a first version that is replaced. */
  async #create(kind: string): Promise<string> {
    const text = this.#word()
    if (kind === 'note') return home.add(text)
    if (kind === 'canvas')
      return home.add(canvasText([card('a', { text })]), { title: this.#word(), dataKind: kind })
    await home.import(this.#word(), {
      [`${this.#word()}/${this.#word()}.md`]: `---\ntitle: ${this.#word()}\n---\n${text}`,
    })
    return (await home.notes()).find((note) => note.text.includes(text)).id
  }

  async #addFile(): Promise<string> {
    const name = `${this.#word()}.png`
    const path = `${this.#word()}/${name}`
    const bytes = this.#word()
    await home.attach(path, bytes)
    this.fileNameOfBytes.set(bytes, name)
    if (this.#dice.chance(40)) {
      await mark(path, 'trashed')
      this.deletedBytes.push(bytes)
    }
    return name
  }
}

test.each(seedRange(6))('each marker word that arrives was announced (seed %i)', async (seed) => {
  const dice = new Dice(seed)
  const marked = new Marked(dice)
  for (const _ of [1, 2, 3, 4, 5, 6]) await marked.addNote()
  const ids = marked.ids.filter((_id, at) => at === 0 || dice.chance(60))
  const isCopy = dice.chance(30)
  const notebook = dice.pick([undefined, null, 'Inbox'])
  const preview = await home.preview(ids, { isCopy, notebook })
  const { titles, formerNames, files, notebooks, tags, hidden, deletedFiles, digest } = preview
  value((await home.send(work.target, ids, isCopy, { notebook, previewed: digest })).result)
  await work.close()

  const listed = [titles, formerNames, files, notebooks, tags, deletedFiles].join()
  const isAnnounced = (word: string): boolean => {
    const { id, part } = marked.inText.get(word) ?? {}
    if (id === undefined)
      return listed.includes(word) || files.includes(marked.fileNameOfBytes.get(word))
    if (part === null) return ids.includes(id)
    const title = titles[ids.indexOf(id)]
    return hidden.some((each) => each.title === title && each.parts.includes(part))
  }
  const arrived = marked.words.filter((word) => work.holds(word))
  expect(arrived).toEqual(marked.words.filter(isAnnounced))
  expect(arrived.filter((word) => marked.deletedBytes.includes(word))).toEqual([])
})
