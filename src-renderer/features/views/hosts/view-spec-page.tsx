import { type ReactNode, useMemo, useRef } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { readData } from '../../../../src-shared/views/editing/yaml-data.ts'
import { Contained } from '../../../ui/contained.tsx'
import { useStore } from '../../../ui/store.ts'
import { HistoryOffer } from '../../../workspace/data-text/notices.tsx'
import { useNotePath, usePaneText } from '../../../workspace/data-text/use-data-note.ts'
import { useTabText } from '../../../workspace/data-text/use-file-text.ts'
import type { DataNoteProps, DataVersionProps } from '../../../workspace/feature.tsx'
import type { FileViewProps } from '../../../workspace/file-viewer.ts'
import type { FilePage, NotePage } from '../../../workspace/tabs.ts'
import { useWorkspace } from '../../../workspace/workspace.ts'
import { FileView, SpecView } from './file-view.tsx'
import { ViewFrame } from './view-frame.tsx'

/** A view spec in its note's pane. */
export function ViewSpecNote(props: DataNoteProps) {
  const { page, isWritable } = props
  const text = usePaneText(props)
  const source = useStore(text)
  const isReadable = useMemo(() => readData(source ?? '') !== null, [source])
  const path = useNotePath(page.id)
  const { key, ...frame } = useTabView(page, path ?? '')
  if (path === null) return null
  return (
    <>
      {isReadable ? null : (
        <div className="note-strip" role="status">
          <p>{t('This base can’t be read, because it isn’t valid YAML.')}</p>
          <HistoryOffer />
        </div>
      )}
      <Body>
        <SpecView key={key} {...frame} text={text} canWrite={isWritable} />
      </Body>
    </>
  )
}

/** A view spec that is an attachment, in a tab. */
export function ViewSpecPage({ file, page, before, after }: FileViewProps) {
  useTabText(page, file, 'base')
  const { key, ...frame } = useTabView(page, file.path)
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        {after}
      </header>
      <Body>
        <FileView key={key} {...frame} dataNote={file.note} isHere={file.isHere} />
      </Body>
    </>
  )
}

/** A former text of a view spec, with today's notes as its rows. */
export function ViewSpecVersion({ note, text }: DataVersionProps) {
  const path = useNotePath(note)
  return path === null ? null : (
    <div className="base-page is-version">
      <ViewFrame source={text} writer={null} subject={{ file: path }} isEmbedded isInert />
    </div>
  )
}

/** The view spec is drawn anew when a link opens another view, but not when the tab records the user's choice. */
function useTabView(page: FilePage | NotePage, path: string) {
  const workspace = useWorkspace()
  const { view = '' } = page
  const opened = useRef({ count: 0, first: view, recorded: view })
  if (view !== opened.current.recorded)
    opened.current = { count: opened.current.count + 1, first: view, recorded: view }
  return {
    key: opened.current.count,
    path,
    firstView: opened.current.first,
    subject: { file: path },
    isEmbedded: false,
    onChosen: (name: string): void => {
      opened.current.recorded = name
      workspace.replacePage(page, { ...page, view: name })
    },
  }
}

function Body({ children }: { readonly children: ReactNode }) {
  return (
    <div className="base-page" tabIndex={-1} data-page-focus>
      <Contained fallback={<p className="base-notice">{t('This view couldn’t be shown.')}</p>}>
        {children}
      </Contained>
    </div>
  )
}
