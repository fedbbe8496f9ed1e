import { lazy } from 'react'
import type { Feature } from '../../workspace/feature.tsx'

const ActivityPage = lazy(async () => ({
  default: (await import('./activity-page.tsx')).ActivityPage,
}))

export const activityFeature: Feature = { pages: { activity: ActivityPage } }
