/** What a device shows: each query's rows, each link's target and each note's date. */
import { tagsOf } from '../../../src-shared/notes/scope.ts'
import type { Computer } from '../clashes/computer.ts'
import { readScreen, type ShownNote } from '../clashes/screen.ts'
// The device loads these on demand. That takes real time, in which any simulated deadline could pass.
import '../../../src-main/features/views/views.ts'
import '../../../src-main/logic/evaluator/tasks/run-tasks.ts'
import '../../../src-main/logic/evaluator/renamed-queries.ts'

export interface Note extends ShownNote {
  readonly updatedAt: string
  readonly dataKind?: string
  /** Absent: the note has no query, or is in Trash. */
  readonly query?: {
    readonly source: string
    /** The labels of the notes. */
    readonly rows: readonly string[]
  }
}

export interface Screen {
  readonly notes: readonly Note[]
  readonly pictures: readonly { readonly path: string; readonly hash: string }[]
}

const fencePattern = /^```(\w+)\n([^`]*)^```/m
const rowsMax = 500

export async function look(computer: Computer): Promise<Screen> {
  // The list has the tags in texts only once the link index has read them.
  await computer.call('links/tags', {})
  const { notes, pictures } = await readScreen(computer)
  const labels = new Map(notes.map(({ id, label }) => [id, label]))
  const withQueries: Note[] = []
  for (const note of notes as readonly Note[]) {
    const [, language, source] =
      note.dataKind === 'base' ? ['', 'base', note.text] : (fencePattern.exec(note.text) ?? [])
    if (source === undefined || note.trashed) {
      withQueries.push(note)
      continue
    }
    const request = { source, language, this: { note: note.id }, offset: 0, limit: rowsMax }
    const result = await computer.call('views/query', request)
    const rows = result.rows.flatMap(({ target }) => labels.get(target?.id) ?? [])
    withQueries.push({ ...note, query: { source, rows } })
  }
  return { notes: withQueries, pictures }
}

/** With the parents of nested ones, and with those in Trash. */
export function namesOn({ notes }: Screen, what: 'notebook' | 'tag'): string[] {
  const names = notes.flatMap((note) => (what === 'tag' ? tagsOf(note) : (note.notebook ?? [])))
  const withParents = (name: string) =>
    name.split('/').map((_, at, parts) => parts.slice(0, at + 1).join('/'))
  return [...new Set(names.flatMap(withParents))].sort()
}
