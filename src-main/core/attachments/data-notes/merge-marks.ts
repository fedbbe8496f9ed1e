/**
 * A merge mark records that one save of a file has been merged into a data note. It is a short hash in one of the note's fields, and is
 * written together with the merge, so that a retry after a crash does not merge the save twice ([P8] in the README).
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import type { FieldMap, FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'

/** Identifies one save of a file. These fields are the same in a pending replacement and in its committed record. */
export type Save = Pick<FileRecord, 'client' | 'at' | 'hash'>

const prefix = 'merged' // no other field of a note begins with it
const version = '1'
/** The most marks that a note keeps for each device. A mark is needed only until its save has left the file table or the queue. */
export const mergeMarksMax = 16

/** Identifies a content from outside the group, such as an import or a backup, by its hash alone, so that all devices agree on it. */
export function externalSaveOf({ hash }: { readonly hash: string }): Save {
  return { client: '', at: '', hash }
}

export function isMarked(fields: FieldMap, save: Save): boolean {
  const mark = markOf(save)
  return Object.keys(fields).some(
    (field) => field.startsWith(prefix) && marksIn(fields, field).includes(mark),
  )
}

/** Whether any file has been merged into the note. */
export function hasMarks(fields: FieldMap): boolean {
  return Object.keys(fields).some((field) => field.startsWith(prefix))
}

/** Returns the field change that marks these saves. Each device has a field of its own, so that none overwrites another's marks. */
export function addMarks(fields: FieldMap, device: DeviceId, saves: readonly Save[]): FieldSetting {
  // Field names hold letters only.
  const letters = textHash(device)
    .slice(0, 8)
    .replace(/\d/g, (digit) => String.fromCharCode(65 + Number(digit)))
  const field = prefix + letters
  const marks = [...new Set([...marksIn(fields, field), ...saves.map(markOf)])]
  return { field, value: [version, ...marks.slice(-mergeMarksMax)].join(' ') }
}

function marksIn(fields: FieldMap, field: string): readonly string[] {
  const [first, ...marks] = String(fields[field] ?? '').split(' ')
  return first === version ? marks : []
}

function markOf({ client, at, hash }: Save): string {
  return textHash(`${client} ${at} ${hash}`).slice(0, 16)
}
