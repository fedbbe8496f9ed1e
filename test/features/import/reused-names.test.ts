/** [I49] Importing a vault again after its files were renamed, and their names given to new ones. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { replaceText } from '../../../src-main/core/attachments/text-files.ts'
import { applied, until, value, wait } from '../../app/support/devices.ts'
import { linksOn, run } from '../../app/support/operations.ts'
import { canvasText, card, fileCard, nodeValues } from '../../support/canvases.ts'
import {
  fileText,
  lettered,
  noteAt,
  saveLettered,
  settledCanvases,
} from '../../support/data-notes.ts'
import { holdConversion } from '../../support/held-conversion.ts'
import { cases } from '../../support/volume.ts'
import { type Files, hashesOn, sha256, zipOf } from './exports.ts'
import { household, importVault, liveNotes, noteOn } from './vault.ts'

async function bring(device: Device, canvases: Record<string, string>, more: Files = {}) {
  const files = Object.entries(canvases).map(([name, cards]) => [`${name}.canvas`, lettered(cards)])
  const report = await importVault(device, {
    'Soup.md': 'Tomatoes',
    ...Object.fromEntries(files),
    ...more,
  })
  expect(report.refused).toEqual([])
  return report
}

async function cardsOn(device: Device): Promise<Record<string, string>> {
  const canvases = Object.entries(await settledCanvases(device))
  return Object.fromEntries(canvases.map(([path, cards]) => [path.slice(6, -7), cards]))
}

async function withUntitled(context: Parameters<typeof household>[0]) {
  const house = household(context)
  const device = await house.start('Laptop')
  await bring(device, { Untitled: 'ab' })
  const id = await noteAt(device, 'Vault/Untitled.canvas')
  await saveLettered(device, 'Vault/Untitled.canvas', 'abq')
  return { house, device, id }
}

test.for([
  ['in both', 'Holiday', { Holiday: 'ab', Untitled: 'z' }],
  ['in both, and the new one is empty', 'Holiday', { Untitled: '', Holiday: 'ab' }],
  ['in the vault, and edited', null, { Untitled: 'z', Holiday: 'abc' }],
  ['differently in each', 'Trip', { Untitled: 'z', Holiday: 'ab' }],
] as const)(
  'a canvas that was renamed %s keeps its cards when a new one gets its name',
  async ([, name, vault], context) => {
    const { device, id } = await withUntitled(context)
    if (name !== null) value(await linksOn(device).rename(id, name))
    const title = name ?? 'Holiday'
    await bring(device, vault)
    expect(await cardsOn(device)).toEqual({
      [title]: `${vault.Holiday}q`,
      Untitled: vault.Untitled,
    })
    expect(await noteAt(device, 'Vault/Holiday.canvas')).toBe(id)
    // Each has a merge base of its own.
    await bring(device, { Untitled: 'xy', Holiday: 'bd' })
    await bring(device, { Untitled: 'y', Holiday: 'be' })
    expect(await cardsOn(device)).toEqual({ [title]: 'beq', Untitled: 'y' })
  },
)

test('a base that was renamed and changed keeps its filters when a new one gets its name', async (context) => {
  const device = await household(context).start('Laptop')
  const books = 'filters: file.hasTag("book")\nviews:\n  - type: table\n    name: Shelf\n'
  const films = 'filters: file.hasTag("film")\nviews:\n  - type: table\n    name: Table\n'
  const changed = `${books}    limit: 20\n`
  await bring(device, {}, { 'Untitled.base': books })
  const id = await noteAt(device, 'Vault/Untitled.base')
  await bring(device, {}, { 'Untitled.base': films, 'Books.base': changed })
  expect(await noteAt(device, 'Vault/Books.base')).toBe(id)
  expect(await fileText(device, 'Vault/Books.base')).toBe(changed)
  expect(await fileText(device, 'Vault/Untitled.base')).toBe(films)
})

test('an undo gives a canvas its name back, and the import can be made again', async (context) => {
  const { device, id } = await withUntitled(context)
  const vault = { Holiday: 'abc', Untitled: 'z' }
  const report = await bring(device, vault)
  expect(report).toMatchObject({ newDataNotes: 1, changedDataNotes: 1 })
  const undone = value(await (await device.transfer.importing()).undo(report.id))
  expect(undone).toEqual({ trashed: 1, reverted: 1, kept: [] })
  expect(await cardsOn(device)).toEqual({ Untitled: 'abq' })
  await bring(device, vault)
  expect(await cardsOn(device)).toEqual({ Holiday: 'abcq', Untitled: 'z' })
  expect(await noteAt(device, 'Vault/Holiday.canvas')).toBe(id)
})

test('with the other device off, a canvas and the new one of its name stay two', async (context) => {
  const { house, device } = await withUntitled(context)
  const peerDir = await house.newDir()
  const peer = await house.start('Desktop', peerDir)
  await house.pair(device, peer)
  await house.settled([device, peer])
  await house.stop(peer)
  const member = await device.member()
  await until('the peer is missed', () => member.majority.isMissing)
  await bring(device, { Untitled: 'z', Holiday: 'abc' })
  const back = await house.start('Desktop', peerDir)
  const expected = { Holiday: 'abcq', Untitled: 'z' }
  expect(await cardsOn(device)).toEqual(expected)
  const { machine } = await back.member()
  await until('the other device to have all', () => machine.index >= member.machine.index)
  expect(await cardsOn(back)).toEqual(expected)
})

test('a canvas that is still an attachment keeps its cards too', async (context) => {
  const device = await household(context).start('Laptop')
  holdConversion()
  await bring(device, { Untitled: 'ab' })
  await cardsOn(device)
  const { attachments } = await device.member()
  value(await attachments.renames.rename('Vault/Untitled.canvas', 'Holiday.canvas'))
  const { warnings } = await bring(device, { Untitled: 'z', Holiday: 'ab' })
  expect(warnings).toMatchObject([{ path: 'Untitled.canvas' }])
  expect(await fileText(device, 'Vault/Holiday.canvas')).toBe(lettered('ab'))
  const added = `Vault/Untitled-${sha256(lettered('z')).slice(0, 10)}.canvas`
  expect(await fileText(device, added)).toBe(lettered('z'))
})

test('a canvas from the same template is not taken for a deleted one', async (context) => {
  const device = await household(context).start('Laptop')
  await bring(device, { Template: 'abc', May: 'abcm' })
  await cardsOn(device)
  await bring(device, { Template: 'abc', June: 'abcj' })
  expect(await cardsOn(device)).toEqual({ Template: 'abc', May: 'abcm', June: 'abcj' })
})

test('a picture that was renamed in both keeps its notes, and notes and cards show the new one of its name', async (context) => {
  const device = await household(context).start('Laptop')
  await bring(device, {}, { 'Gas.md': '![[image.png]]', 'img/image.png': 'gas' })
  const { attachments } = await device.member()
  await until('the commit', () => !attachments.pending.hasAny)
  value(await attachments.renames.rename('Vault/img/image.png', 'img/gas.png'))
  await importVault(device, {
    'Gas.md': '![[gas.png]]',
    'Rent.md': '![[image.png]]',
    'Bills.canvas': canvasText([fileCard('a', 'img/image.png')]),
    'img/gas.png': 'gas',
    'img/image.png': 'rent',
  })
  expect(await hashesOn(device, (await noteOn(device, 'Gas')).id)).toEqual([sha256('gas')])
  expect(await hashesOn(device, (await noteOn(device, 'Rent')).id)).toEqual([sha256('rent')])
  const [path] = nodeValues(await fileText(device, 'Vault/Bills.canvas'), 'file')
  expect(attachments.at(`Vault/${path}`).hash).toBe(sha256('rent'))
})

test('the preview counts canvases and bases apart, as the report does', async (context) => {
  const house = household(context)
  const files = { 'a.md': '', 'a.png': '', 'Work/a.canvas': '', 'a.base': '', 'b.canvas': '{' }
  const bytes = zipOf(files)
  const preview = async (device: Device) => {
    const { staged } = await device.transfer.importing()
    const part = { source: '', path: 'Vault.zip', from: 0, isLast: true }
    value(await staged.add('test', 'run', true, [{ ...part, bytes }]))
    return value(await run(device, 'imports/preview', { run: 'run', language: 'en' }))
  }
  const device = await house.start('Laptop')
  await bring(device, { Earlier: 'a' })
  await cardsOn(device)
  const counts = { notes: 1, attachments: 4 }
  expect(await preview(device)).toMatchObject({ ...counts, dataNotes: 3, notebooks: 1 })
})

/** How each kind of file holds its words, and how one is added to it in Quire. */
const kinds = {
  canvas: {
    write: (words: string[]) =>
      words.length === 0 ? '{}' : canvasText(words.map((word) => card(word))),
    add: (text: string, word: string) => canvasText([card(word), ...JSON.parse(text).nodes]),
  },
  base: {
    write: (words: string[]) =>
      words.length === 0
        ? 'views:\n  - type: table\n    name: Table\n'
        : `formulas:\n${words.map((word) => `  ${word}: "1"\n`).join('')}`,
    add: (text: string, word: string) => `${word}: true\n${text}`,
  },
  md: {
    write: (words: string[]) => words.map((word) => `${word} one${word} two${word}\n\n`).join(''),
    add: (text: string, word: string) => `${word}\n\n${text}`,
  },
}

test.for(['', '\n', '---\ncreated: today\n---\n', '- [ ] \n'])(
  'a renamed file keeps its note when a new one with the text %j gets its name',
  async (blank, context) => {
    const device = await household(context).start('Laptop')
    const text = 'Book the ferry\n\nPack the tent\n'
    await importVault(device, { 'Soup.md': 'Tomatoes', 'Untitled.md': text })
    const { id } = await noteOn(device, 'Untitled')
    applied(await device.notes.putText(id, { body: `${text}\nIn Quire\n`, baseRev: null }, wait))
    await importVault(device, { 'Soup.md': 'Tomatoes', 'Untitled.md': blank, 'Trip.md': text })
    expect(await noteOn(device, 'Trip')).toMatchObject({ id, text: `${text}\nIn Quire\n` })
    expect(await noteOn(device, 'Untitled')).toMatchObject({ text: blank })
  },
)

/** A file in the vault. Its words are like `f1w2`. */
interface VaultFile {
  name: string
  readonly words: string[]
  readonly inQuire: string[]
  /** At the last import. */
  imported: { readonly name: string; readonly count: number } | null
}

const names = ['Untitled', 'Holiday', 'Plan']
const anyStep = fc.record({
  action: fc.constantFrom(
    'new',
    'new and written',
    'write',
    'rename',
    'rename in both',
    'rename in Quire',
    'write in Quire',
  ),
  pick: fc.nat(5),
})
const anyRound = fc.record({
  steps: fc.array(anyStep, { minLength: 2, maxLength: 4 }),
  isUndoneFirst: fc.boolean(),
  isReversed: fc.boolean(),
})

/** One vault with files of one kind, and what the user does with it. */
class Story {
  readonly files: VaultFile[] = []
  readonly #device: Device
  readonly #source: string
  readonly #kind: string

  constructor(device: Device, source: string, kind: string) {
    this.#device = device
    this.#source = source
    this.#kind = kind
  }

  async notes(): Promise<{ id: string; text: string }[]> {
    const { attachments } = await this.#device.member()
    const data = [...attachments.dataFiles.records()]
      .filter(({ state }) => state === 'active')
      .map((file) => ({ id: file.note, text: attachments.dataFiles.textOf(file) }))
    const all = this.#kind === 'md' ? await liveNotes(this.#device) : data
    return all.filter(({ text }) => text.includes(this.#source))
  }

  async take({ action, pick }): Promise<void> {
    const free = names.filter((name) => this.files.every((file) => file.name !== name))
    if (action.startsWith('new') && free.length > 0) {
      this.files.push({ name: free[0], words: [], inQuire: [], imported: null })
      if (action === 'new and written') this.#write(this.files.at(-1))
    }
    const file = this.files[pick % this.files.length]
    if (file === undefined) return
    const { name, count = 0 } = file.imported ?? {}
    // Only a canvas can be known after it was both renamed and rewritten, by its cards.
    const mayDoBoth = this.#kind === 'canvas' || count === 0
    if (action === 'write' && (mayDoBoth || name === file.name)) this.#write(file)
    const mayRename = free.length > 0 && (mayDoBoth || count === file.words.length)
    if (mayRename && (action === 'rename' || action === 'rename in both'))
      file.name = free[pick % free.length]
    if (count === 0) return
    const note = (await this.notes()).find(({ text }) => text.includes(file.words[0]))
    if (action === 'rename in both') await linksOn(this.#device).rename(note.id, file.name)
    if (action === 'rename in Quire')
      await linksOn(this.#device).rename(note.id, `Own ${this.#wordOf(file)}`)
    if (action === 'write in Quire') await this.#writeInQuire(file, note)
  }

  async import(isReversed: boolean) {
    const listed = this.files.map(({ name, words }) => [
      `${this.#source}/${name}.${this.#kind}`,
      kinds[this.#kind].write(words),
    ])
    const files = Object.fromEntries(isReversed ? listed.toReversed() : listed)
    const report = await importVault(
      this.#device,
      { 'Soup.md': 'Tomatoes', ...files },
      { source: this.#source },
    )
    expect(report.refused).toEqual([])
    await this.settle()
    return report
  }

  async settle(): Promise<void> {
    const { attachments, machine, proposer } = await this.#device.member()
    await until('all is committed and converted', () => {
      const isWaiting = [...machine.state.files.values()].some(({ state }) => state === 'active')
      return !isWaiting && !attachments.pending.hasAny && proposer.sizes.commands === 0
    })
  }

  #wordOf(file: VaultFile): string {
    const count = file.words.length + file.inQuire.length
    return `${this.#source}f${this.files.indexOf(file)}w${count}`
  }

  #write(file: VaultFile): void {
    file.words.push(this.#wordOf(file))
  }

  async #writeInQuire(file: VaultFile, note: { id: string; text: string }): Promise<void> {
    file.inQuire.push(this.#wordOf(file))
    const body = kinds[this.#kind].add(note.text, file.inQuire.at(-1))
    if (this.#kind === 'md')
      return void applied(await this.#device.notes.putText(note.id, { body, baseRev: null }, wait))
    const member = await this.#device.member()
    const { source, path, hash } = member.attachments.dataFiles.of(note.id)
    value(await replaceText(member, { path: `${source}/${path}`, text: body, baseHash: hash }))
  }
}

test.for(Object.keys(kinds))(
  '[I49] %s: however three names pass between files, each has one note, with its own words',
  { timeout: 180_000 },
  async (kind, context) => {
    const device = await household(context).start('Laptop')
    const histories = await fc.sample(
      fc.array(anyRound, { minLength: 4, maxLength: 4 }),
      cases(2, 94),
    )
    for (const [run, rounds] of histories.entries()) {
      const story = new Story(device, `v${run}x`, kind)
      await story.take({ action: 'new and written', pick: 0 })
      for (const { steps, isUndoneFirst, isReversed } of rounds) {
        for (const step of steps) await story.take(step)
        const { id } = await story.import(isReversed)
        if (isUndoneFirst) {
          value(await (await device.transfer.importing()).undo(id))
          await story.settle()
          await story.import(isReversed)
        }
        const found = (await story.notes()).map(({ text }) => [
          ...new Set(text.match(/v\d+xf\d+w\d+/g)),
        ])
        const expected = story.files.map(({ words, inQuire }) => [...words, ...inQuire])
        const sorted = (all: string[][]) =>
          all
            .map((words) => words.toSorted().join(' '))
            .filter(Boolean)
            .sort()
        expect(sorted(found), JSON.stringify(rounds)).toEqual(sorted(expected))
        for (const file of story.files)
          file.imported = { name: file.name, count: file.words.length }
      }
    }
  },
)
