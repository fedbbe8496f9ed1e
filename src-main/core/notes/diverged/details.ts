/** A note's title, tags, fields and Trash as one flat record, which merges key by key. A default value is absent. */
import { z } from 'zod'
import { renamedField } from '../../../../src-shared/links/note-names.ts'
import { fieldNames } from '../../../../src-shared/notes/fields.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import type { MetadataEdit } from '../../../logic/edits/metadata-edits.ts'

export const detailsSchema = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]))

export type Details = Readonly<z.infer<typeof detailsSchema>>

const tagSign = '#'
const shownFields: readonly string[] = [...fieldNames, renamedField]

type DetailEdit = Extract<MetadataEdit, { kind: 'title' | 'tags' | 'set' | 'trash' | 'restore' }>

export function detailsOf(
  note: Pick<Note, 'title' | 'tags' | 'fields' | 'trashed'>,
  hasField = (name: string): boolean => shownFields.includes(name),
): Details {
  const { title, tags, fields, trashed } = note
  return {
    ...(title !== null && { title }),
    ...Object.fromEntries(tags.map((tag) => [tagKey(tag), true])),
    ...Object.fromEntries(Object.entries(fields).filter(([name]) => hasField(name))),
    ...(trashed && { trashed }),
  }
}

export function tagKey(tag: string): string {
  return tagSign + tag
}

/** The keys that a command sets. */
export function keysOf(command: NoteCommand): readonly string[] {
  if (command.kind === 'note.tags') return [...command.add, ...command.remove].map(tagKey)
  if (command.kind === 'note.set') return [command.field]
  if (command.kind === 'note.title') return ['title']
  return command.kind === 'note.trash' || command.kind === 'note.restore' ? ['trashed'] : []
}

export function differingKeys(one: Details, other: Details): string[] {
  return Object.keys({ ...one, ...other }).filter((key) => one[key] !== other[key])
}

/** The edits that give these keys the values that they have in `details`. */
export function editsTo(details: Details, keys: readonly string[]): DetailEdit[] {
  return keys.map((key): DetailEdit => {
    const value = details[key] ?? null
    if (key === 'title') return { kind: 'title', title: value === null ? null : String(value) }
    if (key === 'trashed') return { kind: value ? 'trash' : 'restore' }
    if (!key.startsWith(tagSign)) return { kind: 'set', field: key, value }
    const tags = [key.slice(tagSign.length)]
    return { kind: 'tags', add: value ? tags : [], remove: value ? [] : tags }
  })
}
