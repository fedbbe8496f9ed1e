/** [I25] What the user is told about files that were deleted in the folder. */
import { beforeEach, expect, test } from 'vitest'
import { DeletedFiles, deletedListedMax } from '../../../src-main/features/mirror/deleted-files.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const list = 'List\n\nMilk and butter\n'
let device: MirroredDesk
let id = ''
const at = (path: string) => `${root}/${path}`
const deleted = () => device.mirror.status.deleted ?? []
const settled = async (work: unknown) => {
  await work
  await device.settle()
}

beforeEach(async () => {
  device = await MirroredDesk.open()
  id = await device.create(list)
  await device.create('Plan\n\nPaint the door\n')
  await settled(device.choose(root))
})

test('a deleted file is written again and listed, also after a crash, until it is kept', async () => {
  await settled(device.files.remove(at('List.md')))
  expect(device.files.paths(root)).toEqual(['List.md', 'Plan.md'])
  expect(deleted()).toEqual([{ path: 'List.md', note: id }])
  await settled(device.put(id, `${list}Eggs\n`))
  await settled(device.crash())
  expect(deleted()).toEqual([{ path: 'List.md', note: id }])
  await settled(device.mirror.keep(['List.md']))
  expect(device.mirror.status).not.toHaveProperty('deleted')
  await settled(device.crash())
  expect(deleted()).toEqual([])
})

test('trashing its note removes the file, and a restored note is not listed again', async () => {
  await settled(device.files.remove(at('List.md')))
  await settled(device.edit(id, { kind: 'trash' }))
  expect([device.files.paths(root), deleted()]).toEqual([['Plan.md'], []])
  await settled(device.edit(id, { kind: 'restore' }))
  expect([device.files.paths(root), deleted()]).toEqual([['List.md', 'Plan.md'], []])
})

test('a file that the other program saves again is no longer listed', async () => {
  await settled(device.files.remove(at('List.md')))
  await settled(device.files.save(at('List.md'), `${list}Eggs\n`))
  expect(deleted()).toEqual([])
})

test('a file that was moved, or that Quire has removed, is not listed', async () => {
  await settled(device.files.rename(at('List.md'), at('Shopping.md')))
  expect(deleted()).toEqual([])
  await settled(device.rename({ id, naming: { title: 'Market' } }))
  expect([device.files.paths(root), deleted()]).toEqual([['Market.md', 'Plan.md'], []])
})

test('the list does not pass to another folder', async () => {
  await settled(device.files.remove(at('List.md')))
  await settled(device.choose('/other'))
  expect(deleted()).toEqual([])
})

test('of very many deleted files, the next are listed when the first are decided', async () => {
  const layout = { noteAt: () => id }
  const files = new DeletedFiles(device.desk.disk, 'token')
  await files.add(Array.from({ length: deletedListedMax + 1 }, (_, number) => `${number}.md`))
  const first = files.listedIn(layout).map(({ path }) => path)
  await files.drop((path) => first.includes(path))
  expect([first.length, files.listedIn(layout).length]).toEqual([deletedListedMax, 1])
})
