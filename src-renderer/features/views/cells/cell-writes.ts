/** Sends the edits of cells to the device, also after a lost connection, and knows which of them the views do not show yet. */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell } from '../../../../src-shared/ipc/views.ts'
import type { PropertyChange } from '../../../../src-shared/properties/property-change.ts'
import type { Connection } from '../../../bridge/bridge.ts'
import type { FieldDrafts, SaveResult } from '../../../session/drafts/field-draft.ts'
import { type Notices, undoAction } from '../../../ui/announce.ts'
import { createStore, type Readable, until } from '../../../ui/store.ts'
import { type CellChange, type CellDraft, storedForm } from './cell-draft.ts'
import { cellText } from './cell-text.ts'

export interface Write extends CellChange {
  readonly id: NoteId
  readonly property: string
  /** What the notice says once it is saved. */
  readonly done: string
  /** What was typed, which is kept if the write fails. Null: nothing was, as for a checkbox. */
  readonly draft: CellDraft | null
  /** The value that the user saw and means to replace. The notice tells if it was another. */
  readonly seen?: readonly string[]
  /** It follows from the write before it, as an end does from a start, so the notice does not count it. */
  readonly isImplied?: boolean
  /** It only arranges the note, which keeps the time of its last edit. */
  readonly keepsDate?: boolean
}

export interface Unsaved {
  readonly shown: Cell
  readonly draft: CellDraft | null
  /** Null while the write is under way. */
  readonly error: string | null
}

/** By `cellKey`. */
export type UnsavedCells = ReadonlyMap<string, Unsaved>

export function cellKey(id: string, property: string): string {
  return `${id} ${property}`
}

/** What was typed into a cell. */
type Typed = Pick<Write, 'id' | 'property' | 'draft' | 'seen'>

export interface CellWrites extends Readable<UnsavedCells> {
  /** The writes are one step for Undo. Resolves when the rows show the changes, or they have failed. */
  write(...writes: readonly Write[]): Promise<void>
  /** Keeps a text in its cell that was refused before it was sent. */
  keep(typed: Typed, refused: Unsaved & { readonly error: string }): void
  /** Forgets what was typed into the cell. Returns whether that had been refused. */
  discard(key: string): boolean
  /** Makes the edit again that was undone last. */
  redo(): Promise<void>
  /** Refreshes a view after each write, until the returned function is called. */
  addView(refresh: () => Promise<void>): () => void
  /** Whether a write is under way, or waits for the connection. */
  isUnsaved(): boolean
  /** Resolves when the device has answered all writes so far. */
  flush(): Promise<void>
}

/** The change that undoes the one that was sent, or why that failed. The value is null if nothing has changed. */
type Response = Outcome<PropertyChange | null, string>

export interface CellWritesPorts {
  readonly notices: Pick<Notices, 'notify'>
  readonly connection: Readable<Pick<Connection, 'kind'>>
  /** They hold each typed text by `cellKey`, until it is saved or discarded. */
  readonly drafts: FieldDrafts
  /** Null: the connection was lost. */
  send(
    id: NoteId,
    name: string,
    change: PropertyChange,
    keepsDate?: boolean,
  ): Promise<Response | null>
}

interface Saved {
  readonly edit: Write
  /** Undoes it. */
  readonly back: PropertyChange
}

const retryMs = 50
/** More of a text is not quoted in a notice, in UTF-16 units. */
const quotedLengthMax = 80

export function shortenQuote(text: string): string {
  return text.length > quotedLengthMax ? `${text.slice(0, quotedLengthMax)}…` : text
}

function textsIn(change: PropertyChange): readonly string[] {
  return change.kind === 'set' ? [change.value ?? []].flat().map(String) : []
}

/** A cell spells numbers and times in its own way. */
function isSameValue(one: readonly string[], other: readonly string[]): boolean {
  const meaning = (text: string): string | number => {
    if (/^[-+.\d][\d.e+-]*$/i.test(text) && Number.isFinite(Number(text))) return Number(text)
    const time = /^\d{4}-\d\d-\d\d[T ]\d/.test(text) ? Date.parse(text) : Number.NaN
    return Number.isNaN(time) ? text : Math.floor(time / 1000)
  }
  const [a, b] = [one, other].map((texts) =>
    JSON.stringify(
      texts
        .map((text) => text.replace(/\r\n?/g, '\n').trim())
        .filter(Boolean)
        .map(meaning),
    ),
  )
  return a === b
}

/** Null unless the edit has replaced a value that the user had not seen. */
function replacedText({ edit: { change, seen, property }, back }: Saved): string | null {
  const found = textsIn(back)
  const isNews = seen !== undefined && change.kind === 'set' && !isSameValue(found, seen)
  if (!isNews || found.length === 0 || isSameValue(found, textsIn(change))) return null
  return t('“{property}” was changed to “{text}” meanwhile. Your edit has replaced that.', {
    property,
    text: shortenQuote(found.join(', ')),
  })
}

function failedText({ draft, shown, property }: Write, reason: string): string {
  const text = draft === null ? '' : shortenQuote(cellText(shown))
  return text === ''
    ? t('Couldn’t change “{property}”. {reason}', { property, reason })
    : t('Couldn’t save “{text}”. {reason}', { text, reason })
}

export function createCellWrites(ports: CellWritesPorts): CellWrites {
  const { notices, connection, drafts, send } = ports
  const store = createStore<UnsavedCells>(new Map())
  const put = (key: string, unsaved: Unsaved | null): void => {
    const next = new Map(store.get())
    if (unsaved === null) next.delete(key)
    else next.set(key, unsaved)
    store.set(next)
  }
  const commit = ({ id, property, draft, seen }: Typed, result: SaveResult): SaveResult => {
    if (draft === null) return result
    const key = cellKey(id, property)
    const { field, text } = storedForm(property, draft, seen)
    // A pasted text has no draft yet.
    if (drafts.get().get(key)?.text !== text) drafts.type(key, { note: id, field }, text)
    return drafts.commit(key, () => result)
  }
  // A refused text leaves its cell with its draft, which may be saved or discarded elsewhere.
  drafts.subscribe(() => {
    for (const [key, { error }] of store.get()) if (error && !drafts.get().has(key)) put(key, null)
  })
  const views = new Set<() => Promise<void>>()
  const refresh = () => Promise.all([...views].map((each) => each()))

  const waitForConnection = (): Promise<void> =>
    until(connection, () => connection.get().kind === 'open')
  /** A change may be sent twice, because the second time changes nothing. */
  const deliver = async (...request: Parameters<typeof send>): Promise<Response> => {
    for (;;) {
      await waitForConnection()
      const response = await send(...request)
      if (response !== null) return response
      // A socket's calls may fail before the connection says that it is lost.
      await new Promise((resolve) => setTimeout(resolve, retryMs))
    }
  }
  const unanswered = createStore(0)
  /** Writes go in turn, because each builds on the one before. */
  const lock = new Lock()
  const inTurn: typeof deliver = (...request) => {
    unanswered.set(unanswered.get() + 1)
    const sent = lock.run(() => deliver(...request))
    void sent.then(() => unanswered.set(unanswered.get() - 1))
    return sent
  }

  /** Returns why the edit was not taken back, or null. */
  const takeBack = async ({ edit, back }: Saved): Promise<string | null> => {
    const { id, property, change, keepsDate } = edit
    const sent = await inTurn(id, property, back, keepsDate)
    if (!sent.ok) return sent.error
    // Only the response tells what the value was. One that somebody has set since then is put back.
    if (sent.value === null || change.kind !== 'set') return null
    if (isSameValue(textsIn(sent.value), textsIn(change))) return null
    const restored = await inTurn(id, property, sent.value, keepsDate)
    return restored.ok
      ? t('“{property}” has changed since, so it was kept.', { property })
      : restored.error
  }
  let undone: readonly (readonly Write[])[] = []
  const undo = async (saved: readonly Saved[]): Promise<string | null> => {
    const again = saved.map(({ edit, back }) => ({ ...edit, seen: textsIn(back) }))
    undone = [...undone, again]
    // In reverse, because the first property of a note has brought its front matter.
    const errors = (await Promise.all(saved.toReversed().map(takeBack))).reverse()
    const rest = again.filter((_, at) => errors[at] === null)
    undone = undone.map((each) => (each === again ? rest : each)).filter(({ length }) => length > 0)
    void refresh()
    return errors.find((error) => error !== null) ?? null
  }
  const announce = (saved: readonly Saved[]): void => {
    const [first] = saved
    if (first === undefined) return
    const count = saved.filter(({ edit }) => !edit.isImplied).length
    const done =
      count <= 1
        ? first.edit.done
        : t('Changed {count, plural, one {# cell} other {# cells}}.', { count })
    notices.notify(
      saved.map(replacedText).find(Boolean) ?? done,
      undoAction(() => undo(saved), done),
      saved.filter(replacedText).map(({ edit }) => edit.id),
    )
  }
  const write = async (edits: readonly Write[]): Promise<void> => {
    const answers = await Promise.all(
      edits.map(async (edit) => {
        const { id, property, change, shown, draft } = edit
        const key = cellKey(id, property)
        const mine: Unsaved = { shown, draft, error: null }
        const settle = (next: Unsaved | null) => store.get().get(key) === mine && put(key, next)
        put(key, mine)
        const sending = inTurn(id, property, change, edit.keepsDate)
        await commit(
          edit,
          sending.then((sent) => (sent.ok ? null : sent.error)),
        )
        const sent = await sending
        if (!sent.ok) settle(draft === null ? null : { shown, draft, error: sent.error })
        return { edit, sent, settle }
      }),
    )
    const saved = answers.flatMap(({ edit, sent }) =>
      sent.ok && sent.value !== null ? { edit, back: sent.value } : [],
    )
    const failed = answers.flatMap(({ edit, sent }) => (sent.ok ? [] : { edit, why: sent.error }))
    announce(saved)
    if (edits.length > 0 && saved.length + failed.length === 0)
      notices.notify(t('There was nothing to change.'))
    if (failed[0] !== undefined) {
      const run = () => void write(failed.map(({ edit }) => edit))
      const { edit, why } = failed[0]
      notices.notify(failedText(edit, why), { label: t('Try again'), run }, [edit.id])
    }
    if (failed.length < edits.length) await refresh()
    for (const { settle } of answers) settle(null)
  }
  return {
    get: store.get,
    subscribe: (listener) => {
      const stops = [store.subscribe(listener), unanswered.subscribe(listener)]
      return () => {
        for (const stop of stops) stop()
      }
    },
    write: (...edits) => {
      if (edits.length > 0) undone = []
      return write(edits)
    },
    keep: (typed, refused) => {
      void commit(typed, refused.error)
      put(cellKey(typed.id, typed.property), refused)
    },
    redo: async () => {
      const edit = undone.at(-1)
      undone = undone.slice(0, -1)
      if (edit === undefined) notices.notify(t('Nothing to redo.'))
      else await write(edit)
    },
    discard: (key) => {
      const hasFailed = Boolean(store.get().get(key)?.error)
      drafts.discard(key)
      return hasFailed
    },
    addView: (view) => {
      views.add(view)
      return () => void views.delete(view)
    },
    isUnsaved: () => unanswered.get() > 0,
    flush: () => lock.settled(),
  }
}
