/** The versions of a note's text that only a lost log has, as parcels. So they are merged like any offline edit [G10]. */
import { assert } from '../../../../src-shared/basics/assert.ts'
import { dataKindIn } from '../../../../src-shared/basics/data-kind.ts'
import type { CreateNote, NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { tagsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { Purged } from '../../../../src-shared/notes/replicated/note.ts'
import type { NoteSide } from '../../../core/notes/diverged/note-side.ts'
import { pendingCreation } from '../../../logic/edits/creation.ts'
import type { Parcel, ParcelList } from '../../../logic/edits/parcels/parcel.ts'
import { filterParcels } from '../../../logic/edits/parcels/parcel-list.ts'
import { conflictWithoutSides } from '../../../logic/edits/queue.ts'
import { textAt } from '../../../storage/history-files/note-history.ts'

export interface Sides {
  /** In the lost log. Null: its creation is pending. */
  readonly mine: NoteSide | null
  readonly theirs: NoteSide | null
  /** The host's tombstone. */
  readonly purged: Purged | null
  /** The host has had the lost log up to this index at least. */
  readonly shared: number
  /** No bundle of the note that the host had only begun reaches down to this index. 0: unknown. */
  readonly proven: number
  readonly isSameGroup: boolean
  /** Whether the host took this command along when it changed its group. */
  isBrought(command: Pick<NoteCommand, 'client' | 'seq'>): boolean
}

/** The lowest clock: what was committed comes before all that is pending. */
export const lostClock = 1

/** `had`: our revisions whose own change the host has. The commands still need an author and seqs. */
export function lostText(mine: NoteSide, sides: Sides, had: ReadonlySet<number>): ParcelList {
  const { note } = mine
  const { theirs } = sides
  const oldest = oldestRev(mine)
  if (theirs === null && oldest === 1) {
    const { start, parcels } = versionsAfter(mine, 1, had)
    const first = mine.steps[0]?.command
    const create = first?.kind === 'note.create' ? first : creationOf(mine, 1, start)
    return { start: '', parcels: [...parcelsOf(create), ...parcels] }
  }
  const base = theirs && baseRev(mine, theirs, sides, had)
  if (base !== null) return versionsAfter(mine, base, had)
  // A second creation keeps both texts and lists a conflict, unless it passes for a template or an imported file.
  const plain = theirs && { fields: dataKindIn(note.fields), origin: null }
  const create = { ...creationOf(mine, note.rev, note.body), ...plain }
  return { start: '', parcels: parcelsOf(create) }
}

/** The oldest revision from which all changes are known. */
function oldestRev({ note, history }: NoteSide): number {
  const first = note.historyStart?.rev ?? 1
  let { rev } = note
  while (rev > first && history.known.has(rev)) rev--
  return rev
}

/** Our newest revision of which the host is known to have everything. */
function baseRev(
  mine: NoteSide,
  theirs: NoteSide,
  sides: Sides,
  had: ReadonlySet<number>,
): number | null {
  const { note, history } = mine
  const oldest = oldestRev(mine)
  const revs = Array.from({ length: note.rev - oldest + 1 }, (_, back) => note.rev - back)
  // A whole history is the better witness.
  const isWhole = sides.isSameGroup && oldestRev(theirs) === 1
  const isShared = (rev: number): boolean =>
    !isWhole && (history.known.get(rev)?.version.index ?? note.index) <= sides.shared
  const isEqual = (rev: number): boolean =>
    (rev === oldest || had.has(rev)) &&
    rev <= theirs.note.rev &&
    textAt(history, rev) === textAt(theirs.history, rev)
  return (
    revs.find((rev) => isShared(rev) || isEqual(rev)) ??
    // Somebody has brought the whole text. A creation proves nothing: it keeps its time while it is typed into.
    revs.find((rev) => rev > 1 && had.has(rev)) ??
    (note.body === theirs.note.body ? note.rev : null)
  )
}

function versionsAfter(
  { note, history }: NoteSide,
  base: number,
  had: ReadonlySet<number>,
): ParcelList {
  const parcels: Parcel[] = []
  const lost = new Set<Parcel>()
  for (let rev = base + 1; rev <= note.rev; rev++) {
    const { version, changes } = history.known.get(rev) ?? {}
    assert(version !== undefined && changes != null, 'the changes after the base are known')
    const isUnreviewed = note.conflicts.some((each) => each.kind === 'text' && each.rev === rev)
    const command: NoteCommand = {
      kind: 'note.change',
      noteId: note.id,
      client: '',
      seq: 0,
      at: version.at,
      base: rev - 1,
      changes,
      ...(isUnreviewed && { receipt: conflictWithoutSides(rev - 1) }),
    }
    const parcel = { command, clock: lostClock }
    parcels.push(parcel)
    if (!had.has(rev)) lost.add(parcel)
  }
  return filterParcels({ start: textAt(history, base) ?? '', parcels }, (parcel) =>
    lost.has(parcel),
  )
}

/** With the note's present title, tags and fields. */
function creationOf({ note, history }: NoteSide, rev: number, body: string): CreateNote {
  const { id: noteId, title, fields, origin, createdAt, updatedAt } = note
  const at = history.known.get(rev)?.version.at ?? (rev === 1 ? createdAt : updatedAt)
  const header = { noteId, client: '', seq: 1, at }
  const tags = note.tags.slice(0, tagsMax)
  return { kind: 'note.create', ...header, title, body, tags, fields, origin, createdAt, updatedAt }
}

function parcelsOf(create: CreateNote): readonly Parcel[] {
  return pendingCreation(create).commands.map((command) => ({ command, clock: lostClock }))
}
