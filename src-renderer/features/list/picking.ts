import { type KeyboardEvent, type MouseEvent, useCallback } from 'react'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { Row } from '../../notes/browse.ts'
import { type Notes, useNotes } from '../../notes/notes.ts'
import { useStore } from '../../ui/store.ts'
import { idsInList } from '../../workspace/open-note.ts'

/** Multiple selection in the list: Shift selects a range from the open note; Ctrl or Command toggles one note. */
export function usePicking(onChosen: () => void) {
  const notes = useNotes()
  const { picked: store } = notes.organise
  const picked = useStore(store)
  const click = useCallback(
    (event: MouseEvent, id: NoteId): void => {
      if (event.shiftKey) return store.set(idsBetween(notes, id))
      if (event.ctrlKey || event.metaKey) return store.set(toggled(notes, id))
      store.set(new Set())
      notes.open(id)
      onChosen()
    },
    [notes, store, onChosen],
  )
  /** Returns whether the key was handled. */
  const key = (event: KeyboardEvent, rows: readonly Row[]): boolean => {
    const isAll = event.key === 'a' && (event.ctrlKey || event.metaKey)
    const step = event.shiftKey ? { ArrowDown: 1, ArrowUp: -1 }[event.key] : undefined
    if (isAll) void pickAll(notes)
    else if (event.key === 'Escape' && picked.size > 0) store.set(new Set())
    else if (step !== undefined) store.set(extended(notes, rows, step))
    else {
      if (!event.ctrlKey && !event.metaKey && !event.altKey) store.set(new Set())
      return false
    }
    event.preventDefault()
    event.stopPropagation()
    return true
  }
  return { picked, click, key }
}

async function pickAll({ store, browse, organise, ensureWholeList }: Notes): Promise<void> {
  if (await ensureWholeList()) organise.picked.set(new Set(idsInList(store, browse)))
}

function toggled({ browse, organise }: Notes, id: NoteId): ReadonlySet<NoteId> {
  const { current } = browse.get()
  const picked = organise.picked.get()
  const next = new Set(picked.size === 0 && current !== null ? [current] : picked)
  if (!next.delete(id)) next.add(id)
  return next
}

function idsBetween({ store, browse }: Notes, id: NoteId): ReadonlySet<NoteId> {
  const { current } = browse.get()
  const ids = idsInList(store, browse)
  const ends = [ids.indexOf(current ?? id), ids.indexOf(id)].sort((a, b) => a - b)
  return new Set(ids.slice(Math.max(0, ends[0] ?? 0), (ends[1] ?? 0) + 1))
}

/** Extends or shrinks the selection by one row. The open note is the anchor. */
function extended(
  { browse, organise }: Notes,
  rows: readonly Row[],
  step: number,
): ReadonlySet<NoteId> {
  const ids = rows.map(({ note }) => note.id)
  const from = Math.max(0, ids.indexOf(browse.get().current ?? ''))
  const picked = organise.picked.get()
  const positions = ids.flatMap((id, at) => (picked.has(id) ? [at] : []))
  const [first = from, last = from] = [positions[0], positions.at(-1)]
  const end = Math.max(0, Math.min(ids.length - 1, (first < from ? first : last) + step))
  return new Set(ids.slice(Math.min(from, end), Math.max(from, end) + 1))
}
