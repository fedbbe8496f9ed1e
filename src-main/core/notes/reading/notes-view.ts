/**
 * Lists, summarizes and searches the notes as this device shows them: the applied state with the pending commands on top.
 */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { firstWhere } from '../../../../src-shared/basics/collections.ts'
import type { CutList } from '../../../../src-shared/basics/cut-list.ts'
import {
  type DataKind,
  type DataNotesOption,
  dataKindIn,
  dataKindOf,
  isIncluded,
} from '../../../../src-shared/basics/data-kind.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { sleep, timeSlices } from '../../../../src-shared/basics/time-slices.ts'
import type {
  Durability,
  FirstRow,
  NoteSummary,
  SearchResult,
} from '../../../../src-shared/ipc/contract.ts'
import {
  copyString,
  type HeldNote,
  headOfHeld,
  isHeldEditedInTrash,
  isLoaded,
} from '../../../../src-shared/notes/evicted-text.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import { type Age, byAge, topOf } from '../../../../src-shared/notes/list-order.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { hasTag, isInNotebook, tagsOf, tagUnion } from '../../../../src-shared/notes/scope.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { headOf } from '../../../../src-shared/notes/title.ts'
import { hasCarriedConflicts } from '../../../logic/edits/carried-conflicts.ts'
import { unseenDisplaced } from '../../../logic/edits/displaced-conflicts.ts'
import { type Document, dataKindOfDocument, shownNoteOf } from '../../../logic/edits/document.ts'
import { unreviewedOf } from '../../../logic/edits/resolving.ts'
import type { ShownNote } from '../../../logic/edits/shown-note.ts'
import { isShownAsEditedInTrash, pendingEditCount } from '../../../logic/edits/trash-records.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'
import { loadedNote, type NotesState } from '../../../logic/replicated/state.ts'
import {
  durabilityOf,
  type ReplicationStatus,
} from '../../cluster/replication/replication-status.ts'
import type { DerivedCache } from '../../derived/derived-cache.ts'
import type { ApiError } from '../../requests/errors.ts'
import { allowsNotebook } from '../../requests/notebook-limit.ts'
import { type SearchRequest, search } from '../../search/search.ts'
import { SearchIndex } from '../../search/search-index.ts'
import { carriersOf } from '../carrying/carrier-rules.ts'
import type { Documents } from '../documents/documents.ts'
import type { DebouncedStatus } from './debounced-status.ts'
import { Groupings } from './groupings.ts'
import { type ListNotes, type NoteDetail, type NotePage, readListRequest } from './note-list.ts'
import { type ListKey, listKeysOf, notesByAge } from './note-lists.ts'
import { cursorAfter } from './page-cursor.ts'

export interface NotesViewPorts {
  readonly state: () => NotesState
  readonly documents: Documents
  readonly replication: ReplicationStatus
  readonly clock: Clock
  readonly group: () => NotesGroup
  readonly debounced: DebouncedStatus
  readonly derived: DerivedCache
  /** Background work has failed. */
  readonly failed: (error: unknown) => void
  /** Whether a member has the files that the note shows; null: it shows none. */
  readonly hasFiles: (note: NoteId) => ((member: DeviceId) => boolean) | null
  /** Those of the members that hold the files that the note shows. */
  readonly withFilesOf: (shown: ShownNote, members: DeviceId[]) => DeviceId[]
  /** The `#tags` in the note's text, as far as the link index knows them. */
  readonly inlineTags: (note: NoteId) => readonly string[]
  /** Known to the same extent. */
  readonly cut: (note: NoteId) => readonly CutList[]
}

/** Other work gets a turn this often while many texts are looked at. */
const sliceMs = 8

/** Present members, and the last index that is applied here. */
export interface NotesGroup {
  readonly members: readonly DeviceId[]
  readonly applied: number
  /** If given, members in reach have a second to get a change, for display. */
  readonly debounced?: DebouncedStatus
}

export type NoteMetadata = Pick<
  Note,
  'title' | 'tags' | 'fields' | 'trashed' | 'createdAt' | 'updatedAt' | 'origin'
>

export class NotesView {
  readonly #ports: NotesViewPorts
  readonly #propertyTags = new WeakMap<Note, readonly string[]>()
  readonly groupings = new Groupings(() => this.#ids())
  readonly searchIndex: SearchIndex

  constructor(ports: NotesViewPorts) {
    this.#ports = ports
    this.searchIndex = new SearchIndex({
      clock: ports.clock,
      ids: () => this.#ids(),
      derived: ports.derived,
      failed: ports.failed,
      metadata: (id) => this.metadata(id),
      title: (id) => this.title(id),
      tags: (id) =>
        tagsOf({
          tags: this.#tags(id, this.metadata(id)?.tags ?? []),
          inlineTags: ports.inlineTags(id),
        }),
      reviews: (id) =>
        reviewCount(ports.state().notes.get(id) ?? null, ports.documents.pending(id)),
    })
  }

  get total(): number {
    let total = this.#ports.state().notes.size
    for (const _ of this.#ports.documents.pendingCreations()) total++
    return total
  }

  /** The data notes among `total` that the group does not have yet. */
  get uncreatedDataNotes(): number {
    return [...this.#ports.documents.pendingCreations()].filter(dataKindOfDocument).length
  }

  /** Null: there is no such note (any more). */
  summary(id: NoteId, group = this.#ports.group()): NoteSummary | null {
    const note = this.#ports.state().notes.get(id) ?? null
    const document = this.#ports.documents.pending(id)
    const summary =
      document === null
        ? note && this.#noteSummary(note, group)
        : this.#pendingSummary(document, group)
    const inlineTags = this.#ports.inlineTags(id)
    const cut = this.#ports.cut(id)
    if (summary === null || inlineTags.length + cut.length === 0) return summary
    return {
      ...summary,
      ...(inlineTags.length > 0 && { inlineTags }),
      ...(cut.length > 0 && { cut }),
    }
  }

  /** What was set on a note, with pending edits. Unlike a summary, it does not parse the text. Null: there is no such note. */
  metadata(id: NoteId): NoteMetadata | null {
    const document = this.#ports.documents.pending(id)
    if (document === null) return this.#ports.state().notes.get(id) ?? null
    const shown = shownNoteOf(document)
    return shown?.purged ? null : shown
  }

  /** As shown. "" also if there is no such note. */
  title(id: NoteId): string {
    const { documents, state } = this.#ports
    const note = documents.pending(id) === null ? state().notes.get(id) : undefined
    const head =
      note === undefined ? this.summary(id, { members: [], applied: 0 }) : headOfHeld(note)
    return head?.title ?? ''
  }

  /** Null also if there is no such note. */
  dataKind(id: NoteId): DataKind | null {
    return dataKindOf((this.#ports.state().notes.get(id) ?? this.metadata(id))?.fields)
  }

  /** Leaves out canvases and view specs, unless the request's option asks for them. */
  filterByKind(ids: Iterable<NoteId>, option: DataNotesOption | null): NoteId[] {
    return [...ids].filter((id) => isIncluded(this.dataKind(id), option))
  }

  /** The summary for a window. Its durability gives the members in reach a second, so that the badge does not flicker. */
  displaySummary(id: NoteId): NoteSummary | null {
    return this.summary(id, { ...this.#ports.group(), debounced: this.#ports.debounced })
  }

  /** Like `displaySummary`. Notes that do not exist are left out. */
  displaySummaries(ids: readonly NoteId[]): NoteSummary[] {
    const group = { ...this.#ports.group(), debounced: this.#ports.debounced }
    return ids.flatMap((id) => this.summary(id, group) ?? [])
  }

  /** Newest first by `updatedAt`, then by id. */
  idsByAge(): NoteId[] {
    return notesByAge(this).map(({ id }) => id)
  }

  /** Costs a summary for each note. To find a few notes, use `groupings`. */
  all(): NoteSummary[] {
    return this.displaySummaries(this.idsByAge())
  }

  /** The top of the list as a window shows it first: pinned ones, then the newest. */
  first(option: DataNotesOption | null): FirstRow[] {
    const group = this.#ports.group()
    const keys = this.filterByKind(this.#ids(), option).flatMap((id) => listKeysOf(this, id))
    return topOf(keys).flatMap(({ id }) => {
      const { durability: _, inlineTags: _tags, cut: _cut, ...row } = this.summary(id, group) ?? {}
      return 'id' in row ? [row] : []
    })
  }

  /** Fills the cache of titles and previews in time slices, so that the summaries of these notes, or of all, do not block for long. */
  async warmCache(ids?: readonly NoteId[]): Promise<void> {
    const { state, clock } = this.#ports
    const slice = timeSlices(clock, sliceMs, () => sleep(clock))
    for (const id of ids ?? [...state().notes.keys()]) {
      const note = state().notes.get(id)
      if (note !== undefined) headOfHeld(note)
      await slice()
    }
  }

  async page(request: ListNotes): Promise<Outcome<NotePage, ApiError>> {
    const read = readListRequest(request)
    if (!read.ok) return read
    const { after, conditions } = read.value
    const { tag, notebook = null, regex = null } = request
    const matches = (key: Pick<ListKey, 'id' | 'trashed' | 'tags' | 'notebook'>) =>
      key.trashed === (request.trashed ?? false) &&
      (notebook === null || isInNotebook(key.notebook, notebook)) &&
      isIncluded(this.dataKind(key.id), request) &&
      allowsNotebook(request.notebooks, key.notebook) &&
      (tag === null ||
        hasTag(
          { tags: this.#tags(key.id, key.tags), inlineTags: this.#ports.inlineTags(key.id) },
          tag,
        ))
    // Title, preview and durability are worked out for the notes of this page alone: there may be ten thousand others.
    const keys =
      conditions.length > 0 || regex !== null
        ? await this.searchIndex.page(conditions, {
            after,
            limit: request.limit + 1,
            regex,
            accepts: matches,
          })
        : this.#listKeysAfter(after, matches)
    const group = this.#ports.group()
    const notes: NoteSummary[] = []
    // The cursor comes from the keys as they were when the search began, so that a note that has changed since cannot move it.
    const listed: Age[] = []
    for (const key of keys) {
      const note = this.summary(key.id, group)
      if (listed.length === request.limit) return ok({ notes, cursor: cursorAfter(listed) })
      listed.push(key)
      if (note !== null && allowsNotebook(request.notebooks, note.notebook)) notes.push(note)
    }
    return ok({ notes, cursor: null })
  }

  /** The note's text must be in memory. */
  detail(id: NoteId): Omit<NoteDetail, 'files'> | null {
    const summary = this.summary(id)
    if (summary === null) return null
    // While a merge waits or runs, the document is behind the applied state. The text must be that of the summary's revision.
    const document = this.#ports.documents.pending(id)
    const note = document === null ? loadedNote(this.#ports.state(), id) : document.note
    return {
      summary,
      body: note?.body ?? '',
      draft: document?.text ?? null,
      pending: summary.pending,
    }
  }

  async search(request: SearchRequest): Promise<SearchResult> {
    const { clock } = this.#ports
    const candidates = await this.searchIndex.candidates(request)
    if (!candidates.isCatchingUp) return search(candidates, request, clock)
    // Otherwise ranking would compute the titles of all candidates in one long turn.
    await this.warmCache()
    // While the index is incomplete, search without a time limit, so that no hit is missing. A regular expression never uses the index,
    // and keeps its limit.
    return search(candidates, request.regex ? request : { ...request, isPatient: true }, clock)
  }

  *#ids(): Iterable<NoteId> {
    yield* this.#ports.state().notes.keys()
    for (const { noteId } of this.#ports.documents.pendingCreations()) yield noteId
  }

  /** Newest first. */
  *#listKeysAfter(after: Age | null, matches: (key: ListKey) => boolean): Iterable<ListKey> {
    const keys = notesByAge(this)
    const first = after === null ? 0 : firstWhere(keys, (key) => byAge(after, key) < 0)
    for (let at = first; at < keys.length; at++) {
      const key = keys[at] as ListKey
      if (matches(key)) yield key
    }
  }

  #noteSummary(note: HeldNote, group: NotesGroup): NoteSummary {
    const { id, rev, index, title, tags, trashed, fields, createdAt, updatedAt } = note
    const head = headOfHeld(note)
    const durability = this.#durability(id, { index: touchedAt(note), pending: 0 }, group)
    const filing = { tags: this.#tags(id, tags), trashed, ...fieldsWithDefaults(fields) }
    const metadata = { id, rev, index, ...filing, createdAt, updatedAt, durability }
    return {
      ...metadata,
      ...head,
      titleDerived: title === null,
      ...dataKindIn(fields),
      ...(note.origin?.path ? { hasFileName: true } : {}),
      ...(isHeldEditedInTrash(note) && { editedInTrash: true }),
      pending: 0,
      reviews: reviewCount(note, null),
    }
  }

  /** The note's own tags, and those of the `tags` property in its front matter. */
  #tags(id: NoteId, own: readonly string[]): readonly string[] {
    if (this.dataKind(id) !== null) return own
    const pendingText = this.#ports.documents.pending(id)?.text
    if (pendingText !== undefined) return tagUnion(own, propertyTagsOf(pendingText).map(copyString))
    const note = this.#ports.state().notes.get(id)
    if (note === undefined) return own
    if (!isLoaded(note)) return tagUnion(own, note.body.propertyTags)
    if (!note.body.startsWith('---')) return own
    const tags = this.#propertyTags.get(note) ?? propertyTagsOf(note.body).map(copyString)
    this.#propertyTags.set(note, tags)
    return tagUnion(own, tags)
  }

  #pendingSummary(document: Document, group: NotesGroup): NoteSummary | null {
    const shown = shownNoteOf(document)
    if (shown === null || shown.purged) return null
    const { noteId: id, note, pending: queue, text } = document
    const head = headOf({ ...shown, body: text })
    const { title, tags, trashed, fields, createdAt, updatedAt } = shown
    const pending = pendingEditCount(queue)
    const index = note === null ? 0 : touchedAt(note)
    const { documents } = this.#ports
    const isUnsaved = documents.isUnsaved(id)
    const isYoung =
      note !== null && group.debounced !== undefined && !documents.isWaiting(id, group.debounced)
    const durability = this.#durability(id, { index, pending, isUnsaved }, group, isYoung)
    const carriedBy = this.#ports.withFilesOf(shown, carriersOf(queue, group.members))
    return {
      id,
      ...head,
      titleDerived: title === null,
      ...dataKindIn(fields),
      ...(shown.origin?.path ? { hasFileName: true } : {}),
      rev: note?.rev ?? 0,
      index: note?.index ?? 0,
      tags: this.#tags(id, tags),
      trashed,
      ...(isShownAsEditedInTrash(document, shown) && { editedInTrash: true }),
      ...fieldsWithDefaults(fields),
      createdAt: note?.createdAt ?? createdAt,
      updatedAt,
      pending,
      reviews: reviewCount(note, document),
      ...(hasCarriedConflicts(document) && { hasCarriedConflicts: true }),
      durability: carriedBy.length === 0 || isUnsaved ? durability : { ...durability, carriedBy },
    }
  }

  /** `isYoung`: the pending edits are about to be committed. */
  #durability(
    id: NoteId,
    last: Parameters<typeof durabilityOf>[1],
    group: NotesGroup,
    isYoung = false,
  ): Durability {
    const { debounced } = group
    const hasFiles = this.#ports.hasFiles(id)
    const note = {
      ...last,
      pending: isYoung ? 0 : last.pending,
      ...(hasFiles && { hasFiles }),
      ...(debounced && {
        requiredIndex: (member: DeviceId) =>
          debounced.requiredIndex(member, last.index, last.pending > 0),
      }),
    }
    return durabilityOf(this.#ports.replication, note, group)
  }
}

/** Conflicts between parcels count as one, and only while the note has no conflict record, which might describe the same conflict. */
function reviewCount(note: HeldNote | null, document: Document | null): number {
  const records = note === null ? 0 : unreviewedOf(note, document).length
  const displaced = Number(note !== null && unseenDisplaced(note, document) !== null)
  return records + displaced || Number(document !== null && hasCarriedConflicts(document))
}
