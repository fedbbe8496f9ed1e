/**
 * Over 300 lines: every kind of write goes the same way here, from what is asked to what is answered, and the refusals of all
 * of them stand in one place.
 */
import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { TagsEdit, WindowId } from '../../../src-shared/ipc/contract.ts'
import { type Document, draftOfDocument } from '../../../src-shared/notes/editing/document.ts'
import type { Creation } from '../../../src-shared/notes/editing/opening.ts'
import { type Wish, wish } from '../../../src-shared/notes/editing/wishes.ts'
import { settingsOf } from '../../../src-shared/notes/fields.ts'
import { reviewedAlready } from '../../../src-shared/notes/replicated/apply.ts'
import { DiskFailed } from '../../disk/disk.ts'
import type { NotePast } from '../../history/past.ts'
import type {
  ChangeText,
  EditNote,
  PutText,
  Refused,
  ResolveReview,
  Wait,
  Written,
} from '../api/device-api.ts'
import { reviewedElsewhere, withChoice } from '../past/reviews.ts'
import { type IsLive, withChangesAt, withTextAt } from './based-edit.ts'
import type { Documents } from './documents.ts'
import type { Fate, OpenNote, Waiter } from './open-note.ts'
import { type TakenFile, takenAt, withFileText } from './taken-file.ts'

export interface WritesPorts {
  readonly documents: Documents
  readonly clock: Clock
  /** Brings the note's text into memory; null: it is there. Rejects with `DiskFailed` when it can be read nowhere. */
  wake(id: NoteId): Promise<void> | null
  /** Why nothing may be written now; null: go on. */
  refusal(): Refused | null
  /** The window that wishes for these writes: it knows its own steps by that, and can undo them. */
  readonly by?: WindowId
}

type Result = Outcome<Written, Refused>

/**
 * Writes by name, as a script or a menu makes them: each becomes a command in the note's queue. Saved means durable in
 * this device's outbox; applied means committed and in the note as this device has it.
 */
export class Writes {
  readonly #ports: WritesPorts

  constructor(ports: WritesPorts) {
    this.#ports = ports
  }

  /** `id`: the one that it had in another group, where it is free here. */
  async create(note: Omit<Creation, 'at'>, wait: Wait, id: NoteId | null = null): Promise<Result> {
    const refused = this.#ports.refusal()
    if (refused !== null) return fail(refused)
    const created = this.#ports.documents.create(note, id)
    if (!created.ok) return fail(doesNotFit(created.error))
    return this.#submit(created.value, created.value.document, wait)
  }

  /** With an id that the asker chose for it: asked again, it is the same note. */
  async createOnce(note: Omit<Creation, 'at'>, wait: Wait, id: NoteId): Promise<Result> {
    return this.#ports.documents.isGiven(id) ? this.#again(id) : this.create(note, wait, id)
  }

  /** It was made before, and whoever made it did not hear the answer. */
  async #again(id: NoteId): Promise<Result> {
    const { documents } = this.#ports
    const rev = documents.get(id)?.note?.rev ?? 0
    return documents.kept(id).then(
      () => ok({ state: 'saved', id, rev }),
      () => fail(notSaved),
    )
  }

  putText(id: NoteId, ask: PutText, wait: Wait): Promise<Result> {
    const isLive = this.#isLive(id)
    return this.#edit(id, wait, (document, at) => {
      const after = withTextAt(document, { ...ask, isLive }, at)
      return after.ok ? withWishes(after.value, wishesOf(document, ask), at) : after
    })
  }

  changeText(id: NoteId, ask: ChangeText, wait: Wait): Promise<Result> {
    const isLive = this.#isLive(id)
    return this.#edit(id, wait, (document, at) => withChangesAt(document, { isLive, ...ask }, at))
  }

  /** What changed in the file that the note came from, merged with what was written here. */
  takeFile(id: NoteId, file: TakenFile, wait: Wait): Promise<Result> {
    return this.#edit(id, wait, (document, at) => {
      const after = withFileText(document, file, at)
      if (!after.ok) return after
      const { path, bom } = file
      const origin = { path, bom, taken: takenAt(document, after.value, file) }
      return withWishes(after.value, [{ kind: 'origin', origin }], at)
    })
  }

  /** Ends the review of a merge; `past` is the note's. */
  resolve(past: NotePast, ask: ResolveReview, wait: Wait): Promise<Result> {
    const { review: id, as, places } = ask
    return this.#edit(past.note.id, wait, (document, at) =>
      withChoice(past, document, { id, as, places }, at),
    )
  }

  edit(id: NoteId, ask: EditNote, wait: Wait): Promise<Result> {
    return this.#edit(id, wait, (document, at) => withWishes(document, wishesOf(document, ask), at))
  }

  /** Trash, restore, purge, or forget older versions everywhere. */
  wish(id: NoteId, wanted: Wish, wait: Wait): Promise<Result> {
    return this.#edit(id, wait, (document, at) => withWishes(document, [wanted], at))
  }

  #isLive(id: NoteId): IsLive {
    return (rev) => this.#ports.documents.isLive(id, rev)
  }

  async #edit(
    id: NoteId,
    wait: Wait,
    change: (document: Document, at: string) => Outcome<Document, Refused>,
  ): Promise<Result> {
    const refused = this.#ports.refusal()
    if (refused !== null) return fail(refused)
    const waking = woken(this.#ports, id)
    const unread = waking === null ? null : ((await waking) ?? this.#ports.refusal())
    if (unread !== null) return fail(unread)
    const open = this.#ports.documents.find(id)
    if (open === null) return fail(notFound)
    const changed = change(open.document, this.#ports.clock.wall())
    if (changed.ok) return this.#submit(open, this.#signed(open.document, changed.value), wait)
    this.#ports.documents.letGo(open)
    return changed
  }

  #signed(before: Document, after: Document): Document {
    const { by } = this.#ports
    const first = after.updates.length - (after.version - before.version)
    if (by === undefined || first === after.updates.length) return after
    const updates = after.updates.map((step, at) => (at < first ? step : { ...step, client: by }))
    return { ...after, updates }
  }

  async #submit(open: OpenNote, document: Document, wait: Wait): Promise<Result> {
    const { documents } = this.#ports
    const isSame = document.pending === open.document.pending && document.note !== null
    if (isSame) {
      documents.letGo(open)
      return ok(standing(document))
    }
    const waiting = this.#wait(open, document)
    try {
      await documents.edit(open, document)
    } catch {
      open.waiters.delete(waiting.waiter)
      return fail(notSaved) // whoever failed to save has told everybody what went wrong
    }
    const fate = await waiting.fate(wait.ms)
    open.waiters.delete(waiting.waiter)
    documents.letGo(open)
    return answerTo(document, fate)
  }

  #wait(
    open: OpenNote,
    document: Document,
  ): { readonly waiter: Waiter; fate(ms: number): Promise<Fate | null> } {
    let known: Fate | null = null
    let tell: (fate: Fate | null) => void = () => undefined
    const seq = document.pending.commands.at(-1)?.seq ?? 0
    const waiter: Waiter = {
      seq,
      settle: (fate) => {
        known = fate
        tell(fate)
      },
    }
    if (seq === 0)
      known = { kind: 'applied', rev: 0, index: 0 } // it never left, and is gone
    else open.waiters.add(waiter)
    const fate = (ms: number): Promise<Fate | null> => {
      if (known !== null || ms <= 0) return Promise.resolve(known)
      return new Promise((resolve) => {
        const stopClock = this.#ports.clock.after(ms, () => resolve(null))
        tell = (told) => {
          stopClock()
          resolve(told)
        }
      })
    }
    return { waiter, fate }
  }
}

/** Brings the text of a note into memory, or answers why that is not possible. Null at once: it is there. */
export function woken(
  { wake, refusal }: Pick<WritesPorts, 'wake' | 'refusal'>,
  id: NoteId,
): Promise<Refused | null> | null {
  const waking = wake(id)
  if (waking === null) return null
  return waking.then(
    () => null,
    (cause) => {
      if (!(cause instanceof DiskFailed)) throw cause
      return refusal() ?? unreadable
    },
  )
}

/** All or none: what cannot be wished for takes the others with it. */
function withWishes(
  document: Document,
  wishes: readonly Wish[],
  at: string,
): Outcome<Document, Refused> {
  let next = document
  for (const wanted of wishes) {
    const wished = wish(next, wanted, at)
    if (!wished.ok)
      return fail(draftOfDocument(next) === null ? notFound : doesNotFit(wished.error.reason))
    next = wished.value
  }
  return ok(next)
}

function wishesOf(document: Document, ask: EditNote): readonly Wish[] {
  const wishes: Wish[] = []
  if (ask.title !== undefined) wishes.push({ kind: 'title', title: ask.title })
  for (const setting of settingsOf(ask)) wishes.push({ kind: 'set', ...setting })
  if (ask.tags !== undefined) {
    const edit = 'add' in ask.tags ? ask.tags : retagged(document, ask.tags)
    wishes.push({ kind: 'tags', ...edit })
  }
  // Last: each of the others makes it edited now.
  const { createdAt, updatedAt } = ask
  if ((createdAt ?? updatedAt) !== undefined) {
    const dates = {
      ...(createdAt === undefined ? {} : { createdAt }),
      ...(updatedAt === undefined ? {} : { updatedAt }),
    }
    wishes.push({ kind: 'dates', ...dates })
  }
  return wishes
}

function retagged(document: Document, after: readonly string[]): TagsEdit {
  const before = draftOfDocument(document)?.tags ?? []
  return {
    add: after.filter((tag) => !before.includes(tag)),
    remove: before.filter((tag) => !after.includes(tag)),
  }
}

/** A write that changes nothing: the note as it is. */
function standing(document: Document): Written {
  const { noteId, note } = document
  return { state: 'applied', id: noteId, rev: note?.rev ?? 0, index: note?.index ?? 0 }
}

function answerTo(document: Document, fate: Fate | null): Result {
  const { noteId: id, note } = document
  if (fate === null) return ok({ state: 'saved', id, rev: note?.rev ?? 0 })
  switch (fate.kind) {
    case 'applied':
      return ok({ state: 'applied', id, rev: fate.rev, index: fate.index })
    case 'gone':
      return fail({
        kind: 'not-found',
        message:
          'This note was deleted for ever on another device meanwhile. Words that were on their way are kept in a note of their own.',
      })
    case 'refused':
      if (fate.reason === reviewedAlready) return fail(reviewedElsewhere)
      return fail(doesNotFit(fate.reason))
    case 'removed':
      return fail({ kind: 'removed', message: 'This device was removed from its group.' })
  }
}

const notFound: Refused = { kind: 'not-found', message: 'There is no such note.' }
const notSaved: Refused = {
  kind: 'stopped',
  message:
    'It could not be saved, because the disk takes nothing now. It is kept in memory, and saved when the disk has space again.',
}

const unreadable: Refused = {
  kind: 'stopped',
  message: 'The text of this note cannot be read from the disk. Nothing was changed.',
}

function doesNotFit(reason: string): Refused {
  return { kind: 'does-not-fit', message: `It cannot be taken: ${reason}.` }
}
