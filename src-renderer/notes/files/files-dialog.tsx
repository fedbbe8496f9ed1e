import { useEffect, useState } from 'react'
import { folded } from '../../../src-shared/files/fold.ts'
import { shownAs } from '../../../src-shared/files/media.ts'
import type { ListedFile } from '../../../src-shared/ipc/contract.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { Dialog, DialogActions } from '../../ui/dialog.tsx'
import { first } from '../../ui/first-focus.ts'
import { count, plainly } from '../../ui/number-format.ts'
import { useStore } from '../../ui/store.ts'
import { useNotes } from '../notes.ts'
import { nameOf } from './file-store.ts'
import { sizeWords } from './file-widget.ts'

type Choice = 'all' | 'pictures' | 'others' | 'unused' | 'trash'

const choices: Readonly<Record<Choice, string>> = {
  all: 'All',
  pictures: 'Pictures',
  others: 'Other kinds',
  unused: 'In no note',
  trash: 'Deleted',
}

/** All pictures and other files, the largest first, with the notes that show them. */
export function FilesDialog({ onClose }: { readonly onClose: () => void }) {
  const notes = useNotes()
  const { store } = notes.files
  const { byId } = useStore(notes.store)
  const [sought, seek] = useState('')
  const [rows, setRows] = useState(pageRows)
  const changes = useStore(store)
  const [files, setFiles] = useState<readonly ListedFile[] | string | null>(null)
  const [choice, setChoice] = useState<Choice>('all')
  // biome-ignore lint/correctness/useExhaustiveDependencies: the list is asked for anew after each change.
  useEffect(() => {
    void store.list().then(setFiles)
  }, [store, changes])
  const [past, setPast] = useState<Readonly<Record<string, number>> | null>(null)
  useEffect(() => {
    if (choice === 'unused') void store.past().then(setPast)
  }, [store, choice])
  const matches = (name = '') =>
    folded(name.normalize()).includes(folded(sought.trim().normalize()))
  const isSought = (file: ListedFile) =>
    matches(nameOf(file)) || file.notes.some((id) => matches(byId.get(id)?.title))
  const shown =
    typeof files === 'string' || files === null ? [] : files.filter(among[choice]).filter(isSought)
  return (
    <Dialog title="Pictures and files" place="wide" onClose={onClose}>
      <div className="dialog-body">
        <fieldset className="file-choices" aria-label="Which files">
          {(Object.keys(choices) as Choice[]).map((each) => (
            <Button
              key={each}
              look={choice === each ? 'main' : 'quiet'}
              aria-pressed={choice === each}
              onClick={() => setChoice(each)}
            >
              {choices[each]}
            </Button>
          ))}
          <input
            type="search"
            aria-label="Filter by file or note name"
            placeholder="File or note name"
            value={sought}
            onChange={(event) => seek(event.target.value)}
          />
          <span role="status">
            {files === null ? 'Looking…' : typeof files === 'string' ? files : totalWords(shown)}
          </span>
        </fieldset>
        <ul className="file-rows">
          {shown.slice(0, rows).map((file) => (
            <FileRow
              key={file.path}
              file={file}
              versions={past?.[file.path] ?? 0}
              onClose={onClose}
            />
          ))}
        </ul>
        {shown.length > rows ? (
          <Button look="quiet" onClick={() => setRows(rows + pageRows)}>
            Show more
          </Button>
        ) : null}
      </div>
      <DialogActions>
        <Button look="main" {...first} onClick={onClose}>
          Done
        </Button>
      </DialogActions>
    </Dialog>
  )
}

/** Rows are added this many at a time, to limit the size of the DOM. */
const pageRows = 500

const among: Readonly<Record<Choice, (file: ListedFile) => boolean>> = {
  all: ({ isTrashed }) => !isTrashed,
  pictures: ({ isTrashed, type }) => !isTrashed && shownAs(type) === 'picture',
  others: ({ isTrashed, type }) => !isTrashed && shownAs(type) !== 'picture',
  unused: ({ isTrashed, notes }) => !isTrashed && notes.length === 0,
  trash: ({ isTrashed }) => isTrashed,
}

function totalWords(files: readonly ListedFile[]): string {
  const bytes = files.reduce((sum, { size }) => sum + size, 0)
  return files.length === 0 ? 'None.' : `${count(files.length, 'file')}, ${sizeWords(bytes)}`
}

interface FileRowProps {
  readonly file: ListedFile
  /** How many older note versions use the file, if no note uses it now. */
  readonly versions: number
  readonly onClose: () => void
}

function FileRow({ file, versions, onClose }: FileRowProps) {
  const notes = useNotes()
  const { byId } = useStore(notes.store)
  const [isAsked, ask] = useState(false)
  const mark = (as: 'kept' | 'trashed' | 'purged') => void notes.files.mark(file, as)
  return (
    <li>
      <div className="file-row-name">
        <b>{nameOf(file)}</b>
        <span>
          {sizeWords(file.size)} · on {file.holders} of {file.members}
          {file.isHere ? '' : ' · not here yet'}
          {versions === 0 ? '' : ` · still in ${count(versions, 'older version')}`}
        </span>
        {file.notes.slice(0, notesMax).map((id) => (
          <Button
            key={id}
            look="quiet"
            onClick={() => {
              onClose()
              notes.open(id, 'text')
            }}
          >
            {plainly(byId.get(id)?.title ?? '') || 'Empty note'}
          </Button>
        ))}
        {file.notes.length > notesMax ? <span>and {file.notes.length - notesMax} more</span> : null}
      </div>
      <div className="file-row-acts">
        {file.isHere ? <Button onClick={() => notes.files.save(file)}>Save…</Button> : null}
        {file.isTrashed ? (
          <>
            <Button onClick={() => mark('kept')}>Restore</Button>
            <Button onClick={() => ask(true)}>Delete for ever…</Button>
          </>
        ) : (
          <Button onClick={() => mark('trashed')}>Delete</Button>
        )}
      </div>
      {isAsked ? (
        <Confirm
          title="Delete this file for ever?"
          act="Delete for ever"
          destroys
          onClose={() => ask(false)}
          onConfirm={() => {
            ask(false)
            mark('purged')
          }}
        >
          <p>
            “{nameOf(file)}” will be gone from all of your devices
            {file.notes.length === 0 ? '' : `, and from ${count(file.notes.length, 'note')}`}. Older
            versions of notes may still mention it. This cannot be taken back.
          </p>
        </Confirm>
      ) : null}
    </li>
  )
}

/** Maximum number of notes named in one row. */
const notesMax = 3
