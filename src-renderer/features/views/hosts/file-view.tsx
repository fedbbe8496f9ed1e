import { Undo2 } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { FileText } from '../../../../src-shared/ipc/files.ts'
import { useBridge } from '../../../bridge/bridge.ts'
import { useReadOnlyReason } from '../../../bridge/status.ts'
import { nameOf } from '../../../editor/media/file-store.ts'
import { useNotSaved } from '../../../notes/badge.tsx'
import { editing } from '../../../session/unconfirmed.ts'
import { IconButton } from '../../../ui/button.tsx'
import { useStore } from '../../../ui/store.ts'
import type { DataText } from '../../../workspace/data-text/data-text.ts'
import { useNoteText } from '../../../workspace/data-text/note-text.ts'
import { ConflictCopies, SaveFailure } from '../../../workspace/data-text/notices.tsx'
import { useFileText } from '../../../workspace/data-text/use-file-text.ts'
import { openSource } from '../overlays.tsx'
import { SourceDialog } from './source-dialog.tsx'
import { ViewFrame, type ViewFrameProps } from './view-frame.tsx'
import { applyViewSpecChange, type ViewSpecWriter } from './view-spec-writer.ts'

type FrameProps = Omit<ViewFrameProps, 'source' | 'writer'> & { readonly path: string }

interface FileViewProps extends FrameProps {
  /** Undefined: the view spec is an attachment. */
  readonly dataNote: NoteId | undefined
  readonly isHere: boolean
}

interface SpecViewProps extends FrameProps {
  readonly text: DataText
  readonly canWrite: boolean
}

const absences: Readonly<Record<Exclude<FileText['kind'], 'text'>, string>> = {
  missing: t('File not found'),
  trashed: t('Deleted. You can restore it in Attachments.'),
  'not-here': t('Waiting to sync.'),
  'too-large': t('This base is too large.'),
  'not-text': t('This base can’t be read, because it isn’t UTF-8 text.'),
}

/** The views of a view spec that a link has found, or why they cannot be shown. It may become a note while it is shown. */
export function FileView({ dataNote, isHere, ...view }: FileViewProps) {
  const { path, onSettled } = view
  const ofNote = useNoteText(dataNote, 'base')
  const ofFile = useFileText(path, 'base', dataNote === undefined)
  const { file, unsaved } = useStore(ofFile.attached)
  const [wasAttached] = useState(dataNote === undefined)
  const isPhone = useBridge().shell === 'phone'
  const isReadOnly = useReadOnlyReason() !== null
  const notSaved = useNotSaved(dataNote ?? '')
  const text = ofNote !== null && unsaved === null ? ofNote : ofFile
  const absence =
    dataNote === undefined && file !== null && file.kind !== 'text' ? absences[file.kind] : null
  useEffect(() => void (absence !== null && onSettled?.()), [absence, onSettled])
  if (dataNote !== undefined && ofNote === null && !wasAttached) return null
  if (absence !== null) {
    return (
      <div className="base-notice" role="status">
        <p>
          <b>{nameOf({ path })}</b> {absence}
        </p>
        {view.children}
      </div>
    )
  }
  return (
    <SpecView
      {...view}
      text={text}
      // A phone cannot replace an attachment.
      canWrite={!isReadOnly && (text === ofNote || !isPhone)}
      notice={
        text === ofFile && (
          <>
            <ConflictCopies path={path} className="base-notice is-problem" />
            <SaveFailure
              path={path}
              attached={ofFile.attached}
              className="base-notice is-failure"
            />
          </>
        )
      }
      status={
        unsaved !== null || (notSaved !== null && notSaved !== editing)
          ? t('Not saved yet')
          : isHere
            ? null
            : absences['not-here']
      }
    />
  )
}

export function SpecView({ path, text, canWrite, children, ...frame }: SpecViewProps) {
  const source = useStore(text)
  const { canUndo } = useStore(text.history)
  const writer = useMemo(() => writerOf(text), [text])
  if (source === null) return null
  const showSource = (line = 1): void =>
    openSource.set(
      <SourceDialog path={path} spec={text} line={line} onClose={() => openSource.set(null)} />,
    )
  return (
    <ViewFrame
      {...frame}
      source={source}
      writer={canWrite ? writer : null}
      isFile
      onShowSource={canWrite ? showSource : undefined}
    >
      {canUndo && canWrite ? (
        <IconButton label={t('Undo')} onClick={text.undo}>
          <Undo2 size={15} aria-hidden />
        </IconButton>
      ) : null}
      {children}
    </ViewFrame>
  )
}

function writerOf(text: DataText): ViewSpecWriter {
  return {
    undo: text.undo,
    change: (change) => {
      const source = text.get()
      if (source === null) return t('File not found')
      const after = applyViewSpecChange(source, change)
      if (after.ok) text.write(after.value)
      return after.ok ? null : after.error
    },
  }
}
