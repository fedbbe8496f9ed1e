import type { Feature } from '../../workspace/feature.tsx'
import { conflictButtons } from './conflict-buttons.ts'
import { conflictMarks } from './conflict-marks.ts'
import { ReviewStrip } from './review-strip.tsx'

export const historyFeature: Feature = {
  editor: [conflictMarks, conflictButtons],
  slots: { belowText: ReviewStrip },
}
