import { ReactFlowProvider } from '@xyflow/react'
import { type ReactNode, useEffect, useMemo } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNotices } from '../../ui/announce.ts'
import { Contained } from '../../ui/contained.tsx'
import { useSelected } from '../../ui/store.ts'
import type { DataText } from '../../workspace/data-text/data-text.ts'
import { ConflictCopies, HistoryOffer, SaveFailure } from '../../workspace/data-text/notices.tsx'
import { useNotePath, usePaneText } from '../../workspace/data-text/use-data-note.ts'
import { useTabText } from '../../workspace/data-text/use-file-text.ts'
import type { DataNoteProps } from '../../workspace/feature.tsx'
import type { FileViewProps } from '../../workspace/file-viewer.ts'
import { useWorkspace } from '../../workspace/workspace.ts'
import { absences } from './absences.ts'
import { createBoard } from './board.ts'
import { CanvasContext } from './board-context.ts'
import type { CardPorts } from './ports.ts'
import { Surface } from './surface.tsx'
import '@xyflow/react/dist/base.css'
import '../../markdown/canvas.css'
import './canvas-page.css'

interface WithPorts {
  readonly ports: CardPorts
}

/** A canvas in its note's pane. */
export function CanvasNote({ ports, ...props }: DataNoteProps & WithPorts) {
  const { page, isWritable } = props
  const text = usePaneText(props)
  const path = useNotePath(page.id)
  const searched = useSelected(useBrowse(), ({ resultQuery, isRegex }) =>
    isRegex ? '' : resultQuery,
  )
  if (path === null) return null
  return (
    <Editor
      text={text}
      path={path}
      ports={ports}
      canWrite={isWritable}
      find={searched || page.find}
    >
      <p>{absences.text}</p>
      <HistoryOffer />
    </Editor>
  )
}

/** A canvas that is an attachment, in a tab. */
export function CanvasPage({ file, page, before, after, ports }: FileViewProps & WithPorts) {
  const workspace = useWorkspace()
  // A phone cannot replace an attachment.
  const canWrite = useBridge().shell !== 'phone'
  const text = useTabText(page, file, 'canvas')
  const kind = useSelected(text.attached, (state) => state.file?.kind)
  const isUnsaved = useSelected(text.attached, ({ unsaved }) => unsaved !== null)
  useEffect(() => workspace.focusIfRequested())
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <span className="canvas-status" role="status">
          {isUnsaved ? t('Not saved yet') : file.isHere ? null : absences['not-here']}
        </span>
        {after}
      </header>
      <SaveFailure path={file.path} attached={text.attached} className="note-strip" />
      <ConflictCopies path={file.path} className="note-strip" />
      {kind === undefined ? null : (
        <Editor text={text} path={file.path} ports={ports} canWrite={canWrite} find={page.find}>
          <p>{absences[kind]}</p>
        </Editor>
      )}
    </>
  )
}

interface EditorProps extends WithPorts {
  readonly text: DataText
  readonly path: string
  readonly canWrite: boolean
  readonly find: string | undefined
  /** What is shown if the text is no canvas. */
  readonly children: ReactNode
}

function Editor({ text, path, ports, canWrite, find, children }: EditorProps) {
  const { notify } = useNotices()
  const board = useMemo(() => createBoard(text, notify), [text, notify])
  const open = useMemo(() => ({ board, path, ports, canWrite }), [board, path, ports, canWrite])
  const isReadable = useSelected(text, () => board.readStored() !== null)
  if (!isReadable) return <Problem>{children}</Problem>
  return (
    <Contained fallback={<Problem>{t('This canvas couldn’t be shown.')}</Problem>}>
      <CanvasContext value={open}>
        <ReactFlowProvider>
          <Surface find={find} />
        </ReactFlowProvider>
      </CanvasContext>
    </Contained>
  )
}

function Problem({ children }: { readonly children: ReactNode }) {
  return (
    <div className="page-scroll page-empty" role="status" tabIndex={-1} data-page-focus>
      {children}
    </div>
  )
}
