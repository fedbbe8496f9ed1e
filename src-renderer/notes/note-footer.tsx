import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { useStore } from '../ui/store.ts'
import { BacklinksButtons, BacklinksPanel } from './backlinks/backlinks.tsx'
import { useNotes } from './notes.ts'
import { TextStats } from './outline/text-stats.tsx'

interface NoteFooterProps {
  /** Undefined for a draft. */
  readonly note: NoteSummary | undefined
}

/** The quiet bar under the editor. */
export function NoteFooter({ note }: NoteFooterProps) {
  const isOpen = useStore(useNotes().backlinks) === 'open'
  const id = note === undefined || note.trashed ? null : note.id
  return (
    <>
      {id !== null && isOpen ? <BacklinksPanel key={id} id={id} /> : null}
      <div className="note-footer">
        <div className="note-footer-start">
          {id === null ? null : <BacklinksButtons key={id} id={id} />}
        </div>
        <div className="note-footer-end">
          <TextStats />
        </div>
      </div>
    </>
  )
}
