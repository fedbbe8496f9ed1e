import { Download, ExternalLink, Replace, ScanText } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { mediaKindOf } from '../../../src-shared/files/media.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type FileInfo, isUnused } from '../../../src-shared/ipc/files.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { offerItems } from '../../bridge/context-items.ts'
import { useCall } from '../../bridge/use-call.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { locationLabel } from '../../editor/media/file-widget.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import type { FilePage as Page } from '../../workspace/tabs.ts'
import { useWorkspace } from '../../workspace/workspace.ts'
import { Uses, useRefreshedUses } from './file-uses.tsx'
import { useFiles } from './note-files.ts'
import './picture-text.css'

interface FilePageProps {
  readonly page: Page
  readonly before: ReactNode
}

/** An attachment in a tab: its viewer, or why it cannot be shown. */
export function FilePage({ page, before }: FilePageProps) {
  const files = useFiles()
  const workspace = useWorkspace()
  const { data, error } = useCall(
    'files/info',
    { path: page.path },
    { follows: { event: 'files' } },
  )
  const file = data?.file ?? null
  const viewer = file === null ? undefined : files.viewerOf(file)
  const isPicture = file !== null && mediaKindOf(file.type) === 'picture'
  const start = (
    <>
      {before}
      <div className="page-title">
        <h2 dir="auto" title={nameOf(page)}>
          {nameOf(page)}
        </h2>
        {viewer?.isDocument || isPicture ? <UsedIn path={page.path} /> : null}
      </div>
    </>
  )
  const end = file?.isHere ? <FileButtons file={file} /> : null
  // A viewer whose file becomes a note hands over by itself, because the user may be typing.
  const wasViewed = useRef(false)
  wasViewed.current =
    file !== null && !file.isTrashed && (wasViewed.current || file.note === undefined)
  const note = wasViewed.current ? undefined : file?.note
  useEffect(() => {
    if (note !== undefined) workspace.showAsNote(page, note)
  }, [workspace, page, note])
  const skippedHash = file?.isSkipped && !file.isTrashed ? file.hash : null
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each content, also if that fails.
  useEffect(() => {
    if (file !== null && skippedHash !== null) files.fetch(file)
  }, [skippedHash])
  // The content arrives after the workspace has tried to focus it.
  useEffect(() => workspace.focusIfRequested())
  if (note !== undefined || (data === null && error === null))
    return (
      <header className="pane-bar page-bar" aria-busy>
        {start}
      </header>
    )
  if (
    viewer !== undefined &&
    file !== null &&
    (file.isHere || viewer.waitsForBytes) &&
    (viewer.isDocument || !file.isTrashed)
  ) {
    const notice = file.isTrashed ? (
      <div className="note-strip" role="status">
        <Deleted file={file} />
      </div>
    ) : null
    return <viewer.Page file={file} page={page} before={start} after={end} notice={notice} />
  }
  return (
    <>
      <header className="pane-bar page-bar">
        {start}
        {end}
      </header>
      {isPicture && file.isHere && !file.isTrashed ? (
        <Picture file={file} />
      ) : (
        <div className="page-scroll page-empty" role="status" tabIndex={-1} data-page-focus>
          {data === null ? <p>{error}</p> : <Absence file={file} />}
        </div>
      )}
    </>
  )
}

/** Where a search hit in a picture leads. */
function Picture({ file }: { readonly file: FileInfo }) {
  const { store, textItems } = useFiles()
  useStore(store)
  const url = store.url(file)
  return (
    <div className="page-scroll picture-page" tabIndex={-1} data-page-focus>
      {url === null ? (
        <Absence file={file} />
      ) : (
        <img
          className="large-picture"
          src={url}
          alt={nameOf(file)}
          onContextMenu={(event) => offerItems(event.nativeEvent, textItems(file))}
          onError={() => store.reportFailure(file)}
        />
      )}
    </div>
  )
}

function FileButtons({ file }: { readonly file: FileInfo }) {
  const files = useFiles()
  return (
    <>
      {files.textItems(file).map(({ id, label, run }) => (
        <IconButton key={id} label={label} onClick={run}>
          <ScanText size={16} aria-hidden />
        </IconButton>
      ))}
      {files.store.opens(file) ? (
        <IconButton label={t('Open outside Quire')} onClick={() => files.open(file)}>
          <ExternalLink size={16} aria-hidden />
        </IconButton>
      ) : null}
      {files.canReplace(file, null) ? (
        <IconButton label={t('Replace…')} onClick={() => files.replace(file, null)}>
          <Replace size={16} aria-hidden />
        </IconButton>
      ) : null}
      <IconButton label={t('Save…')} onClick={() => files.save(file)}>
        <Download size={16} aria-hidden />
      </IconButton>
    </>
  )
}

function UsedIn({ path }: Pick<FileInfo, 'path'>) {
  const { data } = useCall('files/list', { dataNotes: true }, { follows: { event: 'files' } })
  useRefreshedUses()
  const file = data?.find((each) => each.path === path)
  return (
    <div className="file-used-in">
      {file && !isUnused(file) ? t('Used in') : null}
      {file && <Uses file={file} versions={0} />}
    </div>
  )
}

function Deleted({ file }: { readonly file: FileInfo }) {
  const files = useFiles()
  const text = <p>{t('This file was deleted.')}</p>
  if (useBridge().shell === 'phone') return text
  return (
    <>
      {text}
      <Button onClick={() => void files.mark({ ...file, notes: [] }, 'kept')}>
        {t('Restore')}
      </Button>
    </>
  )
}

function Absence({ file }: { readonly file: FileInfo | null }) {
  const files = useFiles()
  if (file === null) return <p>{t('File not found')}</p>
  if (file.isTrashed) return <Deleted file={file} />
  if (file.isHere) return <p>{t('This file is damaged or its format isn’t supported.')}</p>
  return (
    <>
      <p>{t('Not on this device yet')}</p>
      <p>{locationLabel(file)}</p>
      {file.isSkipped && !file.isFetching ? (
        <Button onClick={() => files.fetch(file)}>{t('Try again')}</Button>
      ) : null}
    </>
  )
}
