/** Finds or creates the note of a day. */
import type { NoteId } from '../../src-shared/base/ids.ts'
import { type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { LocalTime } from '../../src-shared/daily/local-time.ts'
import { fillTemplate, isDailyTemplate, isTemplate } from '../../src-shared/daily/templates.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import type { DailyNote } from '../../src-shared/ipc/daily-calls.ts'
import type { Creation } from '../../src-shared/notes/editing/opening.ts'
import { templateMark } from '../../src-shared/notes/editing/template-creation.ts'
import { tagsMax } from '../../src-shared/notes/replicated/limits.ts'
import { sha256Hex } from '../../src-shared/notes/replicated/sha256.ts'
import { isInNotebook } from '../../src-shared/notes/scope.ts'
import type { Written } from '../notes/writes/write-requests.ts'
import type { ApiError } from '../requests/errors.ts'

type Listed = Pick<NoteSummary, 'id' | 'title' | 'notebook' | 'tags' | 'trashed'>
type Writing = Promise<Outcome<Written, ApiError>>

export interface DailyPorts {
  all(): readonly Listed[]
  /** Null: there is no such note. */
  note(id: NoteId): Listed | null
  /** Whether a note has this id, or had it and was purged. */
  isGiven(id: NoteId): boolean
  text(id: NoteId): Promise<string | null>
  /** Must take the id before it first yields, and do nothing if the id is taken. */
  create(id: NoteId, note: Omit<Creation, 'at'>): Writing
  restore(id: NoteId): Writing
}

export interface OpenedDay extends DailyNote {
  /** Null: nothing had to be written. */
  readonly written: Written | null
}

export const dailyNotebook = 'Daily'

/** Every device derives the same id, so this must never change. `attempt` counts the ids of that date that were purged. */
export function dailyNoteId(date: string, attempt: number): NoteId {
  return sha256Hex(`quire daily note ${date} ${attempt}`).slice(0, 32)
}

export async function openDailyNote(
  ports: DailyPorts,
  now: LocalTime,
): Promise<Outcome<OpenedDay, ApiError>> {
  const { date } = now
  let attempt = 0
  const isPurged = (id: NoteId): boolean => ports.isGiven(id) && ports.note(id) === null
  while (isPurged(dailyNoteId(date, attempt))) attempt++
  const id = dailyNoteId(date, attempt)
  const own = ports.note(id)
  if (own?.trashed === false) return ok({ id, date, state: 'found', written: null })

  const notes = ports.all()
  // An imported vault has daily notes with other ids.
  const named = first(notes.filter((note) => isNamedAfter(note, date)))
  if (named !== undefined) return ok({ id: named.id, date, state: 'found', written: null })
  const template = first(notes.filter(isDailyTemplate))
  const text = own !== null || template === undefined ? null : await ports.text(template.id)
  const body = fillTemplate(text ?? '', { ...now, title: date })
  const state = own !== null ? 'restored' : ports.isGiven(id) ? 'found' : 'created'
  const written = await (state === 'restored'
    ? ports.restore(id)
    : ports.create(id, {
        title: date,
        body,
        tags: template?.tags.slice(0, tagsMax) ?? [],
        fields: { notebook: dailyNotebook, ...templateMark(body) },
        origin: null,
      }))
  return written.ok ? ok({ id, date, state, written: written.value }) : written
}

function isNamedAfter(note: Listed, date: string): boolean {
  return note.title === date && !note.trashed && !isTemplate(note)
}

/** The same choice on every device. */
function first(notes: readonly Listed[]): Listed | undefined {
  const rank = ({ notebook }: Listed): number => Number(!isInNotebook(notebook, dailyNotebook))
  return notes.toSorted((a, b) => rank(a) - rank(b) || (a.id < b.id ? -1 : 1))[0]
}
