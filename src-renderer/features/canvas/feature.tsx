import { lazy } from 'react'
import { isCanvas } from '../../../src-shared/files/media.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { FileViewer } from '../../workspace/file-viewer.ts'
import type { Services } from '../../workspace/services.ts'
import { CanvasWidget } from './embed-widget.ts'
import type { CardPorts } from './ports.ts'

const CanvasPage = lazy(async () => ({ default: (await import('./canvas-page.tsx')).CanvasPage }))
const CanvasNote = lazy(async () => ({ default: (await import('./canvas-page.tsx')).CanvasNote }))
const CanvasVersion = lazy(async () => ({
  default: (await import('./canvas-version.tsx')).CanvasVersion,
}))

/** `.canvas` files, embedded and in a tab. */
export function canvasViewer({ bridge, router }: Services, ports: CardPorts): FileViewer {
  return {
    shows: isCanvas,
    waitsForBytes: true,
    embed: (embed) =>
      embed.file.isHere ? new CanvasWidget({ embed, ports: { ...ports, bridge, router } }) : null,
    locationOf: () => ({}),
    print: async ({ file: { path }, content }, _picture, markdown) => {
      if (markdown === null) return null
      const file = content ?? (await bridge.call('files/text', { path }))
      return (await import('./embedded-canvas.ts')).printCanvas({ path, file }, markdown)
    },
    Page: (props) => <CanvasPage {...props} ports={ports} />,
  }
}

export function canvasFeature(ports: CardPorts): Feature {
  return {
    slots: {
      dataNote: (props) => props.kind === 'canvas' && <CanvasNote {...props} ports={ports} />,
      dataVersion: (props) => props.kind === 'canvas' && <CanvasVersion {...props} ports={ports} />,
    },
  }
}
