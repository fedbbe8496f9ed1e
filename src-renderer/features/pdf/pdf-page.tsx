import { useEffect, useRef } from 'react'
import { useStore } from '../../ui/store.ts'
import type { FileViewProps } from '../../workspace/file-viewer.ts'
import type { FilePage } from '../../workspace/tabs.ts'
import { usePane, useWorkspace } from '../../workspace/workspace.ts'
import type { PdfPorts } from './pdf-ports.ts'
import { PdfView, type PdfViewHandle } from './pdf-view.tsx'
import type { Position } from './reader.ts'

/** A tab stores only its page. The exact spot and the zoom last as long as the window. */
const positions = new WeakMap<FilePage, Position>()

function positionOf(page: FilePage): Position {
  return positions.get(page) ?? { page: page.page ?? 1 }
}

/** A PDF in a tab. */
export function PdfPage({
  file,
  page,
  before,
  after,
  ports,
}: FileViewProps & { readonly ports: PdfPorts }) {
  const workspace = useWorkspace()
  const { request } = usePane()
  const view = useRef<PdfViewHandle>(null)
  /** The tab's page as the view knows it. Any other was opened from outside, and the view goes there. */
  const shown = useRef<FilePage | null>(null)
  useEffect(() => {
    if (shown.current === page) return
    shown.current = page
    const isArriving = !positions.has(page)
    view.current?.reader?.goTo(positionOf(page))
    if (isArriving && page.find) view.current?.highlight(page.find)
  }, [page])
  const isFindRequested = useStore(request) === 'find.here'
  useEffect(() => {
    if (!isFindRequested) return
    request.set(null)
    view.current?.openFind()
  }, [isFindRequested, request])

  const onMove = (position: Position, number: number): void => {
    const old = shown.current ?? page
    const isSame = (old.page ?? 1) === number && old.find === undefined
    const next: FilePage = isSame ? old : { kind: 'file', path: old.path, page: number }
    shown.current = next
    positions.set(next, position)
    if (!isSame) workspace.replacePage(old, next)
  }
  const onJump = (number: number): void => {
    shown.current = { kind: 'file', path: page.path, page: number }
    workspace.open(shown.current, { focus: false })
  }
  return (
    <PdfView
      {...{ ports, file, onMove, onJump }}
      ref={view}
      usualZoom="auto"
      start={() => positionOf(shown.current ?? page)}
      onShown={workspace.focusIfRequested}
      bar={(controls) => (
        <header className="pane-bar page-bar" data-pdf-page>
          {before}
          {controls}
          {after}
        </header>
      )}
    />
  )
}
