/**
 * Two devices that rename one note while they are disconnected rewrite the same links differently, and the merge then keeps each such
 * sentence twice. Where the two differ in nothing but the name of a link's note, one of them is enough.
 */

import type { NoteId } from '../../src-shared/base/ids.ts'
import type { ConflictChoice, Review } from '../../src-shared/ipc/history.ts'
import type { LinkBase, NameTable } from '../../src-shared/links/name-table.ts'
import { linkNameOf } from '../../src-shared/links/note-links.ts'
import { applyEdits } from '../../src-shared/markdown/edits.ts'
import { linksOf } from '../../src-shared/markdown/links.ts'
import type { LinkIndex } from './link-index.ts'

export interface ReviewPorts {
  readonly index: LinkIndex
  /** The unreviewed merges of this device's edits in the note. */
  localReviews(id: NoteId): Promise<readonly Review[]>
  resolve(id: NoteId, review: string, choices: readonly ConflictChoice[]): Promise<unknown>
}

/** Takes this device's side, whose rename is the later one, in each merge that has no other conflict. */
export async function dropDoubledLinks(ports: ReviewPorts, id: NoteId): Promise<void> {
  const { names } = ports.index
  for (const review of await ports.localReviews(id)) {
    await ports.index.named()
    const from = names.get(id)
    if (review.kind !== 'text' || review.places === null || from === undefined) continue
    const isDoubled = review.places.every(
      ({ mine, theirs, now }) =>
        withoutNames(names, from, mine) === withoutNames(names, from, theirs) &&
        // Nobody has typed there since.
        withoutSpace(now) === withoutSpace(theirs + mine),
    )
    if (!isDoubled) continue
    await ports.resolve(
      id,
      review.id,
      review.places.map(() => 'mine'),
    )
  }
}

function withoutSpace(text: string): string {
  return text.replace(/\s+/g, '')
}

/** The text with each link's path, and a label that is a name of its note, replaced by the note's id. */
function withoutNames(names: NameTable, from: LinkBase, source: string): string {
  // Indentation would turn an item that was cut from its list into code.
  const text = source.replace(/^[ \t]+/gm, (space) => '\u00a0'.repeat(space.length))
  const edits = linksOf(text).flatMap((link) => {
    const name = linkNameOf(link)
    const note = name === null ? undefined : names.resolve(from, name)?.note
    if (note === undefined) return []
    const isName = [note, ...note.formerNames].some((each) => each.name === link.label)
    const spans =
      isName && link.labelSpan !== null ? [link.pathSpan, link.labelSpan] : [link.pathSpan]
    return spans.map((span) => ({ ...span, insert: note.id }))
  })
  return applyEdits(text, edits)
}
