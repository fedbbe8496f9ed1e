/** [MV7] Puts leaving notes into the notebook that the user chose, and keeps their views and queries pointed at them. */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { applyEdits, disjointEdits } from '../../../src-shared/markdown/edits.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import {
  escapeInQuotes,
  viewSpecFenceEdits,
} from '../../../src-shared/views/editing/view-spec-texts.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { namesInQuery, type Query, queryEdits } from '../../logic/evaluator/query-names.ts'
import { renameInViewSpec } from '../../logic/evaluator/renamed-names.ts'
import type { LeavingNote } from './departure.ts'
import { Pickings, type Use } from './pickings.ts'

type Notebook = MoveRequest['notebook']

/** Gives a name of a filter its spelling for the target. */
type Follow = (name: string, use: Use) => string

/** In the same order, as they are to be sent. */
export async function refile(
  notes: readonly LeavingNote[],
  notebook: Notebook,
  slice: Slice,
): Result<readonly LeavingNote[]> {
  const rows = notes.filter(({ note }) => dataKindOf(note.fields) !== 'base')
  const pickings = new Pickings(rows, notebook)
  const { hasMoves } = pickings
  const refiled: LeavingNote[] = []
  for (const leaving of notes) {
    const lost: string[] = []
    const follow: Follow = (name, use) => {
      const after = pickings.nameAfter(name, use, leaving)
      if (after === null) lost.push(name)
      return after ?? name
    }
    const text = hasMoves ? withNotebookNames(leaving, follow, lost) : leaving.text
    if (lost[0] !== undefined) {
      const refusal = notebook === undefined ? vaultFilterLost : filterLost
      return failWith('not-now', refusal(leaving.note.title, lost[0]))
    }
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

function vaultFilterLost(title: string, name: string) {
  return message(
    'move.vault-filter-lost',
    '“{title}” picks notes by “{name}”, a path in an imported vault, and would pick other notes there. Write the notebook’s whole name in its place, or move it separately.',
    { title, name },
  )
}

function inNotebook(leaving: LeavingNote, notebook: Notebook): LeavingNote {
  if (notebook === undefined) return leaving
  const fields = withField(leaving.note.fields, { field: 'notebook', value: notebook })
  return { ...leaving, note: { ...leaving.note, fields } }
}

/** Adds to `lost` the names whose new spelling cannot be written in their place. */
function withNotebookNames({ note, text }: LeavingNote, follow: Follow, lost: string[]): string {
  const kind = dataKindOf(note.fields)
  const inViewSpec = (yaml: string): string =>
    renameInViewSpec(yaml, 'notebook', (name, isCompared) =>
      follow(
        name,
        isCompared ? { language: 'dataview', field: 'folder', test: 'whole' } : 'inFolder',
      ),
    )
  if (kind === 'base') return inViewSpec(text)
  const markdown = asMarkdown(kind, text)
  const edits = [
    ...viewSpecFenceEdits(markdown, inViewSpec),
    ...queryEdits(markdown, (query) => inQuery(query, follow, lost)),
  ]
  return applyEdits(text, disjointEdits(sourceEdits(kind, text, edits)))
}

function inQuery(query: Query, follow: Follow, lost: string[]): string {
  const { language } = query
  const names = namesInQuery(query).map((name) => {
    const { field, test, text } = name
    const isPath = ['source', 'folder', 'path', 'root'].includes(field)
    return { ...name, after: isPath ? follow(text, { language, field, test }) : text }
  })
  const changed = names.filter(({ text, after }) => after !== text)
  if (changed[0] === undefined) return query.source
  const edits = changed.map(({ from, to, isQuoted, after }) => {
    return { from, to, insert: isQuoted ? escapeInQuotes('"', after) : after }
  })
  const source = applyEdits(query.source, edits)
  // A name may go over several lines, and a bracket in the new one may end its condition.
  const written = namesInQuery({ language, source })
  if (names.some(({ after }, at) => written[at]?.text !== after)) lost.push(changed[0].text)
  return source
}
