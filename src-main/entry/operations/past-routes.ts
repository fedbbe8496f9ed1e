/** What the routes that list and read notes do when they are given a past moment. */

import { z } from 'zod'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { historyMarks } from '../../../src-shared/ipc/past.ts'
import { int, namedObject, stringOrNull } from '../../../src-shared/ipc/public-schema.ts'
import { timeSchema } from '../../../src-shared/ipc/schemas.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { ListNotes } from '../../core/notes/reading/note-list.ts'
import type { NotebookLimit } from '../../core/requests/notebook-limit.ts'
import type { PastRow } from '../../features/history/past/past-notes.ts'
import type { When } from '../../features/history/past/timelines.ts'
import { invalid, parameter, wholeNumber } from './parameters.ts'
import { unwrap } from './problem.ts'
import { publicFile } from './shared-schemas.ts'
import { requireNoLimit } from './within.ts'

export const momentParams = {
  at: parameter({ type: 'string', format: 'date-time' }, (text, name) => {
    if (text === null) return null
    // The plus sign of an offset arrives as a space unless it is encoded.
    const time = timeSchema.safeParse(text.replace(/ (?=\d\d:\d\d$)/, '+')).data
    return time ?? invalid(name, 'a time with its zone, such as 2027-05-01T09:30:00Z')
  }),
  index: parameter({ type: 'integer', minimum: 0 }, (text, name) =>
    text === null ? null : (wholeNumber(text) ?? invalid(name, 'a position in the log')),
  ),
}

export const moment = namedObject('Moment', () => ({ index: int, at: stringOrNull })).optional()
export const historyMark = z.enum(historyMarks).optional()

/** Null: the present. */
export function whenOf(
  at: string | null = null,
  index: number | null = null,
  limit?: NotebookLimit,
): When | null {
  if (at !== null || index !== null) requireNoLimit(limit, 'a past moment')
  if (at !== null && index !== null) invalid('index', 'either this or `at`')
  if (at !== null) return { at }
  return index === null ? null : { index }
}

export async function listAt(device: Device, when: When, request: ListNotes) {
  const past = await (await device.member()).past.load()
  const { notes, isComplete, ...page } = unwrap(await past.list(when, request))
  const rows = await Promise.all(notes.map((row) => publicRow(device, row)))
  return { ...page, notes: rows, complete: isComplete }
}

export async function readAt(device: Device, when: When, id: NoteId) {
  const past = await (await device.member()).past.load()
  const { row, text, moment } = unwrap(await past.read(when, id))
  return { ...(await publicRow(device, row)), body: text, moment, pending: undefined }
}

/** Attachments have no history, so the links of an old text are resolved among today's. */
async function publicRow({ files }: Device, row: PastRow) {
  const { id, fileLinks, inlineTags = [] } = row
  const found = await (fileLinks ? files.resolveLinks(id, fileLinks) : files.linkedFrom(id))
  const byPath = new Map(found.flatMap((file) => (file ? [[file.path, file] as const] : [])))
  return { ...row, inlineTags, files: [...byPath.values()].map(publicFile) }
}
