/** Sends the edits of cells to the device, and knows which of them the view's rows do not show yet. */

import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { Outcome } from '../../../../src-shared/base/outcome.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell } from '../../../../src-shared/ipc/views.ts'
import type { PropertyChange } from '../../../../src-shared/properties/property-change.ts'
import { type Notices, undoAction } from '../../../ui/announce.ts'
import { createStore, type Readable } from '../../../ui/store.ts'
import type { CellChange, Draft } from './cell-draft.ts'
import { cellText } from './cell-text.ts'

export interface Write extends CellChange {
  readonly id: NoteId
  readonly property: string
  /** What the notice says once it is saved. */
  readonly done: string
  /** What was typed, which is kept if the write fails. Null: nothing was, as for a checkbox. */
  readonly draft: Draft | null
}

export interface Unsaved {
  readonly shown: Cell
  readonly draft: Draft | null
  /** Null while the write is under way. */
  readonly error: string | null
}

/** By `cellKey`. */
export type UnsavedCells = ReadonlyMap<string, Unsaved>

export function cellKey(id: string, property: string): string {
  return `${id} ${property}`
}

export interface CellWrites extends Readable<UnsavedCells> {
  /** Resolves when the rows show the change, or it has failed. */
  write(write: Write): Promise<void>
  /** Forgets the text of a write that has failed. Returns whether there was one. */
  discard(key: string): boolean
}

export interface CellWritesPorts {
  readonly notices: Pick<Notices, 'notify'>
  /** Responds with the change that undoes this one. */
  send(id: NoteId, name: string, change: PropertyChange): Promise<Outcome<PropertyChange, string>>
  refresh(): Promise<void>
}

/** More of a typed text is not quoted in a notice, in UTF-16 units. */
const quotedLengthMax = 80

function textsIn(change: PropertyChange): string {
  const texts = change.kind === 'set' ? [change.value ?? []].flat().map(String) : []
  return JSON.stringify(texts)
}

export function createCellWrites({ notices, send, refresh }: CellWritesPorts): CellWrites {
  const store = createStore<UnsavedCells>(new Map())
  const put = (key: string, unsaved: Unsaved | null): void => {
    const next = new Map(store.get())
    if (unsaved === null) next.delete(key)
    else next.set(key, unsaved)
    store.set(next)
  }
  /** Writes go in turn, because each builds on the one before. */
  let queue: Promise<unknown> = Promise.resolve()
  const inTurn: CellWritesPorts['send'] = (...request) => {
    const sent = queue.then(() => send(...request))
    queue = sent
    return sent
  }
  const undo = async ({ id, property, change }: Write, back: PropertyChange) => {
    const undone = await inTurn(id, property, back)
    if (!undone.ok) return undone.error
    // Only the response tells what the value was. One that somebody has set since then is put back.
    const isNewer = change.kind === 'set' && textsIn(undone.value) !== textsIn(change)
    const restored = isNewer ? await inTurn(id, property, undone.value) : null
    void refresh()
    if (restored === null) return null
    return restored.ok
      ? t('“{property}” has changed since, so it was kept.', { property })
      : restored.error
  }
  const write = async (edit: Write): Promise<void> => {
    const { id, property, change, shown, draft, done } = edit
    const key = cellKey(id, property)
    const mine: Unsaved = { shown, draft, error: null }
    const isLatest = (): boolean => store.get().get(key) === mine
    put(key, mine)
    const sent = await inTurn(id, property, change)
    if (sent.ok) {
      notices.notify(
        done,
        undoAction(() => undo(edit, sent.value)),
      )
      await refresh()
      if (isLatest()) put(key, null)
      return
    }
    const reason = sent.error
    if (isLatest()) put(key, draft === null ? null : { shown, draft, error: reason })
    const whole = draft === null ? '' : cellText(shown)
    const text = whole.length > quotedLengthMax ? `${whole.slice(0, quotedLengthMax)}…` : whole
    notices.notify(
      text === ''
        ? t('Couldn’t change “{property}”. {reason}', { property, reason })
        : t('Couldn’t save “{text}”. {reason}', { text, reason }),
      { label: t('Try again'), run: () => void write(edit) },
    )
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    write,
    discard: (key) => {
      const hasFailed = Boolean(store.get().get(key)?.error)
      if (hasFailed) put(key, null)
      return hasFailed
    },
  }
}
