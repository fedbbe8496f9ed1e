import type { EditorView } from '@codemirror/view'
import { Download, Link, Pencil, Replace } from 'lucide-react'
import { type MouseEvent, useEffect, useRef } from 'react'
import { createRoot } from 'react-dom/client'
import { t } from '../../../src-shared/i18n/translate.ts'
import { provideBridge } from '../../bridge/bridge.ts'
import { showAsLink } from '../../editor/media/embed-switch.ts'
import type { FileEmbed } from '../../editor/media/file-embedder.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { enterSource } from '../../editor/preview/widgets.ts'
import { IconButton } from '../../ui/button.tsx'
import { middleButton, whereForLink } from '../../workspace/open-options.ts'
import { parseFragment, selectionIn } from './pdf-link.ts'
import type { PdfPorts } from './pdf-ports.ts'
import { PdfView, type PdfViewHandle } from './pdf-view.tsx'
import type { Position } from './reader.ts'

interface EmbedProps {
  readonly box: HTMLElement
  readonly view: EditorView
  readonly embed: FileEmbed
  readonly ports: PdfPorts
}

/** The editor discards an embed that is far from the screen. Its position is kept here, for the most recent ones. */
const positions = new Map<string, Position>()
const positionsMax = 200

/** Returns a function that unmounts it. */
export function mountEmbed(props: EmbedProps): () => void {
  const root = createRoot(props.box)
  root.render(provideBridge(props.ports.bridge)(<PdfEmbed {...props} />))
  return () => root.unmount()
}

function PdfEmbed({ box, view, embed, ports }: EmbedProps) {
  const { file, found, fragment, note, save, replace } = embed
  const handle = useRef<PdfViewHandle>(null)
  const linked = parseFragment(fragment).page
  const key = JSON.stringify([note, file.path, fragment])
  const name = nameOf(file)
  useEffect(() => {
    const restore = (): void => handle.current?.reader?.restore()
    box.addEventListener('reconnect', restore)
    return () => box.removeEventListener('reconnect', restore)
  }, [box])
  useEffect(() => {
    const selection = selectionIn(fragment)
    if (selection && !positions.has(key)) handle.current?.reveal({ page: linked ?? 1, selection })
  }, [fragment, key, linked])
  const remember = (position: Position): void => {
    positions.delete(key)
    positions.set(key, position)
    for (const old of [...positions.keys()].slice(0, -positionsMax)) positions.delete(old)
  }
  const open = ({ nativeEvent }: MouseEvent): void => {
    const page = handle.current?.reader?.get().page ?? linked
    ports.openFile(file.path, { page, where: whereForLink(nativeEvent) })
  }
  return (
    <PdfView
      ports={ports}
      file={file}
      ref={handle}
      usualZoom="page-width"
      notesOpen="here"
      quoteTarget={found.from === found.to ? undefined : async () => view}
      start={() => positions.get(key) ?? { page: linked ?? 1 }}
      onMove={remember}
      onJump={() => undefined}
      onLeave={() => view.focus()}
      bar={(controls) => (
        <div className="pdf-embed-bar">
          <button
            type="button"
            className="open-button"
            dir="auto"
            title={t('Open {name}', { name })}
            aria-label={t('Open {name}', { name })}
            onClick={open}
            onAuxClick={(event) => event.button === middleButton && open(event)}
          >
            {name}
          </button>
          {controls}
          <IconButton label={t('Save {name}', { name })} onClick={save}>
            <Download size={16} aria-hidden />
          </IconButton>
          <IconButton label={t('Replace…')} onClick={replace}>
            <Replace size={16} aria-hidden />
          </IconButton>
          {found.from === found.to ? null : (
            <>
              <IconButton
                className="pdf-source"
                label={t('Show as link')}
                onClick={() => showAsLink(view, box, name)}
              >
                <Link size={15} aria-hidden />
              </IconButton>
              <IconButton
                className="pdf-source"
                label={t('Edit link')}
                onClick={() => enterSource(view, box, 2)}
              >
                <Pencil size={15} aria-hidden />
              </IconButton>
            </>
          )}
        </div>
      )}
    />
  )
}
