import { ReactFlowProvider } from '@xyflow/react'
import { useEffect, useMemo } from 'react'
import { mergeCanvas } from '../../../src-shared/canvas/merge-canvas.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { Contained } from '../../ui/contained.tsx'
import { useStore } from '../../ui/store.ts'
import type { FileViewProps } from '../../workspace/file-viewer.ts'
import { ConflictNotices } from '../../workspace/text-files/conflict-notice.tsx'
import type { TextFormat } from '../../workspace/text-files/file-draft.ts'
import { useFileDraft } from '../../workspace/text-files/use-file-draft.ts'
import { useWorkspace } from '../../workspace/workspace.ts'
import { absences } from './absences.ts'
import { createBoard } from './board.ts'
import { CanvasContext } from './board-context.ts'
import type { CardPorts } from './ports.ts'
import { Surface } from './surface.tsx'
import '@xyflow/react/dist/base.css'
import '../../markdown/canvas.css'
import './canvas-page.css'

const format: TextFormat = { merge: mergeCanvas, isUndoMerged: true }

interface CanvasPageProps extends FileViewProps {
  readonly ports: CardPorts
}

/** A `.canvas` file in a tab. */
export function CanvasPage({ file: { path }, page, before, after, ports }: CanvasPageProps) {
  const workspace = useWorkspace()
  const { notify } = useNotices()
  const canWrite = useBridge().shell !== 'phone'
  const draft = useFileDraft(path, format)
  const { file, isUnsaved, isBehind, error } = useStore(draft)
  const open = useMemo(
    () => ({ board: createBoard(draft, notify), path, ports, canWrite }),
    [draft, notify, path, ports, canWrite],
  )
  useEffect(() => workspace.focusIfRequested())
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <span className="canvas-status" role="status">
          {isUnsaved ? t('Not saved yet') : isBehind ? absences['not-here'] : null}
        </span>
        {after}
      </header>
      {error === null ? null : (
        <div className="note-strip" role="alert">
          <p>{t('Couldn’t save “{name}”. {reason}', { name: nameOf({ path }), reason: error })}</p>
          <Button onClick={draft.flush}>{t('Try again')}</Button>
          <Button onClick={draft.discard}>{t('Discard changes')}</Button>
        </div>
      )}
      {canWrite ? (
        <ConflictNotices
          path={path}
          draft={draft}
          className="note-strip"
          describe={describeConflict}
        />
      ) : null}
      {file === null ? null : open.board.stored() === null ? (
        <Problem text={absences[file.kind]} />
      ) : (
        <Contained fallback={<Problem text={t('This canvas couldn’t be shown.')} />}>
          <CanvasContext value={open}>
            <ReactFlowProvider>
              <Surface find={page.find} />
            </ReactFlowProvider>
          </CanvasContext>
        </Contained>
      )}
    </>
  )
}

function Problem({ text }: { readonly text: string }) {
  return (
    <div className="page-scroll page-empty" role="status" tabIndex={-1} data-page-focus>
      <p>{text}</p>
    </div>
  )
}

function describeConflict(name: string): string {
  return t('This canvas was changed in two places. The other version is “{name}”.', { name })
}
