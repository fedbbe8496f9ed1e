/** Finds the hits in all notes of a scope. Changes nothing. */

import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import {
  type HitPlace,
  type PreviewNote,
  previewHitsMax,
  type ReplaceQuery,
} from '../../../src-shared/ipc/replace.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { isInScope, type Scope } from '../../../src-shared/notes/scope.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import type { NotebookLimit } from '../../core/requests/notebook-limit.ts'
import { offloadFor } from '../../logic/scheduling/offload.ts'
import { findHits, findTitleHits, type Hit } from './hits.ts'
import { linkedHitsOf } from './linked-words.ts'
import type { ReplacedNotes } from './ports.ts'
import { type NoteHits, renameOf, titleProblemsOf, titleSpanOf } from './titles.ts'

/** A preview holds the texts of its notes and all replacements, up to this many UTF-16 units. */
const previewLengthMax = 64 * 1024 * 1024

export interface FoundNote extends NoteHits {
  readonly shown: PreviewNote
}

const tooMany = message(
  'replace.too-many-matches',
  'There is too much to replace at once. Choose a notebook or a tag first, or find a longer text.',
)

/** By notebook and title. */
export async function findInNotes(
  member: ReplacedNotes,
  query: ReplaceQuery,
  scope: Scope,
  notebooks: NotebookLimit,
): Result<readonly FoundNote[]> {
  const { links, derived, offload } = member
  const found: (NoteHits & Pick<PreviewNote, 'notebook'> & { isTitle(hit: Hit): boolean })[] = []
  const ids = await idsIn(member, scope, notebooks)
  const slice = links.slices()
  let count = 0
  let length = 0
  for await (const { id, text, dataKind: kind } of derived.texts.each(ids)) {
    await slice()
    const note = links.notes.note(id)
    if (note === null) continue
    const { title } = note
    const inText = await offloadFor(offload, text.length).run(findHits, query, kind, text)
    if (inText === null) return failWith('too-large', tooMany)
    const titleHits = findTitleHits(query, title)
    if (titleHits.length + inText.length === 0) continue
    const span = titleSpanOf(note, kind, text)
    const inTitle = span === null ? titleHits : []
    if (inTitle.length + inText.length === 0) continue
    count += inTitle.length + inText.length
    length += inText.reduce((sum, { insert }) => sum + insert.length, text.length)
    if (count > previewHitsMax || length > previewLengthMax) return failWith('too-large', tooMany)
    const isTitle = ({ place, from, to }: Hit): boolean =>
      place === 'title' || (place === 'text' && span !== null && from < span.to && to > span.from)
    const { notebook } = fieldsWithDefaults(note.fields)
    found.push({ id, kind, title, text, inTitle, inText, notebook, isTitle })
  }
  found.sort(
    (a, b) => compareCodeUnits(a.notebook ?? '', b.notebook ?? '') || byTitle(a.title, b.title),
  )
  await links.index.read()
  const renames = []
  const linked = new Set<Hit>()
  for (const note of found) {
    const inText = note.inText.filter(({ place }) => place === 'text')
    renames.push(renameOf(links, { ...note, inText }) ?? [])
    for (const hit of await linkedHitsOf(links, { ...note, inText }, query)) linked.add(hit)
    await slice()
  }
  const problems = titleProblemsOf(links, renames.flat())
  let nextId = 0
  return ok(
    found.map(({ notebook, isTitle, ...note }) => {
      const titleProblem = problems.get(note.id) ?? null
      const hits = [...note.inTitle, ...note.inText].map((hit) => {
        const place: HitPlace = isTitle(hit) ? 'title' : linked.has(hit) ? 'linked' : hit.place
        const checked = place === 'title' ? titleProblem === null : place === 'text'
        return { id: nextId++, place, checked, offset: hit.from, ...hit.excerpt }
      })
      return { ...note, shown: { id: note.id, title: note.title, notebook, titleProblem, hits } }
    }),
  )
}

const byTitle = new Intl.Collator('en', { numeric: true }).compare

async function idsIn({ view, links }: ReplacedNotes, scope: Scope, notebooks: NotebookLimit) {
  if (scope.kind === 'tag') await links.index.read()
  const candidates = await view.searchIndex.candidates({ dataNotes: true, notebooks })
  const slice = links.slices()
  const ids = []
  for (const id of candidates.order.ids) {
    const row = candidates.row(id)
    if (row !== null && !row.trashed && isInScope(row, scope)) ids.push(id)
    await slice()
  }
  return ids
}
