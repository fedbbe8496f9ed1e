/** A rename's rewrite meets a move to Trash, a purge or another rewrite that was made apart. */
import { expect, test } from 'vitest'
import {
  withMetadataEdits,
  withTrashRecord,
} from '../../../../src-main/core/notes/writes/metadata-edit.ts'
import { withRewrites } from '../../../../src-main/core/notes/writes/rewrites.ts'
import { retaggingEdits } from '../../../../src-shared/links/inline-tags.ts'
import { isEditedInTrash } from '../../../../src-shared/notes/edited-in-trash.ts'
import type { Device } from '../../../sim/carrying/device.ts'
import { id, now, parcelsOf, Stage } from './stage.ts'

const text = '---\ntags: [home]\n---\nFix the roof #home\n\nCall #anna\n'
const renamed = text.replaceAll('home', 'house')

function retag({ writes }: Device, from = 'home', to = 'house') {
  const rename = (tag: string) => (tag === from ? to : tag)
  return writes.change(
    id,
    (document, at) =>
      withRewrites(document, retaggingEdits(document.text, rename, true), at, rename),
    now,
  )
}

function trash({ writes }: Device) {
  return writes.change(
    id,
    (document, at) =>
      withMetadataEdits(document, withTrashRecord(document, { kind: 'trash' }, false), at),
    now,
  )
}

async function withTrashedNote() {
  const parts = await Stage.withNote(text)
  const { stage, a, b, home } = parts
  await trash(home)
  await stage.lead(home, a, b)
  for (const device of [a, b]) device.setHasLeader(false)
  return parts
}

test.each([
  ['the rewrite', false],
  ['the purge', false],
  ['the rewrite', true],
])(
  'the note is purged and not rescued if %s comes first, restarted: %s',
  async (first, restarts) => {
    const { stage, a, b: started } = await withTrashedNote()
    await retag(a)
    await stage.purge(started)
    const b = restarts ? await stage.restart(started) : started
    for (const device of first === 'the rewrite' ? [a, b] : [b, a]) await stage.lead(device)
    expect([...stage.log.state.notes.keys()]).toEqual([])
  },
)

test('nothing is rescued if the purge comes between a rewrite and its record', async () => {
  const { stage, a, b } = await withTrashedNote()
  await retag(a)
  await stage.pass(2)
  stage.commitFirstOf(a)
  await stage.purge(b)
  await stage.lead(b)
  await stage.lead(a)
  expect([...stage.log.state.notes.keys()]).toEqual([])
})

test.each([
  ['words', (stage: Stage, a: Device) => stage.write(a, (old) => `${old}house`)],
  ['a title', (_stage: Stage, a: Device) => a.writes.edit(id, { title: 'Roof' }, now)],
  ['a tag', (_stage: Stage, a: Device) => a.writes.edit(id, { tags: ['x'], keepsText: true }, now)],
  ['a restore', (_stage: Stage, a: Device) => a.writes.editMetadata(id, { kind: 'restore' }, now)],
])('%s beside the rewrite still withdraw the purge', async (_name, edit) => {
  const { stage, a, b } = await withTrashedNote()
  await edit(stage, a)
  await retag(a)
  await stage.purge(b)
  await stage.lead(a)
  await stage.lead(b)
  expect(stage.note.body).toContain('#house')
})

test('a rewrite in Trash becomes no parcel, until the note is restored', async () => {
  const { stage, a, b } = await withTrashedNote()
  await retag(a)
  await stage.meet(a, b)
  expect([parcelsOf(a), parcelsOf(b)]).toEqual([[], []])
  await a.writes.editMetadata(id, { kind: 'restore' }, now)
  await stage.meet(a, b)
  expect(b.open(id).text).toBe(renamed)
})

test.each(['the rewrite', 'the move'])(
  'a note that is trashed and rewritten apart is not marked as edited, if %s comes first',
  async (first) => {
    const { stage, a, b } = await Stage.withNote(text)
    const { updatedAt } = stage.note
    await retag(a)
    await trash(b)
    for (const device of first === 'the rewrite' ? [a, b] : [b, a]) await stage.lead(device)
    expect(stage.note).toMatchObject({ body: renamed, trashed: true, updatedAt })
    expect(isEditedInTrash(stage.note)).toBe(false)
  },
)

test('two rewrites in Trash that are made apart mark nothing, and keep the mark of an edit', async () => {
  for (const isEdited of [false, true]) {
    const { stage, a, b } = await withTrashedNote()
    if (isEdited) await stage.write(a, (old) => `${old}\nMore\n`)
    await retag(a)
    await retag(b, 'anna', 'ann')
    await stage.lead(a)
    await stage.lead(b)
    expect(stage.note.body).toContain('#house\n\nCall #ann\n')
    expect(isEditedInTrash(stage.note)).toBe(isEdited)
  }
})
