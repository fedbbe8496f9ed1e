import type { Feature } from '../../workspace/feature.tsx'
import { ReviewStrip } from './review-strip.tsx'

export const historyFeature: Feature = { slots: { belowText: ReviewStrip } }
