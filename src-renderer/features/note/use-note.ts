/** Typing changes a note's summary all the time. So the pane follows only its steady part, and what shows the rest asks by itself. */
import { replaceEqualDeep } from '@tanstack/react-query'
import { useRef } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useSelected } from '../../ui/store.ts'

export type SteadyNote = Omit<
  NoteSummary,
  'rev' | 'index' | 'pending' | 'updatedAt' | 'preview' | 'durability'
>

function steadyPart(note: NoteSummary): SteadyNote {
  const { rev, index, pending, updatedAt, preview, durability, ...steady } = note
  return steady
}

/** Undefined for a tentative note, and for a note that the list lacks. */
export function useSteadyNote(id: NoteId | null): SteadyNote | undefined {
  const last = useRef<SteadyNote>(undefined)
  return useSelected(useNoteStore(), ({ byId }) => {
    const note = byId.get(id ?? '')
    last.current = replaceEqualDeep(last.current, note && steadyPart(note))
    return last.current
  })
}

export function useWholeNote(id: NoteId): NoteSummary | undefined {
  return useSelected(useNoteStore(), ({ byId }) => byId.get(id))
}
