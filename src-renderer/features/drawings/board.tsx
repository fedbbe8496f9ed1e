/** Excalidraw in a pane: with the window's theme, language and shortcuts, and the drawing's pictures and links. */
import { Excalidraw, isElementLink, MainMenu } from '@excalidraw/excalidraw'
import type { ExcalidrawImperativeAPI, ExcalidrawProps } from '@excalidraw/excalidraw/types'
import { useEffect, useEffectEvent, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Drawing } from '../../../src-shared/drawings/read.ts'
import { isExternalAddress } from '../../../src-shared/markdown/destination.ts'
import { linkInValue } from '../../../src-shared/markdown/front-matter-links.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { isTouch } from '../../ui/touch.ts'
import { useLinkActions } from '../../workspace/link-actions.ts'
import { backgroundOf, restoreCopies } from './library/elements.ts'
import { picturesOf } from './library/pictures.ts'
import { loadFonts } from './library/text-sizes.ts'
import { useBoardKeys } from './use-board-keys.ts'
import '@excalidraw/excalidraw/index.css'
import './board.css'

interface BoardProps {
  /** The first one is loaded. Of later ones only the pictures are. */
  readonly drawing: Drawing
  readonly note: NoteId | null
  readonly isWritable: boolean
  /** Called when the drawing is loaded. May return a function to call when the board goes. */
  onLoaded?(api: ExcalidrawImperativeAPI): () => void
  /** For a link to a note or an attachment. */
  onLink(link: MarkdownLink, event: MouseEvent): void
}

const languages: Readonly<Record<string, string>> = { de: 'de-DE', zh: 'zh-CN' }

const options: ExcalidrawProps['UIOptions'] = {
  canvasActions: { export: false, loadScene: false, saveAsImage: false, saveToActiveFile: false },
}

/** In pixels: what the tools cover. */
const canvasOffsets = { top: 90, bottom: 50 }

const menu = (
  <MainMenu>
    <MainMenu.DefaultItems.SearchMenu />
    <MainMenu.DefaultItems.Help />
    <MainMenu.DefaultItems.ClearCanvas />
    <MainMenu.DefaultItems.ChangeCanvasBackground />
  </MainMenu>
)

export function Board({ drawing, note, isWritable, onLoaded, onLink }: BoardProps) {
  const bridge = useBridge()
  const links = useLinkActions()
  const box = useRef<HTMLDivElement>(null)
  const given = useRef<ExcalidrawImperativeAPI>(null)
  const [api, setApi] = useState<ExcalidrawImperativeAPI | null>(null)
  const [initialData] = useState(() => {
    // A drawing that cannot be restored must fail here: the library would show it as an empty one.
    restoreCopies(drawing.elements)
    return loadFonts(drawing.elements).then(() => ({
      elements: restoreCopies(drawing.elements),
      appState: { viewBackgroundColor: backgroundOf(drawing) },
    }))
  })
  const { lang } = document.documentElement
  const theme = useSyncExternalStore(followTheme, themeOfPage)
  const onKeyDownCapture = useBoardKeys(box)

  const start = useEffectEvent((api: ExcalidrawImperativeAPI) => {
    if (drawing.elements.length > 0) {
      api.scrollToContent(undefined, {
        fitToContent: true,
        viewportZoomFactor: 0.95,
        canvasOffsets,
      })
      // A finger that wants to look around must not move things.
      if (isTouch()) api.setActiveTool({ type: 'hand' })
    }
    // The pane had the focus while the editor was loading.
    if (document.activeElement?.contains(box.current) && document.activeElement !== document.body)
      box.current?.querySelector<HTMLElement>('.excalidraw')?.focus()
    return onLoaded?.(api)
  })
  useEffect(() => (api === null ? undefined : start(api)), [api])

  useEffect(() => {
    if (api === null) return
    let isCurrent = true
    const load = async (): Promise<void> => {
      const { found } = await picturesOf(drawing, { bridge, note }, (id) => id in api.getFiles())
      if (isCurrent && found.length > 0) api.addFiles([...found])
    }
    void load()
    const unsubscribe = bridge.subscribe('files', () => void load())
    return () => {
      isCurrent = false
      unsubscribe()
    }
  }, [api, bridge, drawing, note])

  const openLink: ExcalidrawProps['onLinkOpen'] = ({ link: written }, event) => {
    event.preventDefault()
    if (written === null) return
    if (isElementLink(written)) return api?.scrollToContent(written, { animate: true })
    const click = event.detail.nativeEvent as MouseEvent
    if (isExternalAddress(written)) return links.openAddress(written, click)
    const link = linkInValue(written) ?? linkInValue(`[[${written}]]`)
    if (link?.isExternal) links.openAddress(link.path, click)
    else if (link !== null) onLink(link, click)
  }
  // Excalidraw reports a change whenever it is rendered, and for the first time when it has loaded.
  const handlers = useMemo(
    () => ({
      excalidrawAPI: (api: ExcalidrawImperativeAPI): void => {
        given.current = api
      },
      onChange: (): void => setApi(given.current),
    }),
    [],
  )
  return (
    <div
      ref={box}
      className="drawing-board"
      data-shell={bridge.shell}
      data-undo
      data-takes-files={isWritable ? 'pictures' : undefined}
      onKeyDownCapture={onKeyDownCapture}
    >
      <Excalidraw
        {...handlers}
        initialData={initialData}
        theme={theme}
        langCode={languages[lang.slice(0, 2)] ?? 'en'}
        viewModeEnabled={!isWritable}
        UIOptions={options}
        aiEnabled={false}
        validateEmbeddable={false}
        onLinkOpen={openLink}
      >
        {menu}
      </Excalidraw>
    </div>
  )
}

function themeOfPage(): 'dark' | 'light' {
  return document.documentElement.dataset.theme === 'dark' ? 'dark' : 'light'
}

function followTheme(listener: () => void): () => void {
  const observer = new MutationObserver(listener)
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] })
  return () => observer.disconnect()
}
