/** What Activity says of links. */

import { activityEventsMax, isNoteKind } from '../../../src-shared/ipc/activity.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import type { Computer } from './computer.ts'
import type { WrittenLink } from './ledger.ts'

export interface Report {
  readonly noteIds: readonly string[]
  readonly words: string
}

export async function readReports(computer: Computer): Promise<Report[]> {
  const page = { limit: activityEventsMax, dataNotes: true }
  const { events } = await computer.call('GET /v1/activity', page)
  return events
    .filter(({ kind, isProblem }) => isProblem || kind.includes('link') || !isNoteKind(kind))
    .map(({ notes, link, links, sentence }) => ({
      noteIds: notes.map(({ id }) => id),
      words: JSON.stringify(links ?? link ?? sentence),
    }))
}

/** Whether some event names the note, and the link in any spelling that it has had. */
export function isReported(reports: readonly Report[], noteId: string, link: WrittenLink): boolean {
  const names = [...link.spellings].flatMap((source) => linksOf(source)[0]?.path ?? [])
  return reports.some(
    ({ noteIds, words }) => noteIds.includes(noteId) && names.some((name) => words.includes(name)),
  )
}
