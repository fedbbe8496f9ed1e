import { Undo2 } from 'lucide-react'
import { useEffect } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { FileText } from '../../../../src-shared/ipc/files.ts'
import { useBridge } from '../../../bridge/bridge.ts'
import { nameOf } from '../../../editor/media/file-store.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import { ConflictNotices } from '../../../workspace/text-files/conflict-notice.tsx'
import { openSource } from '../overlays.tsx'
import { SourceDialog } from './source-dialog.tsx'
import { useBaseFile } from './use-base-file.ts'
import { ViewFrame, type ViewFrameProps } from './view-frame.tsx'

type FileViewProps = Omit<ViewFrameProps, 'source' | 'writer'> & { readonly path: string }

const absences: Readonly<Record<Exclude<FileText['kind'], 'text'>, string>> = {
  missing: t('File not found'),
  trashed: t('Deleted. You can restore it in Attachments.'),
  'not-here': t('Waiting to sync.'),
  'too-large': t('This base is too large.'),
  'not-text': t('This base can’t be read, because it isn’t UTF-8 text.'),
}

function describeConflict(name: string): string {
  return t('This base was changed in two places. The other version is “{name}”.', { name })
}

/** The views of a `.base` file, or why they cannot be shown. */
export function FileView({ path, children, ...frame }: FileViewProps) {
  const { file, isUnsaved, isBehind, error, canUndo, draft, writer } = useBaseFile(path)
  // A phone cannot replace an attachment.
  const canWrite = useBridge().shell !== 'phone'
  const isAbsent = file !== null && file.kind !== 'text'
  const { onSettled } = frame
  useEffect(() => void (isAbsent && onSettled?.()), [isAbsent, onSettled])
  if (file === null) return null
  const name = nameOf({ path })
  if (file.kind !== 'text') {
    return (
      <div className="base-notice" role="status">
        <p>
          <b>{name}</b> {absences[file.kind]}
        </p>
        {children}
      </div>
    )
  }
  const failure =
    error === null ? null : (
      <div className="base-notice is-failure" role="alert">
        <p>{t('Couldn’t save “{name}”. {reason}', { name, reason: error })}</p>
        <Button onClick={draft.flush}>{t('Try again')}</Button>
        <Button onClick={draft.discard}>{t('Discard changes')}</Button>
      </div>
    )
  const showSource = (line = 1): void =>
    openSource.set(
      <SourceDialog name={name} draft={draft} line={line} onClose={() => openSource.set(null)} />,
    )
  return (
    <ViewFrame
      {...frame}
      source={file.text}
      writer={canWrite ? writer : null}
      isFile
      notice={
        <>
          {failure}
          {canWrite ? (
            <ConflictNotices
              path={path}
              draft={draft}
              className="base-notice is-problem"
              describe={describeConflict}
            />
          ) : null}
        </>
      }
      status={isUnsaved ? t('Not saved yet') : isBehind ? absences['not-here'] : null}
      onPanelOpen={draft.hold}
      onShowSource={canWrite ? showSource : undefined}
    >
      {canUndo ? (
        <IconButton label={t('Undo')} onClick={draft.undo}>
          <Undo2 size={15} aria-hidden />
        </IconButton>
      ) : null}
      {children}
    </ViewFrame>
  )
}
