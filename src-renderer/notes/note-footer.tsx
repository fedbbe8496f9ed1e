import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { TextFigures } from './outline/text-figures.tsx'
import type { NoteSession } from './session/session.ts'

interface NoteFooterProps {
  readonly session: NoteSession
  /** Undefined for a draft. */
  readonly note: NoteSummary | undefined
}

/** The quiet bar under the editor. */
export function NoteFooter(_props: NoteFooterProps) {
  return (
    <div className="note-footer">
      <div className="note-footer-start" />
      <div className="note-footer-end">
        <TextFigures />
      </div>
    </div>
  )
}
