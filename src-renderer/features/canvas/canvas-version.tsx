import { useEffect, useRef } from 'react'
import { useNotePath } from '../../workspace/data-text/use-data-note.ts'
import type { DataVersionProps } from '../../workspace/feature.tsx'
import { drawCanvas } from './embedded-canvas.ts'
import type { CardPorts } from './ports.ts'

/** A former text of a canvas, as a still picture. */
export function CanvasVersion({
  note,
  text,
  ports,
}: DataVersionProps & { readonly ports: CardPorts }) {
  const box = useRef<HTMLDivElement>(null)
  const path = useNotePath(note)
  useEffect(() => {
    if (path === null || box.current === null) return
    return drawCanvas({ path, file: { kind: 'text', text, hash: '' } }, box.current, null, ports)
  }, [path, text, ports])
  return <div ref={box} className="canvas-version" />
}
