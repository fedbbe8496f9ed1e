/** Canvases and bases that are edited both in Quire and in the folder. */
import { beforeEach, describe, expect, test } from 'vitest'
import { correctedWordsMax } from '../../../src-main/features/mirror/data-note-base.ts'
import { parseYaml } from '../../../src-shared/merging/view-specs/yaml-parts.ts'
import { canvasText, card, nodeValues } from '../../support/canvases.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

let device: MirroredDesk
let id = ''
let path = ''
const text = (): string => device.note(id).text
const file = () => device.files.text(`${root}/${path}`)
const conflicts = () => device.desk.machine.state.notes.get(id).conflicts.length
const settled = async (work: unknown) => {
  await work
  await device.settle()
}
const save = (content: string, at = path) => settled(device.files.save(`${root}/${at}`, content))
const put = (body: string) => settled(device.put(id, body))

async function start(name: string, content: string): Promise<void> {
  device = await MirroredDesk.open()
  path = name
  await device.choose(root)
  await save(content)
  id = device.ids()[0]
}

const board = (names: string) =>
  canvasText([...names].map((name) => card(name, { x: 300 * name.charCodeAt(0) })))
const views = (names: string) =>
  `views:\n${[...names].map((name) => `  - type: table\n    name: ${name}\n`).join('')}`
const viewNames = (yaml: string) => parseYaml(yaml.split('\n')).data.views.map(({ name }) => name)

describe.each([
  ['canvas', board, nodeValues],
  ['base', views, viewNames],
])('a %s', (kind, textWith, namesIn) => {
  const names = () => namesIn(text()).toSorted().join('')
  beforeEach(() => start(`Work/Plan.${kind}`, textWith('ab')))

  test('becomes one note, and its saves are taken byte for byte', async () => {
    expect(device.note(id)).toMatchObject({
      title: 'Plan',
      fields: { dataKind: kind, notebook: 'Work' },
    })
    for (const saved of [
      textWith('abc'),
      textWith('bc'),
      `\ufeff${textWith('cbd').replaceAll('\n', '\r\n')}`,
    ]) {
      await save(saved)
      expect([text(), file(), conflicts(), device.ids()]).toEqual([saved, saved, 0, [id]])
    }
  })

  test('[I7] keeps what Quire added when stale copies with additions of their own are saved', async () => {
    await put(textWith('abq'))
    await save(textWith('abc'))
    expect(names()).toBe('abcq')
    await put(textWith('abqcr'))
    await save(textWith('abcd'))
    expect([names(), file(), conflicts()]).toEqual(['abcdqr', text(), 0])
  })

  test.each([
    ['has reloaded', 'bq'],
    ['has not reloaded', 'b'],
  ])('loses what a program deletes that %s', async (_, saved) => {
    await put(textWith('abq'))
    await save(textWith(saved))
    expect([names(), conflicts()]).toEqual(['bq', 0])
  })

  test('loses Quire’s addition when a program deletes it after a save that had it', async () => {
    await put(textWith('abq'))
    await save(textWith('abqc'))
    await save(textWith('abc'))
    expect([names(), conflicts()]).toEqual(['abc', 0])
  })

  test('lists a conflict for a save that only lacks Quire’s addition', async () => {
    await put(textWith('abq'))
    await save(textWith('ab'))
    expect([names(), conflicts()]).toEqual(['ab', 1])
  })

  test('ignores an untouched old copy that a program writes again when it starts', async () => {
    await put(textWith('abq'))
    await put(textWith('bq'))
    await save(`${textWith('ab')}\n`)
    expect([names(), file(), conflicts()]).toEqual(['bq', text(), 0])
  })

  test.each([0, 19, 32])(
    '[I13] is not replaced by a file cut off after %i bytes',
    async (length) => {
      const cut = textWith('abc').slice(0, length)
      device.files.save(`${root}/${path}`, cut)
      await device.pass(40_000)
      expect([text(), file(), device.ids()]).toEqual([textWith('ab'), cut, [id]])
      expect(device.mirror.status).toMatchObject({
        isUpToDate: false,
        skipped: [{ path, reason: expect.stringContaining('incomplete') }],
      })
      await device.put(id, textWith('abq'))
      await save(textWith('abc'))
      expect([names(), device.mirror.status.skipped]).toEqual(['abcq', []])
    },
  )

  test('comes back when its broken file is deleted', async () => {
    device.files.save(`${root}/${path}`, '{"nodes":[')
    await device.pass(10_000)
    await settled(device.files.remove(`${root}/${path}`))
    expect(file()).toBe(textWith('ab'))
  })

  test('is renamed on either side, and a save at its former path still edits it', async () => {
    await settled(device.files.rename(`${root}/${path}`, `${root}/Work/May 1.5.${kind}`))
    expect(device.note(id).title).toBe('May 1.5')
    await settled(device.rename({ id, notebook: 'Home', naming: { title: 'June' } }))
    await save(textWith('abc'))
    expect([device.files.paths(root), names(), device.ids()]).toEqual([
      [`Home/June.${kind}`],
      'abc',
      [id],
    ])
  })

  test('keeps its kind when its file gets another ending', async () => {
    await settled(device.files.rename(`${root}/${path}`, `${root}/Work/Plan.md`))
    expect([device.files.paths(root), device.ids().length]).toEqual([[path, 'Work/Plan.md'], 2])
  })

  test('takes a late write to its replaced file', async () => {
    const open = device.files.inode(`${root}/${path}`)
    await put(textWith('abq'))
    await settled(device.files.rewrite(open, textWith('abc')))
    expect(names()).toBe('abcq')
  })

  test('[I9] leaves the folder for Trash, returns with a save, and leaves no copy when it is purged', async () => {
    await settled(device.edit(id, { kind: 'trash' }))
    expect(device.files.paths(root)).toEqual([])
    await save(textWith('abc'))
    expect([device.note(id).trashed, names()]).toEqual([false, 'abc'])
    for (const edit of ['trash', 'purge']) await settled(device.edit(id, { kind: edit }))
    expect(device.files.paths(root, true).filter((at) => /kept$|Plan/.test(at))).toEqual([])
    await save(textWith('x'))
    expect(device.ids().map((each) => device.note(each).text)).toEqual([textWith('x')])
  })
})

describe('cards', () => {
  const cards = (...texts: string[]) =>
    canvasText(texts.map((each, at) => card(`c${at}`, { text: each, x: 300 * at })))
  beforeEach(() => start('Plan.canvas', cards('Dose 5 mg', 'Buy milk')))

  test('two changes of one word are a conflict', async () => {
    await put(cards('Dose 50 mg', 'Buy milk'))
    await save(cards('Dose 15 mg', 'Buy milk'))
    expect([conflicts(), file()]).toEqual([1, text()])
  })

  test('a stale copy in another layout changes only what its writer changed', async () => {
    await put(cards('Dose 50 mg', 'Buy milk'))
    const { nodes } = JSON.parse(cards('Dose 5 mg', 'Buy oat milk'))
    const reversed = nodes.map((node) => Object.fromEntries(Object.entries(node).reverse()))
    await save(JSON.stringify({ nodes: reversed, metadata: {} }, null, 2))
    expect([nodeValues(text(), 'text'), conflicts()]).toEqual([['Dose 50 mg', 'Buy oat milk'], 0])
  })

  test('a stale copy does not bring back a card that Quire deleted', async () => {
    await put(cards('Dose 5 mg'))
    await save(cards('Dose 6 mg', 'Buy milk'))
    expect([nodeValues(text(), 'text'), conflicts()]).toEqual([['Dose 6 mg'], 0])
  })

  test('[I12] a deleted word that may have been typed again stays, with a conflict', async () => {
    await put(cards('Dose 5 mg', 'Buy'))
    await save(cards('Dose 6 mg', 'Buy milk'))
    expect([nodeValues(text(), 'text'), conflicts()]).toEqual([['Dose 6 mg', 'Buy milk'], 1])
  })

  test('a program that has shown that it has Quire’s card can replace it by another', async () => {
    await put(cards('Dose 5 mg', 'Buy milk', 'Call Ann'))
    await save(cards('Dose 5 mg', 'Buy oat milk', 'Call Ann'))
    const saved = cards('Dose 5 mg', 'Buy oat milk', 'Pack').replace('"c2"', '"new"')
    await save(saved)
    expect(text()).toBe(saved)
  })

  test('a program that replaces its own newest card by another loses it, with a conflict', async () => {
    await save(cards('Dose 5 mg', 'Buy milk', 'Call Ann'))
    const saved = cards('Dose 5 mg', 'Buy milk', 'Pack').replace('"c2"', '"new"')
    await save(saved)
    expect([text(), file()]).toEqual([saved, saved])
    expect(device.conflicts(id)).toEqual([expect.stringContaining('Call Ann')])
  })

  test('a save without any of the cards lists them as removed', async () => {
    await save(board('x'))
    expect([device.ids(), conflicts()]).toEqual([[id], 1])
  })

  test.each([
    [correctedWordsMax, 0],
    [correctedWordsMax + 1, 1],
  ])('replacing %i words of the last save lists %i conflicts', async (count, listed) => {
    await save(cards('Dose 5 mg', `Buy milk${' so'.repeat(count)}`))
    await save(cards('Dose 5 mg', 'Buy milk soon'))
    expect([text(), conflicts()]).toEqual([cards('Dose 5 mg', 'Buy milk soon'), listed])
  })
})

test('[I7] an old card with a new line that shares a word keeps Quire’s change', async () => {
  const trip = (words: string) => canvasText([card('trip', { text: words })])
  await start('Trip.canvas', trip('The flight is on Monday\n\nNotes'))
  await put(trip('The flight is on Tuesday\n\nNotes'))
  await save(trip('The flight is on Monday\n\nNotes\nTaxi on Tuesday'))
  expect([nodeValues(text(), 'text'), conflicts()]).toEqual([
    ['The flight is on Tuesday\n\nNotes\nTaxi on Tuesday'],
    0,
  ])
})
