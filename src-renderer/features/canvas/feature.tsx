import { lazy } from 'react'
import { isCanvas } from '../../../src-shared/files/media.ts'
import type { FileViewer } from '../../workspace/file-viewer.ts'
import type { Services } from '../../workspace/services.ts'
import { CanvasWidget } from './embed-widget.ts'
import type { CardPorts } from './ports.ts'

const CanvasPage = lazy(async () => ({ default: (await import('./canvas-page.tsx')).CanvasPage }))

/** `.canvas` files, embedded and in a tab. */
export function canvasViewer({ bridge, router }: Services, ports: CardPorts): FileViewer {
  return {
    shows: isCanvas,
    waitsForBytes: true,
    embed: (embed) =>
      embed.file.isHere ? new CanvasWidget(embed, { ...ports, bridge, router }) : null,
    locationOf: () => ({}),
    print: async ({ file: { path } }, _picture, markdown) => {
      if (markdown === null) return null
      const file = await bridge.call('files/text', { path })
      return (await import('./embedded-canvas.ts')).printCanvas({ path, file }, markdown)
    },
    Page: (props) => <CanvasPage {...props} ports={ports} />,
  }
}
