import type { EditorView } from '@codemirror/view'
import { PenTool } from 'lucide-react'
import { lazy, Suspense } from 'react'
import { msg, t } from '../../../src-shared/i18n/translate.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { attempt, type WindowBridge } from '../../bridge/bridge.ts'
import { insertBlock } from '../../editor/formatting/block-commands.ts'
import { slashEntries } from '../../editor/formatting/slash-menu.ts'
import { drawingPainter, type PaintDrawing, placeDrawing } from '../../editor/preview/drawings.ts'
import { element } from '../../markdown/element.ts'
import { Contained } from '../../ui/contained.tsx'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { providePaintDrawing } from '../../workspace/drawing-mode.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { FileViewer } from '../../workspace/file-viewer.ts'
import type { Services } from '../../workspace/services.ts'
import { drawingPorts } from './drawing-ports.ts'
import type { Painted } from './painting.ts'
import { SceneFileWidget, sceneFileText } from './scene-file.ts'
import './drawings.css'

const DrawingEditor = lazy(async () => ({
  default: (await import('./drawing-editor.tsx')).DrawingEditor,
}))
const SceneFilePage = lazy(async () => ({
  default: (await import('./scene-file-page.tsx')).SceneFilePage,
}))

/** Never rejects: the picture then says why it is missing. */
async function picture(bridge: WindowBridge, painted: Painted): Promise<HTMLElement> {
  const box = element('span', painted.isDocument ? 'drawing' : 'drawing is-themed')
  try {
    await (await import('./painting.ts')).paint(box, painted, bridge)
  } catch {
    box.replaceChildren(element('span', 'drawing-remark', t('This drawing can’t be shown.')))
  }
  return box
}

/** Plain `.excalidraw` files, embedded and in a tab. */
export function sceneFileViewer({ bridge, router }: Services): FileViewer {
  const pictureOf = async (hash: string, isDocument: boolean) =>
    picture(bridge, { text: await sceneFileText(bridge, hash), note: null, isDocument })
  return {
    shows: ({ path }) => /\.excalidraw$/i.test(path),
    isDocument: true,
    locationOf: () => ({}),
    Page: SceneFilePage,
    embed: ({ file: { hash, path }, found: { alt, width } }) => {
      const label = `${alt}|${width ?? ''}`
      const draw = async (): Promise<HTMLElement> => {
        const drawn = placeDrawing(await pictureOf(hash, false), label)
        drawn.addEventListener('click', () => router.openFile(path))
        return drawn
      }
      return new SceneFileWidget({ key: `${hash} ${path} ${label}`, draw })
    },
    print: ({ file }) => pictureOf(file.hash, true),
  }
}

export function drawingPainterOf({ bridge }: Services): PaintDrawing {
  return (text, note, isDocument) => picture(bridge, { text, note, isDocument })
}

export function drawingsFeature(services: Services): Feature {
  const ports = drawingPorts(services)
  const paint = drawingPainterOf(services)
  return {
    providers: [providePaintDrawing(paint)],
    commands: { 'drawing.new': () => keysWaitFor(newDrawing(services)) },
    editor: [
      drawingPainter.of(paint),
      slashEntries.of([
        {
          label: msg('Drawing'),
          icon: PenTool,
          also: 'new sketch excalidraw whiteboard',
          needsNote: true,
          run: (view) => {
            keysWaitFor(newDrawing(services, view))
            return true
          },
        },
      ]),
    ],
    slots: {
      drawing: (props) => (
        <div className="drawing-pane" tabIndex={-1} data-page-focus>
          <Contained fallback={<p className="no-note">{t('This drawing can’t be shown.')}</p>}>
            <Suspense>
              <DrawingEditor {...props} ports={ports} />
            </Suspense>
          </Contained>
        </div>
      ),
    },
  }
}

/** Creates a drawing in the list's notebook, and opens it. With `view`, that note embeds it, and has it in its notebook. */
async function newDrawing(services: Services, view?: EditorView): Promise<boolean> {
  const { bridge, browse, layout, notices, router } = services
  const { date, time } = localTimeOf(new Date())
  const title = `${t('Drawing')} ${date} ${time.replaceAll(':', '.')}`
  const { filter } = browse.get()
  const listed = filter.kind === 'notebook' ? filter.notebook : null
  const notebook = view === undefined ? listed : (router.current()?.notebook ?? listed)
  if (view !== undefined) insertBlock(`![[${title}]]\n‸`)(view)
  const { newDrawingText } = await import('../../../src-shared/drawings/write.ts')
  const body = newDrawingText()
  const created = await attempt(bridge.call('notes/create', { title, notebook, body }))
  if (!created.ok) return notices.report(created.error)
  if (filter.kind === 'trash' || filter.kind === 'archive') browse.show({ kind: 'all' })
  layout.showNotes('main')
  router.openAt(created.value.id, { where: view === undefined ? 'here' : 'tab' })
  return true
}
