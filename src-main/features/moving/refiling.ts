/** [MV7] Puts leaving notes into the notebook that the user chose, and keeps their views and queries pointed at them. */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import type { LeavingNote } from './departure.ts'
import { Pickings } from './pickings.ts'
import { type ViewName, withViewNames } from './view-names.ts'

type Notebook = MoveRequest['notebook']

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
    const { note } = leaving
    const follow = (each: ViewName): string | null =>
      each.kind === 'path' ? pickings.nameAfter(each, leaving) : each.name
    const text = hasMoves
      ? withViewNames(dataKindOf(note.fields), leaving.text, follow)
      : ok(leaving.text)
    if (!text.ok) {
      const refusal = notebook === undefined ? vaultFilterLost : filterLost
      return failWith('not-now', refusal(note.title, text.error))
    }
    refiled.push({ ...inNotebook(leaving, notebook), text: text.value })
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
