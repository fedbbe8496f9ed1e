/** A plain `.excalidraw` file in a tab. This module loads Excalidraw. */
import { useEffect, useState } from 'react'
import { type Drawing, readSceneFile } from '../../../src-shared/drawings/read.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { asNoteLink } from '../../editor/preview/link-targets.ts'
import { Contained } from '../../ui/contained.tsx'
import type { FileViewProps } from '../../workspace/file-viewer.ts'
import { useLinkActions } from '../../workspace/link-actions.ts'
import { Board } from './board.tsx'
import { sceneFileText } from './scene-file.ts'

export function SceneFilePage({ file: { hash }, before, after, notice }: FileViewProps) {
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <span className="drawing-remark">{t('Read-only')}</span>
        {after}
      </header>
      {notice}
      <div className="drawing-pane" tabIndex={-1} data-page-focus>
        <Scene key={hash} hash={hash} />
      </div>
    </>
  )
}

function Scene({ hash }: { readonly hash: string }) {
  const bridge = useBridge()
  const links = useLinkActions()
  const [drawing, setDrawing] = useState<Drawing | null>()
  useEffect(() => {
    void sceneFileText(bridge, hash)
      .then(readSceneFile)
      .then((read) => setDrawing(read.ok ? read.value : null))
  }, [bridge, hash])
  const damaged = <p className="no-note">{t('This drawing’s data is damaged.')}</p>
  if (!drawing) return drawing === null ? damaged : null
  return (
    <Contained fallback={damaged}>
      <Board
        drawing={drawing}
        note={null}
        isWritable={false}
        onLink={(link, event) => links.follow(null, asNoteLink(link), event)}
      />
    </Contained>
  )
}
