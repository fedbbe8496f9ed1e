/** A drawing that is edited both in Quire and in Obsidian, which compresses it at each save. */
import { beforeEach, expect, test } from 'vitest'
import {
  adding,
  label,
  namesIn,
  pluginFile,
  retyping,
  shape,
  stroke,
  textsIn,
} from '../../shared/drawings/scenes.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const start = [shape('box'), label('day', 'We leave on Monday')]
const path = `${root}/Sketch.md`
let device: MirroredDesk
let id = ''
const text = (): string => device.note(id).text
const settled = async (work: unknown) => {
  await work
  await device.settle()
}
const save = (content: string) => settled(device.files.save(path, content))
const put = (body: string) => settled(device.put(id, body))

beforeEach(async () => {
  device = await MirroredDesk.open()
  id = await device.create(pluginFile(start))
  await device.edit(id, { kind: 'title', title: 'Sketch' })
  await settled(device.choose(root))
})

test('saves in a row are taken byte for byte', async () => {
  const retyped = label('day', 'Never', { version: 4 })
  const scenes = [
    [...start, stroke('one')],
    [retyped, stroke('one'), stroke('two')],
    [retyped],
    start,
  ]
  for (const saved of scenes.map((elements) => pluginFile(elements))) {
    await save(saved)
    expect([text(), device.conflicts(id), device.ids()]).toEqual([saved, [], [id]])
  }
})

test('saves that have not seen Quire’s strokes keep them', async () => {
  await put(adding(text(), stroke('quire1')))
  await save(pluginFile([...start, stroke('one')]))
  await put(adding(text(), stroke('quire2')))
  await save(pluginFile([...start, stroke('one'), stroke('two')]))
  expect(namesIn(text()).sort()).toEqual(['box', 'day', 'one', 'quire1', 'quire2', 'two'])
  expect([device.conflicts(id), device.ids()]).toEqual([[], [id]])
})

test('a save that only scrolled keeps Quire’s edit', async () => {
  await put(adding(retyping(text(), 'day', 'Sunday'), stroke('quire')))
  await save(pluginFile(start, { isCompressed: false }))
  expect([namesIn(text()), textsIn(text())]).toEqual([['box', 'day', 'quire'], ['Sunday']])
})

test('a stroke that Quire added can be deleted in the file', async () => {
  await put(adding(text(), stroke('quire')))
  const saved = pluginFile([...start, { ...stroke('quire'), isDeleted: true, version: 2 }])
  await save(saved)
  expect(text()).toBe(saved)
})

test('a text that Quire changed can be corrected in the file, and one that was not seen stays', async () => {
  await put(retyping(text(), 'day', 'We leave on Sunday'))
  await save(pluginFile([start[0], label('day', 'We go on Sunday', { version: 5 })]))
  expect(textsIn(text())).toEqual(['We go on Sunday'])
  await put(retyping(text(), 'day', 'We go on Friday'))
  await save(pluginFile([start[0], label('day', 'We fly on Sunday', { version: 9 })]))
  expect(textsIn(text())).toEqual(['We fly on Sunday', 'We go on Friday'])
})

test('notes that Quire added above the scene stay when the file gets a stroke', async () => {
  await put(pluginFile(start, { markdown: 'Ask Ann about the tent\n' }))
  await save(pluginFile([...start, stroke('one')]))
  expect(text()).toBe(
    pluginFile([...start, stroke('one')], { markdown: 'Ask Ann about the tent\n' }),
  )
})

test('a file that breaks off while Quire draws takes no element away', async () => {
  await put(adding(text(), stroke('quire')))
  const saved = pluginFile([...start, stroke('one')])
  await save(saved.slice(0, -100))
  await save(saved)
  expect(namesIn(text()).sort()).toEqual(['box', 'day', 'one', 'quire'])
})

test('an old text with a new line that shares a word keeps Quire’s change', async () => {
  await put(retyping(text(), 'day', 'We leave on Sunday'))
  const old = label('day', 'We leave on Monday\nTaxi on Sunday', { version: 5 })
  await save(pluginFile([start[0], old]))
  expect(textsIn(text()).join()).toContain('We leave on Sunday')
})
