import type { CodePageGuess, ImportPreview } from '../../../src-shared/ipc/imports.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions } from '../../ui/dialog.tsx'
import { first } from '../../ui/first-focus.ts'
import { inFigures, plainly } from '../../ui/number-format.ts'
import { counted, FileList } from './import-lists.tsx'
import type { Imports } from './imports.ts'

/** What was found. Nothing has changed yet. */
export function PreviewDialog({
  preview,
  imports,
}: {
  readonly preview: ImportPreview
  readonly imports: Imports
}) {
  const {
    formats,
    notes,
    unchanged,
    trashed,
    notebooks,
    attachments,
    refused,
    warnings,
    codePage,
  } = preview
  const isEmpty = notes + trashed + attachments === 0
  const apps = formats.filter(({ format }) => format !== 'markdown').map(({ label }) => label)
  const title = isEmpty
    ? 'Nothing to import'
    : apps.length === 0
      ? 'Import Markdown'
      : `Import from ${apps.join(', ')}`
  const counts = [
    [notes, 'note'],
    [notebooks, 'notebook'],
    [attachments, 'attachment'],
  ] as const
  return (
    <Dialog title={title} onClose={imports.cancel}>
      <div className="dialog-body">
        {isEmpty ? (
          <p>No notes were found that Quire can read.</p>
        ) : (
          <ul className="import-counts" aria-label="Found">
            {counts.map(([number, word]) => (
              <li key={word}>
                <b>{inFigures(number)}</b> {number === 1 ? word : `${word}s`}
              </li>
            ))}
          </ul>
        )}
        {unchanged > 0 ? (
          <p>
            {counted(unchanged, 'note is', 'notes are')} already in Quire and will not be added
            again.
          </p>
        ) : null}
        {trashed > 0 ? <p>{counted(trashed, 'deleted note')} will go to the trash.</p> : null}
        {codePage === null ? null : (
          <CodePage guess={codePage} onChoose={(name) => void imports.reread({ codePage: name })} />
        )}
        <FileList
          lines={refused}
          one="item can’t be imported"
          many="items can’t be imported"
          isOpen
        />
        <FileList lines={warnings} one="notice" many="notices" />
      </div>
      <DialogActions>
        <Button {...(isEmpty ? first : {})} onClick={imports.cancel}>
          {isEmpty ? 'Close' : 'Cancel'}
        </Button>
        {isEmpty ? null : (
          <Button look="main" {...first} onClick={() => void imports.start()}>
            Import
          </Button>
        )}
      </DialogActions>
    </Dialog>
  )
}

function CodePage({
  guess,
  onChoose,
}: {
  readonly guess: CodePageGuess
  onChoose(name: string): void
}) {
  return (
    <label className="import-code-page">
      {guess.isSure
        ? 'File names are read as'
        : 'This zip doesn’t say what language its file names are in. Choose the one that looks right:'}
      <select value={guess.used} onChange={(event) => onChoose(event.currentTarget.value)}>
        {guess.choices.map(({ name, label, sample }) => (
          <option key={name} value={name}>
            {label}: {plainly(sample)}
          </option>
        ))}
      </select>
    </label>
  )
}
