import type { ReactNode } from 'react'
import type { ImportReport } from '../../../src-shared/ipc/contract.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { Dialog, DialogActions } from '../../ui/dialog.tsx'
import { first } from '../../ui/first-focus.ts'
import { inFigures, plainly } from '../../ui/number-format.ts'
import { useStore } from '../../ui/store.ts'
import { useNotes } from '../notes.ts'
import { counted, FileList } from './import-lists.tsx'
import { PreviewDialog } from './import-preview.tsx'
import type { ImportState, Imports } from './imports.ts'
import './import.css'

export function ImportDialog() {
  const { imports } = useNotes()
  const state = useStore(imports)
  switch (state.kind) {
    case 'idle':
      return null
    case 'running':
      return <Progress state={state} onCancel={imports.cancel} />
    case 'asking':
      return (
        <Confirm
          title="Import all of it?"
          act="Continue"
          onConfirm={() => void imports.reread({ confirmed: true })}
          onClose={imports.cancel}
        >
          <p>{plainly(state.question)}</p>
        </Confirm>
      )
    case 'preview':
      return <PreviewDialog preview={state.preview} imports={imports} />
    case 'done':
      return <Report report={state.report} imports={imports} />
    case 'asking-undo': {
      const { created, changed } = state.report.files
      return (
        <Confirm
          title="Undo the last import?"
          act="Undo import"
          onConfirm={() => void imports.undo()}
          onClose={imports.cancel}
        >
          {created.length > 0 ? (
            <p>{counted(created.length, 'new note')} will go to the trash.</p>
          ) : null}
          {changed.length > 0 ? (
            <p>{counted(changed.length, 'changed note')} will be changed back.</p>
          ) : null}
          <p>Whatever you have edited since is kept.</p>
        </Confirm>
      )
    }
    case 'undone': {
      const { trashed, reverted, kept } = state.undone
      return (
        <Result title="Import undone" onClose={imports.cancel}>
          {trashed > 0 ? (
            <p>{counted(trashed, 'note was', 'notes were')} moved to the trash.</p>
          ) : null}
          {reverted > 0 ? <p>{counted(reverted, 'note was', 'notes were')} changed back.</p> : null}
          {trashed + reverted + kept.length === 0 ? <p>Its notes were deleted already.</p> : null}
          <FileList lines={kept} one="note was kept" many="notes were kept" isOpen />
        </Result>
      )
    }
    case 'failed':
      return (
        <Result title={state.title} onClose={imports.cancel}>
          <p>{plainly(state.message)}</p>
        </Result>
      )
  }
}

const titles = {
  sending: 'Reading files',
  reading: 'Reading files',
  importing: 'Importing',
  undoing: 'Undoing the import',
}

function Progress({
  state,
  onCancel,
}: {
  readonly state: Extract<ImportState, { kind: 'running' }>
  onCancel(): void
}) {
  const { step, done, total } = state
  const words = {
    sending: `${Math.floor((done / Math.max(1, total)) * 100)} %`,
    reading: done === 0 ? 'Looking for notes…' : `${counted(done, 'item')} found…`,
    importing: total === 0 ? 'Starting…' : `${inFigures(done)} of ${counted(total, 'item')}`,
    undoing: 'One moment…',
  }
  return (
    <Dialog title={titles[step]} onClose={onCancel}>
      <div className="dialog-body">
        <p role="status">{words[step]}</p>
        <progress
          className="import-bar"
          aria-label={titles[step]}
          {...(total > 0 ? { value: done, max: total } : {})}
        />
      </div>
      <DialogActions>
        {step === 'undoing' ? null : <Button onClick={onCancel}>Cancel</Button>}
      </DialogActions>
    </Dialog>
  )
}

function Report({ report, imports }: { readonly report: ImportReport; readonly imports: Imports }) {
  const { created, changed, unchanged, attached, trashed = [] } = report.files
  const undo =
    report.imported > 0 ? <Button onClick={() => void imports.undo()}>Undo import</Button> : null
  return (
    <Result
      title={report.isCancelled ? 'Import cancelled' : 'Imported'}
      action={undo}
      onClose={imports.cancel}
    >
      {report.isCancelled ? (
        <p>What was imported so far stays. Import the same files again to get the rest.</p>
      ) : null}
      <FileList lines={created} one="note is new" many="notes are new" />
      <FileList lines={changed} one="note has changed" many="notes have changed" />
      <FileList lines={unchanged} one="note was here already" many="notes were here already" />
      <FileList
        lines={trashed}
        one="deleted note is in the trash"
        many="deleted notes are in the trash"
      />
      <FileList lines={attached} one="attachment" many="attachments" />
      <FileList
        lines={report.refused}
        one="item couldn’t be imported"
        many="items couldn’t be imported"
        isOpen
      />
      <FileList lines={report.warnings ?? []} one="notice" many="notices" />
    </Result>
  )
}

interface ResultProps {
  readonly title: string
  readonly action?: ReactNode
  readonly children: ReactNode
  onClose(): void
}

function Result({ title, action = null, children, onClose }: ResultProps) {
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="dialog-body" role="status">
        {children}
      </div>
      <DialogActions>
        {action}
        <Button look="main" {...first} onClick={onClose}>
          Done
        </Button>
      </DialogActions>
    </Dialog>
  )
}
