/** Notes as the local API returns them, and how commands name them. */
import {
  type ApiClient,
  type ApiParams,
  type ApiResult,
  type Connection,
  notesOfPages,
} from '../serve/api-client.ts'
import { CommandError, type Context, usageError } from './command.ts'
import { formatTime, printableField, quoteTitle } from './printable.ts'

export type ListedNote = Pick<Note, 'id' | 'title' | 'updatedAt'> &
  Partial<Pick<Note, 'notebook' | 'trashed' | 'dataKind'>>

/** `body` includes the edits that have not reached the other devices. */
export type Note = Omit<ApiResult<'GET /v1/notes/{id}'>, 'draft'>

export interface Written {
  readonly id: string
  readonly state?: string
}

/** Arrives as the option `dataNotes`. */
export const dataNotesFlag = { '--data-notes': 'include canvases and bases' }

const shortIdLength = 8
const candidatesMax = 10

export async function readNote(api: ApiClient, id: string): Promise<Note> {
  const { draft, ...note } = await api.call('GET /v1/notes/{id}', { id })
  return { ...note, body: draft ?? note.body }
}

export function listNotes(
  api: ApiClient,
  filter: ApiParams<'GET /v1/notes'>,
  count?: number,
): Promise<readonly ListedNote[]> {
  return notesOfPages((page) => api.call('GET /v1/notes', { ...filter, ...page }), count)
}

/** Finds the one note with this id, start of an id, title or `Notebook/Title`. Never guesses. */
export async function findNote(
  api: ApiClient,
  name: string,
  dataNotes?: boolean,
): Promise<ListedNote> {
  if (name.trim() === '') throw usageError('Name a note by its title or id.')
  const { notes, similar } = await api.call('GET /v1/lookup', {
    name: name.slice(0, 2_000),
    dataNotes,
  })
  const [note] = notes
  if (note === undefined) {
    const hint = similar.length === 0 ? '' : ` Similar titles:\n${candidateLines(similar)}`
    throw new CommandError(`No note has the title or id ${quoteTitle(name)}.${hint}`)
  }
  if (notes.length > 1) throw ambiguous(name, notes)
  return note
}

export async function findWritableNote(api: ApiClient, name: string): Promise<ListedNote> {
  const note = await findNote(api, name)
  if (!note.trashed) return note
  throw new CommandError(`${quoteTitle(note.title)} is in the Trash. Restore it in the app first.`)
}

export function ambiguous(name: string, notes: readonly ListedNote[]): CommandError {
  const head = `${notes.length} notes match ${quoteTitle(name)}. Use one of these ids:`
  return new CommandError(`${head}\n${candidateLines(notes)}`)
}

function candidateLines(notes: readonly ListedNote[]): string {
  const lines = notes
    .slice(0, candidatesMax)
    .map((note) => `  ${note.id}  ${formatTime(note.updatedAt)}  ${printableField(pathOf(note))}`)
  const more = notes.length - lines.length
  return [...lines, ...(more > 0 ? [`  …and ${more} more`] : [])].join('\n')
}

export function pathOf({
  notebook,
  title,
  dataKind,
}: Pick<ListedNote, 'notebook' | 'title' | 'dataKind'>): string {
  return `${notebook ? `${notebook}/` : ''}${title || 'Untitled'}${dataKind ? `.${dataKind}` : ''}`
}

/** An id prefix for people, which also identifies the note; the full id for programs. */
export function displayId({ out }: Context, id: string): string {
  return out.isTerminal ? id.slice(0, shortIdLength) : id
}

/** A sentence for a write that only this device has so far; null if the group has it. */
export function syncNotice(
  { isOffline }: Connection,
  { state }: Pick<Written, 'state'>,
): string | null {
  if (state !== 'saved') return null
  return isOffline
    ? 'Saved here. It will sync the next time Quire runs.'
    : 'Saved here. It will sync when your other devices are online.'
}
