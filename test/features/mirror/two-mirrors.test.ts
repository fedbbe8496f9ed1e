/** Two mirrors that another tool keeps in sync: a file, and the note that the other device has made of it, race to this device. */
import { beforeEach, expect, test } from 'vitest'
import { deriveId } from '../../../src-main/logic/matching/derived-id.ts'
import { mirrorSource } from '../../../src-main/logic/matching/mirrored-files.ts'
import { trashRecordOf } from '../../../src-shared/notes/edited-in-trash.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const path = 'Shop.md'
const text = '- milk\n- bread\n'
const saved = { ms: 0 }
let device: MirroredDesk

beforeEach(async () => {
  device = await MirroredDesk.open()
  await device.choose(root)
  await device.settle()
})

const live = () => device.ids().filter((id) => device.note(id)?.trashed === false)
const files = () => device.files.paths(root).map((at) => [at, device.files.text(`${root}/${at}`)])
const idOf = (body: string) => deriveId(path, body, () => false)

/** The note that the other device has made of the file. The mirror hears of it only when it is committed. */
function arrive(body: string, id: string, createdAt = device.desk.clock.wall()) {
  const imported = { source: mirrorSource, text: textHash(body), rev: 1 }
  const origin = { path, bom: false, imported }
  const note = { title: null, body, tags: [], fields: {}, origin, createdAt }
  return device.desk.writes.create(note, saved, id)
}

test.each([
  ['as it was made', text],
  ['with an edit', `${text}- tea\n`],
])('a note that arrives %s while a first scan reads its file gets that file', async (_, latest) => {
  const id = idOf(text)
  device = await MirroredDesk.open()
  device.files.save(`${root}/${path}`, text)
  device.files.before = (call, at) => {
    if (call !== 'read' || !at.endsWith(path)) return
    device.files.before = () => undefined
    void arrive(text, id)
    void device.desk.writes.mergeText(id, { base: text, body: latest }, saved)
  }
  await device.choose(root)
  await device.settle()
  expect([device.ids(), files()]).toEqual([[id], [[path, latest]]])
})

test('a note that arrives while a later scan reads its file is one with it', async () => {
  device.files.save(`${root}/${path}`, text)
  device.files.before = (call, at) => {
    if (call !== 'read' || !at.endsWith(path)) return
    device.files.before = () => undefined
    void arrive(text, idOf(text))
  }
  await device.settle()
  expect([live().length, files()]).toEqual([1, [[path, text]]])
})

test('a file with the first text of a note that has a file elsewhere is a new note', async () => {
  device.files.save(`${root}/${path}`, text)
  await device.settle()
  await device.rename({ id: live()[0], notebook: 'Old' })
  await device.settle()
  await device.jump(8 * 24 * 60 * 60_000)
  await device.settle()
  device.files.save(`${root}/${path}`, text)
  await device.settle()
  expect([live().length, files().map(([at]) => at)]).toEqual([2, [`Old/${path}`, path]])
})

const otherId = 'f'.repeat(32)

test.each([
  ['older', text, '2001-01-01T00:00:00.000Z'],
  ['younger', text, '2099-01-01T00:00:00.000Z'],
  ['older and empty', '', '2001-01-01T00:00:00.000Z'],
])(
  'of two notes of one file the older stays, if the other device’s is %s',
  async (age, body, at) => {
    device.files.save(`${root}/${path}`, body)
    await device.settle()
    const [own] = live()
    await arrive(body, otherId, at)
    await device.settle()
    expect([live(), files()]).toEqual([[age === 'younger' ? own : otherId], [[path, body]]])
  },
)

test('a file that came only after its second save joins the note of the first', async () => {
  const second = `${text}- tea\n`
  device.files.save(`${root}/${path}`, second)
  await device.settle()
  await arrive(text, idOf(text), '2001-01-01T00:00:00.000Z')
  await device.put(idOf(text), second)
  await device.settle()
  expect([live(), files()]).toEqual([[idOf(text)], [[path, second]]])
})

test.each([
  ['was edited', text, `${text}- tea\n`],
  ['has another text', '- nails\n', '- nails\n'],
])('a younger note of the same path stays if it %s', async (_, first, latest) => {
  device.files.save(`${root}/${path}`, first)
  await device.settle()
  await device.put(live()[0], latest)
  await arrive(text, otherId, '2001-01-01T00:00:00.000Z')
  await device.settle()
  expect(live().map((id) => device.note(id).text)).toEqual([latest, text])
})

const withTea = `${text}- tea\n`

async function saveTwice(): Promise<string> {
  for (const each of [text, withTea]) {
    device.files.save(`${root}/${path}`, each)
    await device.settle()
  }
  return live()[0]
}

test('a version that arrives while two notes are compared does not count as taken back', async () => {
  const own = await saveTwice()
  device.beforeHistory = () => {
    device.beforeHistory = () => undefined
    return device.desk.writes.mergeText(otherId, { base: text, body: withTea }, saved)
  }
  await arrive(text, otherId, '2099-01-01T00:00:00.000Z')
  await device.settle()
  expect([live(), device.histories.get(own)]).toEqual([[own], ['', text, withTea]])
})

test('a duplicate that an earlier release has moved to Trash before its edits came passes them on', async () => {
  const own = await saveTwice()
  await arrive(text, otherId, '2001-01-01T00:00:00.000Z')
  await device.choose(null)
  await device.put(otherId, withTea)
  await device.put(own, `${withTea}- eggs\n`)
  await device.edit(own, { kind: 'trash' })
  await device.edit(own, { kind: 'set', ...trashRecordOf({ title: null, text }) })
  await device.choose(root)
  await device.settle()
  expect([live(), files()]).toEqual([[otherId], [[path, `${withTea}- eggs\n`]]])
})
