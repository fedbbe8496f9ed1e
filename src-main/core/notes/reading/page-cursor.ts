/** The opaque `cursor` of the API's list: the last note of the page before. */
import { isNoteId } from '../../../../src-shared/basics/ids.ts'
import { isWallTime } from '../../../../src-shared/basics/json.ts'
import type { Age } from '../../../../src-shared/notes/list-order.ts'

/** Where the next page begins; null after an empty one. */
export function cursorAfter(notes: readonly Age[]): string | null {
  const last = notes.at(-1)
  if (last === undefined) return null
  const { updatedAt, id } = last
  return Buffer.from(`${updatedAt} ${id}`).toString('base64url')
}

export function readCursor(cursor: string): Age | null {
  const [updatedAt, id, ...rest] = Buffer.from(cursor, 'base64url').toString('latin1').split(' ')
  if (!isWallTime(updatedAt) || id === undefined || !isNoteId(id)) return null
  return rest.length === 0 ? { updatedAt, id } : null
}
