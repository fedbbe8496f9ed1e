/** Properties, tags, names, notebooks and Trash. */
import { z } from 'zod'
import { tagsMax, titleLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { hasName } from '../../../../src-shared/notes/scope.ts'
import { inlineFieldsOf } from '../../../logic/evaluator/dataview/inline-fields.ts'
import type { DeviceAccess } from '../device-access.ts'
import { brokenLineOf } from '../front-matter-warning.ts'
import { fetchNote, findNote, findWritableNote } from '../notes.ts'
import { settingOf, typedValue, typeInNotes } from '../property-types.ts'
import {
  nameArgument,
  noteArgument,
  notebookArgument,
  tagArgument,
  textArgument,
  tool,
} from '../tool.ts'

const propertyName = nameArgument.describe('The property’s name')
const tags = z.array(tagArgument).max(tagsMax).default([])

/** Queries add a field in the text to the property of the same name, so changing the property alone would mislead. */
function refuseInlineField(body: string, name: string): void {
  const field = inlineFieldsOf(body).find(([key]) => key.toLowerCase() === name.toLowerCase())
  if (field !== undefined)
    throw new Error(
      `Nothing was changed, because the text has the field "${field[0]}::". Change that with edit_note.`,
    )
}

/** The text of a note, if this property of it can be changed. */
async function fetchForProperty(device: DeviceAccess, id: string, name: string): Promise<string> {
  const { body, dataKind } = await fetchNote(device, id)
  refuseInlineField(body, name)
  const broken = dataKind ? null : brokenLineOf(body)
  if (broken !== null) throw new Error(`Nothing was changed. ${broken} Repair it with edit_note.`)
  return body
}

export const setProperty = tool({
  name: 'set_property',
  title: 'Set a property',
  description:
    'Sets one property in a note’s front matter, and leaves the others as they are written. A field in the text, such as "rating:: 7", is changed with edit_note.',
  effect: 'changes',
  isIdempotent: true,
  input: {
    note: noteArgument,
    name: propertyName,
    value: z
      .union(
        [textArgument, z.number(), z.boolean(), z.array(textArgument)],
        'expected a string, a number, a boolean or a list of strings',
      )
      .describe(
        'A date is "YYYY-MM-DD", and a link "[[Title]]". A list replaces the whole list. A string is read as the number, list or checkbox that the property is',
      ),
  },
  async run({ note, name, value: sent }, device) {
    const { id } = await findWritableNote(device, note)
    const body = await fetchForProperty(device, id, name)
    const askOthers = () => typeInNotes(device, name)
    const { value, type, expected } = await typedValue(body, name, sent, askOthers)
    const change = settingOf({ value, type })
    const written = await device.write('POST /v1/notes/{id}/properties', { id }, { name, change })
    const isAsExpected = expected === null || expected === type || value === ''
    const warning = isAsExpected
      ? undefined
      : `The property had the type ${expected}, here or in other notes, and this value has the type ${type}.`
    return device.describeWrite(written, { unchanged: written.unchanged, type, warning })
  },
})

export const removeProperty = tool({
  name: 'remove_property',
  title: 'Remove a property',
  description: 'Removes one property from a note’s front matter.',
  effect: 'changes',
  isIdempotent: true,
  input: { note: noteArgument, name: propertyName },
  async run({ note, name }, device) {
    const { id } = await findWritableNote(device, note)
    await fetchForProperty(device, id, name)
    const change = { kind: 'remove' } as const
    const written = await device.write('POST /v1/notes/{id}/properties', { id }, { name, change })
    return device.describeWrite(written, { unchanged: written.unchanged })
  },
})

export const editTags = tool({
  name: 'edit_tags',
  title: 'Add or remove tags',
  description:
    'Adds and removes tags of a note, and keeps its other tags. They are stored beside its text, and queries find them in file.tags. A #tag within the text is removed with edit_note.',
  effect: 'changes',
  isIdempotent: true,
  input: { note: noteArgument, add: tags, remove: tags },
  async run({ note: name, add, remove }, device) {
    if (add.length + remove.length === 0) throw new Error('Name a tag in `add` or `remove`.')
    const { id, tags, inlineTags } = await fetchNote(
      device,
      (await findWritableNote(device, name)).id,
    )
    const inText = remove.filter((tag) => hasName(inlineTags, tag))
    if (inText.length > 0)
      throw new Error(
        `Nothing was changed, because the text has #${inText.join(', #')}. Remove that with edit_note first.`,
      )
    const removed = tags.filter((tag) => hasName(remove, tag) && !add.includes(tag))
    const added = add.filter((tag) => !hasName(tags, tag) || hasName(removed, tag))
    const written = await device.write(
      'POST /v1/notes/{id}/tags',
      { id },
      { add: added, remove: removed },
    )
    return device.describeWrite(written, { added, removed })
  },
})

export const renameNote = tool({
  name: 'rename_note',
  title: 'Rename a note',
  description:
    'Gives a note a new title, and updates the links to it in other notes. The old title stays where it is plain text, a heading or code: search_notes finds those.',
  effect: 'changes',
  isIdempotent: true,
  input: {
    note: noteArgument,
    title: z
      .string()
      .trim()
      .min(1)
      .max(titleLengthMax)
      .describe('Without a notebook or a file ending'),
  },
  async run({ note, title }, device) {
    const { id } = await findWritableNote(device, note)
    const written = await device.write(
      'POST /v1/notes/{id}/rename',
      { id, dataNotes: true },
      { name: title },
    )
    return device.describeWrite(written, {
      notesWithUpdatedLinks: written.updated.length,
      ...(written.unchangedQueries && { queriesToCheck: written.unchangedQueries }),
    })
  },
})

export const moveNote = tool({
  name: 'move_note',
  title: 'Move a note',
  description: 'Moves a note to another notebook, and updates the links that this would break.',
  effect: 'changes',
  isIdempotent: true,
  input: {
    note: noteArgument,
    notebook: notebookArgument.describe(
      'Such as "Work/Clients". A new name makes that notebook, and "" means none',
    ),
  },
  async run({ note, notebook }, device) {
    const { id, title } = await findWritableNote(device, note)
    const place = { notebook: notebook || null }
    const written = await device.write('PATCH /v1/notes/{id}', { id }, place)
    return device.describeWrite(written, { title, ...place })
  },
})

export const trashNote = tool({
  name: 'trash_note',
  title: 'Move a note to Trash',
  description:
    'Moves a note to Trash, from where it can be restored. Only the user can delete it permanently.',
  effect: 'changes',
  input: { note: noteArgument },
  async run({ note }, device) {
    const { id, title } = await findNote(device, note)
    const written = await device.write('DELETE /v1/notes/{id}', { id })
    return device.describeWrite(written, { title, trashed: true })
  },
})

export const restoreNote = tool({
  name: 'restore_note',
  title: 'Restore a note from Trash',
  description: 'Takes a note out of Trash.',
  effect: 'adds',
  isIdempotent: true,
  input: { note: noteArgument },
  async run({ note }, device) {
    const { id, title, trashed } = await findNote(device, note)
    if (!trashed)
      throw new Error(
        'That note is not in Trash. Get the id of one that is from list_notes with `trashed`.',
      )
    const written = await device.write('POST /v1/notes/{id}/restore', { id })
    return device.describeWrite(written, { title, trashed: false })
  },
})
