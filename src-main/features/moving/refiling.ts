/** [MV7] Puts leaving notes into the notebook that the user chose, and keeps their views and queries pointed at them. */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { applyEdits, disjointEdits } from '../../../src-shared/markdown/edits.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import {
  escapeInQuotes,
  viewSpecFenceEdits,
} from '../../../src-shared/views/editing/view-spec-texts.ts'
import { homeOfNote, vaultFolderOf } from '../../core/notes/note-home.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { namesInQuery, type Query, queryEdits } from '../../logic/evaluator/query-names.ts'
import { renameInViewSpec } from '../../logic/evaluator/renamed-names.ts'
import type { LeavingNote } from './departure.ts'

type Notebook = MoveRequest['notebook']

/** Where a filter finds a note: here in `own` and in `inVault`, and in the target only in `after`. */
interface Filing {
  readonly leaving: LeavingNote
  readonly own: string
  readonly inVault: string | null
  readonly after: string
}

/** The leaving notes that a notebook's name picks here, and the names that pick them all in the target, each with the notes that it adds. */
interface Picking {
  readonly picked: readonly Filing[]
  readonly candidates: readonly { readonly name: string; readonly added: readonly Filing[] }[]
}

/** In the same order, as they are to be sent. */
export async function refile(
  notes: readonly LeavingNote[],
  notebook: Notebook,
  slice: Slice,
): Result<readonly LeavingNote[]> {
  const rows = notes.filter(({ note }) => dataKindOf(note.fields) !== 'base')
  const filings = rows.map((leaving) => filingOf(leaving, notebook))
  const hasMoves = filings.some(({ own, inVault, after }) => own !== after || inVault !== null)
  const pickings = new Map<string, Picking>()
  const refiled: LeavingNote[] = []
  for (const leaving of notes) {
    const lost: string[] = []
    const follow = (name: string): string => {
      const picking = pickings.get(name) ?? pickingOf(name, filings)
      pickings.set(name, picking)
      const after = nameAfter(name, picking, leaving)
      if (after === null) lost.push(name)
      return after ?? name
    }
    const text = hasMoves ? withNotebookNames(leaving, follow) : leaving.text
    if (lost[0] !== undefined && notebook !== undefined)
      return failWith('not-now', filterLost(leaving.note.title, lost[0]))
    refiled.push({ ...inNotebook(leaving, notebook), text })
    await slice()
  }
  return ok(refiled)
}

function filterLost(title: string, name: string) {
  return message(
    'move.filter-lost',
    '“{title}” picks notes by the notebook “{name}”, and couldn’t tell them from the others there. Keep their notebooks, or move the others separately.',
    { title, name },
  )
}

function filingOf(leaving: LeavingNote, notebook: Notebook): Filing {
  const { fields, origin } = leaving.note
  const own = fieldsWithDefaults(fields).notebook ?? ''
  const inVault = vaultFolderOf(own, homeOfNote(origin).folder)
  return { leaving, own, inVault, after: notebook === undefined ? own : (notebook ?? '') }
}

function inNotebook(leaving: LeavingNote, notebook: Notebook): LeavingNote {
  if (notebook === undefined) return leaving
  const fields = withField(leaving.note.fields, { field: 'notebook', value: notebook })
  return { ...leaving, note: { ...leaving.note, fields } }
}

function pickingOf(name: string, filings: readonly Filing[]): Picking {
  const picked = new Set(
    filings.filter(({ own, inVault }) => isInNotebook(own, name) || isInNotebook(inVault, name)),
  )
  const [first] = picked
  if (first === undefined) return { picked: [], candidates: [] }
  const { own, inVault, after } = first
  const whole = inVault === null ? name : own.slice(0, -inVault.length) + name
  const candidates = [name, whole, after].flatMap((candidate) => {
    const found = new Set(filings.filter((each) => isInNotebook(each.after, candidate)))
    const isComplete = candidate !== '' && picked.isSubsetOf(found)
    return isComplete ? { name: candidate, added: [...found.difference(picked)] } : []
  })
  return { picked: [...picked], candidates }
}

/** The name that picks the same of the leaving notes in the target. Null if there is none. */
function nameAfter(
  name: string,
  { picked, candidates }: Picking,
  view: LeavingNote,
): string | null {
  // A page that holds or shows a table usually lies outside the table's notebook, and may become one of its rows.
  const showsView = ({ leaving }: Filing): boolean =>
    leaving === view || leaving.links.values().some((to) => to === view.note.id)
  const fitting = candidates.find(({ added }) => added.every(showsView))
  return fitting?.name ?? (picked.every(({ leaving }) => leaving === view) ? name : null)
}

function withNotebookNames({ note, text }: LeavingNote, follow: (name: string) => string): string {
  const kind = dataKindOf(note.fields)
  const inViewSpec = (yaml: string): string => renameInViewSpec(yaml, 'notebook', follow)
  if (kind === 'base') return inViewSpec(text)
  const markdown = asMarkdown(kind, text)
  const edits = [
    ...viewSpecFenceEdits(markdown, inViewSpec),
    ...queryEdits(markdown, (query) => inQuery(query, follow)),
  ]
  return applyEdits(text, disjointEdits(sourceEdits(kind, text, edits)))
}

function inQuery(query: Query, follow: (name: string) => string): string {
  const edits = namesInQuery(query).flatMap(({ field, test, text, from, to, isQuoted }) => {
    if (!['source', 'folder', 'path'].includes(field) || test === 'pattern') return []
    const after = text.replace(/[^/](?:.*[^/])?/s, follow)
    return after === text ? [] : { from, to, insert: isQuoted ? escapeInQuotes('"', after) : after }
  })
  return applyEdits(query.source, edits)
}
