/** A data note records which files were merged into it, in the same write as the merge. So none is merged twice [P8]. */
import type { DeviceId } from '../../../../src-shared/base/ids.ts'
import type { FileRecord } from '../../../../src-shared/files/file.ts'
import type { FieldMap, FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'

/** A pending replacement and its committed record agree in these. */
export type Save = Pick<FileRecord, 'client' | 'at' | 'hash'>

const prefix = 'merged'
const version = '1'
/** For each device. A mark is needed only until its file has left the table or the disk. */
export const mergeMarksMax = 16

/** The same for every device that brings this content. */
export function broughtSave({ hash }: { readonly hash: string }): Save {
  return { client: '', at: '', hash }
}

export function isMarked(fields: FieldMap, save: Save): boolean {
  const mark = markOf(save)
  return Object.keys(fields).some(
    (field) => field.startsWith(prefix) && marksIn(fields, field).includes(mark),
  )
}

/** Whether the note has taken in any file. */
export function hasMarks(fields: FieldMap): boolean {
  return Object.keys(fields).some((field) => field.startsWith(prefix))
}

/** Each device has a field of its own, so that none overwrites another's marks. */
export function marking(fields: FieldMap, device: DeviceId, saves: readonly Save[]): FieldSetting {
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
