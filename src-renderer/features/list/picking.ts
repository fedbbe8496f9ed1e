import { type KeyboardEvent, type MouseEvent, type RefObject, useCallback, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileHit } from '../../../src-shared/ipc/files.ts'
import type { Row } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { type NoteSelection, useSelection } from '../../notes/selection.ts'
import { useStore } from '../../ui/store.ts'
import { isListDisplaced, useLayout } from '../../workspace/layout-store.ts'
import { useRouter } from '../../workspace/router.ts'
import { useOpenPage } from './file-hits.tsx'

/** Multiple selection in the list: Shift selects a range from the open note; Ctrl or Command toggles one note, as does a tap after "Select notes". */
export function usePicking(inSight: RefObject<readonly Row[]>) {
  const layout = useLayout()
  const selection = useSelection()
  const browse = useBrowse()
  const router = useRouter()
  const { picked: store } = selection
  const picked = useStore(store)
  const isPicking = useStore(selection.isSelecting) || picked.size > 0
  const openPage = useOpenPage()
  /** The row whose PDF was last opened. It keeps the list's place while the PDF is shown. */
  const [opened, setOpened] = useState<{ readonly id: NoteId; readonly path: string } | null>(null)
  const openPageOf = useCallback(
    (id: NoteId, page: FileHit): void => {
      setOpened({ id, path: page.path })
      openPage(page)
    },
    [openPage],
  )
  const click = useCallback(
    (event: MouseEvent, id: NoteId, page?: FileHit): void => {
      const { current } = browse.get()
      const isSelecting = selection.isSelecting.get()
      const pick = (ids: ReadonlySet<NoteId>): void => {
        // Commands for one note act on the open one, so a note that is selected alone is opened.
        const [only] = ids.size === 1 ? ids : []
        if (only !== undefined && only !== current) router.open(only)
        store.set(only === undefined || isSelecting ? ids : new Set())
        selection.isSelecting.set(isSelecting)
      }
      if (event.shiftKey) {
        // The rows may be held in an earlier order, and with some that have left the list.
        const listed = new Set(selection.inList())
        const range = idsBetween(
          inSight.current.map(({ note }) => note.id),
          current,
          id,
        )
        return pick(new Set([...range].filter((each) => listed.has(each))))
      }
      if (isSelecting) return pick(togglePicked(store.get(), null, id))
      if (event.ctrlKey || event.metaKey) {
        const listed = selection.inList().find((each) => each === current) ?? null
        return pick(togglePicked(store.get(), listed, id))
      }
      store.set(new Set())
      if (page !== undefined) return openPageOf(id, page)
      router.open(id)
      layout.reveal('main')
      if (isListDisplaced(layout.get())) router.focusText()
    },
    [selection, browse, router, store, layout, openPageOf, inSight],
  )
  /** Returns whether the key was handled. */
  const key = (event: KeyboardEvent, rows: readonly Row[]): boolean => {
    const isAll = event.key === 'a' && (event.ctrlKey || event.metaKey)
    const step = event.shiftKey ? { ArrowDown: 1, ArrowUp: -1 }[event.key] : undefined
    if (isAll) void pickAll(selection)
    else if (event.key === 'Escape' && isPicking) store.set(new Set())
    else if (step !== undefined)
      store.set(extendPicked(store.get(), browse.get().current, rows, step))
    else return false
    event.preventDefault()
    event.stopPropagation()
    return true
  }
  return { picked, isPicking, click, key, opened, openPageOf, clear: () => store.set(new Set()) }
}

async function pickAll({ picked, inList, ensureWholeList }: NoteSelection): Promise<void> {
  if (await ensureWholeList()) picked.set(new Set(inList()))
}

function togglePicked(
  picked: ReadonlySet<NoteId>,
  current: NoteId | null,
  id: NoteId,
): ReadonlySet<NoteId> {
  const next = new Set(picked.size === 0 && current !== null ? [current] : picked)
  if (!next.delete(id)) next.add(id)
  return next
}

function idsBetween(
  ids: readonly NoteId[],
  current: NoteId | null,
  id: NoteId,
): ReadonlySet<NoteId> {
  const ends = [ids.indexOf(current ?? id), ids.indexOf(id)].sort((a, b) => a - b)
  return new Set(ids.slice(Math.max(0, ends[0] ?? 0), (ends[1] ?? 0) + 1))
}

/** Extends or shrinks the selection by one row. The open note is the anchor. */
function extendPicked(
  picked: ReadonlySet<NoteId>,
  current: NoteId | null,
  rows: readonly Row[],
  step: number,
): ReadonlySet<NoteId> {
  const ids = rows.map(({ note }) => note.id)
  const from = Math.max(0, ids.indexOf(current ?? ''))
  const positions = ids.flatMap((id, at) => (picked.has(id) ? [at] : []))
  const first = positions[0] ?? from
  const last = positions.at(-1) ?? from
  const end = Math.max(0, Math.min(ids.length - 1, (first < from ? first : last) + step))
  return new Set(ids.slice(Math.min(from, end), Math.max(from, end) + 1))
}
