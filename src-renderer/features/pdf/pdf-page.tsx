import { Copy, Printer } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { stemOf } from '../../../src-shared/notes/file-path.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import { copyText } from '../../bridge/clipboard.ts'
import { useCommands } from '../../commands/commands.ts'
import { IconButton } from '../../ui/button.tsx'
import type { FileViewProps } from '../../workspace/file-viewer.ts'
import type { FilePage } from '../../workspace/tabs.ts'
import { useRequest, useWorkspace } from '../../workspace/workspace.ts'
import type { PdfPorts } from './pdf-ports.ts'
import { PdfView, type PdfViewHandle } from './pdf-view.tsx'
import { printPdf } from './print-pdf.ts'
import { editorBeside } from './quotes/quoting.ts'
import type { Position } from './reader.ts'

/** A tab stores its page and zoom. The exact spot lasts as long as the window. */
const positions = new WeakMap<FilePage, Position>()

function positionOf(page: FilePage): Position {
  return positions.get(page) ?? { page: page.page ?? 1, zoom: page.zoom }
}

/** A PDF in a tab. */
export function PdfPage({
  file,
  page,
  before,
  after,
  notice,
  ports,
}: FileViewProps & { readonly ports: PdfPorts }) {
  const workspace = useWorkspace()
  const view = useRef<PdfViewHandle>(null)
  /** The tab's page as the view knows it. Any other was opened from outside, and the view goes there. */
  const shown = useRef<FilePage | null>(null)
  useEffect(() => {
    if (shown.current === page) return
    shown.current = page
    const isArriving = !positions.has(page)
    view.current?.reader?.goTo(positionOf(page))
    if (isArriving && page.find) view.current?.highlight(page.find)
    if (isArriving && page.passage)
      view.current?.reveal({ page: page.page ?? 1, selection: page.passage })
  }, [page])
  const bridge = useBridge()
  const { keysOf } = useCommands()
  const printing = useRef<AbortController | null>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: other content ends the job too.
  useEffect(() => () => printing.current?.abort(), [file.hash])
  const print = (): void => {
    const { pdf, reader } = view.current ?? {}
    if (!pdf || !reader) return ports.notify(t('This PDF can’t be printed until its pages show.'))
    printing.current?.abort()
    printing.current = new AbortController()
    const target = { title: stemOf(file.path), print: bridge.print }
    void printPdf(pdf, reader.get().page, ports, printing.current, target)
  }
  const copyLink = async (): Promise<string> => {
    const page = view.current?.reader?.get().page ?? 1
    const { link } = await bridge.call('files/page-link', { path: file.path, page })
    if (link === null) return t('No link can name this file, because another one has its path.')
    await copyText(link)
    return t('Copied a link to page {page, number}.', { page })
  }
  useRequest('find.here', () => view.current?.openFind())
  useRequest('note.print', print)

  const onMove = (position: Position, number: number): void => {
    const old = shown.current ?? page
    const zoom = position.zoom === 'auto' ? undefined : position.zoom
    const isSame =
      (old.page ?? 1) === number && old.zoom === zoom && (old.find ?? old.passage) === undefined
    const next: FilePage = isSame ? old : { kind: 'file', path: old.path, page: number, zoom }
    shown.current = next
    positions.set(next, position)
    if (!isSame) workspace.replacePage(old, next)
  }
  const onJump = (number: number): void => {
    shown.current = { kind: 'file', path: page.path, page: number, zoom: shown.current?.zoom }
    workspace.open(shown.current, { focus: false })
  }
  return (
    <PdfView
      ports={ports}
      file={file}
      onMove={onMove}
      onJump={onJump}
      ref={view}
      usualZoom="auto"
      notesOpen="beside"
      quoteTarget={bridge.shell === 'phone' ? undefined : () => editorBeside(workspace, file)}
      start={() => positionOf(shown.current ?? page)}
      onShown={workspace.focusIfRequested}
      bar={(controls) => (
        <>
          <header className="pane-bar page-bar" data-pdf-page>
            {before}
            {controls}
            {controls && (
              <>
                <IconButton
                  label={t('Copy link to this page')}
                  onClick={() => void copyLink().catch(errorMessage).then(ports.notify)}
                >
                  <Copy size={15} aria-hidden />
                </IconButton>
                <IconButton label={t('Print…')} keys={keysOf('note.print')} onClick={print}>
                  <Printer size={16} aria-hidden />
                </IconButton>
              </>
            )}
            {after}
          </header>
          {notice}
        </>
      )}
    />
  )
}
