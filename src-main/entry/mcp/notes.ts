/** How tools name, fetch and describe notes. */
import { foldName, isSameName, tagsOf } from '../../../src-shared/notes/scope.ts'
import { type ApiParams, type ApiResult, notesOfPages } from '../serve/api-client.ts'
import type { DeviceAccess } from './device-access.ts'
import { choicesMax } from './limits.ts'

type BriefNote = ApiResult<'GET /v1/lookup'>['notes'][number]
type NotePage = ApiResult<'GET /v1/notes'>

/** As the command line does, and then by what answers show: a canvas or a view spec, a link, or a file's path. Never guesses. */
export async function findNote(device: DeviceAccess, name: string): Promise<BriefNote> {
  const bare =
    name
      .replace(/^!?\[\[([^|#]+).*\]\]$/, '$1')
      .replace(/\.md$/i, '')
      .trim() || name
  let similar: readonly BriefNote[] = []
  for (const spelling of new Set([name, bare])) {
    for (const dataNotes of [false, true]) {
      const found = await device.read('GET /v1/lookup', { name: spelling, dataNotes })
      const [note, other] = found.notes
      if (other !== undefined)
        throw new Error(
          `${found.notes.length} notes have that name. Pass one of these ids: ${choices(found.notes)}`,
        )
      if (note !== undefined) return note
      similar = found.similar
    }
  }
  const hint =
    similar.length === 0
      ? 'Find it with search_notes, or follow a link with list_links.'
      : `Similar titles: ${choices(similar)}`
  throw new Error(`No note has that title or id. ${hint}`)
}

export async function findWritableNote(device: DeviceAccess, name: string): Promise<BriefNote> {
  const note = await findNote(device, name)
  if (note.trashed) throw new Error('That note is in Trash. Call restore_note first.')
  return note
}

/** `body` includes the edits that have not reached the other devices. */
export async function fetchNote(
  device: DeviceAccess,
  id: string,
): Promise<ApiResult<'GET /v1/notes/{id}'>> {
  const note = await device.read('GET /v1/notes/{id}', { id })
  return { ...note, body: note.draft ?? note.body }
}

export async function fetchNotes(
  device: DeviceAccess,
  filter: ApiParams<'GET /v1/notes'>,
  count?: number,
): Promise<NotePage['notes']> {
  const notes = await notesOfPages(
    (page) => device.read('GET /v1/notes', { ...filter, dataNotes: true, ...page }),
    count,
  )
  if (notes.length === 0 && filter.notebook && !filter.trashed)
    await checkNotebook(device, String(filter.notebook))
  return notes
}

/** An empty list for a wrong name would pass for the truth. */
async function checkNotebook(device: DeviceAccess, notebook: string): Promise<void> {
  const { notebooks } = await device.read('GET /v1/notebooks', { dataNotes: true })
  const names = notebooks.map(({ name }) => name)
  if (names.some((name) => isSameName(name, notebook))) return
  const similar = names
    .filter((name) => foldName(name).includes(foldName(notebook)))
    .slice(0, choicesMax)
  const hint = similar.length === 0 ? 'See list_notebooks.' : `Similar: ${JSON.stringify(similar)}`
  throw new Error(`No note is in a notebook of that name, which must be its whole path. ${hint}`)
}

export function describeNote(
  note: BriefNote & {
    readonly inlineTags?: readonly string[]
    readonly cut?: readonly string[] | undefined
  },
): object {
  const { id, title, notebook, dataKind, trashed, updatedAt } = note
  return {
    id,
    title,
    notebook,
    kind: dataKind,
    tags: tagsOf(note),
    partlyListed: note.cut,
    trashed: trashed || undefined,
    updatedAt,
  }
}

export function describeUnread(unreadNotes: readonly string[] | undefined): object | undefined {
  const warning =
    'These long notes are still being read, and are left out. Set `complete` to wait for them.'
  return unreadNotes && { unreadNotes, warning }
}

function choices(notes: readonly BriefNote[]): string {
  return JSON.stringify(notes.slice(0, choicesMax), ['id', 'title', 'notebook', 'updatedAt'])
}
