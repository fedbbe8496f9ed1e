/** Finds or creates the note of a day. */

import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import {
  type Filled,
  fillTemplate,
  isDailyNote,
  isDailyTemplate,
} from '../../../src-shared/daily/templates.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { DailyNote } from '../../../src-shared/ipc/daily.ts'
import { tagsMax } from '../../../src-shared/notes/replicated/limits.ts'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import { type LocalTime, localTimeOf } from '../../../src-shared/time/local-time.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import { templateMark } from '../../logic/edits/template-creation.ts'

/** What daily notes need of the current membership. */
export interface DailyPorts {
  readonly clock: Clock
  readonly view: Pick<NotesView, 'all' | 'summary'>
  readonly documents: Pick<Documents, 'isGiven'>
  readonly links: Pick<IndexedNotes, 'notes'>
  writes(): Writes
}

export interface OpenedDay extends DailyNote {
  /** Null: nothing had to be written. */
  readonly written: Written | null
  /** For the window, if the new note's template places the cursor or has commands that stay as written. */
  readonly template?: Omit<Filled, 'text'>
}

const dailyNotebook = 'Daily'

/** Every device derives the same id, so this must never change. `attempt` counts the ids of that date that were purged. */
export function dailyNoteId(date: string, attempt: number): NoteId {
  return sha256Hex(`quire daily note ${date} ${attempt}`).slice(0, 32)
}

/** What `day` lacks is taken from the device's clock and time zone. */
export async function openDailyNote(
  ports: DailyPorts,
  day: Partial<LocalTime>,
  wait: Wait,
): Promise<Outcome<OpenedDay, ApiError>> {
  const { view, documents, links } = ports
  const now = localTimeOf(new Date(ports.clock.wall()))
  const { date = now.date, time = now.time } = day
  let attempt = 0
  const isPurged = (id: NoteId): boolean => documents.isGiven(id) && view.summary(id) === null
  while (isPurged(dailyNoteId(date, attempt))) attempt++
  const id = dailyNoteId(date, attempt)
  const existing = view.summary(id)
  if (existing?.trashed === false) return ok({ id, date, state: 'found', written: null })

  const notes = view.all()
  // An imported vault has daily notes with other ids.
  const named = first(notes.filter((note) => note.title === date && isDailyNote(note)))
  if (named !== undefined) return ok({ id: named.id, date, state: 'found', written: null })
  const template = first(notes.filter(isDailyTemplate))
  const text =
    existing !== null || template === undefined ? null : await links.notes.text(template.id)
  const values = { date, time, title: date, notebook: dailyNotebook }
  const { text: body, ...hints } = fillTemplate(text ?? '', values)
  const state = existing !== null ? 'restored' : documents.isGiven(id) ? 'found' : 'created'
  const tags = template?.tags.slice(0, tagsMax) ?? []
  const fields = { notebook: dailyNotebook, ...templateMark(body) }
  const written = await (state === 'restored'
    ? ports.writes().editMetadata(id, { kind: 'restore' }, wait)
    : ports.writes().createOnce({ title: date, body, tags, fields, origin: null }, wait, id))
  if (!written.ok) return written
  const opened = { id, date, state, written: written.value } as const
  const hasHints = state === 'created' && (hints.cursor !== null || hints.skipped > 0)
  return ok(hasHints ? { ...opened, template: hints } : opened)
}

/** The same choice on every device. */
function first(notes: readonly NoteSummary[]): NoteSummary | undefined {
  const rank = ({ notebook }: NoteSummary): number => Number(!isInNotebook(notebook, dailyNotebook))
  return notes.toSorted((a, b) => rank(a) - rank(b) || (a.id < b.id ? -1 : 1))[0]
}
