import { useEffect, useState } from 'react'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { BackedUpNote } from '../../src-shared/ipc/backup-calls.ts'
import { unlessLost, type WindowBridge } from '../bridge.ts'
import { Button } from '../ui/button.tsx'
import { DialogActions } from '../ui/dialog.tsx'

/** More are found by typing. */
const shownMax = 200

interface RestoreNotesProps {
  readonly bridge: WindowBridge
  readonly path: string
  readonly onBack: () => void
}

export function countOf(count: number, noun: string): string {
  return `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
}

export function RestoreNotes({ bridge, path, onBack }: RestoreNotesProps) {
  const [notes, setNotes] = useState<readonly BackedUpNote[]>([])
  const [filter, setFilter] = useState('')
  const [chosen, setChosen] = useState<ReadonlySet<NoteId>>(new Set())
  const [message, setMessage] = useState('Reading the backup…')
  useEffect(() => {
    bridge.call('backups/notes', { path }).then((read) => {
      setMessage(read.ok ? '' : read.error.message)
      if (read.ok) setNotes(read.value)
    }, unlessLost)
  }, [bridge, path])

  const found = notes.filter(({ title }) =>
    title.toLowerCase().includes(filter.trim().toLowerCase()),
  )
  const toggle = (id: NoteId): void => {
    const next = new Set(chosen)
    if (!next.delete(id)) next.add(id)
    setChosen(next)
  }
  const restore = (): void => {
    const ids = [...chosen]
    setChosen(new Set())
    setMessage('Restoring…')
    bridge.call('backups/restore', { path, ids }).then((restored) => {
      setMessage(
        restored.ok
          ? `${countOf(restored.value.length, 'note')} restored.`
          : restored.error.message,
      )
    }, unlessLost)
  }
  return (
    <>
      <div className="dialog-body backups">
        <p>A restored note gets a new version. What you wrote since stays in its history.</p>
        <div className="folder-field">
          <input
            type="search"
            aria-label="Filter by title"
            placeholder="Filter by title"
            value={filter}
            onChange={(event) => setFilter(event.target.value)}
          />
          <Button
            onClick={() =>
              setChosen(new Set(found.filter(({ trashed }) => !trashed).map(({ id }) => id)))
            }
          >
            Select all
          </Button>
        </div>
        <p className="backup-message" role="status">
          {message}
        </p>
        <ul className="backup-list" aria-label="Notes in this backup">
          {found.slice(0, shownMax).map(({ id, title, trashed }) => (
            <li key={id}>
              <label>
                <input type="checkbox" checked={chosen.has(id)} onChange={() => toggle(id)} />
                <bdi>{title || 'Untitled'}</bdi>
                {trashed ? <span className="backup-detail">In the trash</span> : null}
              </label>
            </li>
          ))}
        </ul>
        {found.length > shownMax ? (
          <p>And {countOf(found.length - shownMax, 'more note')}. Type to find one.</p>
        ) : null}
      </div>
      <DialogActions>
        <Button onClick={onBack}>Back</Button>
        <Button
          look="main"
          blocked={chosen.size === 0 ? 'Select the notes to restore.' : null}
          onClick={restore}
        >
          {chosen.size === 0 ? 'Restore' : `Restore ${countOf(chosen.size, 'note')}`}
        </Button>
      </DialogActions>
    </>
  )
}
