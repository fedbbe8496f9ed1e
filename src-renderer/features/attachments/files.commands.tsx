import { useState } from 'react'
import { folded } from '../../../src-shared/base/fold.ts'
import { mediaKindOf } from '../../../src-shared/files/media.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ListedFile } from '../../../src-shared/ipc/files.ts'
import { useCall } from '../../bridge/use-call.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { formatSize } from '../../editor/media/file-widget.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../ui/dialog.tsx'
import { useStore } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import { useRouter } from '../../workspace/router.ts'
import type { Services } from '../../workspace/services.ts'
import { useFiles } from './note-files.ts'

/** The dialog's filters. All but the last leave out deleted files. */
const choices = {
  all: { label: t('All'), has: () => true },
  pictures: { label: t('Images'), has: ({ type }) => mediaKindOf(type) === 'picture' },
  others: { label: t('Other files'), has: ({ type }) => mediaKindOf(type) !== 'picture' },
  unused: { label: t('Unused'), has: ({ notes }) => notes.length === 0 },
  trash: { label: t('Deleted'), has: () => true },
} satisfies Record<string, { label: string; has(file: ListedFile): boolean }>

type Choice = keyof typeof choices

export function commands({ dialogs }: Services): CommandTable {
  return { 'files.list': () => dialogs.open(FilesDialog) }
}

/** All pictures and other files, the largest first, with the notes that show them. */
function FilesDialog({ onClose }: DialogProps) {
  const { byId } = useStore(useNoteStore())
  const [query, setQuery] = useState('')
  const [rows, setRows] = useState(pageRows)
  const [choice, setChoice] = useState<Choice>('all')
  const { data: files, error } = useCall('files/list', null, { follows: { event: 'files' } })
  /** For each file that no note uses now, by path: how many older versions use it. */
  const historyUses = useCall('files/past', null, { enabled: choice === 'unused' }).data
  const matches = (name = '') => folded(name.normalize()).includes(folded(query.trim().normalize()))
  const isFound = (file: ListedFile) =>
    matches(nameOf(file)) || file.notes.some((id) => matches(byId.get(id)?.title))
  const isChosen = (file: ListedFile) =>
    file.isTrashed === (choice === 'trash') && choices[choice].has(file)
  const visible = error !== null || files === null ? [] : files.filter(isChosen).filter(isFound)
  return (
    <Dialog title={t('Attachments')} placement="wide" onClose={onClose}>
      <div className="dialog-body">
        <fieldset className="file-choices" aria-label={t('Filter attachments')}>
          {(Object.keys(choices) as Choice[]).map((each) => (
            <Button
              key={each}
              variant={choice === each ? 'main' : 'quiet'}
              aria-pressed={choice === each}
              onClick={() => setChoice(each)}
            >
              {choices[each].label}
            </Button>
          ))}
          <input
            type="search"
            aria-label={t('Filter by file or note name')}
            placeholder={t('File or note name')}
            value={query}
            onChange={(event) => setQuery(event.target.value)}
          />
          <span role="status">
            {error ?? (files === null ? t('Loading…') : totalLabel(visible))}
          </span>
        </fieldset>
        <ul className="file-rows">
          {visible.slice(0, rows).map((file) => (
            <FileRow
              key={file.path}
              file={file}
              versions={historyUses?.[file.path] ?? 0}
              onClose={onClose}
            />
          ))}
        </ul>
        {visible.length > rows ? (
          <Button variant="quiet" onClick={() => setRows(rows + pageRows)}>
            {t('Show more')}
          </Button>
        ) : null}
      </div>
      <DialogActions>
        <Button variant="main" {...first} onClick={onClose}>
          {t('Done')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}

/** Rows are added this many at a time, to limit the size of the DOM. */
const pageRows = 500

function totalLabel(files: readonly ListedFile[]): string {
  const bytes = files.reduce((sum, { size }) => sum + size, 0)
  return files.length === 0
    ? t('No files')
    : t('{count, plural, one {# file} other {# files}}, {size}', {
        count: files.length,
        size: formatSize(bytes),
      })
}

function infoOf({ size, holders, members, isHere }: ListedFile, versions: number): string[] {
  const metadata = [formatSize(size)]
  if (members > 1)
    metadata.push(t('On {synced} of {total} devices', { synced: holders, total: members }))
  if (!isHere) metadata.push(t('Not on this device yet'))
  if (versions > 0)
    metadata.push(
      t('Used in {count, plural, one {# older version} other {# older versions}}', {
        count: versions,
      }),
    )
  return metadata
}

interface FileRowProps {
  readonly file: ListedFile
  /** How many older note versions use the file, if no note uses it now. */
  readonly versions: number
  readonly onClose: () => void
}

function FileRow({ file, versions, onClose }: FileRowProps) {
  const attachments = useFiles()
  const router = useRouter()
  const { byId } = useStore(useNoteStore())
  const [isConfirming, setConfirming] = useState(false)
  const mark = (as: 'kept' | 'trashed' | 'purged') => void attachments.mark(file, as)
  return (
    <li>
      <div className="file-row-name">
        <b>{nameOf(file)}</b>
        <span>{infoOf(file, versions).join(' · ')}</span>
        {file.notes.slice(0, notesMax).map((id) => (
          <Button
            key={id}
            variant="quiet"
            onClick={() => {
              onClose()
              router.open(id, 'text')
            }}
          >
            {displayTitle(byId.get(id)?.title ?? '')}
          </Button>
        ))}
        {file.notes.length > notesMax ? (
          <span>{t('and {count, number} more', { count: file.notes.length - notesMax })}</span>
        ) : null}
      </div>
      <div className="file-row-actions">
        {file.isHere ? <Button onClick={() => attachments.save(file)}>{t('Save…')}</Button> : null}
        {file.isTrashed ? (
          <>
            <Button onClick={() => mark('kept')}>{t('Restore')}</Button>
            <Button onClick={() => setConfirming(true)}>{t('Delete permanently…')}</Button>
          </>
        ) : (
          <Button onClick={() => mark('trashed')}>{t('Delete')}</Button>
        )}
      </div>
      {isConfirming ? (
        <Confirm
          title={t('Permanently delete this file?')}
          confirmLabel={t('Delete permanently')}
          destroys
          onClose={() => setConfirming(false)}
          onConfirm={() => mark('purged')}
        >
          <p>
            {file.notes.length === 0
              ? t(
                  '“{name}” will be deleted from all your devices, even if older versions of a note use it. This can’t be undone.',
                  { name: nameOf(file) },
                )
              : t(
                  '“{name}” is used in {count, plural, one {# note} other {# notes}} and will be deleted from all your devices. This can’t be undone.',
                  { name: nameOf(file), count: file.notes.length },
                )}
          </p>
        </Confirm>
      ) : null}
    </li>
  )
}

/** Maximum number of notes named in one row. */
const notesMax = 3
