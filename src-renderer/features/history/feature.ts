import { defer } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'
import { conflictButtons } from './conflict-buttons.ts'
import { conflictMarks } from './conflict-marks.ts'
import { ReviewStrip } from './review-strip.tsx'

const AssistantChanges = defer(
  async () => (await import('./assistant/changes-dialog.tsx')).ChangesDialog,
  { isPreloaded: false },
)

export const historyFeature: Feature = {
  editor: [conflictMarks, conflictButtons],
  slots: { belowText: ReviewStrip, assistantChanges: AssistantChanges },
}
