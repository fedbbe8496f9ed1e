import { ArrowDownUp } from 'lucide-react'
import { type ReactNode, useEffect, useMemo } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ListedFile } from '../../../src-shared/ipc/files.ts'
import { useCall } from '../../bridge/use-call.ts'
import { useCommands } from '../../commands/commands.ts'
import { formatSize } from '../../editor/media/file-widget.ts'
import { attachmentFilter, type FileFilter } from '../../notes/attachment-filter.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import { Segments } from '../../ui/segments.tsx'
import { useStore } from '../../ui/store.ts'
import { createStoredChoice } from '../../ui/stored.ts'
import { isTouch } from '../../ui/touch.ts'
import { useWorkspace } from '../../workspace/workspace.ts'
import { filterFiles, isUnsearchable, sortFiles } from './file-filter.ts'
import { FileGrid } from './file-grid.tsx'
import { useRefreshedUses } from './file-uses.tsx'
import './files-page.css'

const order = createStoredChoice('quire.files-by', ['size', 'name'])

/** All pictures and other files, with the notes that use them. */
export function FilesPage({ before }: { readonly before: ReactNode }) {
  const { has } = useCommands()
  const workspace = useWorkspace()
  const { byId } = useStore(useNoteStore())
  const filter = useStore(attachmentFilter)
  const by = useStore(order)
  const { data: files, error } = useCall(
    'files/list',
    { dataNotes: true },
    { follows: { event: 'files' } },
  )
  const pastUses = useCall('files/past', null, { enabled: filter.choice === 'unused' }).data
  useRefreshedUses()
  const sorted = useMemo(() => sortFiles(files ?? [], by), [files, by])
  const visible = useMemo(
    () => filterFiles(sorted, filter, (id) => byId.get(id)?.title ?? ''),
    [sorted, filter, byId],
  )
  // The page's code is loaded on first use, so it may arrive after the workspace has tried to focus it.
  useEffect(() => workspace.focusIfRequested(), [workspace])
  const hasUnsearchable = filter.choice === 'unsearchable' || sorted.some(isUnsearchable)
  const sortItem = (to: typeof by, label: string) => ({
    label,
    isChecked: by === to,
    run: () => order.set(to),
  })
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <div className="page-title">
          <h2>{t('Attachments')}</h2>
          <span role="status">
            {error ?? (files === null ? t('Loading…') : totalLabel(visible))}
          </span>
        </div>
        <MenuButton
          label={t('Sort attachments')}
          items={[sortItem('size', t('Size')), sortItem('name', t('Name'))]}
        >
          <ArrowDownUp size={16} aria-hidden />
        </MenuButton>
      </header>
      <div className="file-filters">
        <Segments
          label={t('Filter attachments')}
          options={{
            all: t('All'),
            pictures: t('Images'),
            pdfs: t('PDFs'),
            others: t('Other files'),
            ...(hasUnsearchable && { unsearchable: t('Not searchable') }),
            // Like that search, it needs the history of all notes.
            ...(has('find.deleted') && { unused: t('Unused') }),
            trash: t('Deleted'),
          }}
          value={filter.choice}
          onChange={(choice) => attachmentFilter.merge({ choice })}
        />
        <input
          type="search"
          aria-label={t('Filter by file or note name')}
          placeholder={t('File or note name')}
          value={filter.query}
          onChange={({ target }) => attachmentFilter.merge({ query: target.value })}
        />
      </div>
      <FileGrid
        files={visible}
        listKey={JSON.stringify([filter, by])}
        pastUses={pastUses ?? {}}
        empty={files === null ? null : <NoFiles hasAny={files.length > 0} filter={filter} />}
      />
    </>
  )
}

const nothingChosen: Readonly<Record<FileFilter['choice'], () => string>> = {
  all: () => t('No attachments yet'),
  pictures: () => t('No images'),
  pdfs: () => t('No PDFs'),
  others: () => t('No other files'),
  unsearchable: () => t('No PDFs that can’t be searched'),
  unused: () => t('No unused files'),
  trash: () => t('No deleted files'),
}

function NoFiles({ hasAny, filter }: { readonly hasAny: boolean; readonly filter: FileFilter }) {
  const isTyped = hasAny && filter.query.trim() !== ''
  return (
    <div className="page-empty">
      <p>{isTyped ? t('No matching files') : nothingChosen[filter.choice]()}</p>
      {hasAny || filter.choice === 'trash' ? null : (
        <p>
          {isTouch()
            ? t('To attach a file, tap … in a note.')
            : t('Paste or drop a file into a note to attach it.')}
        </p>
      )}
    </div>
  )
}

function totalLabel(files: readonly ListedFile[]): string {
  const bytes = files.reduce((sum, { size }) => sum + size, 0)
  return files.length === 0
    ? t('No files')
    : t('{count, plural, one {# file} other {# files}}, {size}', {
        count: files.length,
        size: formatSize(bytes),
      })
}
