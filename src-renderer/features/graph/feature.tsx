import { lazy } from 'react'
import type { Feature } from '../../workspace/feature.tsx'

const GraphPage = lazy(async () => ({ default: (await import('./graph-page.tsx')).GraphPage }))

export const graphFeature: Feature = {
  pages: {
    graph: ({ page, before }) =>
      page.kind === 'graph' && <GraphPage key={page.around} around={page.around} before={before} />,
  },
}
