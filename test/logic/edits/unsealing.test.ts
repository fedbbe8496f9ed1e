import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Document } from '../../../src-main/logic/edits/document.ts'
import { createDocument, openDocument } from '../../../src-main/logic/edits/opening.ts'
import { receive, seal } from '../../../src-main/logic/edits/parcels/carrying.ts'
import { handOverParcels } from '../../../src-main/logic/edits/parcels/handover.ts'
import { withoutParcels } from '../../../src-main/logic/edits/parcels/unsealing.ts'
import type { PendingNote } from '../../../src-main/logic/edits/pending.ts'
import { textAfter, textOf } from '../../../src-main/logic/edits/queue.ts'
import { withPendingCommands } from '../../../src-main/logic/edits/shown-note.ts'
import { push } from '../../../src-main/logic/edits/window-steps.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { value } from '../../app/support/devices.ts'
import { create, one, two } from '../replicated/commands.ts'
import { started } from './document-scene.ts'

const start = 'Packing\n- socks\n- socks\n\nWe leave on Monday.\n'
const timeOf = (day: number) => new Date(Date.UTC(2026, 4, day)).toISOString()

const opened = (note: Note, client: string) =>
  openDocument({ noteId: note.id, client, note, pending: null, version: 0 })

function written(document: Document, day: number, change: (text: string) => string): Document {
  const steps = [{ author: 'window', changes: diff(document.text, change(document.text)) }]
  return value(push(document, document.version, steps, timeOf(day)))
}

const versionsOf = ({ baseText, commands }: PendingNote) =>
  commands.map(({ client, at }, index) => ({
    client,
    at,
    text: textAfter(baseText, commands.slice(0, index + 1)),
  }))

test('[G14] concurrent parcels become one version each, merged with those before them', () => {
  const { note } = started(start)
  const first = seal(written(opened(note, one), 1, (text) => text.replace('Monday', 'Friday')))
  let second = written(opened(note, two), 2, (text) => text.replace('\n\n', '\n- tent\n\n'))
  second = written(second, 3, (text) => text.replace('- tent\n', ''))
  const { pending } = receive(second, first.pending.carried)
  const friday = start.replace('Monday', 'Friday')
  expect(versionsOf(withoutParcels(pending))).toEqual([
    { client: one, at: timeOf(1), text: friday },
    { client: two, at: timeOf(2), text: friday.replace('\n\n', '\n- tent\n\n') },
    { client: two, at: timeOf(3), text: friday },
  ])
})

test('[G14] parcels that a group cannot take, because it lacks their base, stay versions of the new id', () => {
  const { note } = started(start)
  let document = opened({ ...note, rev: note.rev + 1 }, one)
  for (const day of [1, 2]) document = written(document, day, (text) => `${text}Day ${day}.\n`)
  expect(versionsOf(handOverParcels(two, seal(document).pending, note))).toEqual([
    { client: two, at: timeOf(1), text: `${start}Day 1.\n` },
    { client: two, at: timeOf(2), text: `${start}Day 1.\nDay 2.\n` },
  ])
})

test('[G14] however two devices write and meet, unsealing keeps the text, and the author and time of each parcel', async () => {
  const step = fc.record({
    device: fc.nat(1),
    at: fc.nat(6),
    removed: fc.nat(2),
    lines: fc.array(fc.constantFrom('- socks', '- tent', 'We leave on Friday.', ''), {
      maxLength: 2,
    }),
    meets: fc.boolean(),
  })
  const { note } = started(start)
  const property = fc.property(fc.array(step, { minLength: 1, maxLength: 8 }), (steps) => {
    const documents = [opened(note, one), opened(note, two)]
    for (const [day, { device, at, removed, lines, meets }] of steps.entries()) {
      const edit = (text: string) =>
        text
          .split('\n')
          .toSpliced(at, removed, ...lines)
          .join('\n')
      documents[device] = seal(written(documents[device], day + 1, edit))
      const { carried } = documents[1 - device].pending
      if (meets && carried) documents[device] = receive(documents[device], carried)
    }
    for (const { pending, text } of documents) {
      const plain = withoutParcels(pending)
      const sealed = pending.carried?.parcels.map(({ command }) => command) ?? []
      expect(textOf(plain)).toBe(text)
      expect(plain.commands).toMatchObject(sealed.map(({ client, at }) => ({ client, at })))
    }
  })
  await fc.assert(property)
})

test('[G14] a second creation of the note keeps the title, tags and fields that the first lacks', () => {
  const created = (client: string, rest: object) => {
    const creation = create({ client, ...rest })
    return seal(value(createDocument({ noteId: creation.noteId, client, version: 0 }, creation)))
  }
  const first = created(one, { body: 'milk\n', tags: ['shop'], fields: { icon: '🥛' } })
  const fields = { icon: '🍞', notebook: 'Home' }
  const second = created(two, { body: 'bread\n', title: 'List', tags: ['food'], fields })
  const { pending } = receive(second, first.pending.carried)
  for (const queue of [withoutParcels(pending), pending]) {
    const shown = withPendingCommands(null, queue)
    expect(shown).toMatchObject({ title: 'List', tags: ['food', 'shop'] })
    expect(shown.fields).toEqual({ icon: '🥛', notebook: 'Home' })
  }
})
