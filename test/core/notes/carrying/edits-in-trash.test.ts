import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  withMetadataEdits,
  withTrashRecord,
} from '../../../../src-main/core/notes/writes/metadata-edit.ts'
import { shownNoteOf } from '../../../../src-main/logic/edits/document.ts'
import type { MetadataEdit } from '../../../../src-main/logic/edits/metadata-edits.ts'
import { isShownAsEditedInTrash } from '../../../../src-main/logic/edits/trash-records.ts'
import { loadedNote } from '../../../../src-main/logic/replicated/state.ts'
import { isEditedInTrash, trashedAsField } from '../../../../src-shared/notes/edited-in-trash.ts'
import type { Device } from '../../../sim/carrying/device.ts'
import { cases } from '../../../support/volume.ts'
import { id, now, Stage } from './stage.ts'

const note = '# Pills\n\nTake 5 mg.\n\n- morning\n'
const swap = (from: string, to: string) => (text: string) => text.replace(from, to)
const trash = (device: Device) => inGroup(device, { kind: 'trash' })
const restore = (device: Device) => inGroup(device, { kind: 'restore' })
/** As an earlier release does it, and a device that is alone. */
const trashWithoutRecord = ({ writes }: Device) => writes.editMetadata(id, { kind: 'trash' }, now)

function inGroup({ writes }: Device, edit: MetadataEdit) {
  return writes.change(
    id,
    (document, at) => withMetadataEdits(document, withTrashRecord(document, edit, false), at),
    now,
  )
}

function isReportedOn(device: Device): boolean {
  const document = device.documents.pending(id)
  if (document === null) return isEditedInTrash(loadedNote(device.state, id))
  return isShownAsEditedInTrash(document, shownNoteOf(document))
}

const edits = {
  'a new line': (stage: Stage, device: Device) =>
    stage.write(device, swap('- morning\n', '- morning\n- evening\n')),
  'a changed digit': (stage: Stage, device: Device) => stage.write(device, swap('5 mg', '6 mg')),
  'a new title': (_stage: Stage, device: Device) => device.writes.edit(id, { title: 'Dose' }, now),
}
const others = {
  nothing: async () => undefined,
  'a pin': (_stage: Stage, device: Device) => device.writes.edit(id, { pinned: true }, now),
  'a tag': (_stage: Stage, device: Device) => device.writes.edit(id, { tags: ['health'] }, now),
}

test('a note is reported exactly if it has an unseen edit, for every delivery path and order', async () => {
  const story = fc.record({
    edit: fc.constantFrom(null, ...Object.keys(edits)),
    other: fc.constantFrom(...Object.keys(others)),
    isSeen: fc.boolean(),
    editsBeforeTrashing: fc.boolean(),
    meets: fc.boolean(),
    restarts: fc.boolean(),
    isEditorFirst: fc.boolean(),
  })
  const property = fc.property(story, async (told) => {
    const { stage, a, b, home } = await Stage.withNote(note)
    let editor = a
    let trasher = b
    if (told.edit !== null) await edits[told.edit](stage, editor)
    await others[told.other](stage, editor)
    if (told.isSeen) await stage.meet(editor, trasher)
    if (told.editsBeforeTrashing) await stage.write(trasher, swap('# Pills', '# Old pills'))
    await trash(trasher)
    expect(isReportedOn(trasher)).toBe(false)
    const isUnseen = told.edit !== null && !told.isSeen
    if (told.meets) await stage.meet(editor, trasher)
    if (told.restarts) {
      editor = await stage.restart(editor)
      trasher = await stage.restart(trasher)
    }
    if (told.meets) expect([editor, trasher].map(isReportedOn)).toEqual([isUnseen, isUnseen])
    for (const device of told.isEditorFirst ? [editor, trasher] : [trasher, editor]) {
      await stage.lead(device)
    }
    expect(stage.note.trashed).toBe(true)
    expect([editor, trasher, home].map(isReportedOn)).toEqual([isUnseen, isUnseen, isUnseen])
  })
  await fc.assert(property, cases(60, 59))
})

test('a restore ends the report, and moving the note to Trash again does not bring it back', async () => {
  const { stage, a, home } = await Stage.withNote(note)
  await stage.write(a, swap('5 mg', '6 mg'))
  await trash(home)
  await stage.lead(a)
  await trash(home)
  await stage.lead(a)
  expect(isReportedOn(home)).toBe(true)
  await restore(home)
  expect(isReportedOn(home)).toBe(false)
  await stage.lead(a)
  expect(stage.note.fields).not.toHaveProperty(trashedAsField)
  await trash(home)
  await stage.lead(a)
  expect([stage.note.trashed, isReportedOn(a)]).toEqual([true, false])
})

test('a script that edits a note in Trash is not reported while no other device has written the note', async () => {
  const { stage, home } = await Stage.withNote(note)
  await trash(home)
  await home.writes.appendText(id, '- evening\n', now)
  expect(isReportedOn(home)).toBe(false)
  await stage.lead(home)
  expect([stage.note.body, isReportedOn(home)]).toEqual([`${note}- evening\n`, false])
})

test('without a record, an edit is reported if it came after the move to Trash', async () => {
  const { stage, a, b, home } = await Stage.withNote(note)
  await stage.write(b, swap('morning', 'noon'))
  await stage.lead(b)
  await stage.write(a, swap('5 mg', '6 mg'))
  await trashWithoutRecord(home)
  await stage.lead(b)
  expect([stage.note.trashed, isReportedOn(home)]).toEqual([true, false])
  a.learn(stage.log.length)
  await stage.pass(1)
  expect([a.documents.pending(id) !== null, isReportedOn(a)]).toEqual([true, true])
  await stage.lead(a)
  expect([a, b, home].map(isReportedOn)).toEqual([true, true, true])
})
