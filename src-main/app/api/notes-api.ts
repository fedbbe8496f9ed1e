import type { Clock } from '../../../src-shared/basics/clock.ts'
import {
  type DataKind,
  type DataNotesOption,
  dataKindField,
  isIncluded,
} from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fitsInBytes } from '../../../src-shared/basics/utf8.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import {
  bulkConfirmMin,
  type FirstRow,
  type NewNote,
  type NoteEdit,
  type NoteSummary,
  type SearchResult,
} from '../../../src-shared/ipc/contract.ts'
import { toStoredFields } from '../../../src-shared/notes/fields.ts'
import { inOrder } from '../../../src-shared/notes/replicated/field-map.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { ListNotes, NoteDetail, NotePage } from '../../core/notes/reading/note-list.ts'
import { tooLarge } from '../../core/notes/writes/based-edit.ts'
import { withPropertyTags } from '../../core/notes/writes/tag-edits.ts'
import type { TextMerge } from '../../core/notes/writes/text-edits.ts'
import type {
  ChangeText,
  EditNote,
  PutText,
  Written,
} from '../../core/notes/writes/write-requests.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { type ApiError, failWith, noSuchNote, type Result } from '../../core/requests/errors.ts'
import type { NotebookLimit } from '../../core/requests/notebook-limit.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { SearchRequest } from '../../core/search/search.ts'
import { type SuggestionRequest, suggest } from '../../core/search/suggestion.ts'
import type { FileApi } from '../../features/files/file-api.ts'
import { namesTag, withInlineTags } from '../../features/links/inline-tags.ts'
import { movesAmong, withLinksRepaired } from '../../features/links/renaming/notebook-changes.ts'
import { sortedTags } from '../../logic/replicated/apply.ts'
import { loadText, type NotesMember } from './notes-member.ts'

/** How long a linearizable read waits for a majority, in ticks of 100 ms. */
const readTicks = 30

export interface NotesPorts {
  readonly clock: Clock
  member(): Promise<NotesMember>
  readonly files: FileApi
  isStarting(): boolean
}

type Writing = Result<Written>
type Mark = 'trash' | 'restore' | 'purge'

interface Selection {
  readonly ids: readonly NoteId[]
  readonly confirmed?: boolean | undefined
}

/** The API for reading and writing current notes. */
export class NotesApi {
  readonly #ports: NotesPorts

  constructor(ports: NotesPorts) {
    this.#ports = ports
  }

  /** The same API on another view of the membership. */
  on(member: NotesPorts['member']): NotesApi {
    return new NotesApi({ ...this.#ports, member })
  }

  /** The top of the list, pinned notes first. */
  async first(option: DataNotesOption | null = null): Promise<readonly FirstRow[]> {
    return (await this.#ports.member()).view.first(option)
  }

  /** A note's text with all saved edits, if requested while the device starts. Null afterwards, and for a trashed or missing note. */
  async firstText(id: NoteId): Promise<string | null> {
    if (!this.#ports.isStarting()) return null
    const member = await this.#ports.member()
    if ((await loadText(member, id)) !== null) return null
    const detail = member.view.detail(id)
    return detail === null || detail.summary.trashed ? null : (detail.draft ?? detail.body)
  }

  /** Every note there is, in the trash or not, newest first. */
  async all(option: DataNotesOption | null = null): Promise<readonly NoteSummary[]> {
    const { view } = await this.#ports.member()
    await view.warmCache()
    return view.all().filter(({ dataKind }) => isIncluded(dataKind, option))
  }

  /** The ids of `all`, in its order. */
  async ids(option: DataNotesOption | null = null): Promise<readonly NoteId[]> {
    const { view } = await this.#ports.member()
    return view.filterByKind(view.idsByAge(), option)
  }

  /** As in `all`, for those of these notes that exist. */
  async summaries(ids: readonly NoteId[]): Promise<readonly NoteSummary[]> {
    const { view } = await this.#ports.member()
    await view.warmCache(ids)
    return view.displaySummaries(ids)
  }

  async list(request: ListNotes): Result<NotePage> {
    const { view, links } = await this.#ports.member()
    if (request.tag !== null || namesTag(request.query ?? '')) await links.index.read()
    const page = await view.page(request)
    if (!page.ok) return page
    return ok({ ...page.value, notes: await withInlineTags(links, page.value.notes) })
  }

  async search(request: SearchRequest): Promise<SearchResult> {
    const { view, links } = await this.#ports.member()
    if (request.within?.kind === 'tag' || namesTag(request.query)) await links.index.read()
    return view.search(request)
  }

  /** For a search without results: a near query that has some, or null. */
  async suggest(request: SuggestionRequest): Promise<string | null> {
    const { view } = await this.#ports.member()
    return suggest(await view.searchIndex.candidates(request), request, this.#ports.clock)
  }

  /** `linearizable` confirms the read with a majority, so that it includes every write committed before. */
  async read(id: NoteId, request: { readonly linearizable: boolean }): Result<NoteDetail> {
    const member = await this.#ports.member()
    if (request.linearizable) {
      const read = await member.replica.read(readTicks)
      if (!read.ok) return fail(noMajority)
      const isCaughtUp = await new Promise<boolean>((resolve) =>
        member.documents.log.whenCaughtUp(id, resolve),
      )
      if (!isCaughtUp) return fail(noMajority)
    }
    const unread = await loadText(member, id)
    if (unread !== null) return fail(unread)
    const detail = member.view.detail(id)
    if (detail === null) return fail(noSuchNote)
    const [summary = detail.summary] = await withInlineTags(member.links, [detail.summary])
    return ok({
      ...detail,
      summary,
      files: await this.#ports.files.of(id, detail.draft ?? detail.body),
    })
  }

  async create(
    { dataKind, ...note }: NewNote & { readonly dataKind?: DataKind | undefined },
    wait: Wait,
  ): Writing {
    const { id, title = null, tags = [], createdAt, updatedAt } = note
    const body = dataKind ? (note.body ?? '') : withPropertyTags(note.body ?? '', tags)
    if (!fitsInBytes(body, bodyBytesMax)) return fail(tooLarge)
    const writes = await this.#writes()
    // The default for `createdAt` must not be later than `updatedAt`.
    const isOlder = updatedAt !== undefined && updatedAt < this.#ports.clock.wall()
    const begun = createdAt ?? (isOlder ? updatedAt : undefined)
    const metadata = {
      title,
      body,
      tags: sortedTags(tags),
      fields: inOrder({ ...toStoredFields(note), ...(dataKind && { [dataKindField]: dataKind }) }),
      origin: null,
      ...(begun === undefined ? {} : { createdAt: begun }),
      ...(updatedAt === undefined ? {} : { updatedAt }),
    }
    return id === undefined ? writes.create(metadata, wait) : writes.createOnce(metadata, wait, id)
  }

  /** Replaces the text: the difference to the text at `baseRev`, or to what the screen shows when it is null. */
  async putText(id: NoteId, request: PutText, wait: Wait): Writing {
    return this.#writeKeepingLinks(id, request, wait, (writes, ms) =>
      writes.putText(id, request, ms),
    )
  }

  async appendText(id: NoteId, text: string, wait: Wait): Writing {
    if (!fitsInBytes(text, bodyBytesMax)) return fail(tooLarge)
    return (await this.#writes()).appendText(id, text, wait)
  }

  async edit(id: NoteId, request: EditNote, wait: Wait, notebooks?: NotebookLimit): Writing {
    return this.#writeKeepingLinks(
      id,
      request,
      wait,
      (writes, ms) => writes.edit(id, request, ms),
      notebooks,
    )
  }

  /** Tries every edit, and returns the first error. Resolves when all are saved here. */
  async editAll(edits: readonly NoteEdit[]): Result<null> {
    const member = await this.#ports.member()
    const writes = member.writes()
    let error: ApiError | undefined
    const write = async () => {
      const results = await Promise.all(
        edits.map(({ id, ...edit }) => writes.edit(id, edit, { ms: 0 })),
      )
      error = results.find((result) => !result.ok)?.error
      // The notes that did move need their links repaired.
      return results.find((result) => result.ok) ?? results[0] ?? ok(null)
    }
    const written = await withLinksRepaired(member.links, movesAmong(member.links, edits), write)
    return error === undefined ? written : fail(error)
  }

  async changeText(id: NoteId, request: ChangeText, wait: Wait): Writing {
    return (await this.#writes()).changeText(id, request, wait)
  }

  async mergeText(id: NoteId, merge: TextMerge, wait: Wait): Writing {
    return (await this.#writes()).mergeText(id, merge, wait)
  }

  async mark(kind: Mark, id: NoteId, wait: Wait): Writing {
    return (await this.#writes()).editMetadata(id, { kind }, wait)
  }

  /** Tries every note, and returns the first error. Deleting many needs `confirmed`: the window has asked the user. */
  async markAll(kind: Mark, { ids, confirmed }: Selection): Result<unknown> {
    if (kind !== 'restore' && ids.length > bulkConfirmMin && confirmed !== true) {
      return failWith(
        'not-now',
        message(
          'note.confirm-many',
          'Confirm that you want to delete {notes, plural, one {# note} other {# notes}}.',
          { notes: ids.length },
        ),
      )
    }
    const results = await Promise.all(ids.map((id) => this.mark(kind, id, { ms: 0 })))
    return results.find((result) => !result.ok) ?? ok(null)
  }

  /** A write that moves the note to another notebook repairs the links that this breaks. */
  async #writeKeepingLinks(
    id: NoteId,
    { notebook }: Pick<EditNote, 'notebook'>,
    wait: Wait,
    write: (writes: Writes, wait: Wait) => Writing,
    notebooks?: NotebookLimit,
  ): Writing {
    const member = await this.#ports.member()
    const writes = member.writes()
    const moves = movesAmong(member.links, [{ id, notebook }])
    if (moves.length === 0) return write(writes, wait)
    const moved = await withLinksRepaired(
      member.links,
      moves,
      () => write(writes, { ms: 0 }),
      notebooks,
    )
    return moved.ok ? writes.change(id, ok, wait) : moved
  }

  async #writes(): Promise<Writes> {
    return (await this.#ports.member()).writes()
  }
}

const noMajority: ApiError = {
  kind: 'unavailable',
  message: 'Not enough devices are online to confirm that this is the latest version.',
}
