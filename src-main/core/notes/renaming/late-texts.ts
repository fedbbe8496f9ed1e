import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { type DataKind, dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { asMarkdown, sourceEdits } from '../../../../src-shared/canvas/projection.ts'
import { isInlineTag, retaggingEdits } from '../../../../src-shared/links/inline-tags.ts'
import { applyEdits, type Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import type { NameChange, Rename } from '../../../../src-shared/notes/replicated/renaming.ts'
import { isUnderTag } from '../../../../src-shared/notes/scope.ts'
import { type Document, dataKindOfDocument, shownNoteOf } from '../../../logic/edits/document.ts'
import { hasTextEdits } from '../../../logic/edits/queue.ts'
import type { QueriedNames } from '../../../logic/evaluator/renamed-queries.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { Documents } from '../documents/documents.ts'
import type { Edit } from '../writes/planned-edit.ts'
import { isStepMade, withRewrites } from '../writes/rewrites.ts'
import type { Writes } from '../writes/writes.ts'
import type { RenameEntry } from './rename-job.ts'
import { loadViewRewriter, mayHaveViews, renameOnce } from './renamed-views.ts'
import { crossingsOf, shortcutsOf } from './sequels.ts'

export interface LateTextsPorts {
  readonly selfId: DeviceId
  readonly clock: Clock
  readonly documents: Pick<Documents, 'withPending' | 'pending' | 'log'>
  readonly writes: Pick<Writes, 'change'>
  state(): NotesState
  /** The tags and paths that a query may find beside those which have got the new name. */
  otherNames(change: NameChange): Promise<QueriedNames>
}

/** `checked`: the log index up to which the device had the notes. */
type OwnRename = Pick<RenameEntry, 'id' | 'checked' | keyof NameChange>

/** After a meeting, the views are checked again once no rename has been applied for this long. */
const settleMs = 1_500

/**
 * Rewrites the texts that a rename has missed. The device that renames a tag rewrites the `#tags` in the texts that it has. When the
 * rename is applied, that device also rewrites what others have committed meanwhile, and every other device rewrites its own pending
 * edits. View specs and queries are rewritten in the same way, for notebooks too.
 */
export class LateTexts {
  readonly #ports: LateTextsPorts
  /** The renames of this device that are not applied yet. */
  readonly #own = new Map<string, OwnRename>()
  /** The log index of the newest rename that was looked at. */
  #last = 0
  /** Views follow the renames in their order. */
  readonly #lock = new Lock()
  /** The renames since the last time that all was settled, and the notes that they may have missed. */
  #unsettled = { renames: [] as Rename[], notes: new Set<NoteId>(), until: 0 }

  constructor(ports: LateTextsPorts) {
    this.#ports = ports
  }

  recordRename(rename: OwnRename): void {
    this.#own.set(rename.id, rename)
  }

  /** Call when the pending edits are resumed. `seen`: the log index at the outbox's last write. Its texts may reuse the names of older renames. */
  resume(seen: number): void {
    this.#last = seen
    this.#unsettled.renames = []
    this.check()
  }

  /** Call when a rename is applied or a snapshot has replaced the state, before the documents catch up. */
  check(): void {
    for (const rename of this.#ports.state().renames) {
      if (rename.index <= this.#last) continue
      this.#last = rename.index
      const ids = this.#missedNotes(rename)
      const withViews = this.#missedViews(rename)
      this.#own.delete(rename.id)
      const isReused = this.#reusesNameOf(rename)
      if (withViews.size > 0)
        void this.#lock.run(() => this.#followInViews(rename, withViews, isReused))
      this.#unsettled.renames.push(rename)
      for (const id of withViews.keys()) this.#unsettled.notes.add(id)
      this.#unsettled.until = this.#ports.clock.now() + settleMs
      // If the write is refused, the note keeps the old name beside the new one, which loses nothing.
      queueMicrotask(() => {
        for (const id of ids) this.#write(id, retagEdit(rename), isReused)
      })
    }
  }

  /**
   * Call while no rename waits. A merge keeps one of two rewrites of a name, which may lack the other rename.
   * So when the notes are merged, each name that a rename has left unused follows once more.
   */
  async settle(
    namesInUse: (what: NameChange['what']) => Promise<readonly string[]>,
  ): Promise<void> {
    const { clock, documents } = this.#ports
    const { renames, notes, until } = this.#unsettled
    if (renames.length === 0 || clock.now() < until) return
    for (const id of notes) if (documents.pending(id) !== null) return
    this.#unsettled = { renames: [], notes: new Set(), until: 0 }
    const unknown = new Map(Array.from(notes, (id) => [id, '']))
    for (const change of notes.size === 0 ? [] : shortcutsOf(renames)) {
      const names = await namesInUse(change.what)
      const isUsed = (name: string) => names.some((each) => isUnderTag(each, name))
      if (!isUsed(change.from)) await this.#lock.run(() => this.#followInViews(change, unknown))
    }
    for (const rename of crossingsOf(renames)) {
      await this.#lock.run(() => this.#followInViews(rename, unknown))
      if (rename.what === 'tag') for (const id of notes) this.#write(id, retagEdit(rename))
    }
  }

  /**
   * For a text from before these renames. In its views, each name that they have left unused follows. A name that is in use again
   * stays, since the rename may have been undone. Link keeping sees to the names of notes.
   */
  async withRenamedViews(
    kind: DataKind | null,
    text: string,
    renames: readonly NameChange[],
    namesInUse: (what: NameChange['what']) => Promise<readonly string[]>,
  ): Promise<string> {
    let followed = text
    for (const change of mayHaveViews(kind, text) ? shortcutsOf(renames) : []) {
      const names = await namesInUse(change.what)
      // The text brings its own `#tags` back, and its queries may be for those.
      const isInText = change.what === 'tag' && editsFor(asMarkdown(kind, text), change).length > 0
      if (isInText || names.some((each) => isUnderTag(each, change.from))) continue
      const rewrite = await loadViewRewriter(change, this.#ports.otherNames, (path) => path)
      followed = applyEdits(followed, rewrite(kind, followed).edits)
    }
    return followed
  }

  /** Tells the notes in which a later rename of this device has written the old name again. There it means something else now. */
  #reusesNameOf({ what, from }: NameChange): (document: Document) => boolean {
    const steps = [...this.#own.values()]
      .filter(
        (each) => each.what === what && (isUnderTag(each.to, from) || isUnderTag(from, each.to)),
      )
      .flatMap(({ id }) => [`${id} tag`, `${id} bases`])
    return (document) => steps.some((step) => isStepMade(document, step))
  }

  #missedNotes(rename: Rename): readonly NoteId[] {
    if (rename.what !== 'tag') return []
    return rename.client === this.#ports.selfId
      ? this.#notesChangedByOthers(rename)
      : this.#pendingNotesWithOldTag(rename)
  }

  #notesChangedByOthers({ id, client }: Rename): readonly NoteId[] {
    const madeAt = this.#own.get(id)?.checked
    if (madeAt === undefined) return []
    return [...this.#ports.state().notes.values()]
      .filter(({ seqs }) =>
        Object.entries(seqs).some(([author, { index }]) => author !== client && index > madeAt),
      )
      .map((note) => note.id)
  }

  /**
   * The notes whose pending edits have introduced the old tag. If the committed text has the tag too, the renaming device rewrites
   * it, and the merge carries that over to the pending edits.
   */
  #pendingNotesWithOldTag(rename: Rename): readonly NoteId[] {
    const isMissed = (document: Document): boolean => {
      const kind = dataKindOfDocument(document)
      const countIn = (text: string): number => editsFor(asMarkdown(kind, text), rename).length
      const count = countIn(document.text)
      if (count === 0) return false
      const before = countIn(document.pending.baseText)
      // The cards of a canvas merge one by one, so nothing carries a rewrite over to a new card.
      return kind === null ? before === 0 : count > before
    }
    return [...this.#ports.documents.withPending()].filter(isMissed).map(({ noteId }) => noteId)
  }

  /** The notes to check for views, each with the text that the renaming device may have rewritten already. */
  #missedViews(rename: Rename): ReadonlyMap<NoteId, string> {
    const { selfId, documents } = this.#ports
    if (rename.client === selfId)
      return new Map(this.#notesChangedByOthers(rename).map((id) => [id, '']))
    const held = [...documents.withPending()].filter(({ pending }) => hasTextEdits(pending))
    return new Map(held.map(({ noteId, pending }) => [noteId, pending.baseText]))
  }

  async #followInViews(
    rename: NameChange,
    notes: ReadonlyMap<NoteId, string>,
    isLeft?: (document: Document) => boolean,
  ): Promise<void> {
    const inLink = (path: string): string =>
      rename.what === 'notebook' && isUnderTag(folderOf(path), rename.from)
        ? renameOnce(path, rename)
        : path
    const rewrite = await loadViewRewriter(rename, this.#ports.otherNames, inLink)
    for (const [id, known] of notes) {
      const edit: Edit = (document, at) => {
        const kind = dataKindOfDocument(document)
        const { edits, count } = rewrite(kind, document.text)
        return count > rewrite(kind, known).count ? withRewrites(document, edits, at) : ok(document)
      }
      this.#write(id, edit, isLeft)
    }
  }

  /** The edit must see what the other devices wrote before the rename. */
  #write(id: NoteId, edit: Edit, isLeft?: (document: Document) => boolean): void {
    const { documents, writes } = this.#ports
    const unlessLeft: Edit = (document, at) =>
      isLeft?.(document) ? ok(document) : edit(document, at)
    documents.log.whenCaughtUp(id, (isCaughtUp) => {
      if (isCaughtUp) void writes.change(id, unlessLeft, { ms: 0 })
    })
  }
}

function retagEdit(rename: Rename): Edit {
  return (document, at) => {
    const shown = shownNoteOf(document)
    if (shown === null || shown.purged) return ok(document)
    const kind = dataKindOf(shown.fields)
    const inMarkdown = editsFor(asMarkdown(kind, document.text), rename)
    const edits = sourceEdits(kind, document.text, inMarkdown)
    // The rename's own pass over the texts may not have reached this note yet. `step` is recorded in a field of the note, so that
    // the pass does not rename the result again. If it is recorded already, passing it would skip these edits.
    const step = `${rename.id} tag`
    const renameTag = (tag: string) => renameOnce(tag, rename)
    return withRewrites(
      document,
      edits,
      at,
      renameTag,
      isStepMade(document, step) ? undefined : step,
    )
  }
}

function editsFor(text: string, rename: NameChange): readonly TextEdit[] {
  return retaggingEdits(text, (tag) => renameOnce(tag, rename), isInlineTag(rename.to))
}
