import type { ReactNode } from 'react'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { Dialog, DialogActions } from '../../ui/dialog.tsx'
import { first } from '../../ui/first-focus.ts'
import { inFigures, plainly } from '../../ui/number-format.ts'
import { useStore } from '../../ui/store.ts'
import { useNotes } from '../notes.ts'
import type { ImportState } from './imports.ts'

export function ImportDialog() {
  const { imports } = useNotes()
  const state = useStore(imports)
  switch (state.kind) {
    case 'idle':
      return null
    case 'running':
      return (
        <Dialog title="Importing" onClose={() => imports.cancel()}>
          <div className="dialog-body" role="status" aria-live="polite">
            <p>{Math.floor((state.done / Math.max(1, state.total)) * 100)} %</p>
            <progress
              className="import-bar"
              aria-label="Import"
              value={state.done}
              max={Math.max(1, state.total)}
            />
          </div>
          <DialogActions>
            <Button onClick={() => imports.cancel()}>Stop</Button>
          </DialogActions>
        </Dialog>
      )
    case 'asking':
      return (
        <Confirm
          title="Import all of it?"
          act="Import"
          onConfirm={() => state.answer(true)}
          onClose={() => state.answer(false)}
        >
          <p>{state.question}</p>
        </Confirm>
      )
    case 'done':
      return <Report state={state} onClose={() => imports.close()} />
  }
}

type Done = Extract<ImportState, { kind: 'done' }>

function Report({ state, onClose }: { readonly state: Done; readonly onClose: () => void }) {
  const { report, stopped } = state
  const { created, changed, unchanged, attached } = report.files
  const of = ({ length }: readonly string[], one: string, many: string) =>
    length === 1 ? one : many
  const kinds = [
    { files: created, words: of(created, 'note is new', 'notes are new') },
    { files: changed, words: of(changed, 'note has changed', 'notes have changed') },
    {
      files: unchanged,
      words: of(unchanged, 'note was here already', 'notes were here already'),
    },
    {
      // New ones and those that were here already.
      files: attached,
      words: of(attached, 'picture or other file is here', 'pictures and other files are here'),
    },
  ].filter(({ files }) => files.length > 0)
  const isNothing = kinds.length + report.refused.length === 0
  return (
    <Dialog title={stopped === null ? 'Imported' : 'The import stopped'} onClose={onClose}>
      <div className="dialog-body" role="status">
        {stopped === null ? null : <p>{stopped}</p>}
        {isNothing && stopped === null ? <p>There was no note in it.</p> : null}
        {kinds.map(({ files, words }) => (
          <Files key={words} number={files.length} words={words}>
            {files.slice(0, listedMax).map((path) => (
              <li key={path}>
                <code>{plainly(path)}</code>
              </li>
            ))}
            {files.length > listedMax ? <li>{more(files.length - listedMax)}</li> : null}
          </Files>
        ))}
        {report.refused.length === 0 ? null : (
          <Files number={report.refused.length} words="could not be taken" isOpen>
            {report.refused.slice(0, listedMax).map(({ path, reason }) => (
              <li key={path}>
                <code>{plainly(path)}</code> <span>{reason}</span>
              </li>
            ))}
            {report.refused.length > listedMax ? (
              <li>{more(report.refused.length - listedMax)}</li>
            ) : null}
          </Files>
        )}
      </div>
      <DialogActions>
        <Button look="main" {...first} onClick={onClose}>
          Done
        </Button>
      </DialogActions>
    </Dialog>
  )
}

/** Limits the size of the DOM; users do not read longer lists. */
const listedMax = 500

function more(number: number): string {
  return `and ${inFigures(number)} more`
}

interface FilesProps {
  readonly number: number
  readonly words: string
  readonly isOpen?: boolean
  readonly children: ReactNode
}

function Files({ number, words, isOpen = false, children }: FilesProps) {
  return (
    <details className="import-files" open={isOpen}>
      <summary>
        <b>{inFigures(number)}</b> {words}
      </summary>
      <ul aria-label={words}>{children}</ul>
    </details>
  )
}
