/** Redirects the links in the notes that take no part in an extraction or a merge, and takes that back. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { sourceEdits } from '../../../../src-shared/canvas/projection.ts'
import type { NoteNames } from '../../../../src-shared/links/note-names.ts'
import { applyEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { keepDate } from '../../../core/notes/writes/metadata-edit.ts'
import { markdownOfDocument, withTextEdits } from '../../../core/notes/writes/replacements.ts'
import { withRewrites } from '../../../core/notes/writes/rewrites.ts'
import { dataKindOfDocument } from '../../../logic/edits/document.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import type { Done, RenamesPorts } from '../renaming/rename-runner.ts'
import { withFormerName } from '../renaming/text-edits.ts'
import { type Places, redirectEdits, type TextMove } from './redirect.ts'

export interface Redirection {
  readonly id: NoteId
  /** The Markdown that the edits refer to. */
  readonly text: string
  readonly edits: readonly Edit[]
}

/** The index must be current. */
export async function planRedirections(
  { index, notes, slices, isFile }: RenamesPorts,
  pair: readonly NoteNames[],
  move: TextMove,
): Promise<readonly Redirection[]> {
  const planned: Redirection[] = []
  const slice = slices()
  for (const id of index.linkersOf(pair)) {
    await slice()
    const text = await notes.markdown(id)
    const names = index.names.get(id)
    if (text === null || names === undefined || pair.some((each) => each.id === id)) continue
    const origin = notes.note(id)?.origin ?? null
    const places: Places = { before: names, after: names, isFile: (link) => isFile(link, origin) }
    const edits = redirectEdits(text, places, move)
    if (edits.length > 0) planned.push({ id, text, edits })
  }
  return planned
}

export function invertRedirection({ id, text, edits }: Redirection): Redirection {
  let shift = 0
  const inverse = edits.map(({ from, to, insert }) => {
    const start = from + shift
    shift += insert.length - (to - from)
    return { from: start, to: start + insert.length, insert: text.slice(from, to) }
  })
  return { id, text: applyEdits(text, edits), edits: inverse }
}

/** `isRename`: every link of that name changes, so those that another device writes meanwhile may follow. */
export async function redirectAll(
  ports: RenamesPorts,
  redirections: readonly Redirection[],
  isRename = false,
): Promise<Done> {
  const slice = ports.slices()
  const writing: Promise<Done>[] = []
  for (const redirection of redirections) {
    const written = ports.write(redirection.id, (document, at) => {
      const fitting = editsFor(markdownOfDocument(document), redirection)
      const edits = sourceEdits(dataKindOfDocument(document), document.text, fitting)
      const after = isRename
        ? withRewrites(document, edits, at)
        : keepDate(document, withTextEdits(document, edits, at), at)
      return after.ok ? ok(withFormerName(ports, document, after.value, at)) : after
    })
    writing.push(written)
    await slice()
  }
  const results = await Promise.all(writing)
  // A note that is gone or full keeps its link, as in a rename.
  return results.find((result) => !result.ok && result.error.kind === 'stopped') ?? ok(null)
}

/** A link that a person has changed since stays as it is. */
function editsFor(now: string, { text, edits }: Redirection): readonly Edit[] {
  const changes = diff(text, now)
  return edits.flatMap((edit) => {
    const { from, to } = mapRange(edit, changes)
    return now.slice(from, to) === text.slice(edit.from, edit.to) ? { ...edit, from, to } : []
  })
}
