import { Maximize, Minus, Plus } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { IconButton } from '../../ui/button.tsx'
import { whereFor } from '../../workspace/open-options.ts'
import { useRouter } from '../../workspace/router.ts'
import type { GraphModel } from './graph-model.ts'
import { GraphSurface, zoomStep } from './graph-surface.ts'

export interface GraphProps {
  readonly model: GraphModel
  /** The nodes that match the filter; null without one. */
  readonly matches: ReadonlySet<number> | null
}

export function GraphCanvas({ model, matches }: GraphProps) {
  const { openAt } = useRouter()
  const canvas = useRef<HTMLCanvasElement>(null)
  const [surface, setSurface] = useState<GraphSurface | null>(null)
  useEffect(() => {
    if (canvas.current === null) return
    const started = new GraphSurface(canvas.current, (id, event) =>
      openAt(id, { where: whereFor(event) }),
    )
    setSurface(started)
    return () => started.stop()
  }, [openAt])
  useEffect(() => surface?.show(model, matches), [surface, model, matches])
  return (
    <div className="graph">
      <canvas
        ref={canvas}
        role="img"
        aria-label={t('Graph of the links between notes. Choose List for a text version.')}
        aria-description={t(
          'Use the arrow keys to pan, plus and minus to zoom, and 0 to zoom to fit.',
        )}
        tabIndex={0}
        data-page-focus
      />
      <div className="graph-zoom">
        <IconButton label={t('Zoom in')} keys="+" onClick={() => surface?.zoom(zoomStep)}>
          <Plus size={15} aria-hidden />
        </IconButton>
        <IconButton label={t('Zoom out')} keys="-" onClick={() => surface?.zoom(1 / zoomStep)}>
          <Minus size={15} aria-hidden />
        </IconButton>
        <IconButton label={t('Zoom to fit')} keys="0" onClick={() => surface?.fit()}>
          <Maximize size={14} aria-hidden />
        </IconButton>
      </div>
    </div>
  )
}
