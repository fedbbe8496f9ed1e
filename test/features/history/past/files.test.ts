/** [H22] Going back in time brings attachments back. */
import { buffer } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import { applied, Household, until, value, wait } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { cases } from '../../../support/volume.ts'
import { bytesOf } from '../../backup/support.ts'
import { atRest, steppedClock } from './support.ts'

async function started() {
  const house = new Household()
  onTestFinished(() => house.close())
  const clock = steppedClock()
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir, { clock })
  const { attachments } = await device.member()
  const settled = () =>
    until(
      'the files',
      () => attachments.pending.replacements.size + attachments.pending.changes.size === 0,
    )
  const put = async (path, text, ms = wait.ms) =>
    value(await device.files.put(path, [Buffer.from(text)], { ms }, true))
  const mark = async (path, as) => value(await device.files.mark(path, as))
  /** Null: it is deleted. */
  const shown = async (path) =>
    attachments.at(path)?.state === 'active' ? String(await bytesOf(device, path)) : null
  const add = async (body) => applied(await device.notes.create({ body }, wait)).id
  /** As the window does it. */
  const restore = async (index, scope = { kind: 'all' }) => {
    const preview = value(await run(device, 'past/file-changes', { index, scope }))
    const files = preview.map(({ path }) => path)
    const request = { index, scope, ids: [], files, replacesWaiting: false }
    const result = value(await run(device, 'past/restore', request))
    const undo = async () => value(await run(device, 'past/undo', { undo: result.undo }))
    return { preview: preview.map(({ path, kind }) => `${path} ${kind}`), result, undo }
  }
  return { house, dir, clock, device, attachments, settled, put, mark, shown, add, restore }
}

test('a note of the past shows the pictures of then, and never a later content', async () => {
  const { device, attachments, put, mark, add } = await started()
  const paths = ['cat.png', 'dog.png', 'owl.png', 'same.png', 'old.png']
  for (const path of paths) await put(path, path)
  await mark('old.png', 'trashed')
  const id = await add(paths.map((path) => `![](${path})`).join(' '))
  const index = await atRest(device)
  await mark('cat.png', 'trashed')
  for (const path of ['dog.png', 'owl.png']) await put(path, `new ${path}`)
  await put('dog.png', 'newer dog.png')
  await mark([...attachments.records()].find(({ path }) => path.startsWith('owl (')).path, 'purged')
  const shownAt = async (link) => {
    const file = value(await run(device, 'past/file', { index, id, link }))
    return (
      file && String(await buffer((await device.files.content(file.hash)).stream(0, file.size)))
    )
  }
  expect(await Promise.all(paths.map(shownAt))).toEqual([
    'cat.png',
    'dog.png',
    null,
    'same.png',
    null,
  ])
})

test('deleted and replaced attachments come back, those that are gone are named, and Undo covers them', async () => {
  const { device, attachments, settled, put, mark, shown, add, restore } = await started()
  const paths = ['cat.png', 'dog.png', 'fox.png', 'owl.png', 'same.png', 'unused.png', 'old.png']
  for (const path of paths) await put(path, path)
  await mark('old.png', 'trashed')
  await add('![](cat.png) ![](dog.png) ![[fox.png]] ![](owl.png) ![](same.png) ![](old.png)')
  const index = await atRest(device)
  for (const path of ['cat.png', 'fox.png', 'unused.png']) await mark(path, 'trashed')
  await mark('fox.png', 'purged')
  for (const path of ['dog.png', 'owl.png', 'later.png']) await put(path, `new ${path}`)
  await mark('later.png', 'trashed')
  const copy = [...attachments.records()].find(({ path }) => path.startsWith('owl (replaced'))
  await mark(copy.path, 'purged')
  const all = () => Promise.all([...paths, 'later.png'].map(shown))
  const today = await all()

  const { preview, result, undo } = await restore(index)
  expect(preview).toEqual([
    'cat.png deleted',
    'dog.png replaced',
    'fox.png gone',
    'owl.png content-gone',
    'unused.png deleted',
  ])
  expect(result).toMatchObject({ files: 3, failed: 0 })
  expect(await all()).toEqual([
    'cat.png',
    'dog.png',
    null,
    'new owl.png',
    'same.png',
    'unused.png',
    null,
    null,
  ])
  await undo()
  await settled()
  expect(await all()).toEqual(today)
})

test('a time brings back only the attachments that were deleted after it', async () => {
  const { clock, device, put, mark, add, restore } = await started()
  for (const path of ['cat.png', 'dog.png', 'owl.png']) await put(path, path)
  await add('![](cat.png) ![](dog.png)')
  await atRest(device)
  const times = []
  for (const path of ['cat.png', 'owl.png', 'dog.png']) {
    await mark(path, 'trashed')
    times.push(clock.wall())
  }
  const { index } = value(await run(device, 'past/moment', { at: times[1] }))
  expect((await restore(index)).preview).toEqual(['dog.png deleted'])
})

test('the time of a deletion is known after a snapshot has replaced its entry, and a restart', async () => {
  const { house, dir, clock, device, put, mark, add } = await started()
  for (const path of ['cat.png', 'dog.png']) await put(path, path)
  await add('![](cat.png) ![](dog.png)')
  await mark('cat.png', 'trashed')
  const at = clock.wall()
  await mark('dog.png', 'trashed')
  const deleted = await atRest(device)
  const id = await add('A slip')
  for (const purge of [false, true]) await run(device, 'DELETE /v1/notes/{id}', { id, purge }, wait)
  const { eraser, machine } = await device.member()
  await until('the deletion', () => machine.state.purged.has(id))
  await until('the snapshot', async () => (await eraser.eraseNow()).ok)
  await house.stop(device)

  const again = await house.start('Laptop', dir, { clock })
  expect((await again.member()).replica.entryAt(deleted)).toBeNull()
  const { index } = value(await run(again, 'past/moment', { at }))
  expect(value(await run(again, 'past/file-changes', { index, scope: { kind: 'all' } }))).toEqual([
    { path: 'dog.png', kind: 'deleted' },
  ])
})

test('a note brings back only its own attachments, also a renamed one, and Undo keeps a later content', async () => {
  const { device, put, mark, shown, add, restore } = await started()
  for (const path of ['cat.png', 'dog.png']) await put(path, path)
  const id = await add('![](cat.png)')
  await add('![](dog.png)')
  const index = await atRest(device)
  await put('cat.png', 'second')
  value(await run(device, 'files/rename', { path: 'cat.png', to: 'tom.png' }, wait))
  await mark('dog.png', 'trashed')
  const { preview, undo } = await restore(index, { kind: 'note', id })
  expect([preview, await shown('tom.png')]).toEqual([['tom.png replaced'], 'cat.png'])
  await put('tom.png', 'third')
  await undo()
  expect([await shown('tom.png'), await shown('dog.png')]).toEqual(['third', null])
})

test('a deletion and a replacement that wait for the group are taken back too', async () => {
  const { house, device, put, shown, add, restore } = await started()
  const desktop = await house.start('Desktop')
  await house.pair(device, desktop)
  await house.settled([device, desktop])
  for (const path of ['cat.png', 'dog.png']) await put(path, path)
  await add('![](cat.png) ![](dog.png)')
  const index = await atRest(device, desktop)
  await house.stop(desktop)
  value(await device.files.mark('cat.png', 'trashed', { ms: 0 }))
  await put('dog.png', 'second', 0)
  expect((await restore(index)).preview).toEqual(['cat.png deleted', 'dog.png replaced'])
  expect([await shown('cat.png'), await shown('dog.png')]).toEqual(['cat.png', 'dog.png'])
})

test('after any replacements and a deletion, each time gives the content that the file had then', async () => {
  const { clock, device, settled, put, mark, shown, add, restore } = await started()
  const contents = fc.array(fc.constantFrom('red', 'green', 'blue'), { minLength: 2, maxLength: 5 })
  let count = 0
  const property = fc.asyncProperty(contents, fc.nat(), fc.boolean(), async (all, n, isDeleted) => {
    const path = `Sketch ${++count}.png`
    const times = []
    for (const content of all) {
      await put(path, content)
      if (times.length === 0) await add(`![[${path}]]`)
      times.push(clock.wall())
    }
    if (isDeleted) await mark(path, 'trashed')
    const { index } = value(await run(device, 'past/moment', { at: times[n % all.length] }))
    const { undo } = await restore(index)
    expect(await shown(path)).toBe(all[n % all.length])
    if (n % 2 === 0) await settled()
    await undo()
    await settled()
    expect(await shown(path)).toBe(isDeleted ? null : all.at(-1))
  })
  await fc.assert(property, { ...cases(20), endOnFailure: true })
})
